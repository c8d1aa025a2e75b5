// `kubelab grade`: prints each goal of a lesson for a learner's files, and writes them as JUnit XML.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { type JunitCase, junitXml } from '../base/text/junit.ts';
import { chosenRelease, failAll, type GradedTask, grade as gradeFiles, type Lesson, releaseTitle } from '../index.ts';
import type { GradeArguments } from './course-arguments.ts';
import { type FolderContent, folderOf, lessonAt, readSubmitted, withChoice } from './lesson-folder.ts';
import { refuseLinks } from './refuse-links.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { expectedMessage } from '../base/text/internal-error.ts';
import { checkOutput } from './output-file.ts';

const SHOWN_LINES = 10;
const SHOWN_FILES = 5;

/** Returns the exit code. */
export function grade(
  { lesson: named = '', submission, junit, csv, cluster, ...flags }: GradeArguments,
  output: Output,
): 0 | 1 {
  try {
    if ((csv ?? cluster) !== undefined)
      throw new Error(`--csv and --cluster are for hand-ins, and "${submission}" has none`);
    const lesson = withChoice(lessonAt(named), flags, output);
    if (junit !== undefined) for (const folder of [folderOf(named), submission]) refuseLinks(folder, junit);
    const file = junit === undefined ? undefined : checkOutput(junit, 'junit');
    const report = (tasks: readonly GradedTask[]): void =>
      file?.write(junitOf(lesson.title, nameOf(submission), tasks));
    const { files, ignored } = contentOf(submission, lesson, report);
    const tasks = gradeFiles(lesson, files, () => process.cpuUsage().user / 1000);
    const notes = ignored.length === 0 ? [] : [`Ignored, beyond the limits of a submission: ${listed(ignored)}`];
    const version = releaseTitle(chosenRelease(lesson.cluster));
    for (const line of [lesson.title, version, ...tasks.flatMap(taskLines), ...notes, summary(tasks)])
      output.out(printable(line));
    report(tasks);
    return gradedGoals(tasks).every(({ isMet }) => isMet) ? 0 : 1;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

/** A submission that cannot be read gets a report, too. Otherwise it would be missing from the results of its class. */
function contentOf(submission: string, lesson: Lesson, report: (tasks: readonly GradedTask[]) => void): FolderContent {
  try {
    return readSubmitted(submission, lesson);
  } catch (error) {
    if (existsSync(submission)) report(failAll(lesson, expectedMessage(error)));
    throw error;
  }
}

/** The path from the working folder, which tells `alice/week-1` from `bob/week-1`. */
function nameOf(submission: string): string {
  const names = path.relative('.', submission).split(path.sep);
  const isBelow = !['', '..'].includes(names[0] ?? '') && !path.isAbsolute(names.join(path.sep));
  return isBelow ? names.join('/') : path.basename(path.resolve(submission));
}

function listed(names: readonly string[]): string {
  return (
    names.slice(0, SHOWN_FILES).join(', ') +
    (names.length > SHOWN_FILES ? ` and ${names.length - SHOWN_FILES} more` : '')
  );
}

function gradedGoals(tasks: readonly GradedTask[]): GradedTask['goals'] {
  return tasks.flatMap(({ goals, skipped }) => (skipped === undefined ? goals : []));
}

function taskLines({ title, goals, output, skipped }: GradedTask): readonly string[] {
  if (skipped !== undefined) return [`  ${title}`, `    skip       ${skipped}`];
  const lines = goals.flatMap(({ title: goal, points, earned, isMet, found }) =>
    isMet ? [`    ok    ${earned}/${points}  ${goal}`] : [`    FAIL  0/${points}  ${goal}`, `               ${found}`],
  );
  const printed =
    goals.every(({ isMet }) => isMet) || output === '' ? [] : output.trimEnd().split('\n').slice(-SHOWN_LINES);
  return [`  ${title}`, ...lines, ...printed.map((line) => `    | ${line.slice(0, 300)}`)];
}

function summary(tasks: readonly GradedTask[]): string {
  const [all, goals] = [tasks.flatMap((task) => task.goals), gradedGoals(tasks)];
  const pointsOf = (some: typeof goals): number => some.reduce((sum, goal) => sum + goal.points, 0);
  const [earned, points] = [goals.reduce((sum, goal) => sum + goal.earned, 0), pointsOf(all)];
  const skipped = tasks.filter((task) => task.skipped !== undefined).length;
  const notes = [
    ...(skipped === 0
      ? []
      : [`${skipped} of ${tasks.length} tasks skipped, with ${points - pointsOf(goals)} of the points`]),
    ...(goals.some((goal) => goal.isMet && goal.earned < goal.points)
      ? ['a task earns nothing while a goal with 0 points fails']
      : []),
  ];
  return [
    `${earned} of ${points} points, ${goals.filter(({ isMet }) => isMet).length} of ${all.length} goals`,
    ...notes,
  ].join('; ');
}

/** GitLab and Jenkins merge cases that have the same class and name, so the class has the name of the submission. */
function junitOf(lesson: string, submission: string, tasks: readonly GradedTask[]): string {
  const suites = tasks.map(({ title, goals, skipped, output }) => {
    const cases = goals.map(({ title: name, points, earned, isMet, found }): JunitCase => {
      const names = { className: `${submission}: ${title}`, name };
      if (skipped !== undefined) return { ...names, result: { type: 'skipped', message: skipped } };
      const properties = { points: earned, maxPoints: points };
      return { ...names, properties, result: isMet ? undefined : { type: 'failure', message: printable(found) } };
    });
    return { name: title, cases, output: printable(output) };
  });
  return junitXml(lesson, suites, ['failure', 'skipped']);
}

/** A submission may print control characters, which XML forbids and terminals obey. */
function printable(text: string): string {
  return text.replaceAll(/[^\P{Cc}\n\t]|[\uFFFE\uFFFF]|\p{Cs}/gu, '');
}
