// Rules on an object that was installed from files and has had time to start. The user's cluster can have more than
// those files.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Application } from '../../../manifests/application/application.ts';
import { sharedCauseKey } from '../../../manifests/application/cause-key.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { chainOf, disagreementIn } from '../cause.ts';
import { mistakeBehind } from '../named-mistake.ts';
import type { WhySource } from '../question.ts';
import { hasFinding, type Why, isMakingProgress } from '../why-types.ts';
import { restsOnPlaceholder } from './placeholder-doubt.ts';
import { isDown } from './workload-state.ts';

export interface InstalledFiles {
  /** Without stand-ins. */
  readonly model: Application;
  /** No part with further objects was left out. */
  readonly isWhole: boolean;
}

export interface Ruling {
  /**
   * `recovered`: a container has failed, and runs now. `off`: it is scaled to zero. `unfinished`: it has neither
   * started nor failed. `uncertain`: the simulation may be at fault. `incomplete`: it lacks an object that may well
   * come from elsewhere.
   */
  readonly state: 'well' | 'recovered' | 'off' | 'unfinished' | 'uncertain' | 'incomplete' | 'broken';
  readonly mistake?: Mistake | undefined;
  /**
   * An object is absent, and no name looks wrong. Clusters often supply a `dependency`, but seldom a `counterpart` such
   * as pods.
   */
  readonly absent?: 'dependency' | 'counterpart' | undefined;
  /**
   * Only the real program could confirm what goes wrong with it, so that is an open question. An object that is `well`
   * has this too, if a probe is going to stop its placeholder.
   */
  readonly restsOnPlaceholder: boolean;
}

type Judgement = Omit<Ruling, 'restsOnPlaceholder'>;

export interface Ruled {
  readonly object: KubeObject;
  readonly why: Why;
  readonly ruling: Ruling;
}

/** Without these, the application still serves. */
const ACCESSORIES =
  /Binding$|Role$|^(?:PodDisruptionBudget|NetworkPolicy|HorizontalPodAutoscaler|ServiceAccount)$|Monitor$/;
/** These wait for a pod, for metrics or for their hour. */
const MAY_WAIT = /^(?:PersistentVolumeClaim|HorizontalPodAutoscaler|CronJob)$/;
const DEPENDENCY =
  /^missing-(?:config-map|secret|pull-secret|claim|volume|class|service|service-account|role|gateway)$/;
const ABSENCE = /^(?:missing-(?!key)|selector-matches-nothing|stateful-set-service|service-without-selector)/;

export function rulingOn(object: KubeObject, why: Why, source: WhySource, files?: InstalledFiles): Ruling {
  const judgement = judge(object, why, source.application(), files);
  const { state, mistake } = judgement;
  const failure = { cause: why.cause, mistake, isEstablished: state === 'broken' || state === 'incomplete' };
  return { ...judgement, restsOnPlaceholder: restsOnPlaceholder(object, failure, source) };
}

function judge(object: KubeObject, why: Why, live: Application, files?: InstalledFiles): Judgement {
  const { cause, standing } = why;
  if (disagreementIn(cause) !== undefined) return { state: 'uncertain', mistake: mistakeBehind(why, live) };
  if (!isTroubled(object, why)) {
    const hasRecovered = hasFinding(why) && standing === 'past' && cause?.container !== undefined;
    return hasRecovered ? { state: 'recovered', mistake: mistakeBehind(why, live) } : { state: 'well' };
  }
  const mistake = mistakeBehind(why, live, files?.model);
  const absent = mistake && absenceIn(mistake, files);
  const ruled = (state: Ruling['state']): Judgement => ({ state, mistake, absent });
  if (cause?.name === 'scaled-to-zero') return ruled('off');
  if (!hasFinding(why) || isMakingProgress(why) || (cause?.name === 'starting' && standing === 'transient'))
    return ruled('unfinished');
  if (mistake === undefined) return ruled(why.isUncertain ? 'uncertain' : 'broken');
  return ruled(absent !== undefined && mayComeFromElsewhere(object, files) ? 'incomplete' : 'broken');
}

/**
 * Equal for the objects that fail for one cause. Without a mistake, the same image must have failed with the same
 * evidence.
 */
export function causeKeyOf({ object, why, ruling }: Ruled): string {
  if (ruling.mistake !== undefined) return sharedCauseKey(ruling.mistake);
  const facts = chainOf(why.cause).map(({ name, container, field, evidence }) => [name, container, field, evidence]);
  const failed = workloadOf(object)?.containers.find(
    ({ container }) => container.name === why.cause?.container,
  )?.container;
  const source = why.cause?.evidence.length ? failed?.image : (failed ?? why.place?.object.uid);
  return JSON.stringify([facts, source]);
}

function isTroubled(object: KubeObject, { verdict, isProblem, standing, cause, isUnserved }: Why): boolean {
  if (isDown(object) || cause?.name === 'scaled-to-zero') return true;
  // The preset may lack the metrics server that the user's cluster has.
  if (object.kind === 'HorizontalPodAutoscaler' && isUnserved) return false;
  return verdict === 'broken' || (isProblem && standing === 'transient' && !MAY_WAIT.test(object.kind));
}

function absenceIn({ name, object, repair }: Mistake, files: InstalledFiles | undefined): Ruling['absent'] {
  const written = files?.model.around.named({ kind: object.kind, ...object.metadata }).flatMap(files.model.mistakesOf);
  const looksWrong = written?.some((each) => each.name === name) ?? repair.edits !== undefined;
  if (looksWrong || !ABSENCE.test(name)) return undefined;
  return DEPENDENCY.test(name) ? 'dependency' : 'counterpart';
}

function mayComeFromElsewhere({ kind, metadata }: KubeObject, files: InstalledFiles | undefined): boolean {
  return (
    ACCESSORIES.test(kind) ||
    files?.isWhole !== true ||
    files.model.around.selected(metadata.namespace, {}).length === 0
  );
}
