// The errors that end a kubectl command, and how kubectl prints them.
// Models kubectl/pkg/cmd/util/helpers.go.
import type { Status } from '../../../api/shared/errors/status.ts';
import { CommandError } from '../../../base/text/commands/command-error.ts';
import { refusal } from '../kubectl-words.ts';
import { JsonPathError } from '../../../api/shared/jsonpath/jsonpath-error.ts';

interface Details {
  /** The API server's answer, if the error is one. */
  readonly status?: Status | undefined;
  /** The whole text to print, if it is not `error: MESSAGE`. An empty text prints nothing. */
  readonly printed?: string | undefined;
  readonly exitCode?: number;
}

/** A command throws it to end with a message. `message` is the text of Go's error, without kubectl's prefix. */
export class KubectlError extends CommandError {
  readonly status: Status | undefined;
  readonly printed: string | undefined;

  constructor(message: string, { status, printed, exitCode = 1 }: Details = {}) {
    super(message, exitCode);
    this.status = status;
    this.printed = printed;
  }
}

/** Ends the command with `error: MESSAGE` and exit code 1. */
export function fail(message: string): never {
  throw new KubectlError(message);
}

/** `prefix` stands before the server's message: `error when creating "web.yaml": `. */
export function statusError(status: Status, prefix = ''): KubectlError {
  const message = `${prefix}${status.message ?? ''}`;
  return new KubectlError(message, { status: { ...status, message } });
}

/** Ends the command if there are errors. Each of several errors gets a line, without the prefix `error: `. */
export function failIfAny(errors: readonly KubectlError[]): void {
  const [first] = errors;
  if (first !== undefined && errors.length === 1) throw first;
  failWithEach(errors);
}

/** Like `failIfAny`, but a single error also lacks the prefix. */
export function failWithEach(errors: readonly KubectlError[]): void {
  if (errors.length === 0) return;
  const lines = errors.map((error) => standardText(error) ?? error.message);
  throw new KubectlError(`[${errors.map(({ message }) => message).join(', ')}]`, { printed: lines.join('\n') });
}

/** Returns what a `catch` caught if it is kubectl's error. Anything else is a defect, and is thrown again. */
export function caught(error: unknown): KubectlError {
  if (error instanceof KubectlError) return error;
  if (error instanceof JsonPathError || error instanceof CommandError) return new KubectlError(error.message);
  throw error;
}

/** The text for standard error, with its line break. */
export function errorOutput(error: KubectlError): string {
  const text =
    error.status?.reason === 'Invalid' && error.printed === undefined
      ? invalidText(error.status)
      : (standardText(error) ?? (error.message.startsWith('error: ') ? error.message : `error: ${error.message}`));
  return text === '' || text.endsWith('\n') ? text : `${text}\n`;
}

function invalidText(status: Status): string {
  const { kind = '', name = '', causes = [] } = status.details ?? {};
  if (kind !== '' || name !== '')
    return causes.length > 0 ? refusal(status) : `${refusal(status)}${status.message ? `: ${status.message}` : ''}`;
  if (causes.length > 0) return refusal(status).replace(/^The .*? is invalid/, 'The request is invalid');
  return `The request is invalid${status.message ? `: ${status.message}` : ''}`;
}

function standardText({ status, printed }: KubectlError): string | undefined {
  if (printed !== undefined || status === undefined) return printed;
  if (status.reason === 'Unauthorized') return `error: You must be logged in to the server (${status.message})`;
  return `Error from server${status.reason ? ` (${status.reason})` : ''}: ${status.message ?? ''}`;
}
