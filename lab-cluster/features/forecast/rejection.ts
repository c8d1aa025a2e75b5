// Reads the cause of a rejection from the Status of the API server. Pure.
import type { Status } from '../../api/shared/errors/status.ts';
import type { FieldPath } from '../../manifests/validation/field-ranges.ts';
import type { Rejection } from './forecast-types.ts';
import { isImmutable, MUTABLE } from '../../base/text/immutable-field.ts';

/** `edited` are the fields that the user has changed. */
export function rejectionOf(
  { message = '', reason, details }: Status,
  kind: string,
  edited: readonly FieldPath[],
): Rejection {
  if (reason === 'NotFound' && details?.kind === 'namespaces')
    return { cause: 'namespace', subject: details.name ?? '', message };
  const causes = details?.causes?.filter(({ field = '' }) => /^\.?\w/.test(field) && field !== 'patch') ?? [];
  const fixed = causes.find(isImmutable);
  const first = fixed ?? causes[0];
  if (first === undefined || (reason !== 'Invalid' && reason !== 'Conflict'))
    return { cause: 'other', subject: '', message };
  const subject = (first.field ?? '').replace(/\[.*?\]/g, '').replace(/.*\./, '');
  if (fixed === undefined)
    return {
      cause: reason === 'Conflict' ? 'conflict' : first.reason === 'FieldValueRequired' ? 'missing' : 'invalid',
      subject,
      message,
    };
  const field =
    subject === 'spec'
      ? edited.find((path) => path[0] === 'spec' && MUTABLE[kind]?.test(path.join('.')) === false)
      : undefined;
  return {
    cause: 'immutable',
    subject: String((field?.[1] === 'containers' ? field[3] : undefined) ?? field?.[1] ?? subject),
    message,
  };
}
