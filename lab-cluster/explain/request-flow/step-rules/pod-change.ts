// The kubelet acts on a pod that already runs: it restarts or resizes a container, runs a hook, or follows a probe.
import { spellMilli } from '../../../api/shared/quantities/quantity.ts';
import { KILL_REASONS, podSynced, ROLE_NAMES } from '../../../components/node/kubelet/decisions.ts';
import type { Resized } from '../../../components/node/kubelet/pass-facts.ts';
import type { PendingResize } from '../../../components/node/kubelet/refusals.ts';
import type { HookRecord, Restart, StartRecord } from '../../../components/node/pod-records.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { hookCell, startCells } from '../pod-evidence.ts';
import {
  attemptsOf,
  definePodRule,
  hadRuntime,
  isFirstInPod,
  isPodSync,
  kubeletAndRuntime,
  kubeletSentence,
  type PodAct,
  reportedUs,
  sourceTitle,
} from '../pod-work.ts';
import { probeActs } from '../probe-acts.ts';
import type { SpanTree } from '../span-tree.ts';
import { brief, cell, distinct, durationText, nameOf } from '../wording.ts';
import { describeDecision } from './observed.ts';

/** It takes all passes that the kubelet's other rules have left. */
export const podChange = definePodRule({
  find: (span, tree) => (isPodSync(span) ? changeActs(tree, span) : undefined),
});

export function changeActs(tree: SpanTree, span: SpanRow): readonly PodAct[] {
  const { notes, plan } = tree.facts(span, podSynced) ?? {};
  const { probes = [], hooks = [], resized, pendingResizes = [] } = notes ?? {};
  const acts = [
    ...probes.flatMap((verdict) => probeActs(tree, span, verdict)),
    ...attemptsOf(tree, span).flatMap((each) => (each.kind === 'start' ? restartActs(tree, span, each) : [])),
    ...hooks.flatMap((hook) => postStartActs(tree, span, hook)),
    ...pendingResizes.map((pending) => pendingResizeAct(tree, span, pending)),
  ];
  if (resized) acts.push(resizeAct(tree, span, resized));
  if (plan?.kind === 'restart-all' && isFirstInPod(tree, span, plan.kind))
    acts.push({ span, topic: plan.kind, writes: [], describe: ([first]) => describeDecision([first], tree) });
  return acts;
}

function restartActs(tree: SpanTree, span: SpanRow, start: StartRecord): readonly PodAct[] {
  const { restart, role, name } = start;
  if (restart === undefined) return [];
  const because = restartReason(restart);
  const source = tree
    .facts(span, podSynced)
    ?.notes?.sources?.find(({ uid }) => start.sources?.some((each) => each.uid === uid));
  const isSamePod = restart.cause !== 'sandbox' && restart.cause !== 'removed';
  const note = source
    ? `Its variables now have the new values of ${sourceTitle(source)}.`
    : `The pod keeps its name${isSamePod ? ', IP address' : ''} and volumes. The container’s own files are lost.`;
  const topic = `restart ${role} ${because} ${note}`;
  if (!isFirstInPod(tree, span, `${topic} ${name}`)) return [];
  const isOwn = ({ object }: SpanRow): boolean => [span.object, `${span.object}/${name}`, start.image].includes(object);
  const calls = tree
    .children(span, 'runtime')
    .filter((call) => call.code === 0 && call.verb !== 'create' && isOwn(call));
  const verbs = distinct(calls.map(({ verb }) => verb)).join(', ');
  const describe: PodAct['describe'] = () => ({
    actors: kubeletAndRuntime(span),
    sentence: kubeletSentence(span, hadRuntime(`restart ${ROLE_NAMES[role]} ${name}`), because),
    evidence: { cells: [...startCells(tree, calls, [start]), cell('Restarts', String(start.attempt))].slice(0, 4) },
    note,
    messages: [...watchBefore(tree, span), messageOf(tree, calls[0] ?? span, verbs || 'start', 'start')],
  });
  return [
    {
      span,
      topic,
      writes: [],
      atUs: reportedUs(tree, span),
      activity: 'restarted containers in',
      variant: verbs,
      describe,
    },
  ];
}

function restartReason(restart: Restart): string | undefined {
  switch (restart.cause) {
    case 'exit':
      return restart.policy === 'rule'
        ? `a restart rule matches exit code ${restart.exitCode}`
        : `restartPolicy is ${restart.policy}`;
    case 'image':
    case 'resize':
      return KILL_REASONS[restart.cause];
    case 'sandbox':
      return 'the pod has a new sandbox';
    // An earlier step tells why the container ended.
    case 'probe':
    case 'removed':
      return undefined;
  }
}

function postStartActs(tree: SpanTree, span: SpanRow, hook: HookRecord): readonly PodAct[] {
  if (hook.hook !== 'postStart' || hook.result !== 'passed' || !isFirstInPod(tree, span, `postStart ${hook.name}`))
    return [];
  const describe: PodAct['describe'] = () => ({
    sentence: kubeletSentence(
      span,
      `ran the postStart hook of container ${hook.name}, which took ${durationText(hook.tookUs)}`,
    ),
    evidence: { cells: [cell('Pod', nameOf(span.object)), hookCell(hook)] },
    note: 'The hook runs beside the container’s program. The container is reported as Running only after the hook.',
    messages: [{ ...messageOf(tree, span, 'postStart hook', 'hook'), timeUs: hook.atUs }],
  });
  return [{ span, topic: 'postStart', writes: [], atUs: reportedUs(tree, span), describe }];
}

function resizeAct(tree: SpanTree, span: SpanRow, changes: readonly Resized[]): PodAct {
  const hasSeveral = distinct(changes.map(({ name }) => name)).length > 1;
  const cells = changes.slice(0, 4).map(({ name, resource, bound, from, to }) => {
    const [before, after] = [from, to].map((milli) => (milli === 0 ? 'none' : spellMilli(resource, milli)));
    return cell(
      `${resource === 'cpu' ? 'CPU' : 'Memory'} ${bound}${hasSeveral ? ` of ${name}` : ''}`,
      `${before} → ${after}`,
    );
  });
  const actors = kubeletAndRuntime(span);
  return {
    span,
    topic: `resize ${JSON.stringify(cells)}`,
    writes: [],
    atUs: reportedUs(tree, span),
    describe: () => ({
      actors,
      sentence: kubeletSentence(span, hadRuntime(`resize pod ${nameOf(span.object)} in place, without a restart`)),
      evidence: { cells },
      note: 'The runtime changes the cgroup of the running container.',
      messages: [...watchBefore(tree, span), { ...messageOf(tree, span, 'update resources', 'resize'), to: actors[1] }],
    }),
  };
}

function pendingResizeAct(tree: SpanTree, span: SpanRow, { reason, message }: PendingResize): PodAct {
  const writes = tree.writes(span);
  const [did, because] =
    reason === 'Deferred' ? ['deferred', 'other pods have reserved the room'] : ['refused', 'the node is too small'];
  return {
    span,
    topic: `resize ${message}`,
    writes,
    describe: () => ({
      sentence: kubeletSentence(span, `${did} the resize of pod ${nameOf(span.object)}`, because),
      evidence: { cells: [cell('Resize', reason, 'failed'), cell('Reason', brief(message, 140))] },
      note: 'The pod keeps running with its present resources.',
      messages: [
        ...watchBefore(tree, span),
        messageOf(tree, writes[0]?.request ?? span, `resize is ${reason}`, 'status'),
      ],
    }),
  };
}
