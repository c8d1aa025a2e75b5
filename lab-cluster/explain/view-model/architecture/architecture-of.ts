// Turns the rows of a picture into what the architecture diagram shows.
import type { Architecture, Process, ShownMachine } from '../../../pictures/architecture/architecture-types.ts';
import type { FaultMark, MachineRow, NodeRow, PodRow } from '../picture-types.ts';
import { withFaults } from './with-faults.ts';
import { apiLoadBalancer } from '../process-names.ts';
import { loopObject, ownLook } from '../own-rows.ts';
import { compareNames } from '../row-order.ts';
import type { DrawnRows } from './drawn-rows.ts';
import { type PodChoice, podsToShow } from './shown-pods.ts';
import { Processes } from './shown-processes.ts';
import { isNodeBroken } from '../../judge/machinery.ts';

/** The number of faint nodes before a cluster exists. */
const PLANNED_WORKERS = 3;
const RUNTIMES = ['containerd', 'crio', 'cri-dockerd'];
const LINK_FAULTS: Readonly<Record<string, 'cut' | 'weak'>> = {
  unplug: 'cut',
  'cut-link': 'cut',
  'slow-link': 'weak',
  'lose-packets': 'weak',
};

export function architectureOf(picture: DrawnRows, choice: PodChoice = {}): Architecture {
  const processes = new Processes(picture);
  const { faults } = processes;
  const marked = withFaults(picture, faults);
  const machines = machinesOf(picture);
  const named = (...roles: MachineRow['role'][]): string[] =>
    machines.flatMap(({ name, role }) => (roles.includes(role) ? [name] : []));
  const nodes = new Map(picture.nodes.map((node) => [node.name, node]));
  const hubs = named('control-plane', 'api-balancer');
  const { construction } = picture;
  const scheduler = processes.component('kube-scheduler');
  const shortage = shortageOf(picture);
  const shown = (name: string): ShownMachine => ({
    ...machineOf(name, nodes.get(name), processes, hubs),
    // Under construction, the socket of the network plugin explains why a node is not ready.
    ...(construction && nodes.get(name)?.lacksNetwork && { tone: 'absent' }),
    free: freeOn(nodes.get(name), shortage),
    pods: podsToShow(podsOn(marked, name), faults, choice),
  });
  const hasCloud = named('router').length === 0;
  return {
    planes: named('control-plane').map(shown),
    workers: named('worker').sort(compareNames).map(shown),
    kubectl: { ...processes.withMachine('kubectl'), state: 'up' },
    api: processes.api(),
    etcd: processes.etcd(),
    controllers: processes.component('kube-controller-manager'),
    scheduler,
    cloud: hasCloud ? processes.component('cloud-controller-manager') : undefined,
    apiBalancer: processes.has(apiLoadBalancer) ? processes.withMachine(apiLoadBalancer) : undefined,
    isEtcdExternal: named('etcd').length > 0,
    balancer: balancerOf(picture, processes.withMachine(hasCloud ? 'cloud' : 'router')),
    waiting: podsToShow(podsOn(picture, ''), faults, choice),
    links: faults.flatMap(({ fault, machines: ends, title }) =>
      ends.length === 2 && !ends.some((end) => hubs.includes(end))
        ? [{ machines: ends, title, isCut: LINK_FAULTS[fault] === 'cut' }]
        : [],
    ),
    outsideFaults: faults.filter((fault) => fault.pod === undefined && !hasPlace(fault)),
    countdowns: picture.due ?? [],
    looks: new Map(picture.loops.map((loop) => [loopObject(loop), ownLook(loop)])),
    construction,
  };
}

function podsOn({ podsByNode }: DrawnRows, node: string): readonly PodRow[] {
  return podsByNode.get(node) ?? [];
}

/** The resource that a waiting pod lacks. Until the scheduler has decided, it is CPU if a node is nearly full. */
function shortageOf(picture: DrawnRows): string | undefined {
  const waiting = podsOn(picture, '');
  const lacking = waiting.map(({ reason }) => /Insufficient (cpu|memory)/.exec(reason)?.[1]).find(Boolean);
  const isUndecided = waiting.some(({ health }) => health === 'waiting');
  const isNearlyFull = ({ cpuMilli }: NodeRow): boolean => cpuMilli.requested > 0.75 * cpuMilli.allocatable;
  return lacking ?? (isUndecided && picture.nodes.some(isNearlyFull) ? 'cpu' : undefined);
}

/** Rounded down, so that a pod that seems to fit does. */
function freeOn(node: NodeRow | undefined, resource: string | undefined): readonly string[] {
  if (node === undefined || resource === undefined) return [];
  const [{ allocatable, requested }, size, unit] =
    resource === 'cpu' ? [node.cpuMilli, 1000, 'CPU'] : [node.memoryBytes, 2 ** 30, 'Gi'];
  const free = Math.max(0, Math.floor(((allocatable - requested) * 10) / size) / 10);
  return [`Ready, ${free} ${unit} free`, `${free} ${unit} free`, `${free} free`];
}

/** Processes such as CoreDNS and the storage driver have no box that could name their fault. */
function hasPlace({ machines, processes }: FaultMark): boolean {
  const boxed = ['kube', 'etcd', 'cloud', 'router', apiLoadBalancer, ...RUNTIMES];
  return machines.length > 0 || processes.some((name) => boxed.some((start) => name.startsWith(start)));
}

/** A Node can outlive its machine, and the user can create one that never had a machine. */
function machinesOf({ machines = [], nodes }: DrawnRows): readonly MachineRow[] {
  const known = new Set(machines.map(({ name }) => name));
  const planned = Array.from(
    { length: machines.length + nodes.length === 0 ? PLANNED_WORKERS : 0 },
    (_, index) => `node-${index + 1}`,
  );
  const others = [...planned, ...nodes.map(({ name }) => name).filter((name) => !known.has(name))];
  return [...machines, ...others.map((name) => ({ name, role: 'worker' as const }))];
}

function machineOf(
  name: string,
  node: NodeRow | undefined,
  processes: Processes,
  hubs: readonly string[],
): Omit<ShownMachine, 'pods' | 'free'> {
  const agent = (program: string): Process =>
    processes.one(`${program}/${name}`, name, { isExpected: node !== undefined });
  const kubelet = agent('kubelet');
  const runtime = agent(RUNTIMES.find((each) => processes.has(`${each}/${name}`)) ?? node?.runtime ?? 'containerd');
  const proxy = agent('kube-proxy');
  const agents = [kubelet.key, runtime.key, proxy.key, `network-agent/${name}`];
  const faults = processes.faults.filter((each) => each.machines.includes(name));
  const toHub = faults
    .filter(({ machines }) => machines.every((end) => end === name || hubs.includes(end)))
    .map(({ fault }) => LINK_FAULTS[fault]);
  const outage = processes.isOff(name) ? 'off' : (['cut', 'weak'] as const).find((kind) => toHub.includes(kind));
  const hasKubelet = node !== undefined || processes.has(kubelet.key);
  const isAgentHit =
    processes.faults.some((each) => each.processes.some((key) => agents.includes(key))) ||
    [kubelet, runtime].some(({ state }) => state === 'down');
  const badge = outage === 'off' ? 'Off' : faults.at(-1)?.badge;
  const states = node?.state.split(', ') ?? (hasKubelet ? ['not joined'] : []);
  const isLost = node !== undefined && node.ready !== 'True' && !node.lacksNetwork;
  const hasWarning = badge !== undefined || isAgentHit || (node !== undefined && node.state !== 'Ready');
  // NotReady matters more than its cause, and a cause more than Ready.
  const main = (isLost ? states[0] : (badge ?? states[1])) ?? states[0];
  const whole =
    badge && node?.ready === 'True' && states.length === 1
      ? `${badge}, still Ready`
      : [...states, badge?.toLowerCase()].filter(Boolean).join(', ');
  return {
    name,
    isNode: node !== undefined,
    hasKubelet,
    status:
      main === undefined
        ? []
        : [
            whole,
            main,
            ...(main.length > 10 ? [badge ? 'fault' : main.endsWith('Pressure') ? 'pressure' : (states[0] ?? '')] : []),
          ],
    tone:
      outage === 'off' || outage === 'cut' || (node && isNodeBroken(node))
        ? 'bad'
        : hasWarning
          ? 'warn'
          : node
            ? 'ok'
            : 'absent',
    outage,
    isIsolated:
      outage === 'off' || faults.some(({ fault, machines }) => LINK_FAULTS[fault] === 'cut' && machines.length === 1),
    kubelet: outage === 'off' ? { ...kubelet, trouble: 'silent' } : kubelet,
    runtime,
    proxy,
    requestedPercent: { cpu: requestedPercent(node?.cpuMilli), memory: requestedPercent(node?.memoryBytes) },
  };
}

function requestedPercent(amounts: NodeRow['cpuMilli'] | undefined): number {
  return amounts?.allocatable ? Math.round((100 * amounts.requested) / amounts.allocatable) : 0;
}

function balancerOf({ services, components }: DrawnRows, process: Process): Architecture['balancer'] {
  const wanted = services.filter(({ type }) => type === 'LoadBalancer');
  const served = wanted.filter(({ externalIp }) => /^\d/.test(externalIp));
  const [first] = served;
  const isCloud = process.key === 'cloud';
  const hasMetalLb = components.some(({ name }) => name.startsWith('metallb-'));
  const none = wanted.length > 0 ? ['address pending', 'pending'] : isCloud ? ['none yet'] : ['no address'];
  const one = first ? [`${first.externalIp}:${first.ports[0]?.port}`, first.externalIp] : none;
  const fromCloud = first ? ['created by the cloud controller', 'created by the cloud'] : [];
  const own = hasMetalLb
    ? ['MetalLB announces the addresses', 'addresses by MetalLB', 'MetalLB']
    : ['no cloud, so Services get no load balancer', 'no cloud load balancer', 'no cloud'];
  return {
    ...process,
    key: isCloud ? 'load-balancer' : 'router',
    name: isCloud ? 'Load balancer' : 'Router',
    state: process.trouble !== '' ? process.state : first ? 'up' : 'absent',
    addresses: served.length > 1 ? [`${served.length} addresses`] : one,
    origin: isCloud ? fromCloud : own,
  };
}
