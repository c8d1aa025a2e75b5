// Turns the answers of "why?" into causes with their lines. It adds what only the files and the flags can tell.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isIgnored } from '../../clients/application/mistake-names.ts';
import type { Mistake } from '../../clients/application/model-types.ts';
import { workloadOf } from '../../clients/application/workload.ts';
import { isAccepted } from '../../clients/project/accepted.ts';
import { mayHaveMore } from '../../clients/project/needs/survey.ts';
import { releaseNameOf } from '../../clients/sources/source-of.ts';
import { rootCauses } from '../../cluster/observe/root-causes.ts';
import { chainOf, isCausedBy } from '../../cluster/view/why/cause.ts';
import { adviceForFiles } from '../../cluster/view/why/short-answer.ts';
import type { Why } from '../../cluster/view/why/why.ts';
import { consequencesOf } from './consequences.ts';
import { isDown } from './settle.ts';
import { type Found, linesOfField, linesOfName, liveObjects, nameKey, objectNameOf, type Trial, type Written } from './trial.ts';
import type { TryCause } from './try-types.ts';
import { hasFinding } from '../../cluster/view/why/why-types.ts';

export interface Answer {
  readonly key: string;
  readonly object: KubeObject;
  readonly why: Why;
}

/** Without these, the application still serves. */
const ACCESSORIES = /Binding$|Role$|^(?:PodDisruptionBudget|NetworkPolicy|HorizontalPodAutoscaler|ServiceAccount)$|Monitor$/;
/** These wait for a pod, for metrics or for their hour, so a try does not wait for them. */
const MAY_WAIT = /^(?:PersistentVolumeClaim|HorizontalPodAutoscaler|CronJob)$/;
/** Each costs a model of all files. */
const MAX_TRIED_REPAIRS = 10;

export function answersOf(trial: Trial): readonly Answer[] {
  return liveObjects(trial).flatMap(([key, object]) => {
    const why = trial.cluster.why(key);
    return why === undefined ? [] : [{ key, object, why }];
  });
}

/** `earlier`: the errors of the files. An object that only misses a rejected one is added to that cause. */
export function runCauses(trial: Trial, answers: readonly Answer[], earlier: readonly Found[]): readonly Found[] {
  const written = trial.model.around.objects.flatMap((object) => trial.model.mistakesOf(object));
  const causes = [...earlier];
  const shown = new Set<string>();
  for (const { root, affected } of rootCauses(answers.filter(isTroubled), trial.cluster.parts.application.at())) {
    const failing = [root, ...affected].map(({ object }) => objectNameOf(object));
    const mistake = namedMistake(trial, root.why, written);
    const following = mistake && causes.length < MAX_TRIED_REPAIRS ? warningsFrom(trial, mistake, failing, written) : [];
    const objects = [...failing, ...following.map(({ object }) => objectNameOf(object))];
    const rejection =
      mistake && isAbsence(trial, mistake) ? causes.slice(0, earlier.length).find((cause) => explains(trial, cause, mistake)) : undefined;
    for (const key of mistake === undefined ? [] : [mistake, ...following].flatMap(keysOf)) shown.add(key);
    if (rejection === undefined) causes.push({ ...causeOf(trial, root, mistake), objects });
    else causes[causes.indexOf(rejection)] = { ...rejection, objects: [...rejection.objects, ...objects] };
  }
  const broken = new Set(causes.flatMap(({ type, objects }) => (type === 'mistake' ? objects.map(nameKey) : [])));
  const predicted = written
    .filter((mistake) => !keysOf(mistake).some((key) => shown.has(key)) && !isSwitchedOff(trial, mistake))
    .toSorted((a, b) => Number(a.outcome === 'can-hang') - Number(b.outcome === 'can-hang'))
    .map((mistake) => predictedCause(trial, mistake, broken));
  return withPredictions([...causes, ...recoveries(trial, answers), ...doubtfulNeeds(trial)], predicted);
}

function keysOf({ name, object, path, because }: Mistake): readonly string[] {
  return [`${name} ${nameKey(objectNameOf(object))} ${path.join()}`, because];
}

/** A workload that runs keeps its warning, because it would otherwise count as broken. */
function warningsFrom({ model }: Written, mistake: Mistake, failing: Found['objects'], written: readonly Mistake[]): readonly Mistake[] {
  const failed = new Set(failing.flatMap((name) => model.around.named(name)));
  const warnings = written.filter(
    ({ outcome, object }) => outcome === 'may-fail' && (failed.has(object) || workloadOf(object) === undefined),
  );
  const own = written.find((each) => each.name === mistake.name && each.path.join() === mistake.path.join() && failed.has(each.object));
  return own === undefined ? [] : consequencesOf(own, warnings, model);
}

/** A container that has recovered fails no try, but the user should know what ended it. */
function recoveries(trial: Trial, answers: readonly Answer[]): readonly Found[] {
  return answers
    .filter((answer) => hasFinding(answer.why) && answer.why.standing === 'past' && answer.why.cause?.container && !isTroubled(answer))
    .filter(({ object, why }) => why.cause?.mistake === undefined && !isIgnored('broken', object.metadata.name, trial.request.ignored))
    .map((answer) => ({ ...causeOf(trial, answer, undefined), type: 'warning', objects: [objectNameOf(answer.object)] }));
}

function isTroubled({ object, why: { isProblem, standing, cause, isUnserved } }: Answer): boolean {
  if (isDown(object) || cause?.name === 'scaled-to-zero') return true;
  // The preset may lack the metrics server that the user's cluster has.
  if (object.kind === 'HorizontalPodAutoscaler' && isUnserved) return false;
  return isProblem && (standing === 'lasting' || (standing === 'transient' && !MAY_WAIT.test(object.kind)));
}

/** A prediction on the line of an unnamed failure of the same object is its cause, and lends it a name and a repair. */
function withPredictions(causes: readonly Found[], predicted: readonly Found[]): readonly Found[] {
  const spotOf = ({ places, objects }: Found): string => JSON.stringify([places[0], objects[0]]);
  const rest = new Set(predicted);
  const named = causes.map((cause) => {
    const same = /^(?:broken|rejected)$/.test(cause.name) ? predicted.find((other) => spotOf(other) === spotOf(cause)) : undefined;
    return same !== undefined && rest.delete(same) ? { ...cause, name: same.name, advice: same.advice } : cause;
  });
  return [...named, ...rest];
}

function namedMistake({ cluster }: Trial, { cause, place }: Why, written: readonly Mistake[]): Mistake | undefined {
  const live = cluster.parts.application.at();
  const owners = chainOf(cause).flatMap(({ mistake }) => (mistake === undefined ? [] : live.around.named(mistake.object)));
  const named = owners.flatMap((each) => live.mistakesOf(each)).find((mistake) => isCausedBy(cause, mistake));
  if (named !== undefined || cause?.name !== 'start-condition' || place === undefined) return named;
  // Only the model of the files predicts what a program finds on a new disk.
  const own = written.filter(({ object }) => nameKey(objectNameOf(object)) === nameKey(place.object));
  return own.find(({ name, path }) => name === 'image-start-fails' && path.join() === place.path.join());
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

function causeOf(trial: Trial, answer: Answer, mistake: Mistake | undefined): Omit<Found, 'objects'> {
  const { object, why } = answer;
  const title = `${object.kind} ${object.metadata.name}`;
  const place = mistake === undefined ? why.place : { object: objectNameOf(mistake.object), path: mistake.path };
  const places = [...(place === undefined ? [] : linesOfName(trial, place.object, place.path)), ...linesOfField(trial, object, [])].slice(
    0,
    1,
  );
  const limit = { type: 'limit', name: 'outside-simulation', advice: '', places } as const;
  if (why.cause?.name === 'name-too-long' && hasLongGuessedName(trial, object)) {
    const reason = 'has too long a name, and kubelab named the release after its folder';
    return { ...limit, text: `${title} ${reason}.`, reason, advice: 'Choose a shorter name with --release' };
  }
  const { text = `${title} had not finished when the simulation ended.`, because: reason = '' } = why.short ?? {};
  const type = typeOf(trial, answer, mistake);
  return type === 'limit'
    ? { ...limit, text, reason }
    : { type, name: mistake?.name ?? 'broken', text, reason, advice: adviceForFiles(why), places };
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
  if (why.cause?.name === 'scaled-to-zero') return 'warning';
  if (!hasFinding(why) || (why.cause?.name === 'starting' && why.standing === 'transient')) return 'limit';
  if (mistake === undefined ? isIgnored('broken', object.metadata.name, trial.request.ignored) : isSwitchedOff(trial, mistake))
    return 'warning';
  if (mistake === undefined) return why.isUncertain ? 'limit' : 'mistake';
  if (!isAbsence(trial, mistake)) return 'mistake';
  const { namespace } = object.metadata;
  const isWhole = trial.request.project.applications.every(({ leftOut }) => !mayHaveMore(leftOut));
  const hasNeighbours = trial.model.around.selected(namespace, {}).length > 0;
  return ACCESSORIES.test(object.kind) || !isWhole || !hasNeighbours ? 'warning' : 'mistake';
}

/** The run has the last word: what was to fail and has not is only a warning. */
function predictedCause(written: Written, mistake: Mistake, broken: ReadonlySet<string>): Found {
  const { name, outcome, object, path, state, because, repair } = mistake;
  const isSure = outcome === 'fails' && broken.has(nameKey(objectNameOf(object)));
  const effect = isSure || outcome === 'can-hang' ? state : 'may fail';
  const text = `${object.kind} ${object.metadata.name} ${effect}: ${because}.`;
  return {
    type: isSure ? 'mistake' : 'warning',
    name,
    text,
    reason: because,
    advice: repair.text,
    places: linesOfField(written, object, path),
    objects: [objectNameOf(object)],
  };
}

function doubtfulNeeds(written: Written): readonly Found[] {
  const name = 'missing-service';
  return written.needs.flatMap(({ doubt, neededBy }) =>
    (doubt === undefined ? [] : neededBy)
      .filter((use) => !isSwitchedOff(written, { ...use, name }))
      .map(
        ({ object, path }): Found => ({
          type: 'warning',
          name,
          text: `${object.kind} ${object.metadata.name} may fail: ${doubt}.`,
          reason: doubt,
          advice: 'Correct the name, unless your cluster has that Service',
          places: linesOfField(written, object, path),
          objects: [objectNameOf(object)],
        }),
      ),
  );
}
