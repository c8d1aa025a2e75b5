// The simulated cloud provider: it creates, changes and deletes load balancers, disks and machines. It uses nothing of
// Kubernetes.
import { formatAddress, parseRange } from '../../base/sim/address.ts';
import { slot } from '../../base/sim/machine.ts';
import type { Exchange, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { cloudAddress, loadBalancersSlot } from './cloud-api.ts';
import type { CloudAnswer, CloudRequest, DiskRequest, FleetRequest, LoadBalancer } from './cloud-api.ts';
import { changeDisk } from './disks.ts';
import { changeFleet, type Fleet, resumeOrders } from './fleet.ts';
import type { Decision } from '../../base/sim/decision.ts';
import { balancerAbsent, balancerServed, cloudRefused } from './decisions.ts';

/** The provider's public addresses. The range is reserved for documentation, so no real host has these addresses. */
const publicRange = '198.51.100.0/24';
/** Time to create a load balancer; changing one is faster. */
const makeMs = 2000;
const changeMs = 300;

export function startCloud(sim: Sim, fleet: Fleet, address = cloudAddress): void {
  const balancers = slot(sim.machine.kernel, loadBalancersSlot, () => new Map<string, LoadBalancer>());
  sim.net.listen(address, (exchange) => sim.spawn(serve(sim, { balancers, fleet }, exchange)));
  resumeOrders(sim, fleet);
}

interface Property {
  readonly balancers: Map<string, LoadBalancer>;
  readonly fleet: Fleet;
}

function isAboutDisk(request: CloudRequest): request is DiskRequest {
  return request.do.endsWith('-disk');
}

function isAboutFleet(request: CloudRequest): request is FleetRequest {
  return request.do.endsWith('-group') || request.do.endsWith('-machine');
}

function* serve(sim: Sim, { balancers, fleet }: Property, exchange: Exchange): Task<void> {
  const request = exchange.request as CloudRequest;
  if (isAboutDisk(request)) return yield* serveDisk(sim, fleet, request, exchange);
  if (isAboutFleet(request)) return yield* serveFleet(sim, fleet, request, exchange);
  const span = sim.trace.start('serve', exchange.ctx, { object: `load-balancers/${request.name}`, verb: request.do });
  const answer = yield* answerTo(sim, balancers, request);
  sim.trace.end(
    span,
    answer.ok
      ? { code: 200, ...resultOf(request, answer.loadBalancer) }
      : { code: 409, ...cloudRefused(answer.message) },
  );
  exchange.reply(answer, span);
}

function* serveDisk(sim: Sim, fleet: Fleet, request: DiskRequest, exchange: Exchange): Task<void> {
  const span = sim.trace.start('serve', exchange.ctx, { object: `disks/${request.name}`, verb: request.do });
  const answer = yield* changeDisk(sim, fleet, request);
  sim.trace.end(span, answer.ok ? { code: 200 } : { code: 409, ...cloudRefused(answer.message) });
  exchange.reply(answer, span);
}

function* serveFleet(sim: Sim, fleet: Fleet, request: FleetRequest, exchange: Exchange): Task<void> {
  const span = sim.trace.start('serve', exchange.ctx, { object: `machines/${request.name}`, verb: request.do });
  const answer = yield* changeFleet(sim, fleet, request, span);
  sim.trace.end(span, { code: 200 });
  exchange.reply(answer, span);
}

function* answerTo(
  sim: Sim,
  balancers: Map<string, LoadBalancer>,
  request: Exclude<CloudRequest, DiskRequest | FleetRequest>,
): Task<CloudAnswer> {
  const present = balancers.get(request.name);
  switch (request.do) {
    case 'get':
      return present === undefined ? { ok: true } : { ok: true, loadBalancer: present };
    case 'ensure': {
      yield* sleep(sim, present === undefined ? makeMs : changeMs);
      const ip = balancers.get(request.name)?.ip ?? freeAddress(balancers, request.ip);
      if (ip === undefined) return { ok: false, message: `no public address is free in ${publicRange}` };
      const loadBalancer: LoadBalancer = {
        name: request.name,
        ip,
        ports: request.ports,
        nodes: request.nodes,
        ...request.limits,
      };
      balancers.set(request.name, loadBalancer);
      return { ok: true, loadBalancer };
    }
    case 'update': {
      if (present === undefined) return { ok: false, message: `there is no load balancer ${request.name}` };
      yield* sleep(sim, changeMs);
      const loadBalancer = { ...present, nodes: request.nodes };
      balancers.set(request.name, loadBalancer);
      return { ok: true, loadBalancer };
    }
    case 'delete':
      if (present !== undefined) yield* sleep(sim, changeMs);
      balancers.delete(request.name);
      return { ok: true };
  }
}

/** Returns the requested address if it is free. Without a request, it returns the first free address. */
function freeAddress(balancers: ReadonlyMap<string, LoadBalancer>, asked: string | undefined): string | undefined {
  const taken = new Set([...balancers.values()].map((balancer) => balancer.ip));
  if (asked !== undefined && asked !== '') return taken.has(asked) ? undefined : asked;
  const range = parseRange(publicRange);
  if (range === undefined) return undefined;
  // The first and last address of a range are the network address and the broadcast address.
  for (let offset = 1; offset < range.size - 1; offset++) {
    const candidate = formatAddress(range.first + offset);
    if (!taken.has(candidate)) return candidate;
  }
  return undefined;
}

function resultOf(request: CloudRequest, balancer: LoadBalancer | undefined): Decision {
  if (balancer === undefined) return balancerAbsent({ name: request.name, isDeleted: request.do === 'delete' });
  return balancerServed({ name: balancer.name, ip: balancer.ip, nodes: balancer.nodes.length });
}
