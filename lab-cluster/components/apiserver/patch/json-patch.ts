// Applies a JSON patch (RFC 6902) to a private copy, with upstream's errors for patches that cannot be applied.
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { cloneValue } from '../../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { jsonTypeName } from '../encoding/json-value.ts';
import { explainedPatch } from './explained-patch.ts';

/** Models maxJSONPatchOperations. */
const MAX_OPERATIONS = 10_000;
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
  const patched = explainedPatch(privateCopy(target), patch);
  if ('value' in patched) return { ok: true, value: patched.value };
  return { ok: false, status: patched.isTooLarge ? tooLarge(patched.problem) : rejected() };
}

/** Copies managedFields too. Other copies share this list, but a patch may change it. */
function privateCopy(target: unknown): unknown {
  const copy = cloneValue(target);
  const { metadata } = copy as { metadata?: { managedFields?: readonly object[] } };
  if (metadata?.managedFields === undefined) return copy;
  return { ...(copy as object), metadata: { ...metadata, managedFields: cloneValue([...metadata.managedFields]) } };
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
