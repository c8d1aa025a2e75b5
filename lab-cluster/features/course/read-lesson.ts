// Reads the files of a lesson's folder into a lesson, or into a list of problems. docs/reference/lesson-files.md
// describes the format.
import { parseDocument } from 'yaml';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import {
  choiceIn,
  chosenRelease,
  gateMistake,
  gateWarnings,
  isGateSwitches,
  type ReleaseChoice,
  VERSION_NAMES,
  versionIn,
} from '../../api/shared/releases/choice.ts';
import { encodingProblem, withReplacementCharacters } from '../../base/text/file-text.ts';
import type { PartKind } from '../../pictures/flow-types.ts';
import { DEFAULT_PRESET, presetNamed, presets } from '../../cluster/presets/registry.ts';
import { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import { readImageText } from '../../components/node/images/image-file.ts';
import { runtimeNames } from '../../components/node/runtime/products/registry.ts';
import { roleOf } from '../../explain/view-model/roles.ts';
import { readCheck, stateChecks } from './checks/registry.ts';
import { rehearse } from './checks/rehearse.ts';
import type { CheckKind } from './check.ts';
import type { Goal, Hint, Lesson, LessonCluster, LessonFolder, LessonPicture, LessonTask, Question } from './lesson.ts';
import { earlierTexts } from './revisions/earlier-texts.ts';
import { continuedRevision, lessonRevision } from './revisions/revision.ts';
import { readSelection } from './selection.ts';
import { readScript } from './solution/read-script.ts';
import { readPlan, readRequirement } from './milestone/read-requirement.ts';
import { isChecked, REHEARSE, type RehearsalPlan } from './milestone/requirement.ts';
import { readInside } from './read-inside.ts';
import { readProject } from './read-project.ts';
import { BEFORE_FOLDER } from '../paths/milestone-chain.ts';

/** A problem names its file and field: `lesson.yaml: tasks[0].title: is required`. */
export type ReadLesson = { readonly lesson: Lesson } | { readonly problems: readonly string[] };

export const LESSON_FILE = 'lesson.yaml';
export const FOLDER_LIMITS = { files: 200, characters: 2_000_000 } as const;
const MAX_TASKS = 50;
const MAX_WORKERS = 20;
const PICTURES: readonly LessonPicture[] = ['application', 'cluster', 'file'];
const PARTS: readonly PartKind[] = [
  'you',
  'kubectl',
  'api',
  'etcd',
  'controllers',
  'scheduler',
  'cloud',
  'kubelet',
  'runtime',
  'proxy',
  'pod',
  'balancer',
  'client',
];

/** What a task takes from its lesson, unless it has its own. */
type ViewFields = Pick<LessonTask, 'picture' | 'taught'>;

export function readLesson(given: LessonFolder): ReadLesson {
  const read = readPresent(given);
  if ('problems' in read || !given[LESSON_FILE]?.includes('earlier')) return read;
  const found: string[] = [];
  for (const { name, text } of earlierTexts(withPlainLines(given)[LESSON_FILE] ?? '', found)) {
    const earlier = readPresent({ ...given, [LESSON_FILE]: text });
    if ('problems' in earlier)
      found.push(...earlier.problems.map((problem) => problem.replace(LESSON_FILE, () => `earlier.${name}`)));
  }
  return found.length === 0 ? read : { problems: found.map((problem) => `${LESSON_FILE}: ${problem}`) };
}

/** It leaves out the earlier editions. */
function readPresent(given: LessonFolder): ReadLesson {
  const folder = withPlainLines(
    Object.fromEntries(Object.entries(given).map(([path, text]) => [path, withReplacementCharacters(text)])),
  );
  const texts = Object.entries(folder).flatMap(([path, text]) => (path.startsWith(`${BEFORE_FOLDER}/`) ? [] : [text]));
  if (
    texts.length > FOLDER_LIMITS.files ||
    texts.reduce((sum, text) => sum + text.length, 0) > FOLDER_LIMITS.characters
  )
    return { problems: [`a lesson may have at most ${FOLDER_LIMITS.files} files, with 2 MB in total`] };
  const outside = Object.keys(folder).find((path) => path.split(/[/\\]/).some((name) => name === '' || name === '..'));
  if (outside !== undefined) return { problems: [`${outside}: the path must be inside the lesson's folder`] };
  const parsed = parseFields(folder[LESSON_FILE]);
  if (typeof parsed === 'string') return { problems: [`${LESSON_FILE}: ${parsed}`] };
  const found: string[] = [];
  const lesson = lessonOf(FieldReader.of(parsed, found), folder, lessonRevision(parsed));
  const problems = [...found.map((problem) => `${LESSON_FILE}: ${problem}`), ...imageProblems(lesson)];
  const misread = misreadFiles(given);
  return problems.length === 0 ? { lesson: misread.length === 0 ? lesson : { ...lesson, misread } } : { problems };
}

/**
 * The lesson before its goals changed, from its field `earlier` and its folder of that name. `earlier/NAME.yaml` is a
 * former lesson.yaml, and `earlier/NAME/` has other former files.
 */
export function earlierEditions(folder: LessonFolder): readonly { readonly name: string; readonly lesson: Lesson }[] {
  return [...earlierFolders(folder)].flatMap(([name, earlier]) => {
    const read = readLesson(earlier);
    return 'lesson' in read ? [{ name, lesson: read.lesson }] : [];
  });
}

/**
 * A milestone has the requirements of those before it, so their editions are its own too. Editions of the same name
 * belong together.
 */
function earlierFolders(folder: LessonFolder): ReadonlyMap<string, LessonFolder> {
  const files = Object.entries(below(folder, 'earlier')).filter(([path]) => !path.includes('/'));
  const copies = files.map(([path, text]) => ({ name: path.replace(/\.ya?ml$/, ''), text }));
  const editions = new Map<string, LessonFolder>();
  for (const { name, text } of [...earlierTexts(folder[LESSON_FILE] ?? ''), ...copies])
    editions.set(name, { ...folder, ...below(folder, `earlier/${name}`), [LESSON_FILE]: text });
  const before = below(folder, BEFORE_FOLDER);
  for (const [name, earlier] of LESSON_FILE in before ? earlierFolders(before) : []) {
    const moved = Object.entries(earlier).map(([path, text]) => [`${BEFORE_FOLDER}/${path}`, text] as const);
    editions.set(name, { ...(editions.get(name) ?? folder), ...Object.fromEntries(moved) });
  }
  return editions;
}

/** Binary files and a teacher's notes may have any bytes. */
function misreadFiles(folder: LessonFolder): NonNullable<Lesson['misread']> {
  return Object.entries(folder).flatMap(([path, text]) => {
    const problem =
      (path === LESSON_FILE || /^(?:files|setup)\//.test(path)) && !text.includes('\0')
        ? encodingProblem(text)
        : undefined;
    return problem === undefined ? [] : [{ path, problem: problem.message }];
  });
}

/** Editors and git on Windows add a byte order mark and carriage returns. A shell takes both for parts of a command. */
export function withPlainLines(files: LessonFolder): LessonFolder {
  return Object.fromEntries(
    Object.entries(files).map(([path, text]) => [path, text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n')]),
  );
}

/** The map in a YAML file, or what is wrong with the file. */
export function parseFields(text: string | undefined): Readonly<Record<string, unknown>> | string {
  if (text === undefined) return 'the file does not exist';
  const invalid = encodingProblem(text);
  if (invalid !== undefined) return invalid.message;
  const document = parseDocument(text, { stringKeys: true });
  const [error] = document.errors;
  if (error !== undefined) return `not valid YAML: ${error.message.split('\n')[0]?.replace(/:$/, '')}`;
  try {
    // The copy gives each use of an alias its own value, and fails for an alias that contains itself.
    const value: unknown = JSON.parse(JSON.stringify(document.toJS({ maxAliasCount: 200 })) ?? 'null');
    return isPlainObject(value) ? value : 'the file must be one map of fields, beginning with `title:`';
  } catch {
    return 'not valid YAML: its aliases are unknown, contain themselves or are too many';
  }
}

function lessonOf(file: FieldReader, folder: LessonFolder, revision: string): Lesson {
  const before = below(folder, BEFORE_FOLDER);
  const { files, images, project, continues } = readProject(file, {
    files: below(folder, 'files'),
    images: below(folder, 'images'),
    solution: below(folder, 'solution'),
    readBefore: () => (LESSON_FILE in before ? readPresent(before) : undefined),
  });
  const rehearsal = readPlan(file, project?.before?.rehearsal);
  const view = viewFieldsOf(file);
  const [problem, docs, taughtBy] = [file.text('problem'), file.group('docs', docsOf), file.text('lesson')];
  const lesson: Lesson = {
    kind: file.choice('kind', ['lesson', 'drill']) ?? 'lesson',
    title: file.requiredText('title') ?? '',
    revision: continuedRevision(revision, project?.before),
    chapter: file.text('chapter') ?? '',
    exams: file.texts('exams'),
    summary: file.text('summary') ?? '',
    ...(problem !== undefined && { problem }),
    ...optionalText(file, 'use'),
    ...optionalText(file, 'misuse'),
    ...(docs !== undefined && { docs }),
    ...(taughtBy !== undefined && { lesson: taughtBy }),
    minutes: file.number('minutes', 1, 240) ?? 10,
    cluster: file.group('cluster', clusterOf) ?? continues?.cluster ?? {},
    ...(continues && { continues }),
    start: file.text('start') ?? '',
    tasks: file.items('tasks', (task) => taskOf(task, files, view, project && rehearsal)),
    review: file.texts('review'),
    files,
    setup: { ...project?.before?.setup, ...below(folder, 'setup') },
    images,
    ...(project && { project }),
    ...(rehearsal && { rehearsal }),
  };
  const checked = lesson.tasks.find(isChecked);
  if (checked && (checked !== lesson.tasks.at(-1) || checked.goals.some(({ check }) => check.key !== REHEARSE)))
    file.addProblem('tasks', 'only the last task can have goals with `rehearse`, and then it has no other goals');
  if (project && (lesson.kind === 'drill' || lesson.tasks.some(({ isOptional }) => isOptional)))
    file.addProblem('project', 'a milestone cannot be a drill, or have optional tasks');
  if (lesson.tasks.length === 0 || lesson.tasks.length > MAX_TASKS)
    file.addProblem('tasks', `must have 1 to ${MAX_TASKS} tasks`);
  if (lesson.kind === 'drill' && lesson.tasks.length > 1)
    file.addProblem('tasks', 'a drill must have one task; give it several goals');
  if (lesson.kind === 'lesson' && taughtBy !== undefined)
    file.addProblem('lesson', 'only a drill can name the lesson that teaches it');
  if (lesson.kind === 'drill' && lesson.tasks[0]?.box)
    file.addProblem('tasks[0].inside', 'a drill cannot open a box, which would show the cause');
  const optional = lesson.tasks.findIndex(({ isOptional }) => isOptional);
  if (optional === 0) file.addProblem('tasks[0].optional', 'the first task cannot be optional');
  else if (optional > 0 && !lesson.tasks.slice(optional).every(({ isOptional }) => isOptional))
    file.addProblem(`tasks[${optional}].optional`, 'optional tasks must come after all required tasks');
  file.value('earlier');
  file.rejectUnknownFields();
  return lesson;
}

function docsOf(docs: FieldReader): Lesson['docs'] {
  const [title, url] = [docs.requiredText('title'), docs.requiredText('url')];
  if (url !== undefined && !/^https?:\/\/[^\s/]\S*$/.test(url))
    docs.addProblem('url', 'must begin with https:// or http://, and have no spaces');
  return { title: title ?? '', url: url ?? '' };
}

export function clusterOf(cluster: FieldReader): LessonCluster {
  const preset = cluster.choice(
    'preset',
    presets.map(({ name }) => name),
  );
  const workers = wholeNumber(cluster, 'workers', 1, MAX_WORKERS);
  const maxWorkers = wholeNumber(cluster, 'maxWorkers', workers ?? 3, MAX_WORKERS);
  if (maxWorkers !== undefined && !(presetNamed(preset) ?? DEFAULT_PRESET).hasCloud)
    cluster.addProblem('maxWorkers', `needs a cloud provider, which the preset ${preset} does not have`);
  const [runtime, standby] = [cluster.choice('runtime', runtimeNames), cluster.flag('standby')];
  const etcdMembers = wholeNumber(cluster, 'etcdMembers', 1, 5);
  if (etcdMembers === 2 || etcdMembers === 4) cluster.addProblem('etcdMembers', 'must be 1, 3 or 5');
  const etcdQuotaBytes = wholeNumber(cluster, 'etcdQuotaBytes', 1_000_000, 8_000_000_000);
  const fields = {
    preset,
    workers,
    maxWorkers,
    runtime,
    etcdMembers,
    etcdQuotaBytes,
    standby,
    compaction: cluster.flag('compaction'),
  };
  return {
    ...releaseChoiceOf(cluster),
    ...Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)),
  };
}

function releaseChoiceOf(cluster: FieldReader): ReleaseChoice {
  const kubernetes = versionIn(cluster.value('kubernetes')) ?? cluster.choice('kubernetes', VERSION_NAMES);
  const gates = cluster.value('featureGates');
  const featureGates = isGateSwitches(gates) ? gates : undefined;
  if (featureGates !== gates) cluster.addProblem('featureGates', 'must be a map from names to true or false');
  const choice = choiceIn({ kubernetes, featureGates });
  // A learner would never see a warning, so a gate without effect is the author's problem.
  const problem = gateMistake(chosenRelease(choice)) ?? gateWarnings(chosenRelease(choice))[0];
  if (problem !== undefined) cluster.addProblem('featureGates', problem);
  return choice;
}

function viewFieldsOf(reader: FieldReader): ViewFields {
  const picture = reader.choice('picture', PICTURES);
  const taught = reader.texts('taught').flatMap((name) => {
    const part = PARTS.find((known) => known === name);
    if (part === undefined) reader.addProblem('taught', `each part must be one of ${PARTS.join(', ')}, not "${name}"`);
    return part ?? [];
  });
  return { ...(picture !== undefined && { picture }), ...(taught.length > 0 && { taught }) };
}

function taskOf(
  reader: FieldReader,
  files: Lesson['files'],
  lessonView: ViewFields,
  plan: RehearsalPlan | undefined,
): LessonTask {
  const view = { ...lessonView, ...viewFieldsOf(reader) };
  const box = readInside(reader);
  const reveal = reader.text('reveal');
  const needs = reader.items('needs', (need) => readCheck(need, stateChecks));
  const task: LessonTask = {
    title: reader.requiredText('title') ?? '',
    text: reader.text('text') ?? '',
    open: reader.text('open'),
    ...(reveal !== undefined && { reveal }),
    ...view,
    ...(box && { box }),
    analogy: reader.text('analogy'),
    question: reader.group('question', questionOf),
    goals: reader.items('goals', (goal) =>
      goalOf(goal, plan && goal.has(REHEARSE) ? [{ ...rehearse, read: () => readRequirement(goal, plan) }] : undefined),
    ),
    ...(reader.flag('optional') === true && { isOptional: true }),
    ...(needs.length > 0 && { needs }),
    hints: reader.items('hints', hintOf),
    solution: readScript(reader, 'solution') ?? '',
    explanation: reader.text('explanation') ?? '',
    ...optionalText(reader, 'exam'),
    trace: reader.group('trace', (trace) => readSelection(trace, 'object')),
  };
  if (task.goals.length === 0 && task.question === undefined)
    reader.addProblem('goals', 'a task needs at least one goal, or a question');
  if (task.open !== undefined && !Object.hasOwn(files, task.open))
    reader.addProblem('open', `the folder files/ has no ${task.open}`);
  else if (reveal !== undefined && (task.open === undefined || files[task.open]?.includes(reveal) !== true))
    reader.addProblem('reveal', 'must be a text in the file that `open` names');
  if (task.analogy !== undefined && roleOf(task.analogy) === undefined)
    reader.addProblem('analogy', 'must name a component or kind, such as kube-scheduler or Deployment');
  return task;
}

export function goalOf(goal: FieldReader, checkKinds?: readonly CheckKind[]): Goal {
  return {
    title: goal.requiredText('title') ?? '',
    points: wholeNumber(goal, 'points', 0, 100) ?? 1,
    check: readCheck(goal, checkKinds),
  };
}

function hintOf(hint: FieldReader): Hint {
  const [say, when, mistake] = [
    hint.requiredText('say') ?? '',
    hint.group('when', readCheck),
    readScript(hint, 'mistake'),
  ];
  if (mistake !== undefined && when === undefined)
    hint.addProblem('mistake', 'needs `when` beside it: the state that the mistake leads to');
  const lesson = hint.text('lesson');
  return { say, when, mistake, ...(lesson !== undefined && { lesson }) };
}

function questionOf(question: FieldReader): Question {
  const choices = question.items('choices', (choice) => ({
    text: choice.requiredText('text') ?? '',
    isRight: choice.flag('right') ?? false,
    why: choice.requiredText('why') ?? '',
  }));
  if (choices.length < 2 || choices.filter(({ isRight }) => isRight).length !== 1)
    question.addProblem('choices', 'must have at least two choices, and exactly one with `right: true`');
  return {
    ...optionalText(question, 'given'),
    ask: question.requiredText('ask') ?? '',
    choices,
    pauses: question.flag('pause') ?? false,
    outcome: question.text('outcome') ?? '',
  };
}

function optionalText<Field extends string>(reader: FieldReader, field: Field): Partial<Record<Field, string>> {
  const text = reader.text(field);
  return text === undefined ? {} : ({ [field]: text } as Record<Field, string>);
}

function wholeNumber(reader: FieldReader, field: string, least: number, most: number): number | undefined {
  const value = reader.number(field, least, most);
  if (value !== undefined && !Number.isInteger(value)) reader.addProblem(field, `must be a whole number, not ${value}`);
  return value;
}

function below(folder: LessonFolder, name: string): Readonly<Record<string, string>> {
  const inside = Object.entries(folder).filter(([path]) => path.startsWith(`${name}/`));
  return Object.fromEntries(inside.map(([path, text]) => [path.slice(name.length + 1), text]));
}

function imageProblems({ images }: Lesson): readonly string[] {
  return Object.entries(images).flatMap(([name, text]) => {
    const read = readImageText(text);
    return read.ok ? [] : read.problems.map((problem) => `images/${name}: ${problem}`);
  });
}
