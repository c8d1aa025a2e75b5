// What learners expect of the scheduler in vain: that it moves running pods when a node changes, or places every pod.
import { taintsBeyond } from '../../../api/core/node/taint-difference.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { mayRunOn } from '../../../api/core/pod/placement.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { defineStepRule } from '../step-rule.ts';
import { messageOf } from '../messages.ts';
import type { SpanTree } from '../span-tree.ts';
import { cell, nameOf, say, strong } from '../wording.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { taintList } from '../../../components/controllers/nodes/decisions.ts';

interface Idleness {
  readonly did: string;
  readonly cells: Readonly<Record<string, string>>;
  readonly note: string;
}

export const schedulerIdle = defineStepRule({
  find: () => undefined,
  expected(tree) {
    const own = tree.userWrites();
    // A drain cordons the node too, but then evicts its pods.
    const isDrain = tree.spans.some(({ kind, object }) => kind === 'request' && object.endsWith('/eviction'));
    const changed = new Set(
      isDrain ? [] : own.filter(({ object }) => object.startsWith('nodes/')).map(({ commit }) => commit.id),
    );
    const seen = new Set<number>();
    return tree.spans.flatMap((span) => {
      if (span.kind !== 'watch' || !span.component.startsWith('kube-scheduler') || seen.has(span.cause)) return [];
      const isNewPod = span.verb === 'added' && span.object.startsWith('pods/');
      if (isNewPod ? tree.workOn(span.object).some(({ kind }) => kind === 'decide') : !changed.has(span.cause))
        return [];
      seen.add(span.cause);
      const idle = idlenessOf(tree, span);
      return idle ? [{ span, topic: idle.did.replaceAll(nameOf(span.object), ''), writes: [] }] : [];
    });
  },
  describe(acts, tree) {
    const [{ span }] = acts;
    const { did = '', cells = {}, note = '' } = idlenessOf(tree, span) ?? {};
    const others = acts.slice(1).map((act) => nameOf(act.span.object));
    return {
      sentence: say`The ${strong('scheduler')} ${did}.`,
      change: { about: 'future', type: 'rule', weight: span.object.startsWith('nodes/') ? 'effect' : 'detail' },
      evidence: { cells: Object.entries(cells).map(([title, value]) => cell(title, value)) },
      note: others.length > 0 ? `The same holds for ${listed(others, 3)}. ${note}` : note,
      messages: [messageOf(tree, span)],
      objects: [span.object],
    };
  },
});

function idlenessOf(tree: SpanTree, watch: SpanRow): Idleness | undefined {
  const { before, after } = tree.source.versions(watch.object, watch.revision);
  if (after === undefined) return undefined;
  if (watch.object.startsWith('pods/')) return skippedPod(after as Pod, nameOf(watch.object));
  return before === undefined ? undefined : changedNode(tree, watch, before as KubeNode, after as KubeNode);
}

function skippedPod(pod: Pod, name: string): Idleness | undefined {
  const { nodeName, schedulingGates = [], schedulerName = 'default-scheduler' } = pod.spec;
  const skipped = (field: string, value: string, note: string): Idleness => ({
    did: `skipped pod ${name}, because it has ${field}: ${value}`,
    cells: { Pod: name, [field]: value },
    note,
  });
  if (controllerOf(pod)?.kind === 'Node') return undefined;
  if (nodeName)
    return skipped(
      'nodeName',
      nodeName,
      'Such a pod goes straight to the kubelet, past cordons and NoSchedule taints.',
    );
  if (schedulingGates.length > 0)
    return skipped(
      'schedulingGates',
      listed(schedulingGates.map((gate) => gate.name)),
      'The pod waits until all its gates are removed.',
    );
  return schedulerName === 'default-scheduler'
    ? undefined
    : skipped(
        'schedulerName',
        schedulerName,
        'The pod stays Pending, without any event, until a scheduler of that name takes it.',
      );
}

/** To the cluster, a drain that kubectl refuses is only a cordon. */
function drainRule(pods: readonly Pod[]): string {
  const evicted = pods.filter((pod) => !['DaemonSet', 'Node'].includes(controllerOf(pod)?.kind ?? ''));
  const bare = evicted.find((pod) => controllerOf(pod) === undefined);
  const flags = [
    bare && `--force (${nameOf(bare.metadata.name)} has no controller)`,
    evicted.some(({ spec }) => spec.volumes?.some(({ emptyDir }) => emptyDir)) && '--delete-emptydir-data',
    pods.some((pod) => controllerOf(pod)?.kind === 'DaemonSet') && '--ignore-daemonsets',
  ].flatMap((flag) => flag || []);
  return flags.length === 0
    ? 'kubectl drain also evicts them.'
    : `kubectl drain refuses to evict them without ${listed(flags)}.`;
}

function changedNode(tree: SpanTree, watch: SpanRow, before: KubeNode, after: KubeNode): Idleness | undefined {
  const { name } = after.metadata;
  const added = taintsBeyond(after.spec.taints, before.spec.taints);
  const removed = taintsBeyond(before.spec.taints, after.spec.taints);
  const hosted = tree.source
    .listAt<Pod>('pods', watch.startUs)
    .filter((pod) => pod.spec.nodeName === name && !isPodTerminal(pod));
  // A DaemonSet does follow the labels of nodes.
  const pods = hosted.filter(
    (pod) =>
      !pod.metadata.deletionTimestamp &&
      pod.metadata.namespace !== 'kube-system' &&
      controllerOf(pod)?.kind !== 'DaemonSet',
  );
  const staying = (some: readonly Pod[]) => ({
    'Stays there':
      listed(
        some.map(({ metadata }) => nameOf(metadata.name)),
        3,
      ) || 'none of your pods',
  });
  if (added.some(({ effect }) => effect === 'NoExecute')) return undefined;
  if (after.spec.unschedulable && !before.spec.unschedulable)
    return {
      did: `keeps new pods off ${name}, because it is cordoned. Running pods stay`,
      cells: { Node: 'unschedulable: true', ...staying(pods) },
      note: `A cordon moves no pod. ${drainRule(hosted)}`,
    };
  if (added.length > 0) {
    const activity = added.some(({ effect }) => effect === 'NoSchedule') ? 'keeps' : 'tries to keep';
    return {
      did: `${activity} new pods off ${name}, unless they tolerate ${taintList(added)}. Running pods stay`,
      cells: { Taint: taintList(added), ...staying(pods) },
      note: 'Only a taint with the effect NoExecute evicts running pods.',
    };
  }
  const strays = pods.filter(({ spec }) => mayRunOn(spec, before.metadata) && !mayRunOn(spec, after.metadata));
  if (strays.length > 0) {
    const lost = Object.entries(before.metadata.labels ?? {}).filter(
      ([key, value]) => after.metadata.labels?.[key] !== value,
    );
    const change = lost.length > 0 ? `lost the label ${listed(lost.map((pair) => pair.join('=')))}` : 'has new labels';
    return {
      did: `moves no running pod, although ${name} ${change}`,
      cells: { 'No longer matches': counted(strays.length, 'pod'), ...staying(strays) },
      note: 'nodeSelector and node affinity count only when a pod is scheduled: they are IgnoredDuringExecution.',
    };
  }
  const barrier =
    before.spec.unschedulable && !after.spec.unschedulable
      ? 'the cordon'
      : removed.length > 0 && `the taint ${taintList(removed)}`;
  if (!barrier) return undefined;
  return {
    did: `saw that ${barrier} of ${name} is gone. It moves no running pod there`,
    cells: { Node: name, Removed: barrier },
    note: 'Only new and Pending pods can use the node. Kubernetes does not rebalance pods.',
  };
}
