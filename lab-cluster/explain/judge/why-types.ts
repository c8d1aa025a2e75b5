// The answer of "why?" as plain data. Commands and screens decide from its typed fields, and only show its sentences.
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { Remedy } from '../../base/text/remedy.ts';
import type { Advice } from '../../base/text/repair-harm.ts';
import type { AssumedFacts, AssumptionName, Verdict } from '../../manifests/application/model-types.ts';
import type { Cause, MistakeIdentity, ObjectIdentity } from './cause.ts';

export interface Why {
  /**
   * Screens are red exactly for `broken`. `waiting`: it does not work yet, because it is starting or idle, or has lost
   * its last request. `assumed`: the result rests on something that the simulation does not know.
   */
  readonly verdict: Verdict | 'waiting';
  /**
   * What `text` says, for code: the problem, or else the first risk. Absent without either, and in answers about etcd
   * or a request.
   */
  readonly cause?: Cause;
  /** The further mistakes that the answer mentions. */
  readonly remarked?: readonly MistakeIdentity[];

  /** What the simulation assumes, as sentences. A broken object can have assumptions too. */
  readonly assumed: readonly string[];
  /** True if it is broken, or its standing is `transient`. Otherwise `text` describes its state. */
  readonly isProblem: boolean;
  /** One sentence, with the name of the object. */
  readonly text: string;
  /** The cause alone, as a clause. Empty unless `hasFinding`. */
  readonly because: string;
  readonly steps: readonly string[];
  /** What the user can do. Empty if the cluster goes on by itself. */
  readonly next: string;
  /** The steps that name an active fault. Absent without one. */
  readonly faults?: readonly string[];
  /**
   * True if the object is not broken, and `text` names a risk: it can hang, may fail, calls a broken Service, has
   * recovered or is idle.
   */
  readonly hasRisk?: true;

  /** `assumed` with its facts. Each one can change the result of this object. */
  readonly assumptions?: readonly WhyAssumption[];
  /** `next` with its facts. */
  readonly repair?: Advice;
  /** What kubelab can do about it in the running cluster. */
  readonly remedy?: Remedy;
  /** What `remedy` is for, if the object works. */
  readonly reminder?: { readonly state: string; readonly because: string; readonly repair: string };
  /** Where the user has written what `cause` points to. The path is empty if no single field is at fault. */
  readonly place?: { readonly object: ObjectIdentity; readonly path: Path };
  /** The edit since which it is broken. One of the steps tells it. */
  readonly since?: BlamedEdit;
  /** Present if the state of the object needs an explanation. */
  readonly standing?: Standing;
  /**
   * What the problem means for a rollout: `The rollout is stuck. The 3 old pods still serve.` It is also the first
   * step.
   */
  readonly outcome?: string;
  readonly short?: ShortAnswer;
  /** What an object without a problem holds and who uses it, to follow its name. */
  readonly summary?: string;
  /** The steps that continue `summary`. */
  readonly details?: readonly string[];
  /** It is broken here, but the simulation cannot tell whether a real cluster fails too. */
  readonly isUncertain?: true;
  /** The simulated cluster lacks a kind of node, storage or controller that a real one may have. */
  readonly isUnserved?: true;
}

/**
 * `transient`: a healthy object passes through this state too. It becomes `lasting` with time alone.
 * `past`: a container has recovered, or a request was lost and the next one may arrive.
 * `idle`: something is switched off or unused, and no pod fails.
 */
export type Standing = 'lasting' | 'transient' | 'past' | 'idle';

export interface BlamedEdit {
  /** `kubectl set image web` */
  readonly action: string;
  /** The edited object, as `plural/namespace/name`. */
  readonly object: string;
  /** The fields that the action has changed. Their values are left out, because one may be secret. */
  readonly fields: readonly Path[];
  /** The first of them, with its object. */
  readonly place: NonNullable<Why['place']>;
  /** The answer's `place` has the field that disagrees with them, so the advice is to undo the edit. */
  readonly isOtherSide: boolean;
  /** The object had none of the fields before. */
  readonly isAddition: boolean;
  readonly sentence: string;
}

export interface WhyAssumption {
  readonly name: AssumptionName;
  readonly facts: AssumedFacts;
  readonly text: string;
  readonly next: string;
  /** `text` without the object's name, so that a report can show it once for several objects. */
  readonly summary: string;
  /** The sentence of the answer says this already. */
  readonly isStated?: true;
}

/** What was observed at the pod, or else at the innermost object, as clauses. */
export interface Brief {
  readonly state: string;
  /** All of `symptom`, `cause` and `limit`. */
  readonly because: string;
  readonly symptom: string;
  readonly cause?: string;
  /** `cause` in its fewest words, unless it is a guess. */
  readonly root?: string;
  /** Why the simulation may be at fault. */
  readonly limit?: string;
  /** The fewest words that can replace `because`. */
  readonly headline: string;
}

export interface ShortAnswer extends Brief {
  /** That of the object in question: `has no ready endpoints`. */
  readonly ownState: string;
  /** The sentence of the answer without the name of the pod. */
  readonly text: string;
  /** The mistake that will stop a pod which is still on its way, as a clause. */
  readonly foreseen?: string;
}

/**
 * The object has a problem, has had one, or is idle. That can explain a missed goal or a lost request, whatever the
 * verdict.
 */
export function hasFinding({ isProblem, hasRisk, standing }: Why): boolean {
  return isProblem || (hasRisk === true && standing !== undefined);
}

const STEPS_OF_A_START: ReadonlySet<Cause['name']> = new Set([
  'starting',
  'not-ready',
  'init-container-waits',
  'hook-waits',
  'container-keeps-running',
] as const);

/** The object is still starting or working, and nothing has failed so far. */
export function isMakingProgress({ verdict, standing, cause }: Why): boolean {
  if (verdict !== 'waiting' || standing !== 'transient' || cause === undefined) return false;
  return STEPS_OF_A_START.has(cause.name) || cause.field[0] === 'startupProbe';
}

/** Empty if the advice needs the running cluster. */
export function adviceForFiles({ next, repair }: Why): string {
  return repair?.forFiles ?? next;
}
