// Removes from an error the values that it quotes of a Secret, before the trace keeps it.
import type { Status } from './status.ts';

export function withoutSecretValues(status: Status, path: string): Status {
  if (!/\/secrets(?:\/|$)/.test(path)) return status;
  const hidden = (text = ''): string => text.replace(/(Invalid value: )(?:".*"|\{.*\})/s, '$1"…"');
  const causes = status.details?.causes?.map((cause) => ({ ...cause, message: hidden(cause.message) }));
  return { ...status, message: hidden(status.message), ...(causes && { details: { ...status.details, causes } }) };
}
