// Applies a JSON patch (RFC 6902) to a private copy, with upstream's errors for patches that cannot be applied.
import { applyPatch, type Operation, Pointer } from 'rfc6902';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { jsonTypeName } from '../encoding/json-value.ts';

/** Models maxJSONPatchOperations. */
const MAX_OPERATIONS = 10_000;
/** Models JSONPatchMaxCopyBytes. */
export const MAX_COPIED_BYTES = 3 * 1024 * 1024;
const OPERATIONS = new Set(['add', 'remove', 'replace', 'move', 'copy', 'test']);

const FIELDS: readonly string[] = ['op', 'path', 'from', 'value'];

/**
 * The error for a value that is no list of operations. With strict validation another decoder reads it first, with its
 * own message.
 */
export function operationsProblem(patch: unknown, isStrict: boolean): string | undefined {
  const into = (value: unknown, type: string): string =>
    `json: cannot unmarshal ${jsonTypeName(value)} into Go value of type ${type}`;
  if (!Array.isArray(patch))
    return patch === null ? undefined : into(patch, isStrict ? '[]handlers.jsonPatchOp' : 'jsonpatch.Patch');
  const other = patch.find((operation) => !isPlainObject(operation) && operation !== null);
  if (other !== undefined) return into(other, isStrict ? 'handlers.jsonPatchOp' : 'jsonpatch.Operation');
  if (!isStrict) return undefined;
  for (const operation of patch as Readonly<Record<string, unknown>>[]) {
    const wrong = ['op', 'path', 'from'].find((field) => typeof (operation?.[field] ?? '') !== 'string');
    if (wrong !== undefined)
      return `json: cannot unmarshal ${jsonTypeName(operation[wrong])} into Go struct field jsonPatchOp.${wrong} of type string`;
  }
  return undefined;
}

export function unknownOperationFields(patch: unknown): readonly string[] {
  return ((patch ?? []) as readonly unknown[]).flatMap((operation, index) =>
    Object.keys(operation ?? {})
      .filter((field) => !FIELDS.includes(field))
      .map((field) => `unknown field "[${index}].${field}"`),
  );
}

/** `patch` is a list of operations or null. */
export function jsonPatch(target: unknown, patch: unknown): Result<unknown> {
  if (!Array.isArray(patch)) return { ok: true, value: target };
  if (patch.length > MAX_OPERATIONS) return { ok: false, status: tooManyOperations(patch.length) };
  if (!patch.every(isOperation)) return { ok: false, status: rejected() };
  const copy = privateCopy(target);
  let copiedBytes = 0;
  for (const written of cloneValue(patch) as Operation[]) {
    const operation = fromTheEnd(copy, written);
    if (operation.op === 'copy') {
      copiedBytes += sizeAt(copy, operation.from);
      if (copiedBytes > MAX_COPIED_BYTES) return { ok: false, status: copiesTooMuch(copiedBytes) };
    }
    if (operation.op === 'test' && (operation.value ?? null) === null && isAbsentField(copy, operation.path)) continue;
    // Models jsonpatch of evanphx, which replaces fields that do not exist, although RFC 6902 forbids it.
    const isNew = operation.op === 'replace' && isAbsentField(copy, operation.path);
    const applied: Operation = isNew ? { op: 'add', path: operation.path, value: operation.value } : operation;
    if (applyPatch(copy, [applied])[0] !== null) return { ok: false, status: rejected() };
  }
  return { ok: true, value: copy };
}

/** Whether the field does not exist, but the object around it does. */
function isAbsentField(document: unknown, path: string): boolean {
  if (path === '') return false;
  const parent: unknown = Pointer.fromJSON(path.slice(0, path.lastIndexOf('/'))).get(document);
  return isPlainObject(parent) && Pointer.fromJSON(path).get(document) === undefined;
}

const NEGATIVE = /\/-\d+(?=\/|$)/;

/**
 * Converts negative list indexes, which count from the end: -1 is the last item, or for additions the place after it.
 */
function fromTheEnd(document: unknown, operation: Operation): Operation {
  const counted = (path: string, extra: number): string => {
    let rest = path;
    for (let found = NEGATIVE.exec(rest); found !== null; found = NEGATIVE.exec(rest)) {
      const list: unknown = Pointer.fromJSON(rest.slice(0, found.index)).get(document);
      const behind = rest.slice(found.index + found[0].length);
      const place = Array.isArray(list) ? list.length + (behind === '' ? extra : 0) + Number(found[0].slice(1)) : -1;
      if (place < 0) return path;
      rest = `${rest.slice(0, found.index)}/${place}${behind}`;
    }
    return rest;
  };
  const adds = operation.op === 'add' || operation.op === 'copy' || operation.op === 'move';
  if (NEGATIVE.test(operation.path)) operation.path = counted(operation.path, adds ? 1 : 0);
  if ('from' in operation && NEGATIVE.test(operation.from)) operation.from = counted(operation.from, 0);
  return operation;
}

/** The size of a copied value. Copies are limited, because a few copies of copies would need more than any memory. */
function sizeAt(document: unknown, from: string): number {
  return (JSON.stringify(Pointer.fromJSON(from).get(document)) ?? '').length;
}

/** Copies managedFields too. Other copies share this list, but a patch may change it. */
function privateCopy(target: unknown): unknown {
  const copy = cloneValue(target);
  const { metadata } = copy as { metadata?: { managedFields?: readonly object[] } };
  if (metadata?.managedFields === undefined) return copy;
  return { ...(copy as object), metadata: { ...metadata, managedFields: cloneValue([...metadata.managedFields]) } };
}

/** Rejects paths that reach an object's prototype, because they are no paths of a document. */
function isOperation(operation: unknown): boolean {
  if (typeof operation !== 'object' || operation === null) return false;
  const { op, path, from }: { op?: unknown; path?: unknown; from?: unknown } = operation;
  if (typeof op !== 'string' || !OPERATIONS.has(op) || !isPointer(path)) return false;
  return op === 'move' || op === 'copy' ? isPointer(from) : true;
}

function isPointer(path: unknown): boolean {
  if (typeof path !== 'string' || !/^(\/|$)/.test(path)) return false;
  return !path.split('/').some((token) => token === '__proto__' || token === 'constructor' || token === 'prototype');
}

/** Models errors.NewGenericServerResponse for 422. */
function rejected(): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message: 'the server rejected our request due to an error in our request',
    reason: 'Invalid',
    details: {},
    code: 422,
  };
}

function tooManyOperations(count: number): Status {
  return tooLarge(`The allowed maximum operations in a JSON patch is ${MAX_OPERATIONS}, got ${count}`);
}

function copiesTooMuch(bytes: number): Status {
  return tooLarge(
    `Unable to complete the copy, the accumulated size increase of copy is ${bytes}, exceeding the limit ${MAX_COPIED_BYTES}`,
  );
}

function tooLarge(message: string): Status {
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message,
    reason: 'RequestEntityTooLarge',
    code: 413,
  };
}
