// Words for a refused request: the fact that decided.
import { objectionWords } from './admission/decisions.ts';
import { denialText } from './authz/permission.ts';
import { mismatchText, type Refusal } from './decisions.ts';
import type { ServeDetail } from './serve-detail.ts';
import { plainMessage } from './status-messages.ts';
import { isImmutable } from '../../base/text/immutable-field.ts';

/** A clause with its own subject. Undefined if only the server's message tells why. */
export function refusalFact(
  { status, mismatch }: Refusal,
  { denied, objection, refusal }: Partial<ServeDetail>,
): string | undefined {
  const { name, kind, causes = [] } = status.details ?? {};
  if (status.code === 401 && refusal?.step === 'authenticate') return 'it does not accept this token or certificate';
  if (denied) return denialText(denied);
  if (objection && objection.type !== 'plugin') return objectionWords(objection).fact;
  if (status.reason === 'NotFound' && name)
    return kind === 'namespaces' ? `namespace ${name} does not exist` : `it found no ${kind} named ${name}`;
  if (status.reason === 'AlreadyExists') return `the name ${name} is already taken`;
  if (objection) return plainMessage(status);
  const fixed = causes.find(isImmutable);
  if (fixed)
    return fixed.field === 'spec' ? 'the changed part of spec is immutable' : `the field ${fixed.field} is immutable`;
  if (mismatch) return mismatchText(mismatch);
  const [{ reason, field, message } = { message: '' }] = causes;
  if (reason === 'DisruptionBudget') return message;
  if (reason === 'FieldManagerConflict') return `another manager owns the field ${field}`;
  if (field && message?.endsWith('is already allocated')) return `another Service already has the value of ${field}`;
  if (status.reason === 'Invalid' && field && field !== 'patch')
    return `the field ${field} is ${reason === 'FieldValueRequired' ? 'required' : 'invalid'}`;
  return undefined;
}
