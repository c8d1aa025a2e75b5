// Applies the operations of a JSON patch (RFC 6902) to a tree of any form, and says why one does not apply. Models
// Patch.Apply of evanphx/json-patch v4, which the API server, kubectl and kustomize all use.
import { goQuote } from './go-quote.ts';

/** The fields of an object. A `Map` will do. */
export interface Fields<T> {
  get(key: string): T | undefined;
  set(key: string, value: T): unknown;
  delete(key: string): boolean;
}

/** A document whose nodes have the type `T`. Operations change it in place. */
export interface PatchTarget<T> {
  root: T;
  /** What a field that does not exist counts as. */
  readonly absent: T;
  /** Undefined for a node that is neither a list nor an object. */
  partsOf(node: T): T[] | Fields<T> | undefined;
  isEqual(node: T, expected: T): boolean;
  /** For the operation `copy`, which may exceed a limit. */
  copy(node: T): { readonly node: T } | { readonly problem: string };
}

/** The document takes over `value`, so later operations may change it. */
export interface PatchOperation<T> {
  readonly op: unknown;
  readonly path: unknown;
  readonly from: unknown;
  readonly value: T;
}

/** A field or an item that may not exist yet. */
interface Place<T> {
  readonly parent: T[] | Fields<T>;
  readonly key: string;
}

const MISSING = 'missing value';
/** Longer paths could nest an object deeper than any decoder accepts. */
const MAX_KEYS = 1000;

/** Returns the library's error if the operation does not apply. */
export function applyOperation<T>(
  target: PatchTarget<T>,
  { op, path, from, value }: PatchOperation<T>,
): string | undefined {
  const name = typeof op === 'string' ? op : 'unknown';
  if (name === 'move' || name === 'copy') return transfer(target, name, from, path);
  if (!['add', 'remove', 'replace', 'test'].includes(name)) return `Unexpected kind: ${name}`;
  if (typeof path !== 'string') {
    const why = name === 'add' || name === 'remove' ? '' : 'operation missing path field: ';
    return `${name} operation failed to decode path: ${why}${MISSING}`;
  }
  const test = (node: T): string | undefined =>
    target.isEqual(node, value) ? undefined : `testing value ${path} failed: test failed`;
  if (path === '' && name === 'test') return test(target.root);
  if (path === '' && name === 'replace') {
    // The library ignores a scalar in place of the whole document.
    if (target.partsOf(value) !== undefined) target.root = value;
    return undefined;
  }
  const place = placeOf(target, path);
  if (place === undefined) {
    const shown = name === 'add' || name === 'remove' ? `"${path}"` : path;
    return `${name} operation does not apply: ${name === 'test' ? '' : 'doc '}is missing path: ${shown}: ${MISSING}`;
  }
  const within = (problem: string | undefined): string | undefined =>
    problem && `error in ${name} for path: '${path}': ${problem}`;
  if (name === 'add') return within(add(place, value));
  if (name === 'remove') return within(remove(place));
  const unreadable = indexProblem(place, 0);
  if (name === 'test') return within(unreadable) ?? test(read(target, place));
  if (unreadable !== undefined) return `replace operation does not apply: doc is missing key: ${path}: ${MISSING}`;
  // Against the RFC, the field need not exist.
  return write(place, value);
}

function transfer<T>(target: PatchTarget<T>, name: 'move' | 'copy', from: unknown, path: unknown): string | undefined {
  if (typeof from !== 'string')
    return `${name} operation failed to decode from: operation, missing from field: ${MISSING}`;
  const source = placeOf(target, from);
  if (source === undefined) return `${name} operation does not apply: doc is missing from path: ${from}: ${MISSING}`;
  const node = read(target, source);
  const problem = name === 'move' ? remove(source) : indexProblem(source, 0);
  if (problem !== undefined)
    return `error in ${name === 'move' ? `move for path: '${source.key}'` : `copy for from: '${from}'`}: ${problem}`;
  if (typeof path !== 'string')
    return `${name} operation failed to decode path: ${name === 'move' ? 'operation missing path field: ' : ''}${MISSING}`;
  const place = placeOf(target, path);
  if (place === undefined)
    return `${name} operation does not apply: doc is missing destination path: ${path}: ${MISSING}`;
  if (name === 'move') {
    const refused = add(place, node);
    return refused && `error in move for path: '${path}': ${refused}`;
  }
  const copy = target.copy(node);
  if ('problem' in copy) return copy.problem;
  const refused = add(place, copy.node);
  return refused && `error while adding value during copy: ${refused}`;
}

function placeOf<T>(target: PatchTarget<T>, path: string): Place<T> | undefined {
  const keys = path.split('/').map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  let node = target.root;
  for (const [at, key] of keys.slice(1, MAX_KEYS).entries()) {
    const parent = target.partsOf(node);
    if (parent === undefined) return undefined;
    const place = { parent, key };
    if (at === keys.length - 2) return place;
    if (indexProblem(place, 0) !== undefined) return undefined;
    node = read(target, place);
  }
  return undefined;
}

/** `extra`: 1 if the place after the last item counts. Negative indexes count from the end. */
function indexProblem<T>({ parent, key }: Place<T>, extra: number): string | undefined {
  if (!Array.isArray(parent)) return undefined;
  if (!/^[-+]?\d+$/.test(key)) return `strconv.Atoi: parsing ${goQuote(key)}: invalid syntax`;
  const [index, size] = [Number(key), parent.length + extra];
  return index >= size || index < -size
    ? `Unable to access invalid index: ${index}: invalid index referenced`
    : undefined;
}

function indexOf(key: string, size: number): number {
  return Number(key) < 0 ? Number(key) + size : Number(key);
}

function read<T>({ absent }: PatchTarget<T>, { parent, key }: Place<T>): T {
  return (Array.isArray(parent) ? parent.at(Number(key)) : parent.get(key)) ?? absent;
}

function write<T>({ parent, key }: Place<T>, node: T): undefined {
  if (Array.isArray(parent)) parent[indexOf(key, parent.length)] = node;
  else parent.set(key, node);
}

function add<T>(place: Place<T>, node: T): string | undefined {
  const { parent, key } = place;
  if (!Array.isArray(parent)) return write(place, node);
  if (key === '-') return void parent.push(node);
  const problem = indexProblem(place, 1);
  if (problem === undefined) return void parent.splice(indexOf(key, parent.length + 1), 0, node);
  return problem.startsWith('strconv') ? `value was not a proper array index: '${key}': ${problem}` : problem;
}

function remove<T>(place: Place<T>): string | undefined {
  const { parent, key } = place;
  if (Array.isArray(parent)) return indexProblem(place, 0) ?? void parent.splice(Number(key), 1);
  return parent.delete(key) ? undefined : `Unable to remove nonexistent key: ${key}: ${MISSING}`;
}
