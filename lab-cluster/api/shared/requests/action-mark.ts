// The header with which our clients say which command or click a request belongs to. It is saved with the input, and
// reaches no API server.
import type { ApiRequest } from './request.ts';

const HEADER = 'kubelab-action';
const TYPED_HEADER = 'kubelab-typed';
const MAX_TEXT = 80;

export interface ActionMark {
  /** Differs for each action. */
  readonly id: string;
  /**
   * `kubectl set image`, `helm install`, or the label of a button. If it is empty, the first request gives the verb.
   */
  readonly command: string;
  /** What follows the command in the name. Default: the objects of the requests. */
  readonly subject?: string | undefined;
  /** For an edit: the command as the user typed it, with `…` in place of its values. */
  readonly typed?: string | undefined;
  /** If the action sends manifests: how many. Those that have not changed cause no write. */
  readonly objects?: number | undefined;
  /** The request prepares the action, and the user has not named its object. */
  readonly isStandIn?: boolean | undefined;
}

/** Replaces an earlier mark. */
export function withActionMark(request: ApiRequest, mark: ActionMark | undefined): ApiRequest {
  if (mark === undefined) return request;
  const { id, command, subject = '', objects = '', isStandIn, typed } = mark;
  const value = [id, command, objects, isStandIn ? 'stand-in' : '', subject].join('|');
  return {
    ...request,
    headers: { ...request.headers, [HEADER]: value, ...(typed !== undefined && { [TYPED_HEADER]: typed }) },
  };
}

/** Separates a request from its mark. A malformed header counts as no mark. */
export function splitActionMark(marked: ApiRequest): {
  readonly request: ApiRequest;
  readonly mark: ActionMark | undefined;
} {
  const { [HEADER]: own, [TYPED_HEADER]: typed, ...headers } = marked.headers ?? {};
  if (own === undefined) return { request: marked, mark: stockMark(marked) };
  return { request: { ...marked, headers }, mark: ownMark(String(own), typed) };
}

/** A mark may come from a file, a link or another program. Its texts become one short line each. */
export function checkedMark(value: unknown): ActionMark | undefined {
  const { id, command, subject, typed, objects, isStandIn } = (value ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof id !== 'string' || id === '' || typeof command !== 'string') return undefined;
  return {
    id: shortLine(id),
    command: shortLine(command),
    ...(typeof subject === 'string' && subject !== '' && { subject: shortLine(subject) }),
    ...(typeof typed === 'string' && typed !== '' && { typed: shortLine(typed) }),
    ...(typeof objects === 'number' && objects > 0 && { objects }),
    ...(isStandIn === true && { isStandIn }),
  };
}

export function shortLine(text: string, most = MAX_TEXT): string {
  return (text.length > most ? `${text.slice(0, most - 1)}…` : text).replace(/[\p{Cc}\p{Cf}]/gu, ' ');
}

function ownMark(value: string, typed: unknown): ActionMark | undefined {
  const [id, command, objects, role, ...subject] = value.split('|');
  return checkedMark({
    id,
    command,
    typed,
    subject: subject.join('|'),
    objects: Number(objects),
    isStandIn: role === 'stand-in',
  });
}

/** A stock kubectl names its command, without the arguments, and gives it a UUID (KEP-859). */
function stockMark({ headers }: ApiRequest): ActionMark | undefined {
  const id = headers?.['kubectl-session'];
  return typeof id === 'string' && id.includes('-')
    ? checkedMark({ id, command: headers?.['kubectl-command'] })
    : undefined;
}
