// Reports the progress of a starting cluster, part by part. A part is done when it does its work, not when its process
// runs.
import type { KubeNode } from '../../api/core/node/types.ts';
import { backendsOf } from '../../components/network/api-load-balancer.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { BootStep } from '../cluster-types.ts';
import { type ChosenParts, isChosen } from '../wiring/chosen-parts.ts';
import { instanceName, type Machines } from '../wiring/machines.ts';
import { openWatches } from './collect-picture.ts';
import type { StoreObserver } from './observe-store.ts';
import { hasHostFiles } from '../../components/node/pod-volumes.ts';
import { hasControlPlane, hasJoined } from '../wiring/machine-roles.ts';

const CLOUD_CONTROLLER = 'cloud-controller-manager';

export function bootSteps(
  kernel: Kernel,
  machines: Machines,
  store: StoreObserver,
  chosen?: ChosenParts,
): readonly BootStep[] {
  if (!hasControlPlane(machines)) return [step('Machines', true, 'without a cluster', '')];
  const watches = openWatches(kernel);
  const isWatching = (process: string, plural: string): boolean => watches.get(process)?.includes(plural) ?? false;
  const serving = store.objectAt('namespaces/default') !== undefined;
  const isAnyWatching = (component: string, plural: string): boolean =>
    machines.controlPlanes.some((machine) => isWatching(instanceName(machines, component, machine), plural));
  const accounts = store.objectAt('serviceaccounts/default/default') !== undefined;
  const scheduler = isAnyWatching('kube-scheduler', 'pods') && isAnyWatching('kube-scheduler', 'nodes');
  const controllers =
    chosen !== undefined
      ? (watches.get('kube-controller-manager') ?? []).length > 0
      : isAnyWatching('kube-controller-manager', 'deployments') &&
        isAnyWatching('kube-controller-manager', 'pods') &&
        accounts;
  // kube-proxy in a pod starts later, like all pods.
  const processes = kernel.processes();
  const ownProcesses = new Set(processes.filter(({ isSupervised }) => !isSupervised).map(({ name }) => name));
  const hasProxy = (node: string): boolean =>
    !ownProcesses.has(`kube-proxy/${node}`) || isWatching(`kube-proxy/${node}`, 'services');
  const nodes = new Map(store.listAt<KubeNode>('nodes').map((node) => [node.metadata.name, node]));
  return [
    step('etcd', store.revision > 0, `serving, rev ${store.revision}`, 'opening its data'),
    step('API server', serving, 'serving', 'waiting for etcd'),
    ...(machines.loadBalancer === undefined ? [] : [loadBalancerStep(machines.loadBalancer)]),
    ...(isChosen(chosen, 'kube-scheduler')
      ? [step('Scheduler', scheduler, 'watching', 'waiting for the API server')]
      : []),
    ...(isChosen(chosen, 'kube-controller-manager')
      ? [step('Controllers', controllers, 'watching', 'waiting for the API server')]
      : []),
    ...(processes.some(({ name }) => name === CLOUD_CONTROLLER)
      ? [step('Cloud controller', isWatching(CLOUD_CONTROLLER, 'services'), 'watching', 'waiting for the API server')]
      : []),
    ...machines.nodes
      .filter((machine) => hasStep(machines, machine))
      .map(({ name }) => nodeStep(name, nodes.get(name), isWatching(`kubelet/${name}`, 'pods'), hasProxy(name))),
  ];
}

/**
 * Whether the Node object alone shows that the step of this machine is not done. It costs far less than `bootSteps`.
 */
export function waitsForNode(machines: Machines, store: StoreObserver, name: string): boolean {
  const node = store.objectAt(`nodes/${name}`) as KubeNode | undefined;
  if (nodeStep(name, node, true, true).done) return false;
  const machine = machines.nodes.find((each) => each.name === name);
  return machine !== undefined && hasStep(machines, machine) && hasControlPlane(machines);
}

function hasStep(machines: Machines, machine: Machine): boolean {
  return hasHostFiles(machine) ? hasJoined(machine) : !machines.isBare;
}

function loadBalancerStep(machine: Machine): BootStep {
  const healthy = backendsOf(machine).filter(({ isHealthy }) => isHealthy).length;
  return step(
    'Load balancer',
    healthy > 0,
    `${healthy} of ${backendsOf(machine).length} API servers ready`,
    'checking the API servers',
  );
}

function nodeStep(name: string, node: KubeNode | undefined, kubelet: boolean, proxy: boolean): BootStep {
  if (node === undefined) return step(name, false, '', 'kubelet registering');
  const ready = node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') ?? false;
  // Taints of other names are those of an installer, and stay. So does that of a node that was cordoned before it was
  // saved.
  const untainted = (node.spec?.taints ?? []).every(
    ({ key }) => !key.startsWith('node.') || key.endsWith('/unschedulable'),
  );
  const waitsFor = !ready
    ? 'not ready yet'
    : !untainted
      ? 'taint not yet lifted'
      : kubelet
        ? 'kube-proxy connecting'
        : 'kubelet connecting';
  return step(name, ready && untainted && kubelet && proxy, 'Ready', waitsFor);
}

function step(part: string, done: boolean, text: string, before: string): BootStep {
  return { part, done, text: done ? text : before };
}
