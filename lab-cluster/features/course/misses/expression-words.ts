// Says what a CEL expression has found, as the values of the fields that it reads, and what a simple one asks for.
import { parseCel } from '../../../api/cel/parser.ts';
import { type Expr, partsOf } from '../../../api/cel/syntax.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { type Field, fieldList } from './field-list.ts';

/** `EACH` stands for all items of a list. */
type Path = readonly string[];
type Scope = ReadonlyMap<string, Path | undefined>;

const EACH = '*';
const MAX_PARSED = 500;
const COMPARISONS: Readonly<Record<string, string>> = {
  '_==_': '',
  '_!=_': 'anything but ',
  '_<_': 'less than ',
  '_<=_': 'at most ',
  '_>_': 'more than ',
  '_>=_': 'at least ',
  isLessThan: 'less than ',
  isGreaterThan: 'more than ',
  startsWith: 'a value that starts with ',
  endsWith: 'a value that ends with ',
  contains: 'a value that contains ',
};
const ROOT: Scope = new Map([['object', []]]);
/** Lessons test their goals after every write. */
const parsed = new Map<string, Expr | undefined>();

/** The operands of the outermost `&&`, or the whole expression. */
export function conditionsOf(expression: string): readonly string[] {
  const cuts = (expr?: Expr): number[] =>
    expr?.kind === 'call' && expr.name === '_&&_' ? [expr.at, ...expr.args.flatMap(cuts)] : [];
  const places = cuts(treeOf(expression)).toSorted((a, b) => a - b);
  const parts = [-2, ...places].map((at, index) => expression.slice(at + 2, places[index]));
  return parts.every((part) => treeOf(part) !== undefined) ? parts : [expression];
}

/**
 * To follow "has": `spec.replicas 1 and no spec.paused`. With `isOfList`, the expression reads a list, and `object` is
 * one item.
 */
export function fieldsRead(expression: string, object: unknown, { isOfList = false } = {}): string {
  const tree = treeOf(expression);
  const paths = (tree === undefined ? [] : pathsIn(tree, ROOT)).map((path) => path.slice(isOfList ? 1 : 0));
  return fieldList(
    fieldsOf(
      object,
      paths.filter((path) => path.length > 0),
      '',
    ),
  );
}

/** Undefined unless the expression compares one field with a constant, or tests that it is set. */
export function simpleWish(expression: string): string | undefined {
  const tree = treeOf(expression);
  if (/^\s*object\.status\.observedGeneration *[=>]= *object\.metadata\.generation\s*$/.test(expression))
    return 'its controller to have seen the last change';
  if (tree?.kind === 'select') return tree.mode === 'test' ? 'this field' : 'the value true';
  if (tree?.kind !== 'call') return undefined;
  const [left, right] = partsOf(tree).map((part) =>
    part.kind === 'call' && part.name === 'quantity' ? part.args[0] : part,
  );
  if (tree.name === '!_' && left?.kind === 'select' && left.mode === 'test') return 'this field to be absent';
  const [sign, value] = [COMPARISONS[tree.name], right?.kind === 'literal' ? right.value : null];
  if (sign === undefined || typeof value === 'object' || left === undefined) return undefined;
  const counted = left.kind === 'call' && left.name === 'size' ? partsOf(left)[0] : undefined;
  if (pathOf(counted ?? left, ROOT) === undefined) return undefined;
  return `${sign}${String(value) || 'an empty text'}${counted === undefined ? '' : Number(value) === 1 ? ' item' : ' items'}`;
}

function treeOf(expression: string): Expr | undefined {
  if (parsed.size > MAX_PARSED) parsed.clear();
  if (!parsed.has(expression)) {
    const result = parseCel(expression);
    parsed.set(expression, 'expr' in result ? result.expr : undefined);
  }
  return parsed.get(expression);
}

function pathsIn(expr: Expr, scope: Scope): readonly Path[] {
  const path = pathOf(expr, scope);
  if (path !== undefined) return [path];
  if (expr.kind !== 'fold') return partsOf(expr).flatMap((part) => pathsIn(part, scope));
  const inner = new Map(scope).set(expr.variables[0], itemPathOf(expr.range, scope));
  return [...pathsIn(expr.range, scope), ...pathsIn(expr.step, inner)];
}

function itemPathOf(range: Expr, scope: Scope): Path | undefined {
  if (range.kind === 'fold') return itemPathOf(range.range, scope);
  if (range.kind === 'list') return range.items[0] && pathOf(range.items[0].value, scope);
  const path = pathOf(range, scope);
  return path && [...path, EACH];
}

function pathOf(expr: Expr, scope: Scope): Path | undefined {
  if (expr.kind === 'ident') return scope.get(expr.name);
  if (expr.kind === 'select') return pathOf(expr.operand, scope)?.concat(expr.field);
  if (expr.kind !== 'call') return undefined;
  const [first, index] = partsOf(expr);
  if (first === undefined || !['orValue', '_[_]', '_[?_]'].includes(expr.name)) return undefined;
  const key =
    expr.name !== 'orValue' && index?.kind === 'literal' && typeof index.value !== 'object'
      ? [String(index.value)]
      : [];
  return pathOf(first, scope)?.concat(key);
}

function fieldsOf(value: unknown, paths: readonly Path[], place: string): readonly Field[] {
  const keys = [...new Set(paths.flatMap(([key]) => key ?? []))];
  if (keys.length === 0 || keys.includes(EACH)) return place === '' ? [] : [[place, partOf(value, paths)]];
  return keys.flatMap((key) => {
    const inner = /^\d+$/.test(key) ? `${place}[${key}]` : `${place}${place === '' ? '' : '.'}${key}`;
    return fieldsOf(childOf(value, key), pathsBelow(paths, key), inner);
  });
}

/** Only the fields on these paths. An absent one is null. */
function partOf(value: unknown, paths: readonly Path[]): unknown {
  const keys = [...new Set(paths.flatMap(([key]) => key ?? []))];
  if (Array.isArray(value)) {
    const inner = paths.map((path) => path.slice(1));
    return value.map((item) =>
      inner.some((path) => path.length > 0) ? partOf(item, inner) : (childOf(item, 'name') ?? item),
    );
  }
  if (keys.length === 0 || keys.includes(EACH) || !isPlainObject(value)) return value ?? null;
  return Object.fromEntries(keys.map((key) => [key, partOf(childOf(value, key), pathsBelow(paths, key))]));
}

function pathsBelow(paths: readonly Path[], key: string): readonly Path[] {
  return paths.filter(([first]) => first === key).map((path) => path.slice(1));
}

function childOf(value: unknown, key: string): unknown {
  return Array.isArray(value)
    ? value[Number(key)]
    : isPlainObject(value) && Object.hasOwn(value, key)
      ? value[key]
      : undefined;
}
