// Applies a JSON patch to a plain value, and says why an operation does not apply. Webhooks and policies show that
// reason, while clients of PATCH get a general error.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { applyOperation, type Fields, type PatchTarget } from '../../../base/text/patch-operations.ts';

/** Models JSONPatchMaxCopyBytes. A few copies of copies would otherwise need more than any memory. */
export const MAX_COPIED_BYTES = 3 * 1024 * 1024;

type Operation = Readonly<Record<string, unknown>>;

/** Changes `value`, which must be private. */
export function explainedPatch(
  value: unknown,
  operations: readonly (Operation | null)[],
): { readonly value: unknown } | { readonly problem: string; readonly isTooLarge?: true } {
  let copiedBytes = 0;
  const target: PatchTarget<unknown> = {
    root: value,
    absent: null,
    partsOf: (node) => (Array.isArray(node) ? node : isPlainObject(node) ? fieldsOf(node) : undefined),
    isEqual: deepEqual,
    copy(node) {
      const text = JSON.stringify(node);
      copiedBytes += text.length;
      if (copiedBytes <= MAX_COPIED_BYTES) return { node: JSON.parse(text) };
      return {
        problem: `Unable to complete the copy, the accumulated size increase of copy is ${copiedBytes}, exceeding the limit ${MAX_COPIED_BYTES}`,
      };
    },
  };
  for (const operation of operations) {
    const { op, path, from, value: sent = null } = operation ?? {};
    // The value is copied, because the trace shows the patch as it was sent.
    const problem = applyOperation(target, { op, path, from, value: JSON.parse(JSON.stringify(sent)) });
    if (problem !== undefined) return copiedBytes > MAX_COPIED_BYTES ? { problem, isTooLarge: true } : { problem };
  }
  return { value: target.root };
}

function fieldsOf(object: Record<string, unknown>): Fields<unknown> {
  return {
    get: (key) => (Object.hasOwn(object, key) ? object[key] : undefined),
    // An assignment to `__proto__` would set the prototype.
    set: (key, value) =>
      Object.defineProperty(object, key, { value, enumerable: true, writable: true, configurable: true }),
    delete: (key) => Object.hasOwn(object, key) && delete object[key],
  };
}
