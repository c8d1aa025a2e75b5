// `kubelab grade`: prints each goal of a lesson for a learner's files, and writes them as JUnit XML.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type GradedTask, grade as gradeFiles } from '../index.ts';
import type { GradeArguments } from './course-arguments.ts';
import { lessonAt, readFolder } from './lesson-folder.ts';
import type { Output } from './run.ts';

const SHOWN_LINES = 10;

/** Returns the exit code. */
export function grade({ lesson: named, submission, junit }: GradeArguments, output: Output): 0 | 1 {
  try {
    const lesson = lessonAt(named);
    const tasks = gradeFiles(lesson, readFolder(submission));
    for (const line of [lesson.title, ...tasks.flatMap(taskLines), summary(tasks)]) output.out(printable(line));
    if (junit !== undefined) {
      mkdirSync(path.dirname(junit), { recursive: true });
      writeFileSync(junit, junitOf(lesson.title, tasks));
    }
    return gradedGoals(tasks).every(({ isMet }) => isMet) ? 0 : 1;
  } catch (error) {
    output.err(`error: ${error instanceof Error ? error.message : String(error)}`);
    return 1;
  }
}

function gradedGoals(tasks: readonly GradedTask[]): GradedTask['goals'] {
  return tasks.flatMap(({ goals, skipped }) => (skipped === undefined ? goals : []));
}

function taskLines({ title, goals, output, skipped }: GradedTask): readonly string[] {
  if (skipped !== undefined) return [`  ${title}`, `    skip       ${skipped}`];
  const lines = goals.flatMap(({ title: goal, points, earned, isMet, found }) =>
    isMet ? [`    ok    ${earned}/${points}  ${goal}`] : [`    FAIL  0/${points}  ${goal}`, `               ${found}`],
  );
  const printed = goals.every(({ isMet }) => isMet) || output === '' ? [] : output.trimEnd().split('\n').slice(-SHOWN_LINES);
  return [`  ${title}`, ...lines, ...printed.map((line) => `    | ${line.slice(0, 300)}`)];
}

function summary(tasks: readonly GradedTask[]): string {
  const goals = gradedGoals(tasks);
  const earned = goals.reduce((sum, goal) => sum + goal.earned, 0);
  const points = goals.reduce((sum, goal) => sum + goal.points, 0);
  const skipped = tasks.filter((task) => task.skipped !== undefined).length;
  const notes = [
    ...(skipped === 0 ? [] : [`${skipped} of ${tasks.length} tasks skipped`]),
    ...(goals.some((goal) => goal.isMet && goal.earned < goal.points) ? ['a task earns nothing while a goal with 0 points fails'] : []),
  ];
  return [`${earned} of ${points} points, ${goals.filter(({ isMet }) => isMet).length} of ${goals.length} goals`, ...notes].join('; ');
}

function junitOf(lesson: string, tasks: readonly GradedTask[]): string {
  const counts = (some: readonly GradedTask[]): string => {
    const [all, graded] = [some.flatMap(({ goals }) => goals), gradedGoals(some)];
    return `tests="${all.length}" failures="${graded.filter(({ isMet }) => !isMet).length}" skipped="${all.length - graded.length}"`;
  };
  const suites = tasks.flatMap((task) => [
    `  <testsuite name="${xml(task.title)}" ${counts([task])}>`,
    ...task.goals.flatMap((goal) => [
      `    <testcase classname="${xml(task.title)}" name="${xml(goal.title)}">`,
      ...resultLines(goal, task.skipped),
      '    </testcase>',
    ]),
    `    <system-out>${xml(task.output)}</system-out>`,
    '  </testsuite>',
  ]);
  const all = counts(tasks);
  return ['<?xml version="1.0" encoding="UTF-8"?>', `<testsuites name="${xml(lesson)}" ${all}>`, ...suites, '</testsuites>', ''].join('\n');
}

function resultLines({ points, earned, isMet, found }: GradedTask['goals'][number], skipped: string | undefined): readonly string[] {
  if (skipped !== undefined) return [`      <skipped message="${xml(skipped)}"/>`];
  return [
    `      <properties><property name="points" value="${earned}"/><property name="maxPoints" value="${points}"/></properties>`,
    ...(isMet ? [] : [`      <failure message="${xml(found)}"/>`]),
  ];
}

function xml(text: string): string {
  return printable(text).replaceAll(/[&<>"]/g, (sign) => `&#${sign.codePointAt(0)};`);
}

/** A submission may print control characters, which XML forbids and terminals obey. */
function printable(text: string): string {
  return text.replaceAll(/[^\P{Cc}\n\t]|[\uFFFE\uFFFF]|\p{Cs}/gu, '');
}
