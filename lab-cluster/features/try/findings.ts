// Collects the failures and the ledger of a try that has settled.
import { isIgnored } from '../../base/causes/ignored.ts';
import type { Ruled } from '../../explain/judge/settled/ruling.ts';
import type { ObjectName } from '../../manifests/application/model-types.ts';
import { nameKey, titleOf } from '../../manifests/application/object-names.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { isAccepted } from '../../manifests/project/accepted.ts';
import { mayHaveMore } from '../../manifests/project/needs/survey.ts';
import { caveatOfNeed, caveatsOf } from '../runner/result/caveats.ts';
import { idOf } from '../runner/result/file-question.ts';
import { fileQuestions } from '../runner/result/find-questions.ts';
import type { Caveat, FileLine, Finding, Findings, LedgerEntry, Question } from '../runner/result/ledger.ts';
import { questionsAbout } from '../runner/watch/pending.ts';
import { encodingCauses, fileCauses } from './file-causes.ts';
import { type Found, reportedCause } from './finding.ts';
import { withoutMadeUpFailures } from './made-up-causes.ts';
import { orderCauses } from './order.ts';
import { withoutFailuresOfOtherVersions } from './other-versions.ts';
import { sendRequests } from './requests.ts';
import { answersOf, runCauses } from './run-causes.ts';
import { linesOfName, type Trial } from './trial.ts';
import type { RequestResult, TryCause, WorkloadResult } from './try-types.ts';
import { workloadResults } from './workload-results.ts';

export interface TrialFindings extends Findings {
  readonly answers: readonly Ruled[];
  readonly workloads: readonly WorkloadResult[];
  readonly requests: readonly RequestResult[];
  readonly causes: readonly TryCause[];
}

/**
 * It sends the requests, so time passes in the cluster. Its texts must go through `withoutSecrets` before a user sees
 * them.
 */
export function findingsOf(trial: Trial): TrialFindings {
  const ofOrder = orderCauses(trial).filter(
    ({ name, objects }) => !isIgnored(name, objects[0]?.name, trial.request.ignored),
  );
  return findingsWith(trial, fileCauses(trial), [...ofOrder, ...encodingCauses(trial)]);
}

/** The same without checking the files, for a caller that does that itself. */
export function findingsOfRun(trial: Trial): TrialFindings {
  return findingsWith(trial, [], []);
}

/**
 * `errors` are those of the manifests, which may explain a failure of the run. `remarks` are the other causes in the
 * files.
 */
function findingsWith(trial: Trial, errors: readonly Found[], remarks: readonly Found[]): TrialFindings {
  const answers = answersOf(trial);
  const ofRun = withoutFailuresOfOtherVersions(trial, runCauses(trial, answers, errors));
  const known = [...withoutMadeUpFailures(trial, ofRun), ...trial.skipped, ...remarks];
  const { requests, causes: ofRequests } = sendRequests(trial, answers, known);
  const open = known.filter((cause) => !ofRequests.some((seen) => confirms(seen, cause)));
  const merged = mergedCauses([...open, ...ofRequests]);
  const causes = merged.map(({ cause }) => cause);
  const workloads = workloadResults(trial, answers, causes);
  const failures = merged.flatMap(({ cause, finding }) => (cause.type === 'mistake' ? [finding] : []));
  const observed = merged.flatMap(({ cause: { question }, finding }) =>
    question === undefined ? [] : [{ ...finding, type: question }],
  );
  const unfinished = observed.filter(({ type }) => type === 'pending');
  const questions = [
    ...observed,
    ...questionsOfFiles(trial, causes),
    ...questionsOfWatch(trial, [...failures, ...unfinished]),
  ];
  const ledger: readonly LedgerEntry[] = [
    ...questions,
    ...pendingQuestions(trial, workloads, [...failures, ...questions]),
    ...merged.flatMap(({ finding, isCodeSkipped }) =>
      isCodeSkipped ? [{ ...finding, type: 'code-not-run' } as const] : [],
    ),
    ...caveatsOf(answers),
    ...leftOutParts(trial),
    ...trial.needs.map(caveatOfNeed),
  ];
  return { answers, workloads, requests, causes, failures, ledger };
}

/** A failed request has turned the warning into a mistake. */
function confirms(seen: Found, { type, name, objects }: Found): boolean {
  return (
    type === 'warning' &&
    seen.type === 'mistake' &&
    name !== 'broken' &&
    seen.name === name &&
    deepEqual(seen.objects, objects)
  );
}

interface Merged {
  readonly cause: TryCause;
  readonly finding: Finding;
  readonly isCodeSkipped: boolean;
}

/** Each cause once, with all its lines and objects. Doubts about the form of a file come last. */
function mergedCauses(causes: readonly Found[]): readonly Merged[] {
  const groups = grouped(causes, ({ type, name, identity, places, objects }) => [
    JSON.stringify([type, name, identity ?? [places, objects]]),
  ]);
  const merged = [...groups.values()].map((same): Merged => {
    const first = same[0] as Found;
    const places = distinctLines(same.flatMap((each) => each.places));
    const cause = { ...reportedCause(first), places, objects: distinctObjects(same.flatMap(({ objects }) => objects)) };
    const { name, text, advice, objects } = cause;
    const [id = ''] = same.map(idOfCause).sort();
    const finding = {
      id,
      name,
      text,
      advice,
      objects,
      places: distinctLines([...places, ...(first.otherPlaces ?? [])]),
    };
    return { cause, finding, isCodeSkipped: first.isCodeSkipped === true };
  });
  return merged.toSorted((a, b) => Number(a.cause.name === 'doubtful') - Number(b.cause.name === 'doubtful'));
}

function idOfCause(found: Found): string {
  const [object] = found.objects;
  // An error in a file has no object, and its sentence names the field.
  return object === undefined
    ? `${found.name} ${reportedCause(found).text}`
    : idOf(found.name, object, found.field ?? []);
}

function questionsOfFiles({ release, model, needs, request }: Trial, causes: readonly TryCause[]): readonly Question[] {
  const asked = causes.map(({ madeUp }) => madeUp);
  const questions = fileQuestions(
    { release, model, needs, composed: request.project.composed(), ignored: request.ignored },
    asked,
  );
  return questions.map(({ what, because, field: _field, places, ...question }) => ({
    ...question,
    text: `${what}: ${because}.`,
    places: distinctLines(places.map(({ path, line }) => ({ file: request.showPath(path), line }))),
  }));
}

/**
 * What was still open when the run ended. A workload that has failed, or is reported as unfinished, needs no further
 * question.
 */
function questionsOfWatch(trial: Trial, reported: readonly Finding[]): readonly Question[] {
  const named = new Set(reported.flatMap(({ objects }) => objects.map(nameKey)));
  const accepted = { release: trial.release, ignored: trial.request.ignored };
  return questionsAbout(trial.run.pending).flatMap(({ field, ...question }) => {
    const [object] = question.objects;
    if (named.has(nameKey(object)) || isAccepted({ name: question.name, object, field }, accepted)) return [];
    return [{ ...question, places: linesOfName(trial, object, field) }];
  });
}

/** What hasn't run, and has no other explanation. */
function pendingQuestions(
  trial: Trial,
  workloads: readonly WorkloadResult[],
  explained: readonly Finding[],
): readonly Question[] {
  const pending = (id: string, text: string, objects: readonly ObjectName[] = []): Question => ({
    type: 'pending',
    id: `pending ${id}`,
    name: 'outside-simulation',
    text,
    advice: '',
    places: [],
    objects,
  });
  const named = new Set(explained.flatMap(({ objects }) => objects.map(nameKey)));
  const questions = workloads
    .filter((workload) => workload.result === 'not-judged' && !named.has(nameKey(workload)))
    .map(({ kind, namespace, name }) => ({ kind, namespace, name }))
    .map((object) =>
      pending(nameKey(object), `${titleOf(object)} didn't come up, so kubelab can't judge it.`, [object]),
    );
  const tried = trial.request.project.applications.filter(({ alternativeTo }) => alternativeTo === undefined);
  const templates = tried.flatMap(({ leftOut }) =>
    leftOut.filter(({ type, report }) => type === 'template' && report === 'unchecked'),
  );
  questions.push(...templates.map(({ name, text }) => pending(`template ${name}`, text)));
  if (workloads.length === 0 && questions.length + explained.length === 0)
    questions.push(pending('workloads', 'The files have no workload, so there was nothing to run.'));
  return questions;
}

function leftOutParts({ request: { project } }: Trial): readonly Caveat[] {
  const gaps = project.applications.flatMap(({ alternativeTo, leftOut }) =>
    alternativeTo === undefined ? leftOut : [],
  );
  return gaps
    .filter((gap) => mayHaveMore([gap]))
    .map(({ name, text }) => ({
      type: 'not-simulated',
      id: `left-out ${name}`,
      name: 'left-out',
      text,
      advice: '',
      places: [],
      objects: [],
    }));
}

export function distinctObjects(objects: readonly ObjectName[]): readonly ObjectName[] {
  return [...new Map(objects.map((object) => [nameKey(object), object])).values()];
}

function distinctLines(places: readonly FileLine[]): readonly FileLine[] {
  return [...new Map(places.map((place) => [`${place.file}:${place.line}`, place])).values()];
}
