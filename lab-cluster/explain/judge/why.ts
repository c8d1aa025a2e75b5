// Says why an object is in its state: its verdict, one sentence, the facts behind it, and what the user can do.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { inCluster, NO_ADVICE } from '../../base/text/repair-harm.ts';
import { bugText } from '../../manifests/application/application.ts';
import { assumedFacts } from '../../manifests/application/assumptions/wording/define.ts';
import type { Repair } from '../../manifests/application/model-types.ts';
import { withDistinctKind } from '../view/namesake.ts';
import { objectTexts } from '../view/object-texts.ts';
import { faultsOf } from './active-faults.ts';
import { type Assumed, assumptionsOf, assumptionsOfAnswer, restartAssumptions } from './assumptions.ts';
import { backgroundOf } from './background.ts';
import { recreationNote } from './bare-pod.ts';
import { causeOfFinding } from './cause-of-finding.ts';
import { type Cause, chainOf, mistakeIdentityOf } from './cause.ts';
import { withCause } from './causes/find-cause.ts';
import { wordsOf } from './diagnosis.ts';
import { placeOf } from './faulty-field.ts';
import { summaryOf } from './healthy/summary-of.ts';
import { withInventedContent } from './invented-content.ts';
import { ownMistakes, withWrittenMistake } from './mistakes.ts';
import { stuckRollout } from './outcome.ts';
import type { Finding, Remark, WhySource } from './question.ts';
import { questions } from './registry.ts';
import { remarksOf } from './remarks.ts';
import { mistakeRemedy } from './remedies.ts';
import { breakingEdit } from './revisions/breaking-edit.ts';
import { rollbackRemedy } from './revisions/rollback.ts';
import { withRevision } from './revisions/update-held.ts';
import { shortAnswerOf } from './short-answer.ts';
import { isWaiting, standingOf } from './standing.ts';
import { isUncertain, isUnserved } from './uncertainty.ts';
import type { Why } from './why-types.ts';
import { blamedEdit, undoAdvice, undoRemedy } from './wording/breaking-edit.ts';
import { examinedCauses } from './wording/examined.ts';
import { sentence } from './words.ts';

export type { Why };

/** Protects against long chains of objects that wait for each other. */
const MAX_DEPTH = 6;

/** Screens and lessons ask in the middle of a run, so a bug in a question must not end the cluster. */
export function whyOf(source: WhySource, stored: KubeObject): Why {
  try {
    return answerAbout(source, stored);
  } catch (error) {
    const text = sentence(bugText(stored, error));
    return {
      verdict: 'assumed',
      assumed: [text],
      assumptions: [
        { name: 'bug', facts: assumedFacts('bug', [stored.kind, stored.metadata.name]), text, summary: text, next: '', isStated: true },
      ],
      isProblem: false,
      text,
      because: '',
      steps: [],
      next: '',
    };
  }
}

function answerAbout(source: WhySource, stored: KubeObject): Why {
  const object = withDistinctKind(stored);
  const name = `${object.kind} ${object.metadata.name}`;
  const inquiry = new Inquiry(source);
  const finding = inquiry.findingOf(object, 0);
  const faults = faultsOf(source, object, [...inquiry.troubled]);
  const named = faults.map(({ id, title }) => `Fault ${id} is active: ${title}.`);
  const background = (): readonly string[] => backgroundOf(object, source).map((each) => sentence(wordsOf(each).because));
  const remarks = remarksOf(stored, finding, source, (other) => inquiry.findingOf(other, 1));
  const isFound = finding !== undefined && finding.isAssumed !== true && finding.isHarmless !== true;
  const lasting = assumptionsOf(stored, source);
  const general = finding === undefined || finding.isPast ? [...lasting, ...restartAssumptions(stored, source)] : lasting;
  const assumptions = assumptionsOfAnswer(general, finding, remarks);
  const facts = finding ?? (remarks[0] && { ...remarks[0].facts });
  const cause = facts && causeOfFinding(facts, stored, source);
  const remarked = remarks.flatMap((remark) => remark.facts?.mistake ?? []).map(mistakeIdentityOf);
  const common = {
    verdict: assumptions.length > 0 ? 'assumed' : 'works',
    assumed: assumptions.map(({ text }) => text),
    assumptions,
    isProblem: false,
    because: '',
    ...(cause && { cause, place: placeOf(cause, facts?.subject ?? stored, source) }),
    ...(remarked.length > 0 && { remarked }),
  } as const;
  const recreation = recreationNote(object, common);
  const newPod = recreation === undefined || faults.length > 0 ? [] : [sentence(wordsOf(recreation).because)];
  if (finding === undefined || cause === undefined)
    return withoutProblem(common, object, source, { remarks, assumed: general[0], further: [...background(), ...newPod, ...named] });
  const { state, because, steps = [], next } = wordsOf(finding);
  const standing = standingOf(finding, stored, source, faults.length > 0);
  const outcome = isFound && standing === 'lasting' ? stuckRollout(object, finding, source) : undefined;
  const isWorking = standing === 'idle' && !isWaiting(standing, stored, finding);
  const hasRepair = isFound && Boolean(next?.forFiles ?? next?.text);
  const explained = {
    ...common,
    text: sentence(`${name} ${state}: ${because}`),
    steps: [
      ...(outcome === undefined ? [] : [outcome]),
      ...steps.map(sentence),
      ...remarks.map(remarkText),
      ...(isWorking ? background() : []),
      ...(hasRepair && (standing === 'lasting' || finding.isPast) ? newPod : []),
      ...named,
    ],
    standing,
    ...(outcome !== undefined && { outcome }),
    short: shortAnswerOf(finding, object),
  };
  if (!isFound) return { ...explained, ...advising(next) };
  const fault = faults.at(-1);
  // The advice for a lost node undoes its fault too, and says what happens otherwise.
  const isUndone = fault === undefined || (finding.lostNode !== undefined && fault.concerns.includes(`node/${finding.lostNode}`));
  const foreseen = standing === 'lasting' ? undefined : ownMistakes(stored, source).find((mistake) => mistake.outcome === 'fails');
  const isBroken = standing === 'lasting' || foreseen !== undefined;
  const unbroken = isWaiting(standing, stored, finding) ? 'waiting' : common.verdict;
  const answer: Why = {
    ...explained,
    ...(foreseen && standing === 'transient' && { short: { ...explained.short, foreseen: foreseen.because } }),
    verdict: isBroken ? 'broken' : unbroken,
    ...(isBroken || standing === 'transient' ? { isProblem: true } : { hasRisk: true }),
    because,
    ...advising(isUndone ? next : inCluster(fault.repair)),
    ...(isBroken && fault === undefined && remedyOf(stored, finding, cause, source)),
    ...(fault && { remedy: { label: fault.repair, steps: [{ do: 'end-fault', id: fault.id }] } }),
    ...(named.length > 0 && { faults: named }),
    ...(isUncertain(stored, cause, hasGap(lasting), source.application()) && { isUncertain: true }),
    ...(chainOf(cause).some(isUnserved) && { isUnserved: true }),
  };
  return standing === 'lasting' && fault === undefined ? withBlamedEdit(answer, stored, finding, cause, source) : answer;
}

/** Whether the simulation lacks something that could change the result. */
function hasGap(assumptions: readonly Assumed[]): boolean {
  return assumptions.some(({ name }) => name !== 'stand-in' && name !== 'substitute' && name !== 'not-run');
}

/** Adds the edit that has broken the object, and how to undo it. */
function withBlamedEdit(answer: Why, broken: KubeObject, finding: Finding, cause: Cause, source: WhySource): Why {
  const edit = finding.isSuperseded ? undefined : breakingEdit(broken, finding, source, whyOf);
  if (edit === undefined) return answer;
  const since = blamedEdit(edit, source);
  const undo = rollbackRemedy(edit.present, finding, cause, source) ?? undoRemedy(edit, source);
  const remedy = edit.isOtherSide ? (undo ?? answer.remedy) : (answer.remedy ?? undo);
  return {
    ...answer,
    since,
    steps: [...answer.steps, since.sentence],
    ...(edit.isOtherSide && advising(undoAdvice(edit, source, answer.repair))),
    ...(remedy && { remedy }),
  };
}

/** A risk leads the answer, or else an assumption, or else what the object holds. */
function withoutProblem(
  common: Omit<Why, 'text' | 'steps' | 'next'>,
  object: KubeObject,
  source: WhySource,
  { remarks, assumed, further }: { remarks: readonly Remark[]; assumed: Assumed | undefined; further: readonly string[] },
): Why {
  const name = `${object.kind} ${object.metadata.name}`;
  const [risk, ...others] = remarks;
  const { state: summary, facts = [], next, isWaiting: isUnderWay } = summaryOf(object, source);
  const texts = objectTexts(object);
  const status = texts.isOnlyStored ? [] : [texts.state];
  const details = facts.flatMap((fact) => (fact ? [sentence(fact)] : []));
  if (risk !== undefined) {
    const words = wordsOf(risk);
    const state = risk.outcome === 'can-hang' ? 'can hang later' : words.state;
    // "Desired state reached" would contradict a failing call.
    const counts = risk.facts?.cause === 'call-fails' ? [] : status;
    const steps = [...counts, ...(texts.isOnlyStored ? details : []), ...others.map(remarkText), ...further];
    const advice = { ...advising(words.next), ...cureOf(remarks) };
    return { ...common, summary, text: sentence(`${name} ${state}: ${words.because}`), steps, ...advice, hasRisk: true };
  }
  if (assumed !== undefined) {
    const steps = [texts.isOnlyStored ? `It ${summary}.` : texts.state, ...details, ...further];
    return { ...common, summary, text: sentence(`${name} is only assumed to work: ${assumed.text}`), steps, next: assumed.next };
  }
  const verdict = isUnderWay === true ? 'waiting' : common.verdict;
  return {
    ...common,
    verdict,
    summary,
    details,
    text: `${name} ${summary}.`,
    steps: [...status, ...details, ...further],
    ...advising(next),
  };
}

function cureOf(remarks: readonly Remark[]): Pick<Why, 'remedy' | 'reminder'> {
  for (const { state, because, next } of remarks.map((each) => wordsOf(each)))
    if (next.remedy !== undefined) return { remedy: next.remedy, reminder: { state, because, repair: sentence(next.text) } };
  return {};
}

function remedyOf(broken: KubeObject, finding: Finding, cause: Cause, source: WhySource): Pick<Why, 'remedy'> {
  const remedy = (finding.mistake && mistakeRemedy(finding.mistake, source)) ?? rollbackRemedy(broken, finding, cause, source);
  return remedy === undefined ? {} : { remedy };
}

/** An answer leaves the cluster, and an edit can have the value of a Secret. */
function advising({ edits: _edits, remedy, ...repair }: Repair = NO_ADVICE): Pick<Why, 'next' | 'repair' | 'remedy'> {
  return { next: repair.text, ...(repair.text !== '' && { repair }), ...(remedy && { remedy }) };
}

function remarkText(remark: Remark): string {
  const { state, because, next } = wordsOf(remark);
  return `${sentence(`Also, it ${state}: ${because}`)} ${sentence(next.text)}`.trim();
}

/** Asks about each object once, so that objects that call each other lead to no circle. */
class Inquiry {
  /** The objects with a problem that the answer has passed. */
  readonly troubled: KubeObject[] = [];
  readonly #source: WhySource;
  readonly #known = new Map<KubeObject, Finding | undefined>();

  constructor(source: WhySource) {
    this.#source = source;
  }

  findingOf(object: KubeObject, depth: number): Finding | undefined {
    if (depth > MAX_DEPTH || this.#known.has(object)) return this.#known.get(object);
    this.#known.set(object, undefined);
    const ask = (other: KubeObject): Finding | undefined => this.findingOf(other, depth + 1);
    let weak: Finding | undefined;
    for (const { kinds, cause, answer } of questions) {
      if (kinds !== undefined && !kinds.includes(object.kind)) continue;
      const found = answer(object, this.#source, ask);
      if (found === undefined) continue;
      const observed = { cause, subject: object, ...this.#withoutBlame(found, object) };
      const examined = withCause(
        { ...observed, ...examinedCauses.observed({ finding: observed, kind: object.kind }) },
        object,
        this.#source,
        ask,
      );

      const written = withInventedContent(withWrittenMistake(examined, object, this.#source), object, this.#source);
      const finding = withRevision(written, object, this.#source);
      const isOver = finding.isHarmless === true || finding.isPast === true;
      if (isOver || finding.isAssumed === true) {
        weak = finding.isAssumed === true ? finding : (weak ?? finding);
        // After a harmless or past finding, a later question may find a real problem.
        if (isOver) continue;
        break;
      }
      this.troubled.push(object);
      this.#known.set(object, finding);
      return finding;
    }
    this.#known.set(object, weak);
    return weak;
  }

  /** An object that waits for a controller which the simulation does not run has no fault. */
  #withoutBlame(finding: Finding, object: KubeObject): Finding {
    if (finding.awaitsController !== true) return finding;
    const assumption = this.#source
      .application()
      .assumptionsOf(object)
      .find(({ about }) => about === 'operator');
    return assumption === undefined
      ? finding
      : {
          ...examinedCauses.unsimulatedController({ finding, assumption }),
          cause: 'not-simulated',
          assumption: assumption.name,
          isAssumed: true,
        };
  }
}
