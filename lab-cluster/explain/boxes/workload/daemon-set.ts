// Reads a DaemonSet: one place for each node, with its pod or the reason why it has none.
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { Obstacle } from '../../../components/controllers/daemonset/daemonset-decisions.ts';
import { nodeFitOf, targetNodeOf } from '../../../components/controllers/daemonset/daemonset-nodes.ts';
import { maxSurge, maxUnavailable } from '../../../components/controllers/daemonset/daemonset-limits.ts';
import type { Said, Words } from '../../../pictures/inside/lane-types.ts';
import type { Column } from '../../../pictures/inside/workload/workload-types.ts';
import { strategyHold } from '../../judge/revisions/pod-revision.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { incidentOf } from './incident.ts';
import { chartLane, MAX_PLACE_LANES, placeLane, trafficLanes } from './pod-lanes.ts';
import { countsStatus, isUpdating, updateFields } from './rollout-words.ts';
import type { Reading, Situation, Message } from './situation.ts';
import { deletionAction, restartAction, undoAction } from './workload-actions.ts';

export function readDaemonSet(situation: Situation<DaemonSet>): Reading {
  const { source, workload, pods, lives, requests } = situation;
  const incident = incidentOf(situation, 20 * SECOND_US);
  const nodes = source.list<KubeNode>('nodes');
  const fitOf = nodeFitOf(workload);
  const hasUpdate = isUpdating(situation);
  const placed = pods.map(({ pod, member }) => ({ node: targetNodeOf(pod), member }));
  const columns = nodes.map((node): Column => {
    const { name } = node.metadata;
    const members = placed.filter((each) => each.node === name).map(({ member }) => member);
    const base = { icon: 'node', name, detail: nodeState(node), opens: { kind: 'node', name } } as const;
    const { obstacle, keeps } = fitOf(node);
    const newest = members.at(-1);
    if (newest === undefined) {
      const status: Said = obstacle
        ? { words: obstacleWords(workload, node, obstacle) }
        : { words: 'not created', tone: 'warn' };
      return { name: 'no pod', members, status, details: [], urgency: 1, base };
    }
    return {
      ...{ name: newest.name, members, status: newest.status, base },
      details: obstacle && keeps ? [['stays despite a taint', 'despite a taint']] : [],
      badge: newest.isOld ? 'old' : hasUpdate ? 'new' : undefined,
      urgency: newest.state === 'failing' ? 3 : newest.state === 'ready' ? 0 : 2,
    };
  });
  const used = [
    ...new Set(lives.filter(({ goneUs }) => goneUs >= incident.fromUs).flatMap(({ last }) => targetNodeOf(last) ?? [])),
  ].sort();
  const laneOf = (node: string) =>
    placeLane(
      situation,
      node,
      lives.filter(({ last }) => targetNodeOf(last) === node),
      incident,
    );
  const lanes =
    used.length > MAX_PLACE_LANES || used.length === 0 ? [chartLane(situation, incident)] : used.map(laneOf);
  return {
    status: countsStatus(situation),
    body: { form: 'columns', columns, fields: updateFields(situation), caption: 'The nodes decide the number of pods' },
    lanes: { ...incident, lanes: [...lanes, ...(requests.length > 0 ? trafficLanes(situation, incident) : [])] },
    message: messageOf(situation, nodes.filter((node) => fitOf(node).starts).length, nodes.length),
    cardActions: hasUpdate
      ? updateActions(situation)
      : [{ label: 'Add a node', addNode: true }, deletionAction(situation), restartAction(situation)],
  };
}

/** With OnDelete, a deletion is the next step. */
function updateActions(situation: Situation<DaemonSet>): Reading['cardActions'] {
  const cardActions = [undoAction(situation), deletionAction(situation)];
  return strategyHold(situation.workload) === 'on-delete' && situation.why?.verdict !== 'broken'
    ? cardActions.reverse()
    : cardActions;
}

function nodeState({ spec, status }: KubeNode): Said {
  if (status.conditions?.some((each) => each.type === 'Ready' && each.status === 'True') !== true)
    return { words: 'NotReady', tone: 'bad' };
  return { words: spec.unschedulable ? 'cordoned' : 'Ready' };
}

function obstacleWords({ spec: { template } }: DaemonSet, { metadata }: KubeNode, obstacle: Obstacle): Words {
  if (obstacle === 'nodeName') return 'nodeName names another node';
  if (obstacle === 'nodeAffinity') return 'nodeAffinity does not match';
  const forms = (key: string): readonly string[] => [key, key.replace(/^.*\//, '')];
  if (obstacle !== 'nodeSelector')
    return [...forms(obstacle.key).map((key) => `taint ${key} not tolerated`), 'taint not tolerated'];
  const [label = '', value] =
    Object.entries(template.spec.nodeSelector ?? {}).find(([key, wanted]) => metadata.labels?.[key] !== wanted) ?? [];
  return [...forms(label).map((key) => `node lacks the label ${key}=${value}`), 'nodeSelector does not match'];
}

function messageOf(situation: Situation<DaemonSet>, fitting: number, nodes: number): Message {
  const { workload } = situation;
  if (isUpdating(situation) && strategyHold(workload) === undefined) {
    const surge = maxSurge(workload, fitting);
    const limit = surge || maxUnavailable(workload, fitting);
    const unready = situation.pods.filter(
      ({ member, phase }) => !member.isOld && ['starting', 'waiting', 'failing'].includes(phase),
    ).length;
    if (unready > limit)
      return {
        sentence: ['The update waits for ', { strong: counted(unready, 'new pod') }, '.'],
        note: 'Its limit protects only old pods that are available.',
      };
    const pace = limit >= fitting && fitting > 1 ? 'all nodes at once' : `${counted(limit, 'node')} at a time`;
    return {
      sentence: ['The update takes ', { strong: pace }, '.'],
      note: surge > 0 ? 'The new pod starts beside the old one.' : 'The old pod stops before a new one starts.',
    };
  }
  const where = fitting === nodes ? 'one pod on every node' : `a pod on ${fitting} of ${counted(nodes, 'node')}`;
  return {
    sentence: ['It wants ', { strong: where }, '.'],
    note: 'A new node gets one if its labels and taints allow it.',
  };
}
