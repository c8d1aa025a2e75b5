// Answers the health checks of load balancers on a node: a port for each Service whose externalTrafficPolicy is Local.
// Models pkg/proxy/healthcheck/service_health.go.
import { type HealthChecks, setHealthChecks } from '../../../base/sim/health-checks.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { Sim } from '../../../base/sim/sim.ts';
import { afterLag } from '../../../base/sim/timing.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { createBaseImage } from '../../../unix/files/base-image.ts';
import { Volume } from '../../../unix/files/volume.ts';
import type { HttpResponse } from '../../../unix/http/server.ts';
import type { Listener } from '../../../unix/network.ts';
import type { Program } from '../../../unix/program.ts';
import { runHttpServer } from '../../../unix/servers/http-program.ts';
import { socketsAt } from '../../../unix/sockets/machine-sockets.ts';
import { ContainerSystem } from '../../../unix/system/container-system.ts';
import { isolatedNetwork } from '../runtime/isolated-network.ts';
import type { ServiceBlock } from './service-block.ts';
import { endpointsOf } from './service-endpoints.ts';

const NAME = 'kube-proxy';

export class HealthServer {
  readonly #sim: Sim;
  readonly #nodeName: string;
  /** `namespace/name` of the Service, by port. */
  #services: ReadonlyMap<number, string> = new Map();
  #counts: HealthChecks = new Map();
  /** Open ports. They belong to the kernel, which does not close them when kube-proxy is killed. */
  readonly #listeners: Map<number, Listener>;

  constructor(sim: Sim, nodeName: string) {
    this.#sim = sim;
    this.#nodeName = nodeName;
    this.#listeners = slot(sim.machine.kernel, 'health-listeners', () => new Map<number, Listener>());
    this.#close([...this.#listeners.keys()]);
  }

  /** Opens and closes ports, so that each of these Services has one if it needs one. */
  update(blocks: readonly ServiceBlock[]): void {
    const services = new Map<number, string>();
    const counts = new Map<number, number>();
    for (const block of blocks) {
      const { healthCheckNodePort: port = 0 } = block.service.spec;
      if (port === 0) continue;
      services.set(port, block.key);
      counts.set(port, localEndpoints(block, this.#nodeName));
    }
    if (services.size === 0 && this.#services.size === 0) return;
    this.#services = services;
    this.#counts = counts;
    afterLag(this.#sim, 'balancerLagMs', () => setHealthChecks(this.#sim.machine, counts));
    this.#close([...this.#listeners.keys()].filter((port) => !services.has(port)));
    for (const port of services.keys()) if (!this.#listeners.has(port)) this.#open(port);
  }

  #close(ports: readonly number[]): void {
    for (const port of ports) {
      this.#listeners.get(port)?.close();
      this.#listeners.delete(port);
    }
  }

  #open(port: number): void {
    const { machine } = this.#sim;
    const run: Program = (process) =>
      runHttpServer(process, {
        ports: [port],
        *handle() {
          return answer();
        },
      });
    const answer = (): HttpResponse => answerFor(this.#services.get(port) ?? '', this.#counts.get(port) ?? 0);
    const network = {
      ...isolatedNetwork(machine.address),
      listen: (...ports: number[]) => {
        const opened = socketsAt(machine, machine.address).listen(ports);
        if (opened.ok) this.#listeners.set(port, opened.value);
        return opened;
      },
    };
    const volume = new Volume({ base: createBaseImage([{ names: [NAME], run }]) });
    const programs = new Map([[NAME, run]]);
    new ContainerSystem(this.#sim, { hostname: machine.name, network, volume, programs, background: true }).launch({
      argv: [NAME],
    });
  }
}

/**
 * Models LocalReadyEndpoints: a terminating pod does not count, so the load balancer leaves the node while that pod
 * still answers.
 */
function localEndpoints({ service, slices }: ServiceBlock, nodeName: string): number {
  const addresses = (service.spec.ports ?? []).flatMap(({ name = '', protocol = 'TCP' }) =>
    endpointsOf(slices, name, protocol.toLowerCase() as 'tcp' | 'udp' | 'sctp').filter(
      (endpoint) => endpoint.nodeName === nodeName,
    ),
  );
  return new Set(addresses.filter(({ ready }) => ready).map(({ address }) => address)).size;
}

function answerFor(key: string, count: number): HttpResponse {
  const [namespace = '', name = ''] = key.split('/');
  const body = { service: { namespace, name }, localEndpoints: count, serviceProxyHealthy: true };
  return {
    status: count > 0 ? 200 : 503,
    headers: [
      ['Content-Type', 'application/json'],
      ['X-Content-Type-Options', 'nosniff'],
      ['X-Load-Balancing-Endpoint-Weight', String(count)],
    ],
    body: toBytes(JSON.stringify(body, undefined, '\t')),
  };
}
