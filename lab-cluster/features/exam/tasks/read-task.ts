// Reads the file of an exam task with the values of one seed. docs/reference/lesson-files.md describes the format.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { FieldReader } from '../../../api/shared/yaml/field-reader.ts';
import { createRng } from '../../../base/sim/rng.ts';
import { readImageText } from '../../../components/node/images/image-file.ts';
import type { Goal, Lesson } from '../../course/lesson.ts';
import { clusterOf, goalOf, parseFields, withPlainLines } from '../../course/read-lesson.ts';
import { taskRevision } from '../../course/revisions/revision.ts';
import { EXAM_NAMES, itemsOf } from '../curricula.ts';
import { examChecks } from '../grading/exam-checks.ts';
import { drawValues, withValues } from './values.ts';
import { readScript } from '../../course/solution/read-script.ts';

export interface ExamTask extends Pick<Lesson, 'cluster' | 'images' | 'start' | 'revision'> {
  /** The name of its file, without `.yaml`. */
  readonly name: string;
  readonly seed: number;
  /** It has no values, and may name the cause. A candidate sees it only in the review. */
  readonly title: string;
  /** Items of the curricula. For each exam, the first one decides the domain. */
  readonly items: readonly string[];
  /** The lesson that teaches it: the name of its folder, without the number. */
  readonly lesson: string;
  /** What a prepared candidate needs. It also sets the task's weight within its domain. */
  readonly minutes: number;
  /** Files or folders of the samples, which are applied before `start`. */
  readonly install: readonly string[];
  /** Markdown. */
  readonly text: string;
  readonly goals: readonly Goal[];
  /** How long the cluster may need to reach the goals after the candidate's last command. */
  readonly settleMs: number;
  readonly solution: string;
  /** Markdown. */
  readonly explanation: string;
}

export type ReadTask = { readonly task: ExamTask } | { readonly problems: readonly string[] };

const DEFAULT_SETTLE_MS = 90_000;
const DEFAULT_CLUSTER = { preset: 'kubeadm', workers: 2 };

export function readTask(name: string, fileText: string, seed: number): ReadTask {
  const { text = '' } = withPlainLines({ text: fileText });
  const written = parseFields(text);
  if (typeof written === 'string') return { problems: [written] };
  const problems: string[] = [];
  const values = drawValues(written['values'] ?? {}, createRng(seed, name), problems);
  const filled = parseFields(withValues(text, values, problems));
  if (typeof filled === 'string') return { problems: [`with its values, the file is ${filled}`] };
  if (problems.length > 0) return { problems };
  const task = { name, seed, revision: taskRevision(written), ...fieldsOf(FieldReader.of(filled, problems)) };
  if (task.title !== written['title'])
    problems.push('title: must have no values, because lists show it without a seed');
  return problems.length === 0 ? { task } : { problems };
}

function fieldsOf(file: FieldReader): Omit<ExamTask, 'name' | 'seed' | 'revision'> {
  file.value('values');
  const cluster = file.group('cluster', clusterOf) ?? {};
  const task = {
    title: file.requiredText('title') ?? '',
    items: file.requiredTexts('items'),
    lesson: file.requiredText('lesson') ?? '',
    minutes: file.number('minutes', 2, 20) ?? 6,
    cluster: cluster.preset === undefined ? { ...DEFAULT_CLUSTER, ...cluster } : cluster,
    images: file.textMap('images'),
    install: file.texts('install'),
    start: file.text('start') ?? '',
    text: file.requiredText('text') ?? '',
    goals: file.items('goals', (goal) => goalOf(goal, examChecks)),
    settleMs: file.duration('settle') ?? DEFAULT_SETTLE_MS,
    solution: readScript(file, 'solution', { isRequired: true }) ?? '',
    explanation: file.requiredText('explanation') ?? '',
  };
  const known = EXAM_NAMES.flatMap(itemsOf).map(({ id }) => id);
  for (const item of task.items.filter((id) => !known.includes(id)))
    file.addProblem(
      'items',
      `no curriculum has ${item}; did you mean ${nearestName(item, known) ?? `one such as ${known[0]}`}?`,
    );
  if (task.goals.every(({ points }) => points === 0))
    file.addProblem('goals', 'must have at least one goal with points');
  for (const [image, read] of Object.entries(task.images).map(([key, text]) => [key, readImageText(text)] as const))
    for (const problem of read.ok ? [] : read.problems) file.addProblem(`images.${image}`, problem);
  file.value('earlier');
  file.rejectUnknownFields();
  return task;
}
