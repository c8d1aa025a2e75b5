// Node: a machine that runs pods. Its kubelet registers it, and the node controllers monitor it.
import { defineKind, type Kind } from '../../kind.ts';
import { warningsOfCidr } from '../../shared/addresses/ip.ts';
import { ageColumn, column, nameColumn, NONE, wideColumn } from '../../shared/columns.ts';
import { dropUnlessStored } from '../../shared/object/gated-fields.ts';
import { writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import { fillStatus } from '../../shared/schema/fill-status.ts';
import type { KubeNode, NodeAddress, NodeSystemInfo } from './types.ts';
import { validateNode, validateNodeStatusUpdate, validateNodeUpdate } from './validate.ts';

const ROLE_PREFIX = 'node-role.kubernetes.io/';
const UNKNOWN_SYSTEM: NodeSystemInfo = {
  machineID: '',
  systemUUID: '',
  bootID: '',
  kernelVersion: '',
  osImage: '',
  containerRuntimeVersion: '',
  kubeletVersion: '',
  kubeProxyVersion: '',
  operatingSystem: '',
  architecture: '',
};

export const nodes: Kind<KubeNode> = defineKind<KubeNode>({
  group: '',
  version: 'v1',
  kind: 'Node',
  plural: 'nodes',
  singular: 'node',
  shortNames: ['no'],
  categories: [],
  namespaced: false,
  subresources: ['proxy', 'status'],
  setDefaults: (node) => {
    node.spec ??= {};
    node.status ??= {};
    const { capacity, allocatable } = node.status;
    if (capacity !== undefined && allocatable === undefined)
      node.status = { ...node.status, allocatable: { ...capacity } };
    // Upstream prints these fields even when they are not set, because they are not pointers.
    const status = writable(node.status);
    status.daemonEndpoints ??= {};
    status.daemonEndpoints.kubeletEndpoint ??= { Port: 0 };
    status.nodeInfo ??= { ...UNKNOWN_SYSTEM };
  },
  prepareForCreate: (node, release) => {
    dropFromSpec(node);
    // Unlike other kinds, a Node keeps the status that it is created with.
    fillStatus({ apiVersion: 'v1', kind: 'Node' }, node);
    // Upstream keeps this field in a status update, even without the gate.
    if (!release.has('NodeDeclaredFeatures')) dropUnlessStored(node, undefined, ['status', 'declaredFeatures']);
    if (node.status.config === undefined) return;
    const { config: _, ...status } = node.status;
    node.status = status;
  },
  prepareForUpdate: (next, previous) => {
    next.status = previous.status;
    dropFromSpec(next);
  },
  prepareForStatusUpdate: (next, previous) => {
    next.spec = previous.spec;
  },
  validate: validateNode,
  validateUpdate: validateNodeUpdate,
  validateStatusUpdate: validateNodeStatusUpdate,
  warnings: warningsOfNode,
  columns: [
    nameColumn,
    column('Status', 'Ready, NotReady or Unknown, and whether new pods can be scheduled on it.', printedNodeStatus),
    column('Roles', 'The roles of the node, from its node-role labels.', printedRoles),
    ageColumn,
    column('Version', 'Version of the kubelet.', (node) => node.status.nodeInfo?.kubeletVersion ?? ''),
    wideColumn('Internal-IP', 'Address inside the cluster network.', (node) => addressOf(node, 'InternalIP')),
    wideColumn('External-IP', 'Address for clients outside the cluster, if the cloud provider assigned one.', (node) =>
      addressOf(node, 'ExternalIP'),
    ),
    wideColumn(
      'OS-Image',
      'Operating system, as the kubelet reports it.',
      (node) => node.status.nodeInfo?.osImage || '<unknown>',
    ),
    wideColumn('Kernel-Version', 'Kernel, as the kubelet reports it.', (node, _dateUs, release) =>
      printedKernel(node, release),
    ),
    wideColumn(
      'Container-Runtime',
      'Runtime and its version, as the kubelet reports it.',
      (node) => node.status.nodeInfo?.containerRuntimeVersion || '<unknown>',
    ),
  ],
  selectableFields: (node) => ({ 'spec.unschedulable': String(node.spec.unschedulable ?? false) }),
});

function dropFromSpec(node: KubeNode): void {
  // Kubernetes no longer configures kubelets through their Node object.
  dropUnlessStored(node, undefined, ['spec', 'configSource']);
  // Simplified: the gate InPlacePodVerticalScalingSchedulerPreemption is always off.
  dropUnlessStored(node, undefined, ['spec', 'podPreemptionPolicy']);
}

function printedKernel({ status: { nodeInfo } }: KubeNode, release: Release): string {
  const kernel = nodeInfo?.kernelVersion || '<unknown>';
  return nodeInfo?.architecture && release.has('NodeArchitectureInTable')
    ? `${kernel} (${nodeInfo.architecture})`
    : kernel;
}

/** For example `Ready,SchedulingDisabled`. Models printers/internalversion printNode. */
export function printedNodeStatus(node: KubeNode): string {
  const ready = node.status.conditions?.find((condition) => condition.type === 'Ready');
  const words = [ready === undefined ? 'Unknown' : ready.status === 'True' ? 'Ready' : 'NotReady'];
  if (node.spec.unschedulable === true) words.push('SchedulingDisabled');
  return words.join(',');
}

function printedRoles(node: KubeNode): string {
  const roles: string[] = [];
  for (const [key, value] of Object.entries(node.metadata.labels ?? {})) {
    if (key.startsWith(ROLE_PREFIX) && key.length > ROLE_PREFIX.length) roles.push(key.slice(ROLE_PREFIX.length));
    else if (key === 'kubernetes.io/role' && value !== '') roles.push(value);
  }
  return roles.length === 0 ? NONE : [...new Set(roles)].sort().join(',');
}

function addressOf(node: KubeNode, type: NodeAddress['type']): string {
  return node.status.addresses?.find((address) => address.type === type)?.address ?? NONE;
}

function warningsOfNode({ spec }: KubeNode): readonly string[] {
  const warnings: string[] = [];
  if (spec.externalID) warnings.push('spec.externalID: this field is deprecated, and is unused by Kubernetes');
  for (const [index, cidr] of (spec.podCIDRs ?? []).entries())
    warnings.push(...warningsOfCidr(`spec.podCIDRs[${index}]`, cidr));
  return warnings;
}
