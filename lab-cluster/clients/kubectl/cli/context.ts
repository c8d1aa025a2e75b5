// What a running kubectl command uses: its streams, its namespace and the API server. All texts here are Unicode, not
// bytes.
import { BASE_RELEASE, type Release } from '../../../api/shared/releases/release.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { withReadingCommand } from '../../../api/shared/requests/reading-command.ts';
import { userAgentOf } from '../../../api/shared/requests/release.ts';
import type { ApiRequest, ApiResponse, StreamFrame } from '../../../api/shared/requests/request.ts';
import type { ServerMessage } from '../../../api/shared/requests/session.ts';
import type { NetFault, Task } from '../../../base/sim/sim.ts';
import { TLS_FAILURE } from '../../../api/shared/requests/request.ts';
import { MAX_RETRIES, throttledMs } from '../../../api/shared/requests/throttling.ts';
import { Promised } from '../../../base/sim/task.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';
import { type Connected, PLAIN_HTTP } from '../../../components/client/credentials/handshake.ts';
import { atExit } from '../../../unix/at-exit.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Bytes, Process } from '../../../unix/program.ts';
import { readAll } from '../../../unix/read-all.ts';
import type { ClusterLink, RequestResult, SessionLink } from '../cluster-link.ts';
import { type ClientConfig, clientConfig } from '../config/client-config.ts';
import { fail, KubectlError, statusError } from './errors.ts';
import type { GlobalFlags } from './global-flags.ts';
import { Inbox } from './inbox.ts';
import { requestLog, responseLog, urlOf } from './request-log.ts';
import type { TypedAction } from './typed-action.ts';

/** A streamed response. If `response` has a body or a raw text, that is all, and no frames follow. */
export interface ResponseStream {
  readonly response: ApiResponse;
  /** Returns undefined at the end, and after `close`. */
  next(): Task<StreamFrame | undefined>;
  close(): void;
}

export interface Session extends SessionLink {
  /** Returns undefined at the end, and after `close`. */
  next(): Task<ServerMessage | undefined>;
}

/** The links over which a command has changed a CustomResourceDefinition or an APIService. */
export const extendingLinks: WeakSet<ClusterLink> = new WeakSet();

const UNVERIFIED =
  'the kubeconfig names no certificate authority. kubelab connects, but a real kubectl fails with "x509: certificate signed by unknown authority"';

export class Context {
  readonly process: Process;
  readonly link: ClusterLink;
  readonly release: Release;
  /** Only a command of kubectl itself has one. */
  readonly action: TypedAction | undefined;
  readonly globals: GlobalFlags;
  /** `kubectl create secret`. */
  readonly commandPath: string;
  /** The server's warnings so far. Each is printed once. */
  readonly warnings = new Set<string>();
  #config: ClientConfig | undefined;
  #identity: Connected['identity'] | undefined;

  constructor(process: Process, link: ClusterLink, globals: GlobalFlags, commandPath: string, action?: TypedAction) {
    this.action = action;
    this.process = process;
    this.link = link;
    this.release = link.release ?? BASE_RELEASE;
    this.globals = globals;
    this.commandPath = commandPath;
  }

  get config(): ClientConfig {
    this.#config ??= clientConfig(this.process, this.globals, this.release);
    return this.#config;
  }

  /** From `-n` or the kubeconfig's context. */
  get namespace(): string {
    return this.config.namespace;
  }

  /** The user wrote `-n`. */
  get isNamespaceGiven(): boolean {
    return this.globals.namespace !== '';
  }

  get dateMs(): number {
    return this.link.dateMs;
  }

  /** Writes to standard output. Adds no line break. */
  *print(text: string): Task<void> {
    if (text !== '') yield* this.process.print(toBytes(text));
  }

  /** Writes to standard error. Adds no line break. */
  *complain(text: string): Task<void> {
    if (text !== '') yield* this.process.complain(toBytes(text));
  }

  /** Writes the line `Warning: TEXT` to standard error. */
  warn(text: string): Task<void> {
    return this.complain(`Warning: ${text}\n`);
  }

  *readInputBytes(): Task<Bytes> {
    const input = this.process.descriptors.get(0);
    return input === undefined ? '' : yield* readAll(this.process, input);
  }

  *readInput(): Task<string> {
    return toText(yield* this.readInputBytes());
  }

  /** The error for a wrong use of the command, which points to its help. */
  usageError(message: string): KubectlError {
    return new KubectlError(`${message}\nSee '${this.commandPath} -h' for help and examples`);
  }

  /** Returns any response, also a refusal, and prints its warnings. Fails only if no response arrives. */
  *send(request: ApiRequest): Task<ApiResponse> {
    return yield* this.#exchange(request, (whole, done) => this.link.send(whole, done));
  }

  /** Returns the body of the response. Fails if the server refuses. */
  *request<T = KubeObject>(request: ApiRequest): Task<T> {
    return accepted(yield* this.send(request)).body as T;
  }

  /** Opens a watch or a log. Fails if the server refuses. The stream closes when the process ends. */
  *stream(request: ApiRequest): Task<ResponseStream> {
    const inbox = new Inbox<StreamFrame>();
    let close = (): void => undefined;
    const response = yield* this.#exchange(request, (whole, opened) => {
      const end = (): void => {
        opened('reset');
        inbox.end();
      };
      const cancel = this.link.open(whole, { opened, frame: (frame) => inbox.put(frame), end });
      close = this.#closer(inbox, cancel);
    });
    return { response: accepted(response), next: () => inbox.next(), close };
  }

  /**
   * Opens a session for exec, attach or port-forward. Fails if the server refuses. The session closes when the process
   * ends.
   */
  *connect(request: ApiRequest): Task<Session> {
    const inbox = new Inbox<ServerMessage>();
    let session: SessionLink | undefined;
    let close = (): void => undefined;
    const response = yield* this.#exchange(request, (whole, opened) => {
      const end = (): void => {
        opened('reset');
        inbox.end();
      };
      session = this.link.connect(whole, { opened, message: (message) => inbox.put(message), end });
      close = this.#closer(inbox, () => session?.close());
    });
    accepted(response);
    return { send: (messages) => session?.send(messages), next: () => inbox.next(), close };
  }

  /** Calls `act` once when the process ends, also if a signal kills it. The returned function calls it earlier. */
  atExit(act: () => void): () => void {
    return atExit(this.process, act);
  }

  /** Connects, and returns the parts of a request that say who sends it. Fails if address or certificates are wrong. */
  *identity(request: ApiRequest): Task<Connected['identity']> {
    if (this.#identity !== undefined) return this.#identity;
    const { server } = this.config;
    const { credentials, isAdministrator, isUnverified } = this.config.security();
    const unreached = this.link.dial && (yield* this.link.dial(server));
    const connected =
      unreached === undefined ? this.link.handshake(credentials) : ({ ok: false, problem: unreached } as const);
    if (connected?.ok === false) {
      const { problem } = connected;
      if (problem === PLAIN_HTTP) throw statusError(statusOf({ code: 400, body: undefined }));
      throw problem.endsWith('refused')
        ? faultError('refused', server, request, this.config.note)
        : connectionError(problem, server, request);
    }
    if (isUnverified) yield* this.warn(UNVERIFIED);
    // A request without credentials is one of the administrator.
    const identity: Connected['identity'] = isAdministrator
      ? {}
      : (connected?.value.identity ?? { headers: { authorization: '' } });
    const whole = { ...identity, headers: { ...this.config.impersonation(), ...identity.headers } };
    if (connected !== undefined) this.#identity = whole;
    return whole;
  }

  #closer(inbox: Inbox<unknown>, cancel: () => void): () => void {
    const close = this.atExit(cancel);
    const timeoutMs = this.#timeoutMs;
    const stop = (): void => {
      timer?.cancel();
      close();
      inbox.end();
    };
    const timer = timeoutMs > 0 ? this.process.system.after(timeoutMs, stop) : undefined;
    return stop;
  }

  get #timeoutMs(): number {
    const text = this.globals['request-timeout'];
    const ms = parseDurationMs(/^\d+$/.test(text) ? `${text}s` : text);
    if (typeof ms === 'number') return ms;
    return fail(
      'Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed by a corresponding time unit (e.g. 1s | 2m | 3h)',
    );
  }

  *#exchange(
    request: ApiRequest,
    start: (whole: ApiRequest, done: (result: RequestResult) => void) => void,
    retries = 0,
  ): Task<ApiResponse> {
    const { server } = this.config;
    const timeoutMs = this.#timeoutMs;
    const credentials = yield* this.identity(request);
    if (request.method !== 'GET' && /^\/apis\/api(?:extensions|registration)\.k8s\.io\//.test(request.path))
      extendingLinks.add(this.link.wrapped ?? this.link);
    const whole = {
      ...credentials,
      ...request,
      headers: { 'user-agent': userAgentOf(this.release, 'kubectl'), ...credentials.headers, ...request.headers },
    };
    const log = { level: this.globals.v, server, dateMs: this.dateMs, pid: this.process.pid };
    yield* this.complain(requestLog(log, whole));
    const answer = new Promised<RequestResult>();
    const timer = timeoutMs > 0 ? this.process.system.after(timeoutMs, () => answer.settle('timeout')) : undefined;
    start(withReadingCommand(this.action?.marked(whole) ?? whole, this.commandPath, this.process.pid), (result) =>
      answer.settle(result),
    );
    const result = yield* answer.wait();
    timer?.cancel();
    this.action?.noteResult(request, result);
    if (log.level >= 6)
      yield* this.complain(responseLog({ ...log, dateMs: this.dateMs }, whole, result, this.dateMs - log.dateMs));
    if (typeof result === 'string') throw faultError(result, server, request);
    if (result.code === TLS_FAILURE)
      throw connectionError((result.body as Status | undefined)?.message ?? '', server, request);
    const waitMs = retries < MAX_RETRIES ? throttledMs(result) : undefined;
    if (waitMs !== undefined) {
      const waited = new Promised<void>();
      this.process.system.after(waitMs, () => waited.settle());
      yield* waited.wait();
      return yield* this.#exchange(request, start, retries + 1);
    }
    for (const text of result.warnings ?? []) {
      if (!this.warnings.has(text)) yield* this.warn(text);
      this.warnings.add(text);
    }
    return result;
  }
}

/** Returns the response unless it is a refusal. */
export function accepted(response: ApiResponse): ApiResponse {
  if (response.code >= 400) throw statusError(statusOf(response));
  return response;
}

/** The Status of a refusal. Models how client-go describes a response that has none. */
export function statusOf({ code, body, raw }: ApiResponse): Status {
  // The answers for an unknown path and for an aggregated server that is away are plain text over HTTP.
  const isPlain =
    raw?.contentType.startsWith('text/') === true || (body as Status | undefined)?.message === '404 page not found';
  if (body?.kind === 'Status' && !isPlain) return body as Status;
  const text = raw?.text.trim() ?? 'unknown';
  const known: Readonly<Record<number, readonly [string, string]>> = {
    400: ['BadRequest', 'the server rejected our request for an unknown reason'],
    401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
    403: ['Forbidden', text],
    404: ['NotFound', 'the server could not find the requested resource'],
    405: ['MethodNotAllowed', 'the server does not allow this method on the requested resource'],
    429: ['TooManyRequests', 'the server has received too many requests and has asked us to try again later'],
    503: ['ServiceUnavailable', 'the server is currently unable to handle the request'],
    504: [
      'Timeout',
      'the server was unable to return a response in the time allotted, but may still be processing the request',
    ],
  };
  const [reason, message] = known[code] ?? [
    'InternalError',
    `an error on the server (${JSON.stringify(text)}) has prevented the request from succeeding`,
  ];
  return { apiVersion: 'v1', kind: 'Status', metadata: {}, status: 'Failure', reason, message, code };
}

function faultError(fault: NetFault, server: string, request: ApiRequest, note?: string): KubectlError {
  const host = server.replace(/^\w+:\/\/|\/$/g, '');
  const cause = {
    refused: `dial tcp ${host}: connect: connection refused`,
    reset: 'unexpected EOF',
    timeout: 'context deadline exceeded',
  }[fault];
  if (fault !== 'refused') return connectionError(cause, server, request);
  return connectionError(
    cause,
    server,
    request,
    `The connection to the server ${host} was refused - did you specify the right host or port?${note === undefined ? '' : `\n${note}`}`,
  );
}

function connectionError(
  cause: string,
  server: string,
  request: ApiRequest,
  printed = `Unable to connect to the server: ${cause}`,
): KubectlError {
  return new KubectlError(
    `${request.method.charAt(0)}${request.method.slice(1).toLowerCase()} "${urlOf(server, request)}": ${cause}`,
    {
      printed,
    },
  );
}
