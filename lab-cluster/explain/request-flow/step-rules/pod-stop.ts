// The kubelet stops a pod, or finds that its containers have finished. It then removes the object of a deleted pod.
import type { Phrase } from '../../../pictures/flow-types.ts';
import { podStopped } from '../../../components/node/kubelet/decisions.ts';
import type { StopFacts } from '../../../components/node/kubelet/pass-facts.ts';
import type { HookRecord } from '../../../components/node/pod-records.ts';
import { containerStopped } from '../../../components/node/runtime/decisions.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { hookCell, secondsText, signalCell, slowestStop } from '../pod-evidence.ts';
import {
  definePodRule,
  hadRuntime,
  isAssumedAt,
  isPodSync,
  kubeletAndRuntime,
  kubeletSentence,
  passesOver,
  type PodAct,
} from '../pod-work.ts';
import type { SpanTree } from '../span-tree.ts';
import { brief, cell, durationText, nameOf, say } from '../wording.ts';

const SCARCE = { memory: 'memory', 'ephemeral-storage': 'disk space', pids: 'process IDs' };

export const podStop = definePodRule({
  find(span, tree) {
    const facts = isPodSync(span) ? tree.facts(span, podStopped) : undefined;
    return facts && [facts.cause === 'finished' ? finishAct(tree, span, facts) : stopAct(tree, span, facts)];
  },
});

function finishAct(
  tree: SpanTree,
  span: SpanRow,
  { reported, restartPolicy, running, hasSidecars }: StopFacts,
): PodAct {
  const { phase = 'Ended', containers = [] } = reported ?? {};
  const exitCode = containers.find((each) => each.exitCode !== 0 && !running.includes(each.name))?.exitCode ?? 0;
  const isFailed = phase === 'Failed';
  const writes = tree.writes(span);
  return {
    span,
    topic: `finished ${phase} ${exitCode} ${restartPolicy} ${hasSidecars}`,
    writes,
    describe() {
      const isAssumed = !isFailed && isAssumedAt(tree, span);
      const result = `pod has ${phase.toLowerCase()}`;
      const did = `reported that the ${result}${isAssumed ? ' (assumed)' : isFailed ? '' : ` with exit code ${exitCode}`}`;
      return {
        sentence: kubeletSentence(
          span,
          did,
          isFailed && restartPolicy === 'Never' && 'restartPolicy Never allows no restart',
        ),
        evidence: {
          cells: [
            cell('Pod', nameOf(span.object)),
            cell('Exit code', String(exitCode)),
            cell('restartPolicy', restartPolicy),
            cell('Phase', phase, isFailed ? 'failed' : isAssumed ? undefined : 'passed'),
          ],
        },
        note: hasSidecars ? 'Sidecars do not keep a pod running, so the kubelet stopped them.' : undefined,
        messages: [messageOf(tree, writes.at(-1)?.request ?? span, result, 'status')],
        ...(isFailed && { isFailed }),
      };
    },
  };
}

function stopAct(tree: SpanTree, span: SpanRow, facts: StopFacts): PodAct {
  const { cause, eviction, graceMs, hasSidecars } = facts;
  const removals = passesOver(tree, span)
    .flatMap((pass) => (pass.verb === 'cleanup' ? tree.writes(pass) : []))
    .filter(({ verb }) => verb === 'delete');
  const stop = slowestStop(tree, span);
  const wasKilled = stop !== undefined && tree.facts(stop, containerStopped)?.wasKilled === true;
  const [hook] = (facts.hooks ?? [])
    .filter((each) => each.hook === 'preStop')
    .sort((one, other) => other.tookUs - one.tookUs);
  const isOverdue = cause === 'deleted' && wasKilled;
  const because = isOverdue ? `it still ran after its grace period of ${secondsText(graceMs)}` : stopReason(facts);
  return {
    span,
    topic: `stop ${because} ${hook?.result}`,
    writes: removals.length > 0 ? removals : tree.writes(span),
    activity: eviction ? 'evicted' : 'stopped',
    variant: `${stop && wasKilled} ${hasSidecars}`,
    describe() {
      const pod = `pod ${nameOf(span.object)}`;
      const signals = stop
        ? [signalCell(tree, stop), cell('Took', durationText(span.endUs - span.startUs))]
        : [cell('Containers', 'none was running')];
      const removal = removals.slice(-1);
      const notes = [
        eviction && brief(eviction.message.trim(), 200),
        hook
          ? 'The hook runs before SIGTERM, and counts against the grace period.'
          : isOverdue && 'Process 1 ignores SIGTERM unless it has a handler.',
        hasSidecars && 'Sidecars stop last, in reverse order.',
      ];
      return {
        actors: kubeletAndRuntime(span),
        sentence: kubeletSentence(
          span,
          eviction ? `evicted ${pod}` : isOverdue ? hadRuntime(`stop ${pod} with SIGKILL`) : stopActivity(pod, hook),
          because,
        ),
        evidence: {
          cells: [...(hook ? [hookCell(hook)] : []), ...signals, ...removal.map(() => cell('Pod object', 'removed'))],
        },
        note: notes.filter(Boolean).join(' '),
        messages: [
          ...watchBefore(tree, span, ...(cause === 'deleted' ? ['pod is Terminating', 'watch'] : [])),
          ...(hook
            ? [{ ...messageOf(tree, span, 'preStop hook', 'hook'), timeUs: Math.max(hook.atUs, span.startUs) }]
            : []),
          messageOf(tree, stop ?? span, wasKilled ? 'SIGTERM, then SIGKILL' : 'stop the containers', 'stop'),
          ...removal.map(({ request }) => messageOf(tree, request, 'remove the stopped pod', 'remove')),
        ],
      };
    },
  };
}

function stopActivity(pod: string, hook: HookRecord | undefined): Phrase {
  const stop = hadRuntime(`stop ${pod}`);
  if (hook === undefined) return stop;
  if (hook.result === 'failed') return say`${stop}, although its preStop hook failed`;
  return say`ran the preStop hook ${hook.result === 'timeout' ? 'until the grace period ended' : `for ${durationText(hook.tookUs)}`}, and then ${stop}`;
}

function stopReason({ cause, eviction }: StopFacts): string | undefined {
  return {
    rejected: 'it no longer matched the labels of the node when the kubelet started',
    evicted: eviction?.resource
      ? `the node was low on ${SCARCE[eviction.resource]}`
      : 'it exceeded its limit for local storage',
    deadline: 'it ran longer than activeDeadlineSeconds',
    gone: 'its object is already gone',
    manifest: 'its manifest has changed or is gone',
    deleted: undefined,
    finished: undefined,
  }[cause];
}
