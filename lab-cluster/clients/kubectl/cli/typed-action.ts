// Makes one typed command one action of the cluster: marks its requests, and reports an end that no request shows.
// A name has only the command, files and the names of objects, so that it never holds a value.
import { type ActionMark, withActionMark } from '../../../api/shared/requests/action-mark.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { CommandLine } from '../../../base/text/commands/typed-flags.ts';
import type { ClusterLink, RequestResult } from '../cluster-link.ts';
import { savedError } from '../../../base/text/quoted-input.ts';

/** These work on the computer, wait, or pass on the requests of others. Their failures are no actions. */
const UNLISTED = /^kubectl (?:config|completion|explain|kuberc|kustomize|plugin|proxy|rollout status|version|wait)\b/;
/** These send no write if the cluster is as the user wants it. */
const MAY_CHANGE_NOTHING = /^kubectl (?:annotate|cordon|delete|drain|edit|label|rollout undo|set \w+|uncordon)$/;
/** These write another object than the one that the user names. */
const OF_ANOTHER_OBJECT = /^kubectl (?:auth can-i|autoscale|debug|drain|exec|expose|port-forward)$/;
/** `why` quotes these when their edit has broken something. */
const EDITS = /^kubectl (?:annotate|apply|edit|label|patch|replace|rollout undo|set \w+)$/;
const ONLY_PRINTING = ['dry-run', 'local', 'list', 'help'];
const OBJECT_WORD = /^\w[\w.,:/-]*$/;
const SENSITIVE = /secret|token|passw|literal|env\b/i;

export class TypedAction {
  readonly #link: ClusterLink;
  readonly #words: readonly string[];
  #mark: ActionMark;
  /** The types and names that the user typed. */
  #names: readonly string[] = [];
  #isToldIfUnchanged = false;
  #hasWritten = false;
  /** The flow of a request tells how the command ended. */
  #isEndTold = false;

  constructor(link: ClusterLink, pid: number, words: readonly string[]) {
    this.#link = link;
    this.#words = words;
    this.#mark = { id: `${Math.floor(link.dateMs).toString(36)}.${pid}`, command: 'kubectl' };
  }

  /** `words` follow the names of the command. */
  noteCommand(command: string, words: readonly string[]): void {
    this.#mark = { ...this.#mark, command };
    this.#names = leadingNames(command, words);
  }

  noteLine({ args, dashAt, flags, given }: CommandLine): void {
    const { command } = this.#mark;
    // An argument behind a flag may be the second half of a value without quotes.
    if (!given.has('from-literal') && !given.has('docker-password'))
      this.#names = leadingNames(command, args.slice(0, dashAt));
    const files = [flags['kustomize'], flags['filename']].flat().filter((file) => typeof file === 'string');
    const subject = files.flatMap(fileTitle).join(', ') || undefined;
    this.#mark = { ...this.#mark, subject, command: withDecidingFlag(command, flags) };
    if (EDITS.test(command)) this.#mark = { ...this.#mark, typed: this.#typedLine(files) };
    this.#isToldIfUnchanged = MAY_CHANGE_NOTHING.test(command) && !ONLY_PRINTING.some((flag) => given.has(flag));
  }

  noteManifests(objects: number): void {
    this.#mark = { ...this.#mark, objects };
  }

  /** The object of a write names the action better than an abbreviation or a selector. */
  marked(request: ApiRequest): ApiRequest {
    const { command } = this.#mark;
    if (this.#link.endAction === undefined || command === 'kubectl proxy') return request;
    return withActionMark(
      request,
      request.method === 'GET' || OF_ANOTHER_OBJECT.test(command) ? this.#asTyped : this.#mark,
    );
  }

  noteResult({ method }: ApiRequest, result: RequestResult): void {
    const isSession = typeof result !== 'string' && result.code === 101;
    if (method === 'GET' && !isSession) return;
    this.#hasWritten = true;
    this.#isEndTold ||= isSession || typeof result === 'string' || result.code >= 400;
  }

  succeed(): void {
    if (this.#isToldIfUnchanged && !this.#hasWritten) this.#link.endAction?.({ mark: this.#asTyped });
  }

  fail(output: string): void {
    if (output === '' || this.#isEndTold || UNLISTED.test(this.#mark.command) || this.#words[0] === '__complete')
      return;
    this.#link.endAction?.({ mark: this.#asTyped, error: this.#withoutValues(output) });
  }

  /** It keeps the typed words that are the command, a name or a plain path. Each run of other words becomes one `…`. */
  #typedLine(files: readonly string[]): string {
    const paths = files.filter((file) => fileTitle(file)[0] === file || file === '-');
    const shown = new Set([...this.#mark.command.split(' '), ...this.#names, ...paths, '-f', '-k']);
    const words = this.#words.map((word) => (shown.has(word) ? word : '…'));
    return ['kubectl', ...words.filter((word, index) => word !== '…' || words[index - 1] !== '…')].join(' ');
  }

  get #asTyped(): ActionMark {
    const { id, command, subject = this.#names.join(' '), objects } = this.#mark;
    return { id, command, subject, ...(objects !== undefined && { objects }) };
  }

  /** An error may quote a manifest, a patch, a line of a file or a typed value. */
  #withoutValues(output: string): string {
    const plain = savedError(output);
    if (!this.#words.some((word) => SENSITIVE.test(word))) return plain;
    const { command, subject = '' } = this.#asTyped;
    const shown = new Set(`${command} ${subject}`.split(' '));
    const values = this.#words.flatMap((word) => word.replace(/^--?[\w-]+(?:=|$)/, '').split('='));
    const hidden = values
      .filter((value) => value.length > 2 && !shown.has(value))
      .sort((one, other) => other.length - one.length);
    const unquoted = plain.replace(/"((?:[^"\\]|\\.)*)"/g, (quoted, text: string) =>
      shown.has(text) ? quoted : '"…"',
    );
    return hidden.reduce((text, value) => text.replaceAll(value, '…'), unquoted);
  }
}

/** The requests of these two do not show that the command does something else than usual. */
function withDecidingFlag(command: string, flags: CommandLine['flags']): string {
  if (command === 'kubectl replace' && flags['force'] === true) return `${command} --force`;
  return command === 'kubectl delete' && flags['dry-run'] === 'server' ? `${command} --dry-run` : command;
}

/** `deploy web` or `deploy/web`. What follows may be a value. */
function leadingNames(command: string, words: readonly string[]): readonly string[] {
  if (/^kubectl (?:describe|drain|get)$/.test(command) && words.every((word) => OBJECT_WORD.test(word))) return words;
  const [first = '', second = ''] = words;
  if (!OBJECT_WORD.test(first)) return [];
  const isComplete = first.includes('/') || /^kubectl (?:create|run|exec|debug|port-forward)\b/.test(command);
  return isComplete || !OBJECT_WORD.test(second) ? [first] : [first, second];
}

/** An address may hold a password or a token, so only its file counts. Standard input has no name. */
function fileTitle(path: string): readonly string[] {
  if (path === '' || path === '-' || path.startsWith('/dev/')) return [];
  return [path.includes('://') ? path.replace(/\/*(?:[?#].*)?$/, '').replace(/.*[/@]/, '') : path];
}
