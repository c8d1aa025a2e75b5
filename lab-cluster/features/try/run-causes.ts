// Turns the answers of "why?" into causes with their lines, and tells the user's mistakes from the limits of the simulation.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isIgnored } from '../../clients/application/mistake-names.ts';
import type { Mistake } from '../../clients/application/model-types.ts';
import { isAccepted } from '../../clients/project/accepted.ts';
import { mayHaveMore } from '../../clients/project/needs/survey.ts';
import { releaseNameOf } from '../../clients/sources/source-of.ts';
import { rootCauses } from '../../cluster/observe/root-causes.ts';
import { chainOf, isCausedBy } from '../../cluster/view/why/cause.ts';
import { faultyFieldOf } from '../../cluster/view/why/faulty-field.ts';
import { adviceForFiles, textWithoutPod } from '../../cluster/view/why/short-answer.ts';
import type { Why } from '../../cluster/view/why/why.ts';
import { isScaledToZero, mayBeLimit } from './limits.ts';
import { isDown } from './settle.ts';
import { linesOfField, liveObjects, nameKey, objectNameOf, type Trial, type Written } from './trial.ts';
import type { TryCause } from './try-types.ts';

export interface Answer {
  readonly key: string;
  readonly object: KubeObject;
  readonly why: Why;
}

/** Without these, the application still serves. */
const ACCESSORIES = /Binding$|Role$|^(?:PodDisruptionBudget|NetworkPolicy|HorizontalPodAutoscaler|ServiceAccount)$|Monitor$/;
/** These wait for a pod, for metrics or for their hour. Without a mistake, their state after a short run means nothing. */
const MAY_WAIT = /^(?:PersistentVolumeClaim|HorizontalPodAutoscaler|CronJob)$/;

export function answersOf(trial: Trial): readonly Answer[] {
  return liveObjects(trial).flatMap(([key, object]) => {
    const why = trial.cluster.why(key);
    return why === undefined ? [] : [{ key, object, why }];
  });
}

/** `earlier`: the errors of the files. An object that only misses a rejected one is added to that cause. */
export function runCauses(trial: Trial, answers: readonly Answer[], earlier: readonly TryCause[]): readonly TryCause[] {
  const live = trial.cluster.parts.application.at();
  const troubled = answers.filter(
    ({ object, why }) => (why.isProblem && !isPastLoss(why) && !isOnlyUnscaled(object, why)) || isDown(object),
  );
  const causes = [...earlier];
  const shown: Mistake[] = [];
  for (const { root, affected } of rootCauses(troubled, live)) {
    const objects = [root, ...affected].map(({ object }) => objectNameOf(object));
    const mistake = shownMistake(trial, root);
    const isOnlyAbsent = mistake !== undefined && isAbsence(trial, mistake);
    const rejected = isOnlyAbsent ? earlier.findIndex((cause) => explains(trial, cause, mistake)) : -1;
    const cause = causes[rejected];
    if (mistake !== undefined) shown.push(mistake);
    if (cause !== undefined) causes[rejected] = { ...cause, objects: [...cause.objects, ...objects] };
    else if (!MAY_WAIT.test(root.object.kind) || mistake !== undefined || affected.some(({ object }) => isDown(object)))
      causes.push({ ...causeOf(trial, root, mistake), objects });
  }
  const broken = new Set(causes.flatMap(({ type, objects }) => (type === 'mistake' ? objects.map(nameKey) : [])));
  const isShown = (mistake: Mistake): boolean => shown.some((other) => isSame(other, mistake) || other.because === mistake.because);
  const predicted = trial.model.around.objects
    .flatMap((object) => trial.model.mistakesOf(object))
    .filter((mistake) => !isShown(mistake) && !isSwitchedOff(trial, mistake))
    .toSorted((a, b) => Number(a.outcome === 'can-hang') - Number(b.outcome === 'can-hang'))
    .map((mistake) => predictedCause(trial, mistake, broken));
  return withPredictions([...causes, ...doubtfulNeeds(trial)], predicted);
}

/** A prediction on the line of an unnamed failure of the same object is its cause, and lends it a name and a repair. */
function withPredictions(causes: readonly TryCause[], predicted: readonly TryCause[]): readonly TryCause[] {
  const spotOf = ({ places, objects }: TryCause): string => JSON.stringify([places[0], objects[0]]);
  const rest = new Set(predicted);
  const named = causes.map((cause) => {
    const same = /^(?:broken|rejected)$/.test(cause.name) ? predicted.find((other) => spotOf(other) === spotOf(cause)) : undefined;
    return same !== undefined && rest.delete(same) ? { ...cause, name: same.name, advice: same.advice } : cause;
  });
  return [...named, ...rest];
}

/** A client has called while its server was starting, or has called an outside host. Only a policy makes such a loss last. */
function isPastLoss({ cause }: Why): boolean {
  return chainOf(cause).some(({ name }) => name === 'request-lost' || name === 'request-refused');
}

/** The workload runs, and its autoscaler reports the problem itself. */
function isOnlyUnscaled({ kind }: KubeObject, { cause }: Why): boolean {
  return cause?.object.kind === 'HorizontalPodAutoscaler' && kind !== cause.object.kind;
}

function shownMistake({ cluster, model }: Trial, { object, why: { cause } }: Answer): Mistake | undefined {
  const live = cluster.parts.application.at();
  const near = [object, ...live.linksOf(object).flatMap(({ targets }) => targets), ...live.around.ofKind('NetworkPolicy')];
  const shown = near.flatMap((each) => live.mistakesOf(each)).find((mistake) => isCausedBy(cause, mistake));
  if (shown !== undefined || cause?.name !== 'start-condition') return shown;
  // Only the model of the files predicts what a program finds on a new disk.
  const written = model.around.named(objectNameOf(object)).flatMap((each) => model.mistakesOf(each));
  return written.find(({ name, path }) => name === 'image-start-fails' && path.join() === faultyFieldOf(object, cause)?.join());
}

function isSame(left: Mistake, right: Mistake): boolean {
  const idOf = ({ name, object, path }: Mistake): string => `${name} ${nameKey(objectNameOf(object))} ${path.join()}`;
  return idOf(left) === idOf(right);
}

/** The cluster lacks an object, and the files show no sign that a name is wrong. */
function isAbsence({ model }: Written, mistake: Mistake): boolean {
  const isInFiles = model.around
    .named(objectNameOf(mistake.object))
    .some((object) => model.mistakesOf(object).some(({ name }) => name === mistake.name));
  return /^(?:missing-(?!key)|selector-matches-nothing|stateful-set-service|service-without-selector)/.test(mistake.name) && !isInFiles;
}

function explains({ cluster }: Trial, { type, objects }: TryCause, { object }: Mistake): boolean {
  const wanted = cluster.parts.application
    .at()
    .linksOf(object)
    .flatMap(({ state, wants }) => (state === 'broken' ? [wants] : []));
  const isWanted = wanted.some((wants) =>
    objects.some(({ kind, name }) =>
      wants.kind === 'Pod' ? /^(?:Deployment|Pod)$|Set$/.test(kind) : kind === wants.kind && name === wants.name,
    ),
  );
  // A file that cannot be read may have any object.
  return type !== 'warning' && (objects.length === 0 || isWanted);
}

function isSwitchedOff({ release, request }: Written, { name, object, path }: Pick<Mistake, 'name' | 'object' | 'path'>): boolean {
  return isAccepted({ name, object: objectNameOf(object), field: path }, { release, ignored: request.ignored });
}

function causeOf(trial: Trial, answer: Answer, mistake: Mistake | undefined): Omit<TryCause, 'objects'> {
  const { object, why } = answer;
  const type = typeOf(trial, answer, mistake);
  const title = `${object.kind} ${object.metadata.name}`;
  if (why.cause?.name === 'name-too-long' && hasLongGuessedName(trial, object))
    return {
      type: 'limit',
      name: 'outside-simulation',
      text: `${title} has too long a name, and kubelab named the release after its folder.`,
      advice: 'Choose a shorter name with --release',
      places: linesOfField(trial, object, []),
    };
  if (mistake === undefined && isScaledToZero(object, trial.cluster.parts.application.at()))
    return {
      type: 'warning',
      name: 'broken',
      text: `${title} has no endpoints: its workload is scaled to 0 replicas.`,
      advice: 'Raise replicas, unless that is intended',
      places: linesOfField(trial, object, []),
    };
  const text = why.cause === undefined ? `${title} had not finished when the simulation ended.` : textWithoutPod(why);
  const places = mistake === undefined ? [] : linesOfField(trial, mistake.object, mistake.path);
  return {
    type,
    name: type === 'limit' ? 'outside-simulation' : (mistake?.name ?? 'broken'),
    text,
    advice: type === 'limit' ? '' : adviceForFiles(why),
    places: places.length > 0 ? places : linesOfField(trial, object, faultyFieldOf(object, why.cause) ?? []),
  };
}

/** Whether the name begins with that of a chart's folder, which is longer than the chart's own name. */
function hasLongGuessedName({ release }: Written, { metadata: { name } }: KubeObject): boolean {
  return release.parts.some(({ source }) => {
    if (!('rendered' in source) || source.release !== undefined) return false;
    const guessed = releaseNameOf(source.rendered.source);
    return name.startsWith(guessed) && guessed.length > (source.rendered.chart?.parts[0]?.chart.metadata.name ?? guessed).length;
  });
}

function typeOf(trial: Trial, { object, why }: Answer, mistake: Mistake | undefined): TryCause['type'] {
  if (!why.isProblem) return 'limit';
  if (mistake === undefined ? isIgnored('broken', object.metadata.name, trial.request.ignored) : isSwitchedOff(trial, mistake))
    return 'warning';
  if (mistake === undefined) return mayBeLimit(object, why, trial.cluster.parts.application.at()) ? 'limit' : 'mistake';
  if (!isAbsence(trial, mistake)) return 'mistake';
  const { namespace } = object.metadata;
  const isWhole = trial.request.project.applications.every(({ leftOut }) => !mayHaveMore(leftOut));
  const hasNeighbours = trial.model.around.selected(namespace, {}).length > 0;
  return ACCESSORIES.test(object.kind) || !isWhole || !hasNeighbours ? 'warning' : 'mistake';
}

/** The run has the last word: what was to fail and has not is only a warning. */
function predictedCause(written: Written, mistake: Mistake, broken: ReadonlySet<string>): TryCause {
  const { name, outcome, object, path, state, because, repair } = mistake;
  const isSure = outcome === 'fails' && broken.has(nameKey(objectNameOf(object)));
  const effect = isSure || outcome === 'can-hang' ? state : 'may fail';
  const text = `${object.kind} ${object.metadata.name} ${effect}: ${because}.`;
  return {
    type: isSure ? 'mistake' : 'warning',
    name,
    text,
    advice: repair.text,
    places: linesOfField(written, object, path),
    objects: [objectNameOf(object)],
  };
}

function doubtfulNeeds(written: Written): readonly TryCause[] {
  const name = 'missing-service';
  return written.needs.flatMap(({ doubt, neededBy }) =>
    (doubt === undefined ? [] : neededBy)
      .filter((use) => !isSwitchedOff(written, { ...use, name }))
      .map(
        ({ object, path }): TryCause => ({
          type: 'warning',
          name,
          text: `${object.kind} ${object.metadata.name} may fail: ${doubt}.`,
          advice: 'Correct the name, unless your cluster has that Service',
          places: linesOfField(written, object, path),
          objects: [objectNameOf(object)],
        }),
      ),
  );
}
