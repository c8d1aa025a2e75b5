// Checks what can be seen of a manifest that SOPS has encrypted, and keeps quick fixes away from its file.
import { hasEncrypted, isSops, isSopsText, withMadeUpValues } from '../application/sops.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import type { CheckObject, Problem } from './manifest-types.ts';

/** The made-up values of these fields are valid, so that a finding there is about a key or a type. */
const DATA = /^(?:data|stringData|binaryData)$/;

export function checkingEncrypted(check: CheckObject): CheckObject {
  return (object, catalogFor) => {
    if (!isSops(object)) return check(object, catalogFor);
    return check(withMadeUpValues(object), catalogFor).filter(
      ({ reason, path }) =>
        reason === 'UnknownField' || DATA.test(String(path[0])) || !hasEncrypted(valueAt(object, path)),
    );
  };
}

/** For `kubelab check`, which says what it has not seen. */
export function encryptedNote(text: string): Problem {
  const start = Math.max(0, text.search(/^sops:/m));
  const message = 'SOPS has encrypted values of this object, so they are not checked.';
  return { start, end: start, severity: 'information', code: 'file', rule: 'encrypted', message, fixes: [] };
}

/** `text` is the whole file. */
export function withoutFixesIfEncrypted<T extends Pick<Problem, 'fixes'>>(
  text: string,
  problems: readonly T[],
): readonly T[] {
  return problems.length > 0 && isSopsText(text) ? problems.map((problem) => ({ ...problem, fixes: [] })) : problems;
}
