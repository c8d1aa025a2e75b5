// The paths of replacements, such as `spec.containers.[name=web].env.0.value`: finds their fields, and creates missing
// ones.
import { fail } from '../failure.ts';
import { isNull, mapping, type Node, nodeAt, scalar, type Spot, textAt } from '../tree/nodes.ts';
import { stepsOf, wrongForm } from './field-specs.ts';
import { compiled, isLiteral } from './selectors.ts';

/** Brackets protect the dots in a key or in a condition. */
export function stepsOfPath(path: string): readonly string[] {
  const steps: string[] = [];
  let open: string | undefined;
  for (const part of stepsOf(path, '.')) {
    const step = open === undefined ? part : `${open}.${part}`;
    const wasOpen = open !== undefined;
    open = step.startsWith('[') && !step.endsWith(']') ? step : undefined;
    if (open === undefined) steps.push(wasOpen && !step.includes('=') ? step.slice(1, -1) : step);
  }
  return open === undefined ? steps : [...steps, open];
}

const isIndex = (step: string): boolean => /^\d+$/.test(step);
const isCondition = (step: string): boolean => step.startsWith('[') && step.endsWith(']');

/** `[name=web]` compares a field of each item, and `[=web]` the item itself. */
function conditionOf(step: string): readonly [key: string, value: string] {
  const at = step.indexOf('=');
  return at < 0
    ? fail('list path element must contain fieldName=fieldValue for element to match')
    : [step.slice(1, at), step.slice(at + 1, -1)];
}

function itemsOf(node: Node): Node[] {
  return node.form === 'list' ? node.items : isNull(node) ? [] : wrongForm('list', node);
}

/** The one field of a source. Its conditions compare whole values. */
export function sourceField(node: Node | undefined, [step, ...rest]: readonly string[]): Node | undefined {
  if (step === undefined || node === undefined || isNull(node)) return node;
  if (step === '*') fail('wildcard is not supported in PathGetter');
  if (isIndex(step) || step === '-') return sourceField(itemsOf(node).at(step === '-' ? -1 : Number(step)), rest);
  if (!isCondition(step))
    return sourceField(node.form === 'map' ? node.fields.get(step) : wrongForm('map', node), rest);
  const [key, value] = conditionOf(step);
  return sourceField(
    itemsOf(node).find((item) => (key === '' ? textAt(item) : textAt(item, key)) === value),
    rest,
  );
}

export interface TargetSearch {
  /** The form of a field that is missing. Absent if nothing is created. */
  readonly create: Node['form'] | undefined;
  readonly spot: Spot;
  /** Gets each field, and returns what takes its place. */
  change(field: Node): Node;
  /** Gets a text in which the path goes on, and the rest of the path. Returns the number of changed fields. */
  enter?: ((text: Node, steps: readonly string[]) => number) | undefined;
}

/**
 * Changes all fields of a target, and returns their number. A condition is a regular expression that may match a part
 * of the value.
 */
export function changeFields(node: Node, steps: readonly string[], search: TargetSearch): number {
  const [step = '', ...rest] = steps;
  const { create, spot } = search;
  const empty = (): Node => {
    const form = rest[0] === undefined ? create : isIndex(rest[0]) || isCondition(rest[0]) ? 'list' : 'map';
    return form === 'list' ? { form, items: [], spot } : form === 'map' ? mapping(spot) : scalar('', spot, 'untyped');
  };
  const visit = (field: Node, put: (changed: Node) => unknown): number => {
    if (rest.length === 0) return Number(put(search.change(field)) !== undefined);
    const isText = field.form === 'scalar' && !isNull(field);
    return isText && search.enter !== undefined ? search.enter(field, rest) : changeFields(field, rest, search);
  };
  if (isNull(node)) return 0;
  if (!isIndex(step) && !isCondition(step) && step !== '*') {
    if (node.form !== 'map') wrongForm('map', node);
    if (create !== undefined && !node.fields.has(step)) node.fields.set(step, empty());
    const field = node.fields.get(step);
    return field === undefined ? 0 : visit(field, (changed) => node.fields.set(step, changed));
  }
  const items = itemsOf(node);
  const visitAll = (isMeant: (item: Node, index: number) => boolean): number =>
    items.reduce(
      (count, item, index) => count + (isMeant(item, index) ? visit(item, (changed) => (items[index] = changed)) : 0),
      0,
    );
  if (step === '*') return visitAll(() => true);
  if (isIndex(step)) {
    if (create !== undefined && items.length === Number(step)) items.push(empty());
    if (items.length <= Number(step)) fail(`index ${step} specified but only ${items.length} elements found`);
    return visitAll((_, index) => index === Number(step));
  }
  const [key, pattern] = conditionOf(step);
  const expression = isLiteral(pattern) ? undefined : compiled(pattern);
  const isMeant = (item: Node): boolean => {
    const value = key === '' ? item : nodeAt(item, key);
    return value !== undefined && (expression?.matcher(textAt(value)).find() ?? textAt(value).includes(pattern));
  };
  const count = visitAll(isMeant);
  if (count > 0 || create === undefined) return count;
  const value = scalar(pattern, spot, 'untyped');
  items.push(key === '' ? value : mapping(spot, [[key, value]]));
  return visitAll((_, index) => index === items.length - 1);
}
