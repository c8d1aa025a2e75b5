// Reads the inside of a node: its programs, its capacity, its rules, and the calls that built one of its pods.
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { BoxAddress } from '../../../pictures/inside/box-types.ts';
import type { Said } from '../../../pictures/inside/lane-types.ts';
import { capacityText } from '../../../pictures/inside/amounts.ts';
import type { Capacity, NodeBox, NodePod } from '../../../pictures/inside/node/node-types.ts';
import { addLoad, emptyLoad, type NodeLoad } from '../../view-model/node-row.ts';
import type { NodeRow, PodRow } from '../../view-model/picture-types.ts';
import { judgedState } from '../../view-model/judged-state.ts';
import { MAX_LEAD_US } from '../machine-source.ts';
import { outageLanes } from '../outage-lanes.ts';
import { callLanes } from './node-lanes.ts';
import { buildPoint, outagePoint, rulesPoint } from './node-point.ts';
import { type NodeSource, processesOf } from './node-source.ts';
import { callsFor, stepsOf } from './runtime-calls.ts';
import { rulesAt } from './service-rules.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import type { Service } from '../../../api/core/service/types.ts';

interface Placed {
  readonly pod: Pod;
  readonly row: PodRow;
  readonly load: NodeLoad;
}

const MAX_PODS = 6;

export function readNode(source: NodeSource, address: BoxAddress): NodeBox {
  const { name, atUs, product } = source;
  const node = source.picture().nodes.find((row) => row.name === name);
  const isOff = source.stateOf('machine', name) === 'stopped';
  const placed = placedPods(source, address.follows);
  const followed = placed[0]?.pod;
  const service = /^services\/(.+)/.exec(address.follows ?? '')?.[1];
  const calls = followed ? callsFor(source, followed) : [];
  const bootUs = source.changesOf('machine', name).findLast((change) => change.atUs <= atUs)?.atUs ?? 0;
  const begun = calls.filter(({ span }) => span.startUs >= bootUs && span.startUs <= atUs && !isOff);
  const latest = begun.at(-1);
  const inLanes = calls.findLast(({ span }) => span.startUs >= bootUs && span.startUs <= atUs + MAX_LEAD_US);
  const processes = processesOf(source);
  const className = followed?.spec.runtimeClassName;
  const runtimeClass =
    className === undefined
      ? undefined
      : source.object<KubeObject & { readonly handler: string }>(`runtimeclasses/${className}`);
  const isUnplugged = source.faults.some(({ fault, machines }) => fault === 'unplug' && machines.includes(name));
  const facts: Omit<NodeBox, 'point' | 'lanes' | 'subject'> = {
    kind: 'node',
    address,
    atUs,
    title: name,
    status: isOff ? { words: 'off', tone: 'bad' } : statusOf(source, node),
    isOff,
    silence: isUnplugged ? 'unplugged' : source.isApiDown ? 'api-down' : undefined,
    capacity: node ? [capacityOf('cpu', node, placed), capacityOf('memory', node, placed)] : [],
    kubelet: source.stateOf('process', processes.kubelet),
    proxy: source.stateOf('process', processes.proxy),
    runtime: {
      product: product.name,
      state: source.stateOf('process', processes.runtime),
      handler: runtimeClass?.handler ?? product.handlers[0] ?? '',
    },
    plugin: node?.lacksNetwork && atUs < source.nowUs ? undefined : source.plugin,
    podRange: node?.podCidr ?? '',
    rules: rulesAt(source, placed[0]?.row.ip ?? '', service),
    pods: placed.slice(0, MAX_PODS).map((each) => podOf(source, each, isOff)),
    podCount: placed.length,
    ...stepsOf(begun, followed, atUs),
  };
  const outage = outagePoint(source, facts);
  const programs = [
    { name: 'kubelet', process: processes.kubelet },
    { name: product.process, process: processes.runtime },
    { name: 'kube-proxy', process: processes.proxy },
  ];
  const assumed = placed
    .filter((_, index) => facts.pods[index]?.isAssumed)
    .map(({ row }) => row.workload.split('/').at(-1) || row.name);
  return {
    ...facts,
    assumedPrograms: assumed.length > 0 ? [...new Set(assumed)] : undefined,
    // The Node object learns of an outage only later.
    status:
      outage && outage.badge !== 'proxy' && facts.status.tone === 'good'
        ? { words: ['last reported as Ready', 'last report: Ready', 'Ready'], tone: 'idle' }
        : facts.status,
    lit: outage || service !== undefined ? undefined : facts.lit,
    subject: node ? { object: `nodes/${name}` } : { component: processes.kubelet },
    point: outage ?? (service === undefined ? buildPoint(source, facts, latest) : rulesPoint(facts, service)),
    lanes:
      outage || service !== undefined || inLanes === undefined
        ? outageLanes(source, programs)
        : callLanes(source, calls, inLanes),
  };
}

/**
 * Pods in trouble come first, then the user's, the newest first. The list is turned so that it begins with the followed
 * pod.
 */
function placedPods(source: NodeSource, follows: string | undefined): readonly Placed[] {
  const rank = ({ row, pod }: Placed): number =>
    row.health === 'broken'
      ? 0
      : isPodTerminal(pod)
        ? 4
        : row.health !== 'ready'
          ? 1
          : row.namespace === 'kube-system'
            ? 3
            : 2;
  const createdMs = ({ pod }: Placed): number => parseDateMs(pod.metadata.creationTimestamp ?? '');
  const placed = source.picture().pods.flatMap((row): readonly Placed[] => {
    const pod = row.node === source.name ? source.object<Pod>(`pods/${row.namespace}/${row.name}`) : undefined;
    if (pod === undefined) return [];
    const load = emptyLoad();
    addLoad(load, pod);
    return [{ pod, row, load }];
  });
  placed.sort((one, other) => rank(one) - rank(other) || createdMs(other) - createdMs(one));
  const service = follows?.startsWith('services/') ? source.object<Service>(follows) : undefined;
  const isSelected = ({ metadata }: Pod): boolean =>
    service?.spec.selector !== undefined &&
    metadata.namespace === service.metadata.namespace &&
    matchesLabels(service.spec.selector, metadata.labels);
  const first = Math.max(
    0,
    placed.findIndex(({ pod }) => `pods/${keyOf(pod)}` === follows || isSelected(pod)),
  );
  return [...placed.slice(first), ...placed.slice(0, first)];
}

function podOf(source: NodeSource, { pod, row, load }: Placed, isOff: boolean): NodePod {
  const key = keyOf(pod);
  const why = source.why(`pods/${key}`);
  const judged = judgedState(pod, why);
  // The status of a pod is out of date while its machine is off.
  const state = isOff && judged !== 'stopping' && judged !== 'done' ? 'waiting' : judged;
  return {
    key,
    name: row.name,
    look: row.look,
    status: row.status,
    state,
    isLost: isOff,
    isAssumed: state === 'ready' && why?.verdict === 'assumed',
    cpu: load.cpuMilli > 0 ? capacityText('cpu', load.cpuMilli) : undefined,
    ip: row.ip,
    isOnBridge: !isOff && row.ip !== '' && pod.spec.hostNetwork !== true && !isPodTerminal(pod),
  };
}

function statusOf(source: NodeSource, node: NodeRow | undefined): Said {
  if (node === undefined) return { words: 'not joined', tone: 'idle' };
  const isBroken = source.why(`nodes/${node.name}`)?.verdict === 'broken';
  return {
    words: [node.state, node.ready === 'True' ? (node.state.split(', ').at(-1) ?? '') : 'NotReady'],
    tone: isBroken ? 'bad' : node.state === 'Ready' ? 'good' : 'warn',
  };
}

function capacityOf(resource: Capacity['resource'], node: NodeRow, placed: readonly Placed[]): Capacity {
  const field = resource === 'cpu' ? 'cpuMilli' : 'memoryBytes';
  const shares = ([undefined, 1, 2, 3, 4, 5, 6] as const).map((colour) => ({
    colour,
    amount: placed.reduce((sum, { row, load }) => sum + (row.look?.colour === colour ? load[field] : 0), 0),
  }));
  return { resource, ...node[field], shares: shares.filter(({ amount }) => amount > 0) };
}
