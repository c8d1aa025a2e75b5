// Reads from a scheduling decision how full each node was. All amounts come from the snapshot that the scheduler
// decided on.
import type { NodeLoad } from '../../../components/scheduler/node-loads.ts';
import type { PodInfo } from '../../../components/scheduler/pod-info.ts';
import {
  freeIn,
  type NodeFit,
  type NodeRoom,
  RESOURCES,
  type ResourceRoom,
  type SchedulingSubject,
} from '../../../pictures/architecture/subjects/scheduling-record.ts';
import type { Resource } from '../../../pictures/inside/amounts.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import { type JudgedNode, lacksRoom, type Placement } from './placement.ts';

const MAX_SHARES = 6;
const FIELDS = { cpu: 'milliCpu', memory: 'memoryBytes' } as const;

/**
 * Undefined if the bars would say nothing: the pod requests nothing and simply gets a node, or its claims are what
 * matters.
 */
export function schedulingSubject({ input, best, nodes, loads }: Placement): SchedulingSubject | undefined {
  const requests = { cpu: input.pod.milliCpu, memory: input.pod.memoryBytes };
  const refused = nodes.filter(({ obstacle }) => obstacle && !obstacle.isUsual);
  const isUnbound = refused.some(({ verdicts }) => verdicts.some(({ cause }) => cause?.name === 'unbound-claim'));
  const isSimple =
    best !== undefined && refused.length === 0 && (requests.cpu + requests.memory === 0 || input.claims !== undefined);
  if (nodes.length === 0 || isSimple || isUnbound) return undefined;
  const judged = new Map(nodes.map((each) => [each.node, each]));
  const roomOn = (load: NodeLoad): NodeRoom => {
    const { node } = load;
    const room = { cpu: roomOf(load, 'cpu'), memory: roomOf(load, 'memory') };
    const lacking = RESOURCES.filter((resource) => requests[resource] > freeIn(room[resource]));
    const fit = node.name === best?.node ? ({ type: 'chosen' } as const) : fitOf(judged.get(node.name), lacking);
    return { name: node.name, fit, ...room };
  };
  return {
    kind: 'scheduling',
    key: `pods/${keyOf(input.pod.pod)}`,
    requests,
    nodes: loads()
      .map(roomOn)
      .sort((one, other) => one.name.length - other.name.length || (one.name < other.name ? -1 : 1)),
  };
}

function roomOf({ node, pods }: NodeLoad, resource: Resource): ResourceRoom {
  const amounts = new Map<string, { name: string; amount: number }>();
  for (const info of pods) {
    const name = workloadName(info);
    const key = `${info.pod.metadata.ownerReferences?.[0]?.kind}/${info.shape.namespace}/${name}`;
    amounts.set(key, { name, amount: (amounts.get(key)?.amount ?? 0) + info[FIELDS[resource]] });
  }
  const shares = [...amounts.values()].filter(({ amount }) => amount > 0);
  return {
    allocatable: resource === 'cpu' ? node.allocatableMilliCpu : node.allocatableMemoryBytes,
    requested: node[FIELDS[resource]],
    shares: shares.sort((one, other) => other.amount - one.amount).slice(0, MAX_SHARES),
  };
}

/**
 * The scheduler names only the first filter that refuses, so a tainted node is refused for its taint even if it is
 * full.
 */
function fitOf(judged: JudgedNode | undefined, lacking: readonly Resource[]): NodeFit {
  if (judged === undefined) return { type: 'unchecked' };
  const { obstacle } = judged;
  if (obstacle === undefined) return { type: 'fits' };
  if (lacksRoom(judged) && lacking.length > 0) return { type: 'lacks', resources: lacking };
  const { one, headings = [], short, word, isUsual = false } = obstacle;
  return { type: 'refused', wordings: [one, ...headings, short, word], isUsual };
}

/** A Deployment names its ReplicaSets after itself and the hash of the template. */
function workloadName({ pod: { metadata } }: PodInfo): string {
  const owner = metadata.ownerReferences?.find(({ controller, kind }) => controller === true && kind !== 'Node');
  const suffix = `-${metadata.labels?.['pod-template-hash']}`;
  const name = owner?.name ?? metadata.name;
  return name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
}
