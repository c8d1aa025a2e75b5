// Lists what is wrong at the end of a run: what the judge finds, the requests that fail, and the signs of a failure to
// come.
import { type Advice, adviceSentence, safe } from '../../../base/text/repair-harm.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { ProbeKind } from '../../../components/node/pod-records.ts';
import { probeFailureOf } from '../../../explain/judge/facts/pods/container-end.ts';
import { withoutSecretValues } from '../../../explain/judge/hidden-secrets.ts';
import { causeKeyOf, type Ruled } from '../../../explain/judge/settled/ruling.ts';
import { isSettled } from '../../../explain/judge/settled/workload-state.ts';
import { hasFinding } from '../../../explain/judge/why-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { ShownProblem } from '../../../pictures/inside/what-if/what-if-types.ts';
import { answerText, countedFailure, failureIn, requestOf, ruledOn } from '../../runner/answers.ts';
import { ask } from '../../runner/ask.ts';
import { mainProbes } from '../../runner/probes.ts';
import { storeKeyOf } from '../../runner/waiting.ts';
import { leakText } from '../../runner/watch/memory-watch.ts';
import { type Pending, pendingQuestion, pendingWords } from '../../runner/watch/pending.ts';
import type { CopyRun } from '../run/copy-run.ts';
import type { WarningSign } from './warning-signs.ts';
import { isAskedFor } from '../../runner/result/find-questions.ts';

export interface RunProblem extends ShownProblem {
  /** `unfinished`: it has neither started nor failed. `doubt`: the run cannot tell. */
  readonly state: 'failing' | 'unfinished' | 'doubt';
  /** A request got a status from 400 to 499, which a sound server may give too. */
  readonly isClientError?: true;
  /** It fails here, but a real program might answer the request, or a real cluster might have the missing object. */
  readonly isUnproven?: true;
  /** The signs of its first failing container. */
  readonly signs?: readonly WarningSign[];
}

/**
 * It sends the runner's requests, so the cluster runs for a moment. Each object has one problem at most, the gravest
 * first.
 */
export function examine(
  { cluster, pending }: CopyRun,
  keys: readonly string[],
  signs: readonly WarningSign[],
): readonly RunProblem[] {
  const failedRequests = requestProblems(cluster, keys);
  const ruled = keys.flatMap((key) => ruledOn(cluster, key) ?? []);
  // A Service only repeats what is wrong with its pods.
  const workloadsFirst = ruled.toSorted(
    (a, b) => Number(workloadOf(a.object) === undefined) - Number(workloadOf(b.object) === undefined),
  );
  const seenCauses = new Set<string>();
  const found = workloadsFirst.flatMap((each) => {
    const problem = problemOf(cluster, each, signs) ?? pendingProblem(cluster, each, pending);
    const isRepeated = each.why.cause !== undefined && seenCauses.has(causeKeyOf(each));
    if (problem !== undefined) seenCauses.add(causeKeyOf(each));
    return problem === undefined || isRepeated ? [] : problem;
  });
  const failing = found.filter(({ state }) => state === 'failing');
  const others = found.filter(({ state }) => state !== 'failing');
  return [...failing, ...(found.some(({ state }) => state !== 'doubt') ? [] : failedRequests), ...others];
}

/** What the judge assumes, as sentences. Once a risk has come true, it is no longer an assumption. */
export function assumedIn(
  { cluster }: CopyRun,
  keys: readonly string[],
  problems: readonly RunProblem[],
): readonly string[] {
  const hasFailed = problems.some(({ state }) => state === 'failing');
  const assumptions = keys.flatMap((key) => cluster.why(key)?.assumptions ?? []);
  return [...new Set(assumptions.flatMap(({ name, text }) => (hasFailed && name === 'despite-risk' ? [] : text)))];
}

/** A status from 400 to 499 is a failure only if the unchanged run has given a good answer there. */
export function againstUnchanged(
  problems: readonly RunProblem[],
  unchanged: readonly RunProblem[],
): readonly RunProblem[] {
  return problems.flatMap((problem): readonly RunProblem[] => {
    if (problem.isClientError !== true) return [problem];
    const wasGood = healthOf(unchanged) === 0 && !unchanged.some(({ object }) => object === problem.object);
    return wasGood ? [{ ...problem, state: 'failing' }] : [];
  });
}

/** Something doesn't work, but the simulation may be at fault. `kubelab try` asks a question in the same case. */
export function isUnclear({ state, isUnproven }: RunProblem): boolean {
  return state === 'unfinished' || isUnproven === true;
}

/** As a figure: 1 for unhealthy. */
export function healthOf(problems: readonly RunProblem[]): 0 | 1 {
  return problems.some(({ state }) => state !== 'doubt') ? 1 : 0;
}

function problemOf(
  cluster: Cluster,
  { object: stored, why, ruling }: Ruled,
  all: readonly WarningSign[],
): RunProblem | undefined {
  const object = storeKeyOf(cluster, stored);
  const own = all.filter(({ workload }) => workload === object);
  const sign = own[0];
  const signs = own.filter(({ pod, container }) => pod === sign?.pod && container === sign.container);
  const cause = why.cause?.mistake?.name ?? why.cause?.name ?? 'unfinished';
  const growth = signs.find(({ type }) => type === 'memory-grows');
  // The judge would advise a higher limit.
  if (growth !== undefined) return { object, ...signWords(cluster, growth), signs, state: 'failing' };
  const judged = { object, cause, text: why.text, advice: why.next, signs };
  const mayExist = ruling.absent === 'dependency' || ruling.mistake?.hasLooseMatch === true;
  if (mayExist && isAskedFor(ruling.mistake?.name)) return { ...judged, state: 'failing', isUnproven: true };
  if (ruling.state === 'broken' && ruling.restsOnPlaceholder) return { ...judged, state: 'failing', isUnproven: true };
  if (ruling.state === 'broken' || ruling.state === 'incomplete') return { ...judged, state: 'failing' };
  if (ruling.state === 'uncertain') return { ...judged, state: 'unfinished', isUnproven: true };
  if (sign?.type === 'ended' && sign.probe !== undefined && ruling.restsOnPlaceholder)
    return { object, ...signWords(cluster, sign), signs, state: 'unfinished', isUnproven: true };
  const hasEnded = sign?.type === 'ended' || sign?.type === 'back-off';
  if (hasEnded && hasFinding(why)) return { ...judged, state: 'failing' };
  if (sign !== undefined) return { object, ...signWords(cluster, sign), signs, state: 'failing' };
  if (ruling.state === 'unfinished' || (workloadOf(stored) !== undefined && !isSettled(stored)))
    return { ...judged, state: 'unfinished' };
  return undefined;
}

function pendingProblem(cluster: Cluster, { object }: Ruled, all: readonly Pending[]): RunProblem | undefined {
  const pending = all.find(({ workload }) => workload.metadata.uid === object.metadata.uid);
  if (pending === undefined) return undefined;
  const { name: cause, text } = pendingQuestion(pending);
  return {
    object: storeKeyOf(cluster, object),
    cause,
    text,
    advice: adviceSentence(pendingWords(pending).advice),
    state: 'doubt',
  };
}

function signWords(cluster: Cluster, sign: WarningSign): Omit<ShownProblem, 'object'> {
  const container = `container ${sign.container} of pod ${sign.pod.metadata.name}`;
  const said = (cause: string, text: string, advice?: Advice): Omit<ShownProblem, 'object'> => ({
    cause,
    text,
    advice: advice === undefined ? '' : adviceSentence(advice),
  });
  const ofProbe = (probe: ProbeKind, start: string): Omit<ShownProblem, 'object'> => {
    const source = cluster.whySource();
    const report = withoutSecretValues(probeFailureOf(sign.pod, sign.container, probe, source) ?? '', sign.pod, source);
    return said(
      'probe-fails',
      report === '' ? `${start}.` : `${start}: ${report.replace(/^\w+ probe failed: |\.$/g, '')}.`,
      safe('Correct what the probe checks'),
    );
  };
  switch (sign.type) {
    case 'ended':
      if (sign.probe !== undefined)
        return ofProbe(sign.probe, `The kubelet stopped ${container}, because its ${sign.probe} probe failed`);
      if (sign.isOutOfMemory)
        return said('out-of-memory', `The ${container} needed more memory than its limit, and was killed.`);
      return said('container-crashes', `The program in ${container} ended, although it must keep running.`);
    case 'back-off':
      return said('container-crashes', `The ${container} is waiting for its next restart.`);
    case 'probe-fails':
      return ofProbe(sign.probe, `The ${sign.probe} probe of ${container} fails`);
    case 'memory-grows':
      return said('memory-grows', `The ${container} ${leakText(sign)}.`, safe('Fix the leak in the program'));
  }
}

function requestProblems(cluster: Cluster, keys: readonly string[]): readonly RunProblem[] {
  const objects = keys.flatMap((key) => cluster.objectAt(key) ?? []);
  return [...ask(cluster, mainProbes(objects, cluster))].flatMap(([probe, answer]): readonly RunProblem[] => {
    const isRefused = probe.type === 'entrance' && requestOf(answer).result?.status.startsWith('4') === true;
    const counted = countedFailure(cluster, probe, answer);
    if (counted === undefined && !isRefused) return [];
    const failure = counted ?? failureIn(cluster, probe, answer);
    const { kind, metadata } = probe.object;
    const request = `A request ${probe.type === 'call' ? 'from' : 'to'} ${kind} ${metadata.name} fails (${answerText(answer)})`;
    return [
      {
        object: storeKeyOf(cluster, probe.object),
        state: counted?.certainty === 'proven' ? 'failing' : 'doubt',
        ...(counted === undefined && { isClientError: true }),
        ...(counted?.certainty === 'unproven' && { isUnproven: true }),
        cause: failure?.cause.type ?? 'unknown',
        text: failure === undefined ? `${request}.` : `${request}: ${failure.because}.`,
        advice: '',
      },
    ];
  });
}
