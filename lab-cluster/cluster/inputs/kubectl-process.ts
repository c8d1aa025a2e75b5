// The kubectl process on the simulated laptop. It sends the requests of users and external clients to the API server
// over the simulated network.
import { isServed } from '../../api/registry.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse, StreamFrame, UserInfo } from '../../api/shared/requests/request.ts';
import type { ServerMessage } from '../../api/shared/requests/session.ts';
import type { Transport } from '../../components/client/client.ts';
import { createNetTransport } from '../../components/client/net-transport.ts';
import { invariant } from '../../base/sim/invariant.ts';
import type { Context, NetFault, Sim, Stream, Task } from '../../base/sim/sim.ts';
import type { SessionHandlers } from './session-handlers.ts';
import { answerReceived } from '../../components/client/request-decisions.ts';
import type { Decision } from '../../base/sim/decision.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import { withoutSecretValues } from '../../api/shared/errors/secret-values.ts';

/** The user of requests that the lab itself sends. */
export const ADMIN: UserInfo = { name: 'kubernetes-admin', groups: ['kubeadm:cluster-admins', 'system:authenticated'] };
const SERVER = 'kube-apiserver:6443';

/** The name in a longer JSON text is not worth the time to find it. */
const MAX_NAMED_BODY = 16_384;

const VERBS = { GET: 'get', POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete' } as const;

/** What kubectl prints if the API server does not answer. */
const FAULTS: Readonly<Record<NetFault, string>> = {
  refused: `The connection to the server ${SERVER} was refused - did you specify the right host or port?`,
  reset: `the connection to the server ${SERVER} was reset before it answered`,
  timeout: `Unable to connect to the server: ${SERVER}: i/o timeout`,
};

type ResponseHandler = (response: ApiResponse, fault: NetFault | undefined) => void;

interface StreamHandlers {
  readonly opened: (response: ApiResponse, fault?: NetFault) => void;
  readonly frame: (event: StreamFrame) => void;
  /** Called once, also if the response was not a stream. */
  readonly closed: () => void;
}

export class KubectlProcess {
  #sim: Sim | undefined;
  #transport: Transport | undefined;

  /** Called at each start of the kubectl process. */
  connect(sim: Sim): void {
    this.#sim = sim;
    this.#transport = createNetTransport(sim);
  }

  get sim(): Sim {
    invariant(this.#sim !== undefined, () => 'an input was applied before the kubectl process started');
    return this.#sim;
  }

  /**
   * Sends a request. One without credentials is sent as the cluster's administrator. Calls `answer` with the response,
   * or with an error Status if none arrives.
   */
  send(ctx: Context, request: ApiRequest, answer: ResponseHandler): void {
    const authenticated = request.user !== undefined || request.headers?.['authorization'] !== undefined;
    this.sendBare(ctx, authenticated ? request : { ...request, user: ADMIN }, answer);
  }

  /** Sends a request as it is. Without credentials, the API server treats it as anonymous. */
  sendBare(ctx: Context, request: ApiRequest, answer: ResponseHandler): void {
    this.sim.spawn(this.#task(ctx, request, answer));
  }

  /** Sends a request whose response may be a stream. */
  open(ctx: Context, request: ApiRequest, handlers: StreamHandlers): Stream {
    const { sim } = this;
    const span = sim.trace.start('request', ctx, { verb: verbOf(request), object: objectOf(request) });
    let answered = false;
    const opened = (response: ApiResponse, fault?: NetFault): void => {
      answered = true;
      sim.trace.end(span, { code: response.code, ...decisionOf(request, response) });
      handlers.opened(response, fault);
    };
    const stream = this.#connection.watch(request, span, {
      opened: (response) => {
        opened(response);
        if (isStream(response)) return;
        stream.cancel();
        handlers.closed();
      },
      // The stream may also be a container's log, whose frames are not watch events.
      event: (frame: StreamFrame) => handlers.frame(frame),
      closed: (fault = 'reset') => {
        if (!answered) opened(unreachable(fault), fault);
        handlers.closed();
      },
    });
    return stream;
  }

  /** Sends a request that opens a session with a pod. */
  openSession(ctx: Context, request: ApiRequest, handlers: SessionHandlers): Stream {
    const { sim } = this;
    const span = sim.trace.start('request', ctx, { verb: verbOf(request), object: objectOf(request) });
    const opened: SessionHandlers['opened'] = (response, fault) => {
      sim.trace.end(span, { code: response.code, ...decisionOf(request, response) });
      handlers.opened(response, fault);
    };
    return openSessionAt(sim, SERVER, { request, ctx: span }, { ...handlers, opened });
  }

  get #connection(): Transport {
    invariant(this.#transport !== undefined, () => 'kubectl has no transport');
    return this.#transport;
  }

  *#task(ctx: Context, request: ApiRequest, answer: ResponseHandler): Task<void> {
    const { sim } = this;
    const span = sim.trace.start('request', ctx, { verb: verbOf(request), object: objectOf(request) });
    const sent = yield* this.#connection.send(request, span);
    const response = sent.ok ? sent.value : unreachable(sent.fault);
    const revision = Number((response.body as KubeObject | undefined)?.metadata?.resourceVersion);
    sim.trace.end(span, {
      code: response.code,
      ...(revision > 0 ? { revision } : {}),
      ...decisionOf(request, response),
    });
    answer(response, sent.ok ? undefined : sent.fault);
  }
}

/** Opens a session with the process that listens at `address`. */
export function openSessionAt(
  sim: Sim,
  address: string,
  { request, ctx }: { readonly request: unknown; readonly ctx: Context },
  { opened, message, closed }: SessionHandlers,
): Stream {
  let isAnswered = false;
  const stream = sim.net.stream<ApiResponse, ServerMessage>(address, request, ctx, {
    reply: (response) => {
      isAnswered = true;
      opened(response);
      if (response.code === 101) return;
      stream.cancel();
      closed();
    },
    frame: message,
    close: (fault = 'reset') => {
      if (!isAnswered) opened(unreachable(fault), fault);
      closed();
    },
  });
  return stream;
}

/** The response that opens a stream has no content itself. */
export function isStream({ code, body, raw }: ApiResponse): boolean {
  return code === 200 && body === undefined && raw === undefined;
}

/** An external client may send any method. The API server rejects unknown ones, and the trace shows their names. */
function verbOf({ method }: ApiRequest): string {
  return (VERBS as Readonly<Record<string, string | undefined>>)[method] ?? method.toLowerCase();
}

/** Returns `plural/namespace/name/subresource` from the path. The name of a new object comes from the body. */
export function objectOf({ method, path, body }: ApiRequest): string {
  const parts = path.split('/').filter((part) => part !== '');
  const rest = parts[0] === 'api' ? parts.slice(2) : parts[0] === 'apis' ? parts.slice(3) : undefined;
  if (rest === undefined) return path;
  const named = method === 'POST' ? nameIn(body) : [];
  const [first, namespace, plural, ...more] = rest;
  const [root, group = '', version] = parts;
  // Custom resources of two groups may have the same plural.
  const suffix = root === 'api' || first === undefined || isServed(`${group}/${version}`) ? '' : `.${group}`;
  if (first !== 'namespaces' || plural === undefined)
    return [`${first ?? ''}${suffix}`, ...(rest.length === 1 ? named : rest.slice(1))].join('/');
  return [`${plural}${suffix}`, namespace, ...(more.length === 0 ? named : more)].join('/');
}

/** The user's action, for the title of the episode. */
export function actionOf(request: ApiRequest): string {
  // A dry run changes nothing, so the title must say that it was one.
  if ((request.query?.['dryRun'] ?? '') !== '') return 'dry-run';
  const manager = request.query?.['fieldManager'] ?? '';
  return manager === 'kubectl-client-side-apply' || manager === 'kubectl' ? 'apply' : verbOf(request);
}

/** Describes a request in the list of waiting inputs: method, path and, if the request names it, the client program. */
export function describeRequest({ method, path, headers }: ApiRequest): string {
  const [program] = /^[\w.-]{1,40}/.exec(String(headers?.['user-agent'] ?? '')) ?? [];
  return `${method} ${path}${program === undefined ? '' : ` from ${program}`}`;
}

function nameIn(body: unknown): string[] {
  if (typeof body === 'string')
    return body.length <= MAX_NAMED_BODY && body.startsWith('{') ? nameIn(parsed(body)) : [];
  const metadata = (
    body as { readonly metadata?: { readonly name?: unknown; readonly generateName?: unknown } } | undefined
  )?.metadata;
  if (typeof metadata?.name === 'string') return [metadata.name];
  return typeof metadata?.generateName === 'string' ? [`${metadata.generateName}*`] : [];
}

function decisionOf({ path }: ApiRequest, { code, body }: ApiResponse): Decision {
  const status = code >= 400 ? (body as Status | undefined) : undefined;
  return answerReceived({ code, message: status?.message && withoutSecretValues(status, path).message });
}

function unreachable(fault: NetFault): ApiResponse {
  const message = FAULTS[fault];
  return {
    code: 503,
    body: {
      apiVersion: 'v1',
      kind: 'Status',
      metadata: {},
      status: 'Failure',
      reason: 'ServiceUnavailable',
      message,
      code: 503,
    },
  };
}

/** The API server reports what is wrong with the text. */
function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}
