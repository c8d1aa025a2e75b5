// Step 4 of a question: puts the conclusion and the advice into words. The other files of this folder have the words of
// each cause.
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { bugText } from '../../../manifests/application/application.ts';
import { assumedFacts } from '../../../manifests/application/assumptions/wording/define.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import type { Workload } from '../../view-model/loop-row.ts';
import { objectTexts } from '../../view-model/object-texts.ts';
import { podVersions } from '../../view-model/pod-version.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import type { ChosenAdvice } from '../advice/choose-advice.ts';
import { backgroundOf, recreationNote } from '../background.ts';
import { disagreementIn, mistakeIdentityOf } from '../cause.ts';
import type { Clear, Conclusion, Excused, Problem } from '../causes/find-cause.ts';
import { type Diagnosed, wordsOf } from '../diagnosis.ts';
import { ownedBy } from '../owned-pods.ts';
import { type Facts, type Finding, hasRecovered, type Remark, type WhySource } from '../question.ts';
import { isWaiting } from '../standing.ts';
import type { ShortAnswer, Why } from '../why-types.ts';
import { sentence } from '../words.ts';
import { briefOf } from './examined.ts';

type Wording = Pick<Why, 'text' | 'steps'> & Partial<Why>;

export function wordAnswer(conclusion: Conclusion, advice: ChosenAdvice, source: WhySource): Why {
  const { verdict, assumptions, cause, place, remarks } = conclusion;
  const remarked = remarks.flatMap(({ facts }) => facts?.mistake ?? []).map(mistakeIdentityOf);
  const wording = wordingOf(conclusion, source);
  return {
    verdict,
    assumed: assumptions.map(({ text }) => text),
    assumptions,
    isProblem: false,
    because: '',
    ...(cause && place && { cause, place }),
    ...(remarked.length > 0 && { remarked }),
    ...wording,
    ...(advice.since && { steps: [...wording.steps, advice.since.sentence] }),
    ...advice,
  };
}

export function answerAfterBug(object: KubeObject, error: unknown): Why {
  const text = sentence(bugText(object, error));
  const facts = assumedFacts('bug', [object.kind, object.metadata.name]);
  const assumptions = [{ name: 'bug', facts, text, summary: text, next: '', isStated: true }] as const;
  return { verdict: 'assumed', assumed: [text], assumptions, isProblem: false, text, because: '', steps: [], next: '' };
}

function wordingOf(conclusion: Conclusion, source: WhySource): Wording {
  if (conclusion.type === 'clear') return clearWording(conclusion, source);
  return conclusion.type === 'problem' ? problemWording(conclusion, source) : excusedWording(conclusion, source);
}

/** An object whose lines disagree doesn't work here, so no list may call it "assumed to work". */
function excusedWording(conclusion: Excused, source: WhySource): Wording {
  const wording = findingWording(conclusion, [], source);
  if (disagreementIn(conclusion.cause) === undefined) return wording;
  return { ...wording, because: wordsOf(conclusion.finding).because, hasRisk: true };
}

function clearWording(conclusion: Clear, source: WhySource): Wording {
  const { object, remarks, firstAssumption } = conclusion;
  const name = `${object.kind} ${object.metadata.name}`;
  const { state: summary, facts = [] } = conclusion.summary;
  const texts = objectTexts(object);
  const status = texts.isOnlyStored ? [] : [texts.state];
  const details = facts.flatMap((fact) => (fact ? [sentence(fact)] : []));
  const notes = [...backgroundOf(object, source).map(noteText), ...newPodNotes(conclusion), ...faultNotes(conclusion)];
  const [risk, ...others] = remarks;
  if (risk !== undefined) {
    const { state, because } = wordsOf(risk);
    // "Desired state reached" would contradict a failing call.
    const counts = risk.facts?.cause === 'call-fails' ? [] : status;
    const steps = [...counts, ...(texts.isOnlyStored ? details : []), ...others.map(remarkText), ...notes];
    return {
      summary,
      text: sentence(`${name} ${risk.outcome === 'can-hang' ? 'can hang later' : state}: ${because}`),
      steps,
      hasRisk: true,
    };
  }
  if (firstAssumption !== undefined) {
    const steps = [texts.isOnlyStored ? `It ${summary}.` : texts.state, ...details, ...notes];
    return { summary, text: sentence(`${name} is only assumed to work: ${firstAssumption.text}`), steps };
  }
  return { summary, details, text: `${name} ${summary}.`, steps: [...status, ...details, ...notes] };
}

function problemWording(problem: Problem, source: WhySource): Wording {
  const { object, finding, standing, verdict, foreseen } = problem;
  const { because, next } = wordsOf(finding);
  const needsRepair = Boolean(next?.forFiles ?? next?.text) && (standing === 'lasting' || hasRecovered(finding));
  const wording = findingWording(problem, needsRepair ? newPodNotes(problem) : [], source);
  const outcome = standing === 'lasting' ? stuckRollout(object, finding, source) : undefined;
  const faults = faultNotes(problem);
  return {
    ...wording,
    because,
    ...(verdict === 'broken' || standing === 'transient' ? { isProblem: true } : { hasRisk: true }),
    ...(outcome !== undefined && { outcome, steps: [outcome, ...wording.steps] }),
    ...(foreseen && standing === 'transient' && { short: { ...wording.short, foreseen: foreseen.because } }),
    ...(faults.length > 0 && { faults }),
    ...problem.doubts,
  };
}

function findingWording(conclusion: Excused | Problem, notes: readonly string[], source: WhySource) {
  const { stored, object, finding, standing, remarks } = conclusion;
  const { state, because, steps = [] } = wordsOf(finding);
  const isWorking = standing === 'idle' && !isWaiting(standing, stored, finding);
  const background = isWorking ? backgroundOf(object, source).map(noteText) : [];
  return {
    text: sentence(`${object.kind} ${object.metadata.name} ${state}: ${because}`),
    steps: [...steps.map(sentence), ...remarks.map(remarkText), ...background, ...notes, ...faultNotes(conclusion)],
    standing,
    short: shortAnswerOf(finding, object),
  };
}

/** Ending a fault needs no new pod. */
function newPodNotes(conclusion: Conclusion): readonly string[] {
  const note = conclusion.faults.length === 0 ? recreationNote(conclusion.object, conclusion) : undefined;
  return note === undefined ? [] : [noteText(note)];
}

function faultNotes({ faults }: Conclusion): readonly string[] {
  return faults.map(({ id, title }) => `Fault ${id} is active: ${title}.`);
}

function noteText(note: Diagnosed): string {
  return sentence(wordsOf(note).because);
}

function remarkText(remark: Remark): string {
  const { state, because, next } = wordsOf(remark);
  return `${sentence(`Also, it ${state}: ${because}`)} ${sentence(next.text)}`.trim();
}

/** The short forms of an answer, for cards and for reports whose cluster is gone. */
function shortAnswerOf(finding: Finding, asked: KubeObject): ShortAnswer {
  const words = wordsOf(finding);
  const brief = briefOf(words);
  const isOfPod = finding.subject?.kind === 'Pod' || finding.subject?.kind === 'PersistentVolumeClaim';
  const { state, because } = isOfPod && (asked.kind === 'Service' || workloadOf(asked) !== undefined) ? brief : words;
  return {
    ...brief,
    ownState: words.state,
    text: sentence(`${asked.kind} ${asked.metadata.name} ${state}: ${because}`),
  };
}

/** Says what still serves while a problem lasts. Undefined unless it keeps the new pods from replacing old ones. */
function stuckRollout(object: KubeObject, { cause, subject }: Facts, source: WhySource): string | undefined {
  if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(object.kind)) return undefined;
  const { updated, toUpdate, total, wanted } = workloadCounts(object);
  if (updated >= toUpdate && total <= wanted) return undefined;
  const replicaSets = ownedBy<ReplicaSet>(source, 'replicasets', object);
  const pods = [object, ...replicaSets]
    .flatMap((owner) => ownedBy<Pod>(source, 'pods', owner))
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined);
  const key = `${object.kind.toLowerCase()}s/${keyOf(object)}`;
  const versions = podVersions(
    pods,
    pods.map(() => key),
    { workloads: [object as Workload], replicaSets },
  );
  const old = pods.filter((_, index) => versions[index] === 'old');
  if (old.length === 0 || cause === 'paused' || cause === 'terminating' || old.some((pod) => pod === subject))
    return undefined;
  const ready = old.filter(isPodReady).length;
  if (ready === 0) return 'The rollout is stuck. No old pod is ready.';
  const all = ready === 1 ? 'The old pod' : `The ${ready} old pods`;
  const serving = ready < old.length ? `${ready} of the ${old.length} old pods` : all;
  return `The rollout is stuck. ${serving} still ${ready === 1 ? 'serves' : 'serve'}.`;
}
