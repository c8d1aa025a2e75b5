// Says why an object is in its state: its verdict, one sentence, the facts behind it, and what the user can do.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { DESPITE_RISK } from '../../../base/text/further-assumptions.ts';
import { bugText } from '../../../clients/application/application.ts';
import type { Verdict } from '../../../clients/application/model-types.ts';
import { withDistinctKind } from '../namesake.ts';
import { objectTexts } from '../object-texts.ts';
import { faultsOf } from './active-faults.ts';
import { assumptionsOf } from './assumptions.ts';
import { causeOfFinding } from './cause-of-finding.ts';
import { type Cause, type MistakeIdentity, mistakeIdentityOf } from './cause.ts';
import { withCause } from './causes/find-cause.ts';
import { writtenMistake } from './mistakes.ts';
import type { Finding, WhySource } from './question.ts';
import { questions } from './registry.ts';
import { type Remark, remarksOf } from './remarks.ts';
import { sentence } from './words.ts';
import { withInventedContent } from './invented-content.ts';

export interface Why {
  /** `broken` exactly if `isProblem`. `assumed`: the result rests on something that the simulation does not know. */
  readonly verdict: Verdict;
  /** What `text` says, for code: the problem, or else the first risk. Absent without either, and in answers about etcd or a request. */
  readonly cause?: Cause;
  /** The further mistakes that the answer mentions. */
  readonly remarked?: readonly MistakeIdentity[];
  /** True if an assumption is about more than a stand-in, such as an unknown program or an ignored setting. */
  readonly hasGap?: true;
  /** What the simulation assumes, as sentences. A broken object can have assumptions too. */
  readonly assumed: readonly string[];
  /** False if the object has no problem. Then `text` describes its state. */
  readonly isProblem: boolean;
  /** One sentence, with the name of the object. */
  readonly text: string;
  /** The cause alone, as a clause. Empty without a problem. */
  readonly because: string;
  readonly steps: readonly string[];
  /** What the user can do. Empty if the cluster goes on by itself. */
  readonly next: string;
  /** The steps that name an active fault. Absent without one. */
  readonly faults?: readonly string[];
  /** True if the object is not broken, and `text` names a risk: it can hang, may fail, or calls a broken Service. */
  readonly hasRisk?: true;
  /** For a problem that no status shows: the state, to follow the object's name. */
  readonly quietState?: string;
}

/** Protects against long chains of objects that wait for each other. */
const MAX_DEPTH = 6;

/** Screens and lessons ask in the middle of a run, so a bug in a question must not end the cluster. */
export function whyOf(source: WhySource, stored: KubeObject): Why {
  try {
    return answerAbout(source, stored);
  } catch (error) {
    const text = sentence(bugText(stored, error));
    return { verdict: 'assumed', assumed: [text], isProblem: false, text, because: '', steps: [], next: '' };
  }
}

function answerAbout(source: WhySource, stored: KubeObject): Why {
  const object = withDistinctKind(stored);
  const name = `${object.kind} ${object.metadata.name}`;
  const inquiry = new Inquiry(source);
  const finding = inquiry.findingOf(object, 0);
  const faults = faultsOf(source, object, [...inquiry.troubled]);
  const named = faults.map(({ id, title }) => `Fault ${id} is active: ${title}.`);
  const remarks = remarksOf(stored, finding, source, (other) => inquiry.findingOf(other, 1));
  const assumptions = assumptionsOf(stored, source);
  const isBroken = finding !== undefined && finding.isAssumed !== true && finding.isHarmless !== true;
  const assumed = [
    ...(finding?.isAssumed === true
      ? [finding.because.slice(Math.max(0, finding.because.lastIndexOf('; kubelab '))).replace(/^; /, '')]
      : []),
    ...assumptions.map(({ text }) => text),
    ...(isBroken || finding?.isAssumed === true ? [] : remarks).flatMap(({ outcome, because }) =>
      outcome === 'may-fail' ? [`${DESPITE_RISK}${because}`] : [],
    ),
  ].map(sentence);
  const verdict = assumed.length > 0 ? 'assumed' : 'works';
  const facts = finding ?? (remarks[0] && { ...remarks[0].facts });
  const remarked = remarks.flatMap((remark) => remark.facts?.mistake ?? []).map(mistakeIdentityOf);
  const typed = {
    ...(facts && { cause: causeOfFinding(facts, stored) }),
    ...(remarked.length > 0 && { remarked }),
    ...(assumptions.some(({ isOfStandIn }) => isOfStandIn !== true) && { hasGap: true as const }),
  };
  const unbroken = { verdict, assumed, ...typed, isProblem: false, because: '' } as const;
  if (finding === undefined) {
    const [risk, ...others] = remarks;
    const [first] = assumptions;
    const { state: status } = objectTexts(object);
    const isWorthSaying = risk === undefined || !/ is stored at revision \d+\.$/.test(status);
    const steps = [...(isWorthSaying ? [status] : []), ...others.map(remarkText), ...named];
    if (risk !== undefined) {
      const state = risk.outcome === 'can-hang' ? 'can hang later' : risk.state;
      return { ...unbroken, text: sentence(`${name} ${state}: ${risk.because}`), steps, next: risk.next, hasRisk: true };
    }
    const text = first === undefined ? `${name} has no known problem.` : sentence(`${name} is only assumed to work: ${first.text}`);
    return { ...unbroken, text, steps, next: first?.next ?? '' };
  }
  const { state, because, next = '' } = finding;
  const text = sentence(`${name} ${state}: ${because}`);
  const steps = [...(finding.steps ?? []).map(sentence), ...remarks.map(remarkText), ...named];
  if (!isBroken) return { ...unbroken, text, steps, next };
  const repair = faults.at(-1)?.repair;
  const advice = repair === undefined || next.includes(repair) ? next : repair;
  const more = { ...(named.length > 0 && { faults: named }), ...(finding.isQuiet === true && { quietState: state }) };
  return { verdict: 'broken', assumed, isProblem: true, text, because, steps, next: advice, ...more, ...typed };
}

function remarkText({ state, because, next }: Remark): string {
  return `${sentence(`Also, it ${state}: ${because}`)} ${sentence(next)}`.trim();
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
      const examined = withCause({ cause, subject: object, ...this.#withoutBlame(found, object) }, object, this.#source, ask);
      const mistake = writtenMistake(examined, object, this.#source);
      const finding = withInventedContent({ ...examined, mistake }, object, this.#source);
      if (finding.isHarmless === true || finding.isAssumed === true) {
        weak = finding.isAssumed === true ? finding : (weak ?? finding);
        // After a harmless finding, a later question may find a real problem.
        if (finding.isHarmless === true) continue;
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
      : { state: finding.state, cause: 'not-simulated', because: assumption.text, next: assumption.next, isAssumed: true };
  }
}
