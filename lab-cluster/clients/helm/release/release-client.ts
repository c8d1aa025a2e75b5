// The cluster as one run of helm sees it. The terminal and the editor give it different ways there.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { Outcome } from '../../kubectl/apply.ts';
import { accepted } from '../../kubectl/cli/context.ts';
import { type ApiResource, servedResources } from '../../kubectl/cli/discovery.ts';
import { caught } from '../../kubectl/cli/errors.ts';
import type { Resource } from '../../kubectl/resources.ts';
import { type ActionMark, withActionMark } from '../../../api/shared/requests/action-mark.ts';

/** The API server derives the field manager of a release's Secret from it. */
const USER_AGENT = 'Helm/4.2.0';

export interface ObjectAddress {
  readonly resource: Resource;
  readonly namespace: string | undefined;
  readonly name: string;
}

export interface ClusterAccess {
  /** Fails only if no response arrives. */
  send(request: ApiRequest): Task<ApiResponse>;
  dateMs(): number;
  /**
   * Waits until the object may differ from `seen`, for about `limitMs` at most. Returns how long. Fails if the user
   * interrupts helm.
   */
  awaitChange(address: ObjectAddress, seen: KubeObject | undefined, limitMs: number): Task<number>;
  /** Prints a line to standard error. */
  log(line: string): Task<void>;
}

export class ReleaseClient {
  readonly access: ClusterAccess;
  readonly namespace: string;
  /** What happened to each object so far. */
  readonly outcomes: Outcome[] = [];
  #resources: readonly ApiResource[] | undefined;
  #mark: ActionMark | undefined;

  constructor(access: ClusterAccess, namespace: string) {
    this.access = access;
    this.namespace = namespace;
  }

  /** The present time, as a release stores it. */
  get now(): string {
    return new Date(this.access.dateMs()).toISOString().replace(/\.?0*Z$/, 'Z');
  }

  /** The cluster view shows all later writes as one action. Only the first call counts. */
  beginAction(verb: string, release: string): void {
    this.#mark ??= {
      id: `${Math.floor(this.access.dateMs()).toString(36)}.${release}`,
      command: `helm ${verb}`,
      subject: release,
    };
  }

  send(request: ApiRequest): Task<ApiResponse> {
    const mark = request.method === 'GET' ? undefined : this.#mark;
    return this.access.send(
      withActionMark({ ...request, headers: { 'user-agent': USER_AGENT, ...request.headers } }, mark),
    );
  }

  /** Returns the body of the response. Fails if the server refuses. */
  *request<T = KubeObject>(request: ApiRequest): Task<T> {
    return accepted(yield* this.send(request)).body as T;
  }

  /** Undefined if there is no such object. */
  *find<T = KubeObject>(path: string): Task<T | undefined> {
    const response = yield* this.send({ method: 'GET', path });
    return response.code === 404 ? undefined : (accepted(response).body as T);
  }

  *resources(): Task<readonly ApiResource[]> {
    this.#resources ??= yield* servedResources(this);
    return this.#resources;
  }

  /** Call it when the cluster may have new kinds. */
  forgetResources(): void {
    this.#resources = undefined;
  }

  /** Prints a line in the format of Go's log/slog. */
  log(level: 'INFO' | 'WARN' | 'ERROR', message: string, fields: Readonly<Record<string, string>> = {}): Task<void> {
    return this.access.log(logLine(level, message, fields));
  }
}

export function logLine(level: string, message: string, fields: Readonly<Record<string, string>> = {}): string {
  const pairs = Object.entries({ level, msg: message, ...fields });
  return pairs.map(([key, text]) => `${key}=${/^[^\s"=\p{Cc}]+$/u.test(text) ? text : JSON.stringify(text)}`).join(' ');
}

/** Runs a task, and returns the message of its failure. */
export function* problemOf(task: Task<unknown>): Task<string | undefined> {
  try {
    yield* task;
    return undefined;
  } catch (thrown) {
    return caught(thrown).message;
  }
}

/** Runs a task, and puts `prefix` before the message of its failure. */
export function* prefixed<T>(prefix: string, task: Task<T>): Task<T> {
  try {
    return yield* task;
  } catch (thrown) {
    const error = caught(thrown);
    error.message = `${prefix}: ${error.message}`;
    throw error;
  }
}
