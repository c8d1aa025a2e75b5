// Gives the rulings of the judge their lines and their names in the report, and applies what the user has chosen to
// ignore.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isIgnored } from '../../base/causes/ignored.ts';
import { sharedCauseKey } from '../../manifests/application/cause-key.ts';
import type { Mistake } from '../../manifests/application/model-types.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { isAccepted } from '../../manifests/project/accepted.ts';
import { mayHaveMore } from '../../manifests/project/needs/survey.ts';
import type { Project } from '../../manifests/project/project-types.ts';
import { releaseNameOf } from '../../manifests/sources/source-of.ts';
import { rootCauses } from '../../cluster/observe/root-causes.ts';
import { disagreementIn } from '../../explain/judge/cause.ts';
import { causeKeyOf, type Ruled, type Ruling } from '../../explain/judge/settled/ruling.ts';
import { adviceForFiles, type Why } from '../../explain/judge/why-types.ts';
import { nameKey, objectNameOf } from '../../manifests/application/object-names.ts';
import { lastRuledOn } from '../runner/answers.ts';
import { adviceAbout, otherPlaceOf, questionTypeOf } from '../runner/result/file-question.ts';
import { consequencesOf } from './consequences.ts';
import { defineWording, type Found } from './finding.ts';
import { linesOfField, linesOfName, type Trial, type Written } from './trial.ts';

const TYPES: Readonly<Record<Ruling['state'], Found['type']>> = {
  well: 'warning',
  recovered: 'warning',
  off: 'warning',
  incomplete: 'warning',
  unfinished: 'limit',
  uncertain: 'limit',
  broken: 'mistake',
};
const UNNAMED = ['broken', 'rejected', 'outside-simulation'];
/** Each costs a model of all files. */
const MAX_TRIED_REPAIRS = 10;

const diagnoses = defineWording({
  longGuessedName: ({ object }: { object: KubeObject }) => ({
    text: `${object.kind} ${object.metadata.name} has too long a name, and kubelab named the release after its folder.`,
    advice: 'Choose a shorter name with --release',
  }),
  observed: ({ why, object }: { why: Why; object: KubeObject }) => ({
    text: why.short?.text ?? `${object.kind} ${object.metadata.name} had not finished when the simulation ended.`,
  }),
  doubted({ why: { short, text, cause }, object }: { why: Why; object: KubeObject }) {
    // The two lines that disagree say more than the kubelet's message about a refused connection.
    if (cause?.disagreement === undefined || short?.cause === undefined)
      return { text: `In the simulation, ${short?.text ?? text}` };
    return { text: `In the simulation, ${object.kind} ${object.metadata.name} ${short.state}: ${short.cause}.` };
  },
  repairable: ({ why }: { why: Why }) => ({ advice: adviceForFiles(why) }),
  predicted: ({ object, isSure, mistake }: { object: KubeObject; isSure: boolean; mistake: Mistake }) => {
    const effect = isSure || mistake.outcome === 'can-hang' ? mistake.state : 'may fail';
    return {
      text: `${object.kind} ${object.metadata.name} ${effect}: ${mistake.because}.`,
      advice: adviceAbout(mistake),
    };
  },
});

export function answersOf(trial: Trial): readonly Ruled[] {
  const files = { model: trial.model, isWhole: isWhole(trial.request.project) };
  return [...trial.applied.keys()].flatMap((key) => lastRuledOn(trial.cluster, key, files) ?? []);
}

/** `earlier`: the errors of the files. An object that only misses a rejected one is added to that cause. */
export function runCauses(trial: Trial, answers: readonly Ruled[], earlier: readonly Found[]): readonly Found[] {
  const written = trial.model.around.objects.flatMap((object) => trial.model.mistakesOf(object));
  const causes = [...earlier];
  const shown = new Set<string>();
  const troubled = answers.filter(({ ruling }) => ruling.state !== 'well' && ruling.state !== 'recovered');
  for (const { root, affected } of rootCauses(troubled, trial.cluster.parts.application.at())) {
    const failing = [root, ...affected].map(({ object }) => objectNameOf(object));
    const { mistake, absent } = root.ruling;
    const following =
      mistake && causes.length < MAX_TRIED_REPAIRS ? warningsFrom(trial, mistake, failing, written) : [];
    const objects = [...failing, ...following.map(({ object }) => objectNameOf(object))];
    const rejection =
      mistake && absent ? causes.slice(0, earlier.length).find((cause) => explains(trial, cause, mistake)) : undefined;
    for (const key of mistake === undefined ? [] : [mistake, ...following].flatMap(keysOf)) shown.add(key);
    if (rejection === undefined) causes.push({ ...causeOf(trial, root), objects });
    else causes[causes.indexOf(rejection)] = { ...rejection, objects: [...rejection.objects, ...objects] };
  }
  const broken = new Set(causes.flatMap(({ type, objects }) => (type === 'mistake' ? objects.map(nameKey) : [])));
  const predicted = written
    .filter((mistake) => !keysOf(mistake).some((key) => shown.has(key)) && !isSwitchedOff(trial, mistake))
    .toSorted((a, b) => Number(a.outcome === 'can-hang') - Number(b.outcome === 'can-hang'))
    .map((mistake) => predictedCause(trial, mistake, broken));
  return withPredictions([...causes, ...recoveries(trial, answers)], predicted);
}

function keysOf(mistake: Mistake): readonly string[] {
  const { name, object, path } = mistake;
  return [`${name} ${nameKey(objectNameOf(object))} ${path.join()}`, sharedCauseKey(mistake)];
}

/** A workload that runs keeps its warning, because it would otherwise count as broken. */
function warningsFrom(
  { model }: Written,
  mistake: Mistake,
  failing: Found['objects'],
  written: readonly Mistake[],
): readonly Mistake[] {
  const failed = new Set(failing.flatMap((name) => model.around.named(name)));
  const warnings = written.filter(
    ({ outcome, object }) => outcome === 'may-fail' && (failed.has(object) || workloadOf(object) === undefined),
  );
  const own = written.find(
    (each) => each.name === mistake.name && each.path.join() === mistake.path.join() && failed.has(each.object),
  );
  return own === undefined ? [] : consequencesOf(own, warnings, model);
}

/** A container that has recovered fails no try, but the user should know what ended it. */
function recoveries(trial: Trial, answers: readonly Ruled[]): readonly Found[] {
  return answers
    .filter(
      (answer) =>
        answer.ruling.state === 'recovered' && answer.why.cause?.mistake === undefined && !isTolerated(trial, answer),
    )
    .map((answer) => ({ ...causeOf(trial, answer), objects: [objectNameOf(answer.object)] }));
}

/** A prediction on the line of an unnamed failure of the same object is its cause, and lends it a name and a repair. */
function withPredictions(causes: readonly Found[], predicted: readonly Found[]): readonly Found[] {
  const spotOf = ({ places, objects }: Found): string => JSON.stringify([places[0], objects[0]]);
  const rest = new Set(predicted);
  const named = causes.map((cause) => {
    const same = UNNAMED.includes(cause.name)
      ? predicted.find((other) => other.question !== undefined && spotOf(other) === spotOf(cause))
      : undefined;
    return same !== undefined && rest.delete(same)
      ? {
          ...cause,
          name: same.name,
          advice: cause.question === 'disagreement' ? cause.advice : same.advice,
          otherPlaces: cause.otherPlaces ?? same.otherPlaces,
        }
      : cause;
  });
  return [...named, ...rest];
}

function explains({ cluster }: Trial, { type, objects }: Found, { object }: Mistake): boolean {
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

function isSwitchedOff(
  { release, request }: Written,
  { name, object, path }: Pick<Mistake, 'name' | 'object' | 'path'>,
): boolean {
  return isAccepted({ name, object: objectNameOf(object), field: path }, { release, ignored: request.ignored });
}

function causeOf(trial: Trial, answer: Ruled): Omit<Found, 'objects'> {
  const { object, why } = answer;
  const { mistake, state } = answer.ruling;
  const place = mistake === undefined ? why.place : { object: objectNameOf(mistake.object), path: mistake.path };
  const places = [
    ...(place === undefined ? [] : linesOfName(trial, place.object, place.path)),
    ...linesOfField(trial, object, []),
  ].slice(0, 1);
  const limit = { type: 'limit', name: 'outside-simulation', places, field: place?.path } as const;
  if (why.cause?.name === 'name-too-long' && hasLongGuessedName(trial, object)) {
    return { ...limit, identity: why.cause.name, ...diagnoses.longGuessedName({ object }) };
  }
  const isIgnoredByUser = state !== 'unfinished' && isTolerated(trial, answer);
  const type = isIgnoredByUser ? 'warning' : TYPES[state];
  const question = isIgnoredByUser ? undefined : questionAbout(trial, answer);
  // A question must not read like a failure that a real cluster would surely have too.
  const isDoubted = state === 'uncertain' || state === 'incomplete';
  const { text } = isDoubted ? diagnoses.doubted({ why, object }) : diagnoses.observed({ why, object });
  const identity = causeKeyOf(answer);
  const disagreement = disagreementIn(why.cause);
  if (disagreement !== undefined) {
    const { declared } = disagreement;
    const otherPlaces = declared && linesOfName(trial, declared.object, declared.path);
    const name = mistake?.name ?? limit.name;
    return {
      ...limit,
      type,
      question,
      isAccepted: isIgnoredByUser,
      name,
      text,
      identity,
      otherPlaces,
      ...diagnoses.repairable({ why }),
    };
  }
  if (type === 'limit' && mistake === undefined) return { ...limit, question, text, identity };
  const otherPlaces = mistake && otherLines(trial, mistake);
  return {
    ...limit,
    type,
    question,
    name: mistake?.name ?? 'broken',
    text,
    identity,
    otherPlaces,
    ...diagnoses.repairable({ why }),
  };
}

function questionAbout({ request }: Written, { why, ruling: { state, mistake } }: Ruled): Found['question'] {
  if (disagreementIn(why.cause) !== undefined) return 'disagreement';
  if (state === 'unfinished') return 'pending';
  if (state === 'uncertain') return mistake && questionTypeOf(mistake);
  // A part that is left out probably has the missing object.
  return state === 'incomplete' && isWhole(request.project) ? 'disagreement' : undefined;
}

function isWhole({ applications }: Project): boolean {
  return applications.every(({ leftOut }) => !mayHaveMore(leftOut));
}

function otherLines({ release, request }: Written, mistake: Mistake): Found['places'] {
  const place = otherPlaceOf(mistake, release);
  return place === undefined ? [] : [{ file: request.showPath(place.path), line: place.line }];
}

/** Whether the name begins with that of a chart's folder, which is longer than the chart's own name. */
function hasLongGuessedName({ release }: Written, { metadata: { name } }: KubeObject): boolean {
  return release.parts.some(({ source }) => {
    if (!('rendered' in source) || source.release !== undefined) return false;
    const guessed = releaseNameOf(source.rendered.source);
    return (
      name.startsWith(guessed) &&
      guessed.length > (source.rendered.chart?.parts[0]?.chart.metadata.name ?? guessed).length
    );
  });
}

function isTolerated(written: Written, { object, ruling: { mistake } }: Ruled): boolean {
  return mistake === undefined
    ? isIgnored('broken', object.metadata.name, written.request.ignored)
    : isSwitchedOff(written, mistake);
}

/** The run has the last word: what was to fail and has not is only a question. */
function predictedCause(written: Written, mistake: Mistake, broken: ReadonlySet<string>): Found {
  const { name, outcome, object, path } = mistake;
  const isSure = outcome === 'fails' && broken.has(nameKey(objectNameOf(object)));
  return {
    type: isSure ? 'mistake' : 'warning',
    question: questionTypeOf(mistake),
    otherPlaces: otherLines(written, mistake),
    name,
    identity: sharedCauseKey(mistake),
    ...diagnoses.predicted({ object, isSure, mistake }),
    field: path,
    places: linesOfField(written, object, path),
    objects: [objectNameOf(object)],
  };
}
