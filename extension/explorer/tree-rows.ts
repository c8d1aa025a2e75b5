// Creates the rows of the explorer from their objects. The texts are short, with the important part first, because the
// side bar is narrow. Pure.
import {
  type AssumptionRow,
  type ProblemRow,
  type ComponentRow,
  controllerOf,
  type FaultMark,
  type KubeObject,
  processCause,
} from '../../lab-cluster/index.ts';
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import { resourceByPlural } from '../kube/resources.ts';
import type { Node, Pod, Service } from '../kube/shapes.ts';
import {
  countOf,
  podRestarts,
  shownState,
  type Surroundings,
  summarize,
  summarizePod,
  withoutServiceType,
} from '../kube/summary.ts';
import { assumedLines } from '../kube/verdict-texts.ts';
import type { TreeComponent } from './member-rows.ts';
import type { Folder } from './tree-groups.ts';
import type { TreeNode } from './tree-node.ts';

const icons: Readonly<Record<string, string>> = {
  deployments: 'rocket',
  replicasets: 'layers',
  statefulsets: 'database',
  daemonsets: 'extensions',
  jobs: 'checklist',
  horizontalpodautoscalers: 'unfold',
  cronjobs: 'watch',
  ingresses: 'link-external',
  networkpolicies: 'shield',
  persistentvolumeclaims: 'archive',
  serviceaccounts: 'account',
  pods: 'package',
  services: 'globe',
  configmaps: 'symbol-file',
  secrets: 'lock',
  nodes: 'server',
};

const folderLooks: Readonly<Record<Folder, Pick<TreeNode, 'label' | 'icon'>>> = {
  configuration: { label: 'Configuration', icon: 'settings' },
  storage: { label: 'Storage', icon: 'archive' },
  access: { label: 'Access', icon: 'key' },
  events: { label: 'Events', icon: 'history' },
};

const plainRow = { description: '', tooltip: '', health: 'plain', open: 'none' } as const;

export const clusterWideRow: TreeNode = {
  ...plainRow,
  label: 'Cluster-wide',
  icon: 'globe',
  open: 'closed',
  context: 'section',
};

export function kindRow(plural: string, count: number): TreeNode {
  const label = resourceByPlural(plural)?.kind ?? plural;
  return {
    ...plainRow,
    label,
    description: String(count),
    icon: icons[plural] ?? 'symbol-object',
    open: 'closed',
    context: 'group',
  };
}

function isBrokenComponent(component: TreeComponent): boolean {
  return processCause(component) !== undefined || component.member?.takesPart === false;
}

export function controlPlaneRow(components: readonly TreeComponent[], version = ''): TreeNode {
  const down = components.filter((component) => !component.up).length;
  const problems = [
    ...(components.some(({ member }) => member?.hasQuorum === false) ? ['no quorum'] : []),
    ...(down === 0 ? [] : [`${countOf(down, 'component')} down`]),
  ];
  const isBroken = problems.length > 0 || components.some(isBrokenComponent);
  const state = {
    ...plainRow,
    description: problems.join(', ') || (isBroken ? 'failing' : version),
    ...(isBroken && { health: 'bad' as const }),
  };
  const context = components.some(({ name }) => name === 'api-load-balancer') ? 'section.replicated' : 'section';
  return { ...state, label: 'Control plane', icon: 'circuit-board', open: 'closed', context };
}

export function faultsRow(count: number): TreeNode {
  return {
    ...plainRow,
    label: 'Active faults',
    description: String(count),
    icon: 'zap',
    health: 'bad',
    open: 'open',
    context: 'faults',
  };
}

export function faultRow({ id, title, repair }: FaultMark): TreeNode {
  return {
    ...plainRow,
    label: title,
    kind: 'Fault',
    tooltip: `Fault ${id}: ${title}\nTo repair: ${repair}`,
    icon: 'zap',
    health: 'bad',
    context: 'fault',
  };
}

/** The row of a machine or process begins with its faults. Only the judge makes it red. */
export function withFaults(row: TreeNode, name: string, faults: readonly FaultMark[]): TreeNode {
  // The row of a killed process says that it is down.
  const own = faults.filter(
    ({ fault, machines, processes }) => fault !== 'kill' && [...machines, ...processes].includes(name),
  );
  if (own.length === 0) return row;
  return {
    ...row,
    description: [...own.map(({ badge }) => badge), row.description].filter((part) => part !== '').join(', '),
    health: row.health === 'bad' ? 'bad' : 'busy',
  };
}

/** The row of an object shows its problem, and its tooltip says what is assumed. */
export function withVerdict(
  row: TreeNode,
  [problem]: readonly ProblemRow[],
  assumption: AssumptionRow | undefined,
): TreeNode {
  if (problem === undefined && assumption === undefined) return row;
  const tooltip = [row.tooltip, ...(assumption === undefined ? [] : assumedLines(assumption))]
    .filter((line) => line !== '')
    .join('\n');
  if (row.health === 'bad' || problem === undefined) return { ...row, tooltip };
  return {
    ...row,
    tooltip,
    health: 'bad',
    description: row.health === 'busy' && problem.note ? row.description : problem.state,
  };
}

/** The sign comes before the state, because a narrow side bar cuts off the end. Only screen readers get the word. */
export function markedAsAssumed(row: TreeNode): TreeNode {
  return row.health === 'bad'
    ? row
    : { ...row, description: row.description === '' ? '≈ assumed' : `≈ ${row.description}, assumed` };
}

/** A row that can be closed counts the problems below it, and unfolds. */
export function withProblemCount(row: TreeNode, count: number): TreeNode {
  if (count === 0) return row;
  return {
    ...row,
    health: 'bad',
    state: undefined,
    open: 'open',
    description: [row.description, countOf(count, 'problem')].filter((part) => part !== '').join(' with '),
  };
}

export function nodesRow(nodes: readonly KubeObject[]): TreeNode {
  const ready = nodes.filter((node) => summarize(node).health === 'ok').length;
  const health = ready === nodes.length ? 'plain' : 'bad';
  const description = `${ready}/${nodes.length} ready`;
  return { ...plainRow, label: 'Nodes', description, icon: 'server', health, open: 'closed', context: 'section.nodes' };
}

/** One of several API servers, controller managers or schedulers. */
export function isInstance({ name }: ComponentRow): boolean {
  return /^kube-(?:apiserver|controller-manager|scheduler)\//.test(name);
}

export function componentRow(component: TreeComponent): TreeNode {
  const { name, host, up, restarts, watches, standing, member, problem } = component;
  const state = problem !== undefined ? problem : !up ? 'down' : restarts > 0 ? countOf(restarts, 'restart') : '';
  return {
    ...plainRow,
    label: name.split('/')[0] ?? name,
    kind: 'Component',
    description: [isInstance(component) ? host : '', standing ?? member?.text ?? '', state]
      .filter((text) => text !== '')
      .join(', '),
    tooltip: `${name} on ${host}${watches.length > 0 ? `\nwatches ${watches.join(', ')}` : ''}`,
    icon: up ? 'pulse' : 'debug-disconnect',
    health: isBrokenComponent(component) ? 'bad' : 'ok',
    // The kubelet starts a static pod again.
    context: up ? 'component.up' : problem !== undefined ? '' : 'component.down',
    component: name,
  };
}

export function nodeRow(node: Node, pods: number): TreeNode {
  const { name } = node.metadata;
  const { text, health, reason } = summarize(node);
  return {
    label: name,
    kind: 'Node',
    description: `${text}, ${countOf(pods, 'pod')}`,
    tooltip: reason,
    icon: 'server',
    health,
    open: 'closed',
    context: 'object.nodes',
    ref: { plural: 'nodes', name },
  };
}

export function namespaceRow(
  namespace: KubeObject,
  open: TreeNode['open'],
  { isInUse = false, isEmpty = open === 'none' } = {},
): TreeNode {
  const { name } = namespace.metadata;
  const { text, health, state } = summarize(namespace);
  const description = text || (isInUse ? 'in use' : isEmpty ? 'empty' : '');
  const ref = { plural: 'namespaces', name };
  return {
    ...plainRow,
    label: name,
    kind: 'Namespace',
    description,
    icon: 'symbol-namespace',
    health,
    state,
    open,
    context: 'object.namespaces',
    ref,
  };
}

export function groupRow(folder: Folder, count: number): TreeNode {
  const row = { ...plainRow, ...folderLooks[folder], description: String(count) };
  return folder === 'events'
    ? { ...row, tooltip: 'Open the events as a live table', context: 'events' }
    : { ...row, open: 'closed', context: 'group' };
}

/** A closed row unfolds if one of its pods is broken. The row of that pod has the reason. */
export function objectRow(
  object: KubeObject,
  ref: ObjectRef,
  open: TreeNode['open'],
  surroundings: Surroundings,
): TreeNode {
  const { text, health, state, reason } = summarize(object, surroundings);
  const kind = resourceByPlural(ref.plural)?.kind ?? ref.plural;
  const { localAddresses = [], brokenPod } = surroundings;
  const unfolds = health === 'bad' && brokenPod !== undefined;
  const local = localAddresses.map((address) => address.replace(/^\w+:\/\//, ''));
  const { type, ports = [] } = (ref.plural === 'services' ? (object as Service).spec : undefined) ?? {};
  const numbers = [...new Set(ports.flatMap(({ nodePort }) => nodePort ?? []))];
  const nodePorts = numbers.length === 0 ? [] : [`node port${numbers.length === 1 ? '' : 's'} ${numbers.join(',')}`];
  // The way in from outside comes first.
  const addresses =
    type === 'NodePort' ? [...nodePorts, withoutServiceType(text)] : [withoutServiceType(text), ...nodePorts];
  return {
    label: shortName(object, 'Deployment'),
    spoken: ref.name,
    kind,
    description:
      health === 'ok'
        ? [...local, ...addresses].join(', ')
        : unfolds
          ? text.replace(/, .*/, kind === 'ReplicaSet' ? '' : `, ${shownState(health, state)}`)
          : [text, ...nodePorts].join(', '),
    tooltip: [
      `${kind} ${ref.name}`,
      [text, ...nodePorts].join(', '),
      reason,
      ...localAddresses.map((address) => `From this computer: ${address}`),
    ]
      .filter((line) => line !== '')
      .join('\n'),
    icon: icons[ref.plural] ?? 'symbol-object',
    health,
    state,
    open: unfolds ? 'open' : open,
    context: `object.${ref.plural}`,
    ref,
  };
}

/**
 * `below`: the node above the row. If it is empty, the row is below the pod's owner, and the label leaves out the
 * owner's name.
 */
export function podRow(pod: Pod, ref: ObjectRef, node: Node | undefined, below: string, nowMs: number): TreeNode {
  const age = roughAge(pod, nowMs);
  const facts = Object.entries({ Node: pod.spec?.nodeName, IP: pod.status?.podIP, Age: age }).flatMap(
    ([name, value]) => (value ? [`${name}: ${value}`] : []),
  );
  const { text, health, state, reason } = summarizePod(pod, node);
  // The row of the node above already shows that the node is not ready.
  const words = below === '' ? text : text.replace(/^node NotReady, /, '');
  return {
    label: below === '' ? shortName(pod, 'ReplicaSet') : ref.name,
    kind: 'Pod',
    spoken: ref.name,
    description: words.replace(/^0\/1, /, ''),
    tooltip: [`Pod ${ref.name}`, text, facts.join(' · '), reason].filter((line) => line !== '').join('\n'),
    icon: icons['pods'] ?? '',
    health,
    state,
    open: 'none',
    context: 'object.pods',
    pod: { node: below === '' ? (pod.spec?.nodeName ?? '') : '', age, restarts: podRestarts(pod) },
    ref,
  };
}

/** Whole units from a minute on, because each new text refreshes the row and closes its tooltip. */
export function roughAge({ metadata }: KubeObject, nowMs: number): string {
  const minutes = Math.floor((nowMs - Date.parse(metadata.creationTimestamp ?? '')) / 60_000);
  if (Number.isNaN(minutes)) return '';
  if (minutes < 120) return minutes < 1 ? '<1m' : `${minutes}m`;
  return minutes < 48 * 60 ? `${Math.floor(minutes / 60)}h` : `${Math.floor(minutes / (24 * 60))}d`;
}

export function moreRow(hidden: number): TreeNode {
  return { ...plainRow, label: `${hidden} more`, icon: 'ellipsis', context: 'more' };
}

/** The text beside the label. Components have long names, so their state comes before their kind. */
export function detailsOf({ kind = '', description, component, pod }: TreeNode): string {
  return (component === undefined ? [kind, description, pod?.node ?? '', pod?.age ?? ''] : [description, kind])
    .filter((part) => part !== '')
    .join(' · ');
}

/** Leaves out the owner's name, which is in the row above. */
function shortName(object: KubeObject, ownerKind: string): string {
  const { name } = object.metadata;
  const owner = controllerOf(object);
  return owner?.kind === ownerKind && name.startsWith(`${owner.name}-`) ? `…${name.slice(owner.name.length)}` : name;
}
