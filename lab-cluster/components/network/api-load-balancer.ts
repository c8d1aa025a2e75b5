// A TCP load balancer in front of several API servers. It checks /readyz of each, and spreads connections over the
// healthy ones. If none is healthy it uses all that answer, as the load balancers of providers do. So clients see the
// errors of etcd.
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context, Exchange, Sim, Stream, Task, NetFault } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { backendChecked } from './decisions.ts';

/** The name of its process. */
export const LOAD_BALANCER = 'api-load-balancer';

export interface LoadBalancerOptions {
  readonly address: string;
  /**
   * The names of the servers' processes, as in its configuration file. It reads them again before each round of checks.
   */
  readonly servers: () => readonly string[];
}

/** What the load balancer knows of a server. */
export interface BackendState {
  readonly process: string;
  readonly isHealthy: boolean;
  /** The processes whose connection leads to this server. */
  readonly clients: ReadonlySet<string>;
}

interface Backend extends BackendState {
  isHealthy: boolean;
  /** Whether the last check got any answer. */
  isReachable: boolean;
  failures: number;
  readonly clients: Set<string>;
  readonly open: Map<Exchange, Stream>;
}

const PORT = 6443;
const CHECK: ApiRequest = { method: 'GET', path: '/readyz', headers: { 'user-agent': LOAD_BALANCER } };
const CHECK_INTERVAL_MS = 2_000;
/** Longer than the server's own check of etcd. */
const CHECK_TIMEOUT_MS = 3_000;
const FAILURES_UNTIL_DOWN = 2;
/**
 * Each request of this process stands for a command with a connection of its own. All other clients keep one HTTP/2
 * connection.
 */
const SHORT_LIVED = 'kubectl';
const BACKENDS_SLOT = 'api-backends';

export function startLoadBalancer(sim: Sim, options: LoadBalancerOptions): void {
  const balancer = new LoadBalancer(sim);
  sim.spawn(balancer.followConfiguration(options));
  sim.net.listen(options.address, (exchange) => balancer.forward(exchange, []));
}

/** For observers: the state of the load balancer that ran last on the machine. */
export function backendsOf({ kernel }: Machine): readonly BackendState[] {
  return [...((kernel.get(BACKENDS_SLOT) as Map<string, Backend> | undefined)?.values() ?? [])];
}

/** The address at which the process of one of several API servers listens. */
export function backendAddress(process: string): string {
  return `${process}:${PORT}`;
}

class LoadBalancer {
  readonly #sim: Sim;
  readonly #backends = new Map<string, Backend>();
  readonly #routine: Context;
  #turn = 0;

  constructor(sim: Sim) {
    this.#sim = sim;
    this.#routine = { span: sim.startedBy.span, background: true };
    sim.machine.kernel.set(BACKENDS_SLOT, this.#backends);
  }

  *followConfiguration({ servers }: LoadBalancerOptions): Task<void> {
    for (;;) {
      const wanted = servers();
      for (const [process, backend] of this.#backends) {
        if (wanted.includes(process)) continue;
        this.#backends.delete(process);
        this.#disconnect(backend);
      }
      for (const process of wanted) {
        if (this.#backends.has(process)) continue;
        const backend: Backend = {
          process,
          isHealthy: false,
          isReachable: false,
          failures: 0,
          clients: new Set(),
          open: new Map(),
        };
        this.#backends.set(process, backend);
        this.#sim.spawn(this.#check(backend));
      }
      yield* sleep(this.#sim, CHECK_INTERVAL_MS, true);
    }
  }

  /** `refusing`: the servers that have refused this connection. */
  forward(client: Exchange, refusing: readonly Backend[]): void {
    const backend = this.#choose(client.from, refusing);
    if (backend === undefined) return client.end(client.ctx);
    const close = (): void => {
      backend.open.delete(client);
      upstream.cancel();
    };
    const upstream = this.#sim.net.stream<ApiResponse, unknown>(
      backendAddress(backend.process),
      client.request,
      client.ctx,
      {
        reply: (response, ctx) => {
          client.reply(response, ctx);
          if (response.code === 101) client.onFrame((frame, cause) => upstream.write(frame, cause));
          else if (!opensStream(response)) close();
        },
        frame: (frame, ctx) => client.send(frame, ctx),
        close: (fault, cause) => {
          backend.open.delete(client);
          if (fault !== undefined) backend.clients.delete(client.from);
          if (fault === 'refused' && client.open) this.forward(client, [...refusing, backend]);
          else client.end(cause ?? client.ctx);
        },
      },
    );
    backend.open.set(client, upstream);
    client.onClose(close);
  }

  #choose(client: string, refusing: readonly Backend[]): Backend | undefined {
    const all = [...this.#backends.values()].filter((backend) => !refusing.includes(backend));
    const connected = all.find(({ clients }) => clients.has(client));
    if (connected !== undefined) return connected;
    const pool =
      [all.filter(({ isHealthy }) => isHealthy), all.filter(({ isReachable }) => isReachable)].find(
        ({ length }) => length > 0,
      ) ?? all;
    const next = pool[this.#turn++ % Math.max(1, pool.length)];
    if (client !== SHORT_LIVED) next?.clients.add(client);
    return next;
  }

  *#check(backend: Backend): Task<void> {
    while (this.#backends.get(backend.process) === backend) {
      const answer = yield* this.#sim.net.call<ApiResponse>(
        backendAddress(backend.process),
        CHECK,
        this.#routine,
        CHECK_TIMEOUT_MS,
      );
      const isReady = answer.ok && answer.value.code === 200;
      backend.isReachable = answer.ok;
      backend.failures = isReady ? 0 : backend.failures + 1;
      const isDown = backend.failures >= FAILURES_UNTIL_DOWN;
      if (isReady ? !backend.isHealthy : isDown && backend.isHealthy) {
        backend.isHealthy = isReady;
        this.#noteChange(backend, answer.ok ? answer.value.code : answer.fault);
      }
      if (isDown && this.#hasBetter(backend)) this.#disconnect(backend);
      else forgetIdleClients(backend);
      yield* sleep(this.#sim, CHECK_INTERVAL_MS, true);
    }
  }

  #hasBetter(backend: Backend): boolean {
    return [...this.#backends.values()].some(
      ({ isHealthy, isReachable }) => isHealthy || (isReachable && !backend.isReachable),
    );
  }

  /** The clients connect again, and reach another server. */
  #disconnect(backend: Backend): void {
    const cause = this.#sim.trace.endOf(backend.process) ?? this.#routine;
    for (const [client, upstream] of backend.open) {
      upstream.cancel();
      client.end(cause);
    }
    backend.open.clear();
    backend.clients.clear();
  }

  #noteChange({ process, isHealthy }: Backend, answer: number | NetFault): void {
    const { trace } = this.#sim;
    const span = trace.start('sync', trace.endOf(process) ?? this.#routine, { verb: 'check', object: process });
    trace.end(span, backendChecked({ process, isHealthy, answer }));
  }
}

/** The response that opens a watch or a log has no content itself. */
function opensStream({ code, body, raw }: ApiResponse): boolean {
  return code === 200 && body === undefined && raw === undefined;
}

/** A client without an open request may have ended. */
function forgetIdleClients({ clients, open }: Backend): void {
  const active = new Set([...open.keys()].map(({ from }) => from));
  for (const client of clients) if (!active.has(client)) clients.delete(client);
}
