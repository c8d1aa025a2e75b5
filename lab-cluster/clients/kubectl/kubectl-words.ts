// Formats a server's responses like kubectl: one line for each object, and errors in kubectl's form.
import type { Status } from '../../api/shared/errors/status.ts';
import { qualified, type Resource } from './resources.ts';

/** `deployment.apps/web`. */
export function objectName(resource: Resource, name: string): string {
  return `${qualified(resource.kind.toLowerCase(), resource)}/${name}`;
}

/** Formats an error like kubectl. `doing` is for example `creating`, and `source` is the file of the manifest. */
export function refusal(status: Status, doing?: string, source?: string): string {
  const reason = status.reason ?? '';
  if (reason === 'Invalid' && status.details) return invalid(status);
  const context = doing === undefined ? '' : `error when ${doing} ${JSON.stringify(source ?? 'STDIN')}: `;
  const message = `${context}${status.message ?? 'unknown'}`;
  return reason === '' ? `Error from server: ${message}` : `Error from server (${reason}): ${message}`;
}

/** Models cmdutil.checkErr for StatusReasonInvalid: a single cause is on the same line, several causes are a list. */
function invalid(status: Status): string {
  const head = `The ${status.details?.kind ?? 'object'} ${JSON.stringify(status.details?.name ?? '')} is invalid`;
  const causes = [
    ...new Set(
      (status.details?.causes ?? []).map((cause) => (cause.field ? `${cause.field}: ${cause.message}` : cause.message)),
    ),
  ];
  if (causes.length === 0) return head;
  return causes.length === 1 ? `${head}: ${causes[0]}` : `${head}: \n${causes.map((cause) => `* ${cause}`).join('\n')}`;
}

export function warning(text: string): string {
  return `Warning: ${text}`;
}

/** The warning of apply for an object that was created without apply. */
export function missingAnnotationWarning(resource: Resource, name: string): string {
  return warning(
    `resource ${resource.plural}/${name} is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. ` +
      'kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.',
  );
}
