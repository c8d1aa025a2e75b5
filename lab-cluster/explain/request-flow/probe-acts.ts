// A probe reaches its threshold. The kubelet then changes the container's readiness, or stops the container.
import type { Probe } from '../../api/core/pod/spec/container.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { podSynced, probeReason } from '../../components/node/kubelet/decisions.ts';
import type { ProbeVerdict } from '../../components/node/kubelet/pass-facts.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { isWorkload } from './owners.ts';
import { messageOf } from './messages.ts';
import { hookCell, signalCell } from './pod-evidence.ts';
import {
  type Description,
  hadRuntime,
  isAssumedAt,
  isFirstInPod,
  kubeletAndRuntime,
  kubeletSentence,
  passesOver,
  type PodAct,
  shownOutput,
} from './pod-work.ts';
import type { SpanTree } from './span-tree.ts';
import { brief, cell, code, durationText, nameOf, say } from './wording.ts';

export function probeActs(tree: SpanTree, span: SpanRow, verdict: ProbeVerdict): readonly PodAct[] {
  const { name, probe, hasPassed, hadPassed } = verdict;
  const topic = `${probeReason(verdict)} ${hadPassed}`;
  if (!isFirstInPod(tree, span, `${topic} ${name}`)) return [];
  const variant = checkText(verdict.spec);
  if (!hasPassed && probe !== 'readiness') {
    const stop = tree
      .children(span, 'runtime')
      .find(({ verb, object }) => verb === 'stop' && object === `${span.object}/${name}`);
    if (stop === undefined) return [];
    return [
      {
        span,
        topic,
        writes: [],
        variant,
        activity: 'stopped containers in',
        describe: () => describeKill(tree, span, stop, verdict),
      },
    ];
  }
  if (!hasPassed && !hadPassed && passesLater(tree, span, name)) return [];
  const activity = `saw the ${probe} probe ${hasPassed ? 'pass' : 'fail'} in`;
  const isMinor = hasPassed && !hadPassed && probe === 'readiness' && !changesProbe(tree, name);
  return [
    {
      span,
      topic,
      writes: tree.writes(span),
      variant,
      activity,
      isMinor,
      describe: () => describeReport(tree, span, verdict),
    },
  ];
}

/** The user has added or changed the container's readiness probe, so its result is the point of the action. */
function changesProbe(tree: SpanTree, container: string): boolean {
  type Workload = KubeObject & { readonly spec?: { readonly template?: { readonly spec?: Partial<Pod['spec']> } } };
  const probeOf = (workload: Workload | undefined): Probe | undefined =>
    workload?.spec?.template?.spec?.containers?.find(({ name }) => name === container)?.readinessProbe;
  return tree
    .userWrites()
    .filter(({ verb, object }) => verb === 'update' && isWorkload(object))
    .map((write) => tree.versions<Workload>(write))
    .some(({ before, after }) => !deepEqual(probeOf(before), probeOf(after)));
}

/** A server that starts slowly fails its first probes. */
function passesLater(tree: SpanTree, span: SpanRow, container: string): boolean {
  return passesOver(tree, span)
    .flatMap((pass) => (pass.startUs >= span.startUs && tree.facts(pass, podSynced)?.notes?.probes) || [])
    .some(({ name, probe, hasPassed }) => name === container && probe === 'readiness' && hasPassed);
}

function describeKill(tree: SpanTree, span: SpanRow, stop: SpanRow, verdict: ProbeVerdict): Description {
  const { name, probe } = verdict;
  const hooks =
    tree.facts(span, podSynced)?.notes?.hooks?.filter((each) => each.name === name && each.hook === 'preStop') ?? [];
  return {
    actors: kubeletAndRuntime(span),
    sentence: kubeletSentence(span, hadRuntime(`stop container ${name}`), probeReason(verdict)),
    evidence: { cells: [...probeCells(tree, span, verdict), ...hooks.map(hookCell), signalCell(tree, stop)] },
    note:
      probe === 'startup'
        ? 'A container has failureThreshold × periodSeconds to start.'
        : 'At its failureThreshold, a liveness probe stops the container. The pod stays on its node.',
    messages: [{ ...messageOf(tree, stop, `stop: ${probe} probe failed`, 'stop'), isFailed: true }],
    isFailed: true,
  };
}

function describeReport(tree: SpanTree, span: SpanRow, verdict: ProbeVerdict): Description {
  const { name, probe, hasPassed, hadPassed } = verdict;
  const state = probe === 'startup' ? 'started' : !hasPassed ? 'not ready' : hadPassed ? 'ready again' : 'ready';
  const isAssumed = hasPassed && isAssumedAt(tree, span);
  const notes = {
    started: 'Liveness and readiness probes wait for the startup probe.',
    'not ready': 'A failed readiness probe causes no restart. Services send traffic only to ready pods.',
    'ready again': 'It needed no restart.',
    ready: 'Services send traffic only to ready pods.',
  };
  const did = `${hasPassed || hadPassed ? 'reported' : 'still reports'} container ${name} as ${state}`;
  return {
    sentence: kubeletSentence(span, did, probeReason(verdict)),
    evidence: { cells: [cell('Pod', nameOf(span.object)), ...probeCells(tree, span, verdict, isAssumed)] },
    note: notes[state],
    ...(isAssumed && { caveat: 'The simulation only assumes that this probe passes.' }),
    messages: [messageOf(tree, tree.writes(span)[0]?.request ?? span, `container is ${state}`, state)],
    ...(!hasPassed && hadPassed && { isFailed: true }),
  };
}

function probeCells(
  tree: SpanTree,
  span: SpanRow,
  { spec, hasPassed, hadPassed, output, ageUs }: ProbeVerdict,
  isAssumed = false,
): readonly ReturnType<typeof cell>[] {
  const passed = hadPassed ? 'passed' : `passed ${durationText(ageUs)} after the start`;
  return [
    cell('Probe', say`${code(brief(checkText(spec), 40))} every ${spec.periodSeconds ?? 10} s`),
    hasPassed
      ? cell('Result', passed, isAssumed ? undefined : 'passed')
      : cell('Result', brief(shownOutput(tree, span, output).replace(/\s+/g, ' ').trim(), 110) || 'failed', 'failed'),
  ];
}

function checkText({ exec, httpGet, tcpSocket, grpc }: Probe): string {
  if (httpGet) return `GET :${httpGet.port}${httpGet.path ?? '/'}`;
  return exec?.command?.join(' ').replace(/\s+/g, ' ') ?? (grpc ? `gRPC :${grpc.port}` : `TCP :${tcpSocket?.port}`);
}
