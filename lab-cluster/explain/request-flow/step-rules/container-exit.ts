// A container ends, although the kubelet did not stop it.
import { restartsAfter } from '../../../api/core/pod/spec/restart-rules.ts';
import { spellMilli } from '../../../api/shared/quantities/quantity.ts';
import { podStopped } from '../../../components/node/kubelet/decisions.ts';
import type { ExitRecord } from '../../../components/node/pod-records.ts';
import { containerExited } from '../../../components/node/runtime/decisions.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { subjectOf } from '../actors.ts';
import { messageOf } from '../messages.ts';
import {
  definePodRule,
  isAssumedAt,
  isFirstInPod,
  isPodSync,
  kubeletAndRuntime,
  passesOver,
  type PodAct,
  podAt,
  podOf,
  reportedUs,
} from '../pod-work.ts';
import type { SpanTree } from '../span-tree.ts';
import { cell, durationText, nameOf, say } from '../wording.ts';

export const containerExit = definePodRule({
  find(span, tree) {
    const exit = span.kind === 'runtime' ? tree.facts(span, containerExited) : undefined;
    if (exit === undefined) return undefined;
    const { name, exitCode, wasStopped } = exit;
    if (wasStopped && isStoppedByKubelet(tree, span)) return [];
    if (!span.object.startsWith('pods/') || !isFirstInPod(tree, span, `exit ${name} ${exitCode}`)) return [];
    const { spec } = podAt(tree, span) ?? {};
    const early = spec?.initContainers?.find((each) => each.name === name);
    const container = early ?? spec?.containers.find((each) => each.name === name);
    const isInit = early !== undefined && early.restartPolicy !== 'Always';
    const isExpected = exitCode === 0 && (isInit || !spec || !container || !restartsAfter(spec, container, 0));
    // The step of the finished pod has the exit codes.
    if (
      isExpected &&
      !isInit &&
      passesOver(tree, span).some((pass) => tree.facts(pass, podStopped)?.cause === 'finished')
    )
      return [];
    return [exitAct(tree, span, exit, { noun: isInit ? 'init container' : 'container', isExpected })];
  },
});

/** A user can stop a container too, with crictl. */
function isStoppedByKubelet(tree: SpanTree, exit: SpanRow): boolean {
  const caller = tree.source.span(tree.source.span(exit.cause)?.cause ?? 0);
  return caller === undefined || isPodSync(caller) || caller.kind === 'watch' || caller.kind === 'life';
}

function exitAct(
  tree: SpanTree,
  span: SpanRow,
  exit: ExitRecord,
  { noun, isExpected }: { noun: string; isExpected: boolean },
): PodAct {
  const { name, exitCode, ranUs } = exit;
  const [how, note] = isExpected ? ['finished with exit code 0'] : endWords(exit);
  const failure = exitCode !== 0 && ({ isFailed: true } as const);
  return {
    span,
    topic: `${noun} ${how} ${isExpected && name}`,
    writes: [],
    atUs: reportedUs(tree, span),
    isMinor: isExpected,
    describe() {
      const [kubelet, runtime] = kubeletAndRuntime(span);
      const isAssumed = isExpected && isAssumedAt(tree, { startUs: span.startUs, object: podOf(span) });
      const code = cell(
        'Exit code',
        String(exitCode),
        failure ? 'failed' : isExpected && !isAssumed ? 'passed' : undefined,
      );
      return {
        actors: [runtime, kubelet],
        sentence: say`${subjectOf(runtime)} reported that ${noun} ${name} ${how}.`,
        evidence: { cells: [cell('Pod', nameOf(podOf(span))), cell('Ran for', durationText(ranUs)), code] },
        note,
        ...(isAssumed && { caveat: 'The simulation only assumes that this pod works.' }),
        messages: [{ ...messageOf(tree, span, `exit code ${exitCode}`, 'exit'), ...failure }],
        objects: [podOf(span)],
        ...failure,
      };
    },
  };
}

function endWords({
  exitCode,
  reason,
  wasStopped,
  memoryLimitBytes,
}: ExitRecord): readonly [how: string, note?: string] {
  if (reason === 'OOMKilled') {
    const limit = memoryLimitBytes
      ? ` at its limit of ${spellMilli('memory', Math.round(memoryLimitBytes * 1000))}`
      : '';
    return [`ran out of memory${limit}`, 'The kernel killed it with SIGKILL. Its status says OOMKilled.'];
  }
  if (wasStopped) return [`was stopped, with exit code ${exitCode}`];
  return exitCode === 0
    ? ['ended with exit code 0', 'A container runs only as long as its main process.']
    : [`crashed with exit code ${exitCode}`];
}
