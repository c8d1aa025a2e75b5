// Applies a JSON patch, and says why an operation does not apply. Only the patches of webhooks have such errors:
// clients of PATCH get a general one. Models Patch.Apply of evanphx/json-patch v4.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { MAX_COPIED_BYTES } from './json-patch.ts';

type Operation = Readonly<Record<string, unknown>>;

/** A field or an item that may not exist yet. */
interface Place {
  readonly parent: unknown[] | Record<string, unknown>;
  readonly key: string;
}

interface Document {
  value: unknown;
  copiedBytes: number;
}

const MISSING = 'missing value';

/** Changes `value`, which must be private. */
export function explainedPatch(
  value: unknown,
  operations: readonly (Operation | null)[],
): { readonly value: unknown } | { readonly problem: string } {
  const document: Document = { value, copiedBytes: 0 };
  for (const operation of operations) {
    const problem = apply(document, operation ?? {});
    if (problem !== undefined) return { problem };
  }
  return document;
}

function apply(document: Document, { op, path, from, value = null }: Operation): string | undefined {
  const name = typeof op === 'string' ? op : 'unknown';
  if (name === 'move' || name === 'copy') return transfer(document, name, from, path);
  if (!['add', 'remove', 'replace', 'test'].includes(name)) return `Unexpected kind: ${name}`;
  if (typeof path !== 'string') {
    const why = name === 'add' || name === 'remove' ? '' : 'operation missing path field: ';
    return `${name} operation failed to decode path: ${why}${MISSING}`;
  }
  const failedTest = `testing value ${path} failed: test failed`;
  if (path === '' && name === 'test') return deepEqual(document.value, value) ? undefined : failedTest;
  if (path === '' && name === 'replace') return void (document.value = structuredCopy(value));
  const place = placeOf(document, path);
  if (place === undefined) {
    const shown = name === 'add' || name === 'remove' ? `"${path}"` : path;
    return `${name} operation does not apply: ${name === 'test' ? '' : 'doc '}is missing path: ${shown}: ${MISSING}`;
  }
  const within = (problem: string | undefined): string | undefined =>
    problem && `error in ${name} for path: '${path}': ${problem}`;
  if (name === 'add') return within(add(place, structuredCopy(value)));
  if (name === 'remove') return within(remove(place));
  const unreadable = indexProblem(place, 0);
  if (name === 'test') return within(unreadable) ?? (deepEqual(read(place), value) ? undefined : failedTest);
  if (unreadable !== undefined) return `replace operation does not apply: doc is missing key: ${path}: ${MISSING}`;
  return write(place, structuredCopy(value));
}

function transfer(document: Document, name: 'move' | 'copy', from: unknown, path: unknown): string | undefined {
  if (typeof from !== 'string')
    return `${name} operation failed to decode from: operation, missing from field: ${MISSING}`;
  const source = placeOf(document, from);
  if (source === undefined) return `${name} operation does not apply: doc is missing from path: ${from}: ${MISSING}`;
  const unreadable = indexProblem(source, 0);
  const value = unreadable === undefined ? read(source) : undefined;
  const problem = unreadable ?? (name === 'move' ? remove(source) : undefined);
  if (problem !== undefined)
    return `error in ${name === 'move' ? `move for path: '${source.key}'` : `copy for from: '${from}'`}: ${problem}`;
  if (typeof path !== 'string')
    return `${name} operation failed to decode path: ${name === 'move' ? 'operation missing path field: ' : ''}${MISSING}`;
  const target = placeOf(document, path);
  if (target === undefined)
    return `${name} operation does not apply: doc is missing destination path: ${path}: ${MISSING}`;
  if (name === 'move') {
    const refused = add(target, value);
    return refused && `error in move for path: '${path}': ${refused}`;
  }
  const text = JSON.stringify(value);
  document.copiedBytes += text.length;
  if (document.copiedBytes > MAX_COPIED_BYTES)
    return `Unable to complete the copy, the accumulated size increase of copy is ${document.copiedBytes}, exceeding the limit ${MAX_COPIED_BYTES}`;
  const refused = add(target, JSON.parse(text));
  return refused && `error while adding value during copy: ${refused}`;
}

/** Later operations may change an added value, and the trace shows the patch as it was sent. */
function structuredCopy(value: unknown): unknown {
  return JSON.parse(JSON.stringify(value));
}

/** Longer paths could nest an object deeper than any decoder accepts. */
const MAX_KEYS = 1000;

function placeOf({ value }: Document, path: string): Place | undefined {
  const keys = path.split('/').map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
  let parent = value;
  for (const [at, key] of keys.slice(1, MAX_KEYS).entries()) {
    if (!Array.isArray(parent) && !isPlainObject(parent)) return undefined;
    const place = { parent, key } as Place;
    if (at === keys.length - 2) return place;
    parent = indexProblem(place, 0) === undefined ? read(place) : undefined;
  }
  return undefined;
}

/** `extra`: 1 if the place after the last item counts. Negative indexes count from the end. */
function indexProblem({ parent, key }: Place, extra: number): string | undefined {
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

function read({ parent, key }: Place): unknown {
  if (Array.isArray(parent)) return parent.at(Number(key));
  return Object.hasOwn(parent, key) ? parent[key] : null;
}

function write({ parent, key }: Place, value: unknown): undefined {
  if (Array.isArray(parent)) parent[indexOf(key, parent.length)] = value;
  // An assignment to `__proto__` would set the prototype.
  else Object.defineProperty(parent, key, { value, enumerable: true, writable: true, configurable: true });
}

function add(place: Place, value: unknown): string | undefined {
  const { parent, key } = place;
  if (!Array.isArray(parent)) return write(place, value);
  if (key === '-') return void parent.push(value);
  const problem = indexProblem(place, 1);
  if (problem === undefined) return void parent.splice(indexOf(key, parent.length + 1), 0, value);
  return problem.startsWith('strconv') ? `value was not a proper array index: '${key}': ${problem}` : problem;
}

function remove(place: Place): string | undefined {
  const { parent, key } = place;
  if (Array.isArray(parent)) return indexProblem(place, 0) ?? void parent.splice(Number(key), 1);
  return Object.hasOwn(parent, key) ? void delete parent[key] : `Unable to remove nonexistent key: ${key}: ${MISSING}`;
}
