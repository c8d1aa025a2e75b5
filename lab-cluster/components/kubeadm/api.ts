// How kubeadm calls the API server: with the credentials of a kubeconfig, and with Go's errors.
import { type Kind, pathOf } from '../../api/kind.ts';
import { kindOf } from '../../api/registry.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { userAgentOf } from '../../api/shared/requests/release.ts';
import type { ApiRequest, ObjectList } from '../../api/shared/requests/request.ts';
import { invariant } from '../../base/sim/invariant.ts';
import type { Task } from '../../base/sim/sim.ts';
import { handshake } from '../client/credentials/handshake.ts';
import { type Credentials, readKubeconfig } from '../client/credentials/kubeconfig.ts';
import { createNetTransport } from '../client/net-transport.ts';
import { nameOf, resultOf } from '../client/rest-client.ts';
import type { Objects } from './installed/cluster-objects.ts';
import { dateMsOf } from './pki-phases.ts';
import { type Call, fail } from './subcommand.ts';

export const ADMIN_CONF = '/etc/kubernetes/admin.conf';
export const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';

/** `code` is 0 if no server answered. */
export type Answer<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly problem: string; readonly code: number };

const VERBS = {
  GET: ['Get', 'get'],
  POST: ['Post', 'create'],
  PUT: ['Put', 'update'],
  PATCH: ['Patch', 'patch'],
  DELETE: ['Delete', 'delete'],
} as const;
const FAULTS = {
  refused: 'connect: connection refused',
  reset: 'read: connection reset by peer',
  timeout: 'i/o timeout',
} as const;
const RETRY_MS = 500;
/** kubernetesAPICall of kubeadm's timeouts. */
const CALL_MS = 60_000;

export class Api {
  readonly credentials: Credentials;
  readonly #call: Call;

  constructor(call: Call, credentials: Credentials) {
    this.#call = call;
    this.credentials = credentials;
  }

  /** With --dry-run, it only prints a request that would change something. */
  *send<T>(request: ApiRequest, object = request.path): Task<Answer<T>> {
    const call = this.#call;
    const { sim, ctx } = call;
    const { server } = this.credentials;
    const [method, verb] = VERBS[request.method];
    if (request.method !== 'GET' && call.isOn('dry-run')) {
      yield* call.say(`[dryrun] Would perform action ${verb.toUpperCase()} on ${object}`);
      return { ok: true, value: request.body as T };
    }
    const failed = (why: string): Answer<T> => ({
      ok: false,
      code: 0,
      problem: `${method} "${server}${request.path}?timeout=10s": ${why}`,
    });
    const connected = handshake(sim.machine, this.credentials, dateMsOf(call));
    if (!connected.ok) return failed(connected.problem);
    const { identity } = connected.value;
    const headers = { ...request.headers, ...identity.headers, 'user-agent': userAgentOf(call.release, 'kubeadm') };
    const span = sim.trace.start('request', ctx, { verb, object });
    const sent = yield* createNetTransport(sim).send({ ...request, ...identity, headers }, span);
    const result = resultOf<T>(sent);
    sim.trace.end(span, { code: sent.ok ? sent.value.code : 0 });
    if (!sent.ok) return failed(`dial tcp ${server.replace('https://', '')}: ${FAULTS[sent.fault]}`);
    return result.ok
      ? result
      : { ok: false, code: sent.value.code, problem: (result.status as Status | undefined)?.message ?? 'unknown' };
  }

  get<T extends KubeObject>(kind: Kind<T>, namespace: string | undefined, name: string): Task<Answer<T>> {
    return this.send({ method: 'GET', path: pathOf(kind, namespace, name) }, nameOf(kind, namespace, name));
  }

  list<T extends KubeObject>(
    kind: Kind<T>,
    namespace?: string,
    query: Readonly<Record<string, string>> = {},
  ): Task<Answer<ObjectList<T>>> {
    return this.send({ method: 'GET', path: pathOf(kind, namespace), query }, kind.collection);
  }

  delete(kind: Kind, namespace: string, name: string): Task<Answer<unknown>> {
    return this.send({ method: 'DELETE', path: pathOf(kind, namespace, name) }, nameOf(kind, namespace, name));
  }

  patch(kind: Kind, namespace: string | undefined, name: string, body: object): Task<Answer<unknown>> {
    const headers = { 'content-type': 'application/strategic-merge-patch+json' };
    return this.send(
      { method: 'PATCH', path: pathOf(kind, namespace, name), headers, body },
      nameOf(kind, namespace, name),
    );
  }

  /** Creates the objects, or replaces them. Returns the last one. */
  *put(objects: Objects): Task<KubeObject | undefined> {
    let last: KubeObject | undefined;
    for (const body of objects) {
      const kind = kindOf(body.apiVersion, body.kind);
      invariant(kind !== undefined, () => `no kind ${body.kind}`);
      const { namespace, name } = body.metadata;
      const write = (method: 'POST' | 'PUT', path: string): Task<Answer<KubeObject>> =>
        insist(this.#call, () => this.send<KubeObject>({ method, path, body }, nameOf(kind, namespace, name)));
      let written = yield* write('POST', pathOf(kind, namespace));
      if (!written.ok && written.code === 409) written = yield* write('PUT', pathOf(kind, namespace, name));
      last = must(written, `unable to create ${body.kind}`);
    }
    return last;
  }
}

export function openApi(call: Call, path: string, failure = ''): Api {
  const read = readKubeconfig((file) => call.readFile(file), path);
  return read.ok
    ? new Api(call, read.value)
    : fail(`${failure}failed to load admin kubeconfig: ${read.problem.replace(/^stat /, 'open ')}`);
}

export function must<T>(answer: Answer<T>, failure: string): T {
  return answer.ok ? answer.value : fail(`${failure}: ${answer.problem}`);
}

/** Repeats a request while no server can answer it. */
export function insist<T>(call: Call, ask: () => Task<Answer<T>>): Task<Answer<T>> {
  return waitFor(call, CALL_MS, ask, ({ code }) => code === 0 || code >= 500);
}

/** How long kubeadm waits in silence, as the real one does all the time. */
const SILENCE_US = 20_000_000;

/** Asks until the answer is good, or the time is over. */
export function* waitFor<T>(
  call: Call,
  limitMs: number,
  ask: () => Task<Answer<T>>,
  mayRetry: (failure: { readonly code: number }) => boolean = () => true,
): Task<Answer<T>> {
  const { clock } = call.sim;
  const startUs = clock.nowUs;
  let hasExplained = false;
  for (;;) {
    const answer = yield* ask();
    const leftS = Math.ceil(limitMs / 1000 - (clock.nowUs - startUs) / 1e6);
    if (answer.ok || leftS <= 0 || !mayRetry(answer)) return answer;
    if (!hasExplained && clock.nowUs - startUs >= SILENCE_US) {
      hasExplained = true;
      yield* call.warn(`kubelab: kubeadm waits up to ${leftS} s more. Ctrl+C ends it. So far: ${answer.problem}`);
    }
    yield* call.process.sleep(hasExplained ? 10 * RETRY_MS : RETRY_MS);
  }
}

export function notYet(problem: string): Answer<never> {
  return { ok: false, code: 0, problem };
}

export const DONE: Answer<undefined> = { ok: true, value: undefined };
