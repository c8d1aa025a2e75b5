// Applies a JSON patch (RFC 6902) to nodes, with the errors of kustomize's library. The added values keep their spots
// in the patch.
import { isEqual } from '../../values.ts';
import type { Context } from '../context.ts';
import { during, fail } from '../failure.ts';
import {
  copyOf,
  type Mapping,
  type Node,
  nodeAt,
  scalar,
  type Sequence,
  sizeOf,
  textAt,
  valueOf,
} from '../tree/nodes.ts';

interface Slot {
  readonly parent: Mapping | Sequence;
  readonly key: string;
}

export function applyOperations(ctx: Context, object: Mapping, operations: readonly Node[]): void {
  for (const operation of operations)
    during((nodeAt(operation, 'path') ?? operation).spot, () => apply(ctx, object, operation));
}

function apply(ctx: Context, object: Mapping, operation: Node): void {
  const op = nodeAt(operation, 'op') === undefined ? 'unknown' : textAt(operation, 'op');
  if (!['add', 'remove', 'replace', 'move', 'copy', 'test'].includes(op))
    fail(`Unexpected kind: ${op}`, nodeAt(operation, 'op')?.spot);
  const locate = (field: 'path' | 'from'): Slot => {
    if (nodeAt(operation, field) === undefined)
      fail(`${op} operation failed to decode ${field}: operation missing ${field} field: missing value`);
    const path = textAt(operation, field);
    const role = field === 'from' ? 'from path' : op === 'move' || op === 'copy' ? 'destination path' : 'path';
    const shown = op === 'add' || op === 'remove' ? `"${path}"` : path;
    return (
      slotAt(object, path) ??
      fail(`${op} operation does not apply: ${op === 'test' ? '' : 'doc '}is missing ${role}: ${shown}: missing value`)
    );
  };
  const path = textAt(operation, 'path');
  const value = copyOf(nodeAt(operation, 'value') ?? scalar('null', operation.spot, 'null'));
  ctx.countCopy(sizeOf(value));
  const explained = (work: () => unknown): unknown =>
    during(undefined, work, (message) => `error in ${op} for path: '${path}': ${message}`);
  if (op === 'replace' && path === '' && value.form === 'map') object.fields = value.fields;
  else if (op === 'move' || op === 'copy') {
    const from = locate('from');
    const moved =
      read(from) ??
      fail(`${op} operation does not apply: doc is missing from path: ${textAt(operation, 'from')}: missing value`);
    ctx.countCopy(sizeOf(moved));
    if (op === 'move') remove(from);
    const slot = locate('path');
    explained(() => add(slot, copyOf(moved)));
  } else {
    const slot = locate('path');
    if (op === 'add') explained(() => add(slot, value));
    else if (op === 'remove') explained(() => remove(slot));
    else if (op === 'replace') replace(slot, value, path);
    else if (!isEqual(valueOf(read(slot) ?? scalar('', value.spot, 'null')), valueOf(value)))
      fail(`testing value ${path} failed: test failed`);
  }
}

function slotAt(object: Mapping, path: string): Slot | undefined {
  const keys = path
    .split('/')
    .slice(1)
    .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  const last = keys.pop();
  let node = object as Node | undefined;
  for (const key of keys) node = node === undefined || node.form === 'scalar' ? undefined : read({ parent: node, key });
  return node === undefined || node.form === 'scalar' || last === undefined ? undefined : { parent: node, key: last };
}

function read({ parent, key }: Slot): Node | undefined {
  if (parent.form === 'map') return parent.fields.get(key);
  return /^-?\d+$/.test(key) ? parent.items.at(Number(key)) : undefined;
}

/** A negative index counts from the end. */
function indexIn(length: number, key: string): number {
  if (!/^-?\d+$/.test(key))
    fail(`value was not a proper array index: '${key}': strconv.Atoi: parsing "${key}": invalid syntax`);
  const index = Number(key);
  if (index >= length || index < -length) fail(`Unable to access invalid index: ${index}: invalid index referenced`);
  return index < 0 ? index + length : index;
}

function add({ parent, key }: Slot, value: Node): void {
  if (parent.form === 'map') parent.fields.set(key, value);
  else parent.items.splice(key === '-' ? parent.items.length : indexIn(parent.items.length + 1, key), 0, value);
}

function remove({ parent, key }: Slot): void {
  if (parent.form === 'list') parent.items.splice(indexIn(parent.items.length, key), 1);
  else if (!parent.fields.delete(key)) fail(`Unable to remove nonexistent key: ${key}: missing value`);
}

/** Against the RFC, a map's field need not exist. */
function replace(slot: Slot, value: Node, path: string): void {
  const { parent, key } = slot;
  if (parent.form === 'map') parent.fields.set(key, value);
  else if (read(slot) === undefined)
    fail(`replace operation does not apply: doc is missing key: ${path}: missing value`);
  else parent.items[indexIn(parent.items.length, key)] = value;
}
