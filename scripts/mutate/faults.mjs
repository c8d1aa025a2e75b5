// Finds the possible faults in TypeScript source, draws a sample, and plants it behind the switch of switch.mjs. Reads
// no files.
// @ts-check
import { createHash } from 'node:crypto';
import { parseSync, visitorKeys } from 'oxc-parser';

/** @import { Node } from 'oxc-parser' */
/**
 * @typedef {object} Change What a fault changes. `ID` in its code stands for the number of the fault.
 * @property {string} operator
 * @property {string} after The changed code, for the report.
 * @property {string} [open] Code in front of the node.
 * @property {string} [close] Code behind the node.
 * @property {{ start: number, end: number, code: string }} [swap] Code that replaces a part of the node.
 *
 * @typedef {Change & { file: string, line: number, start: number, end: number, before: string, place: string }} Fault
 * `place` names the code by its file and text, so it stays the same when lines move. The two faults of a condition
 * share a place.
 */

const swaps = new Map(
  ['< <=', '> >=', '=== !==', '&& ||', '+ -', '* /', 'min max', 'some every'].flatMap((pair) => {
    const [one = '', other = ''] = pair.split(' ');
    return [
      [one, other],
      [other, one],
    ];
  }),
);

/** @type {(file: string, text: string) => Fault[]} Returns the faults of a file, outer ones first. */
export function findFaults(file, text) {
  const { program, errors } = parseSync(file, text);
  if (errors[0]) throw new Error(`${file}: ${errors[0].message}`);
  /** @type {Fault[]} */
  const faults = [];
  const seen = new Map();
  let [line, counted] = [1, 0];
  /** @type {(node: Node, changes: Change[]) => void} */
  const add = ({ start, end }, changes) => {
    if (!changes[0]) return;
    for (; counted < start; counted++) if (text[counted] === '\n') line++;
    const before = oneLine(text.slice(start, end));
    const name = `${file} ${changes[0].operator} ${before}`;
    seen.set(name, (seen.get(name) ?? 0) + 1);
    for (const change of changes)
      faults.push({ ...change, file, line, start, end, before, place: `${name} ${seen.get(name)}` });
  };
  /** @type {(node: Node, role: string, isInFunction: boolean) => void} */
  const visit = (node, role, isInFunction) => {
    if (node.type === 'TSLiteralType' || isAssertion(node)) return;
    if (isInFunction) {
      if (/^(IfStatement|ConditionalExpression)\.test$/.test(role)) add(node, ['false', 'true'].map(fixedCondition));
      if (role === 'ExpressionStatement.expression' && isCall(node)) add(node, [removedCall]);
      add(node, changesOf(node, role, text));
    }
    for (const key of visitorKeys[node.type] ?? []) {
      const children = [Reflect.get(node, key)].flat().filter(Boolean);
      for (const child of children) visit(child, `${node.type}.${key}`, isInFunction || node.type.includes('Function'));
    }
  };
  visit(program, '', false);
  return faults;
}

/**
 * @type {(faults: Fault[], seed: number, count: number) => Fault[]} Every place is equally likely, and gives at most
 * one fault.
 */
export function drawFaults(faults, seed, count) {
  /** @type {(name: string) => string} */
  const lot = (name) => createHash('sha256').update(`${seed} ${name}`).digest('hex');
  /** @type {Map<string, Fault[]>} */
  const byLot = new Map();
  for (const fault of faults) {
    const drawn = lot(fault.place);
    byLot.set(drawn, [...(byLot.get(drawn) ?? []), fault]);
  }
  const lots = [...byLot.keys()].sort().slice(0, count);
  const chosen = new Set(lots.map((one) => byLot.get(one)?.at(-(Number.parseInt(one.slice(-1), 16) % 2))));
  return faults.filter((fault) => chosen.has(fault));
}

/**
 * Plants the faults of `file`, in the order of `findFaults`. The number of a fault is its index in `faults`.
 * No operand is copied or moved into a function, so faults can nest, and `await`, `yield` and `this` keep their
 * meaning.
 * @type {(file: string, text: string, faults: Fault[]) => string}
 */
export function plantFaults(file, text, faults) {
  const edits = faults.flatMap(({ file: own, start, end, open = '', close = '', swap }, id) => {
    if (own !== file) return [];
    // At one position, inner faults close first, then outer faults open first, then text is replaced.
    const parts = [
      { start: end, end, code: close, order: -1 - id },
      { start, end: start, code: open, order: id },
    ];
    if (swap) parts.push({ ...swap, order: faults.length });
    return parts.map((part) => ({ ...part, code: part.code.replace('ID', String(id)) }));
  });
  let [planted, position] = ['', 0];
  for (const { start, end, code } of edits.sort((a, b) => a.start - b.start || a.order - b.order)) {
    planted += text.slice(position, start) + code;
    position = end;
  }
  return planted + text.slice(position);
}

const removedCall = { operator: 'call', after: '(removed)', open: '(__fault.isOn(ID) || (', close: '))' };

/** @type {(value: string) => Change} */
const fixedCondition = (value) => ({
  operator: 'condition',
  after: value,
  open: `(__fault.isOn(ID) ? ${value} : (`,
  close: '))',
});

/** @type {(node: Node, role: string, text: string) => Change[]} */
function changesOf(node, role, text) {
  const { start, end } = node;
  if (node.type === 'BinaryExpression' || node.type === 'LogicalExpression') {
    const { operator, left, right } = node;
    const other = swaps.get(operator);
    if (!other || isText(node)) return [];
    const after = oneLine(`${text.slice(start, left.end)} ${other} ${text.slice(right.start, end)}`);
    const [open, code, close] =
      node.type === 'LogicalExpression'
        ? [`(__fault.needsRight(ID, '${operator}', `, ') ? ', ' : __fault.left)']
        : [
            operator === '+'
              ? '__fault.add(ID, '
              : `(__fault.isOn(ID) ? (a, b) => a ${other} b : (a, b) => a ${operator} b)(`,
            ', ',
            ')',
          ];
    return [{ operator, after, open, close, swap: { start: left.end, end: right.start, code } }];
  }
  if (node.type === 'UnaryExpression' && node.operator === '!') {
    const swap = { start, end: start + 1, code: '(__fault.isOn(ID) ? (a) => a : (a) => !a)(' };
    return [{ operator: '!', after: oneLine(text.slice(start + 1, end)), swap, close: ')' }];
  }
  if (node.type === 'Literal' && typeof node.value === 'boolean') {
    const swap = { start, end, code: `(__fault.isOn(ID) !== ${node.value})` };
    return [{ operator: 'boolean', after: String(!node.value), swap }];
  }
  if (
    node.type === 'MemberExpression' &&
    role === 'CallExpression.callee' &&
    !node.computed &&
    node.property.type === 'Identifier'
  ) {
    const [{ name }, object] = [node.property, text.slice(start, node.object.end)];
    const other = swaps.get(name);
    if (!other || (object === 'Math') !== (name === 'min' || name === 'max')) return [];
    const swap = {
      start: node.object.end,
      end,
      code: `${node.optional ? '?.' : ''}[__fault.isOn(ID) ? '${other}' : '${name}']`,
    };
    return [{ operator: name, after: oneLine(text.slice(start, node.property.start) + other), swap }];
  }
  return [];
}

/**
 * @type {(node: Node) => boolean} The parser knows no types. The baseline finds the other sums of strings, see
 * switch.mjs.
 */
function isText(node) {
  if (node.type === 'ParenthesizedExpression') return isText(node.expression);
  if (node.type === 'ConditionalExpression') return isText(node.consequent) || isText(node.alternate);
  if (node.type === 'BinaryExpression') return node.operator === '+' && (isText(node.left) || isText(node.right));
  if (
    node.type === 'CallExpression' &&
    node.callee.type === 'MemberExpression' &&
    node.callee.property.type === 'Identifier'
  )
    return /^(join|slice|repeat|pad(Start|End)|replace(All)?|trim\w*|to(String|\w+Case))$/.test(
      node.callee.property.name,
    );
  return node.type === 'TemplateLiteral' || (node.type === 'Literal' && typeof node.value === 'string');
}

/** @type {(node: Node) => boolean} */
function isCall(node) {
  if (node.type === 'ChainExpression') return isCall(node.expression);
  if (node.type === 'AwaitExpression' || node.type === 'YieldExpression' || node.type === 'UnaryExpression')
    return node.argument !== null && isCall(node.argument);
  return node.type === 'CallExpression' && node.callee.type !== 'Super';
}

/** @type {(node: Node) => boolean} */
const isAssertion = (node) =>
  node.type === 'CallExpression' &&
  node.callee.type === 'Identifier' &&
  ['invariant', 'unreachable'].includes(node.callee.name);

/** @type {(code: string) => string} */
const oneLine = (code) => code.replace(/\s+/g, ' ');
