// Describes a node, with its pods and the resources that they request.
import type { Release } from '../../../api/shared/releases/release.ts';
import { addQuantities, compareQuantities, milliValue } from '../../../api/shared/quantities/quantity.ts';
import { type Describer, type Lines, readList, readObject } from './describer.ts';
import type { Fields } from './fields.ts';
import {
  ageText,
  column,
  created,
  dateText,
  entryLines,
  indented,
  labelsAndAnnotations,
  optional,
  section,
  table,
  timedConditions,
} from './lines.ts';

type Side = 'requests' | 'limits';

const SYSTEM_INFO = {
  'Machine ID': 'machineID',
  'System UUID': 'systemUUID',
  'Boot ID': 'bootID',
  'Kernel Version': 'kernelVersion',
  'OS Image': 'osImage',
  'Operating System': 'operatingSystem',
  Architecture: 'architecture',
  'Container Runtime Version': 'containerRuntimeVersion',
  'Kubelet Version': 'kubeletVersion',
};
const SHOWN_POOLS = 10;

export const nodeDescriber: Describer = {
  kind: 'Node',
  *lines(node, nowMs, release) {
    const hasMore = release.has('DescribeMoreFields');
    const [spec, status] = [node.at('spec'), node.at('status')];
    const lease = yield* readObject('leases', 'kube-node-lease', node.name);
    const pods = yield* readList('pods', '', {
      fieldSelector: `spec.nodeName=${node.name},status.phase!=Failed,status.phase!=Succeeded`,
    });
    const roles = node
      .entries('metadata.labels')
      .map(([key, value]) =>
        key === 'kubernetes.io/role' ? value : (/^node-role\.kubernetes\.io\/(.+)/.exec(key)?.[1] ?? ''),
      );
    const taints = spec
      .list('taints')
      .map(
        (taint) =>
          `${taint.text('effect')},${taint.text('key')}${taint.has('value') ? `=${taint.text('value')}` : ''}:${taint.text('effect')}`,
      )
      .sort();
    return [
      `Name:\t${node.name}`,
      `Roles:\t${
        [...new Set(roles)]
          .filter((role) => role !== '')
          .sort()
          .join(',') || '<none>'
      }`,
      ...labelsAndAnnotations(node),
      created(node),
      ...column(
        'Taints',
        taints.map((taint) => taint.slice(taint.indexOf(',') + 1)),
      ),
      `Unschedulable:\t${spec.flag('unschedulable')}`,
      ...(typeof lease === 'string' ? [`Lease:\tFailed to get lease: ${lease}`] : leaseLines(lease.at('spec'))),
      ...timedConditions(node, 'lastHeartbeatTime'),
      'Addresses:',
      ...status.list('addresses').map((address) => `  ${address.text('type')}:\t${address.text('address')}`),
      ...section('Capacity', entryLines(status, 'capacity')),
      ...section('Allocatable', entryLines(status, 'allocatable')),
      ...(hasMore
        ? poolLines(yield* readList('resourceslices', '', { fieldSelector: `spec.nodeName=${node.name}` }))
        : []),
      ...section(
        'System Info',
        Object.entries(SYSTEM_INFO).map(([title, field]) => `${title}:\t${status.text(`nodeInfo.${field}`)}`),
      ),
      ...(hasMore ? [] : [`  Kube-Proxy Version:\t${status.text('nodeInfo.kubeProxyVersion')}`]),
      ...optional('PodCIDR', spec.text('podCIDR')),
      ...optional('PodCIDRs', spec.texts('podCIDRs').join(',')),
      ...optional('ProviderID', spec.text('providerID')),
      ...allocationLines(node, pods, nowMs, release),
    ];
  },
};

function poolLines(slices: readonly Fields[]): Lines {
  const poolOf = (slice: Fields): string => `${slice.text('spec.driver')}\t${slice.text('spec.pool.name')}`;
  const pools = [...new Set(slices.map(poolOf))].sort();
  const rows = pools.slice(0, SHOWN_POOLS).map((pool) => {
    const own = slices.filter((slice) => poolOf(slice) === pool);
    return `${pool}\t${own.length}\t${own.flatMap((slice) => slice.list('spec.devices')).length}`;
  });
  if (pools.length > SHOWN_POOLS) rows.push(`...and ${pools.length - SHOWN_POOLS} more pools`);
  return rows.length === 0 ? [] : section('Node-Local ResourceSlices', table('Driver\tPool\tSlices\tDevices', rows));
}

function leaseLines(lease: Fields): Lines {
  const time = (path: string): string => (lease.has(path) ? dateText(lease.text(path)) : '<unset>');
  return section('Lease', [
    `HolderIdentity:\t${lease.text('holderIdentity', '<unset>')}`,
    `AcquireTime:\t${time('acquireTime')}`,
    `RenewTime:\t${time('renewTime')}`,
  ]);
}

function allocationLines(node: Fields, pods: readonly Fields[], nowMs: number, release: Release): Lines {
  const allocatable = new Map(node.entries(node.has('status.allocatable') ? 'status.allocatable' : 'status.capacity'));
  const standard = [
    'cpu',
    'memory',
    'ephemeral-storage',
    ...[...allocatable.keys()].filter((name) => name.startsWith('hugepages-')),
  ];
  const extended = [...allocatable.keys()].filter((name) => name !== 'pods' && !standard.includes(name));
  const cells = (some: readonly Fields[], resource: string): string =>
    (['requests', 'limits'] as const)
      .map((side) => {
        const amount = some.map((pod) => amountOf(pod, side, resource, release)).reduce(sum, '0');
        const whole = milliValue(allocatable.get(resource));
        return standard.includes(resource)
          ? `${amount} (${whole === 0 ? 0 : Math.trunc((milliValue(amount) / whole) * 100)}%)`
          : amount;
      })
      .join('\t');
  const podRows = pods.map(
    (pod) =>
      `${pod.namespace}\t${pod.name}\t\t${cells([pod], 'cpu')}\t${cells([pod], 'memory')}\t${ageText(pod.text('metadata.creationTimestamp'), nowMs)}`,
  );
  return [
    `Non-terminated Pods:\t(${pods.length} in total)`,
    ...indented([
      'Namespace\tName\t\tCPU Requests\tCPU Limits\tMemory Requests\tMemory Limits\tAge',
      '---------\t----\t\t------------\t----------\t---------------\t-------------\t---',
      ...podRows,
    ]),
    ...section('Allocated resources', [
      '(Total limits may be over 100 percent, i.e., overcommitted.)',
      ...table(
        'Resource\tRequests\tLimits',
        [...standard, ...extended].map((resource) => `${resource}\t${cells(pods, resource)}`),
      ),
    ]),
  ];
}

/**
 * The most that a pod uses at once: its containers with the sidecars, or an init container with the sidecars before it.
 * An older kubectl ignores the resources of the pod as a whole.
 */
function amountOf(pod: Fields, side: Side, resource: string, release: Release): string {
  const of = (owner: Fields): string => owner.entry(`resources.${side}`, resource) ?? '0';
  const larger = (left: string, right: string): string => (compareQuantities(left, right) < 0 ? right : left);
  let [sidecars, peak] = ['0', '0'];
  for (const container of pod.list('spec.initContainers')) {
    const running = sum(sidecars, of(container));
    if (container.text('restartPolicy') === 'Always') sidecars = running;
    peak = larger(peak, running);
  }
  const whole = release.has('DescribeMoreFields') ? pod.entry(`spec.resources.${side}`, resource) : undefined;
  const amount = whole ?? larger(pod.list('spec.containers').map(of).reduce(sum, sidecars), peak);
  return side === 'limits' && amount === '0' ? amount : sum(amount, pod.entry('spec.overhead', resource) ?? '0');
}

/** A sum has the units of its first part that is not 0. */
function sum(left: string, right: string): string {
  return left === '0' ? right : addQuantities(left, right);
}
