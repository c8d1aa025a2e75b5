// `kubelab grade`: prints each goal of a lesson for a learner's files, and writes them as JUnit XML.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type GradedTask, grade as gradeFiles } from '../index.ts';
import type { GradeArguments } from './course-arguments.ts';
import { lessonAt, readFolder } from './lesson-folder.ts';
import type { Output } from './run.ts';

const SHOWN_LINES = 10;
const MOST_OUTPUT = 20_000;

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
    return tasks.every(({ goals }) => goals.every(({ isMet }) => isMet)) ? 0 : 1;
  } catch (error) {
    output.err(`error: ${error instanceof Error ? error.message : String(error)}`);
    return 1;
  }
}

function taskLines({ title, goals, output }: GradedTask): readonly string[] {
  const lines = goals.flatMap(({ title: goal, points, isMet, found }) =>
    isMet ? [`    ok    ${points}/${points}  ${goal}`] : [`    FAIL  0/${points}  ${goal}`, `               ${found}`],
  );
  const printed = goals.every(({ isMet }) => isMet) || output === '' ? [] : output.trimEnd().split('\n').slice(-SHOWN_LINES);
  return [`  ${title}`, ...lines, ...printed.map((line) => `    | ${line.slice(0, 300)}`)];
}

function summary(tasks: readonly GradedTask[]): string {
  const goals = tasks.flatMap((task) => task.goals);
  const met = goals.filter(({ isMet }) => isMet);
  const points = (list: typeof goals): number => list.reduce((sum, goal) => sum + goal.points, 0);
  return `${points(met)} of ${points(goals)} points, ${met.length} of ${goals.length} goals`;
}

function junitOf(lesson: string, tasks: readonly GradedTask[]): string {
  const counts = (goals: GradedTask['goals']): string => `tests="${goals.length}" failures="${goals.filter(({ isMet }) => !isMet).length}"`;
  const suites = tasks.flatMap(({ title, goals, output }) => [
    `  <testsuite name="${xml(title)}" ${counts(goals)}>`,
    ...goals.flatMap(({ title: goal, points, isMet, found }) => [
      `    <testcase classname="${xml(title)}" name="${xml(goal)}">`,
      `      <properties><property name="points" value="${isMet ? points : 0}"/><property name="maxPoints" value="${points}"/></properties>`,
      ...(isMet ? [] : [`      <failure message="${xml(found)}"/>`]),
      '    </testcase>',
    ]),
    `    <system-out>${xml(output.slice(-MOST_OUTPUT))}</system-out>`,
    '  </testsuite>',
  ]);
  const all = counts(tasks.flatMap(({ goals }) => goals));
  return ['<?xml version="1.0" encoding="UTF-8"?>', `<testsuites name="${xml(lesson)}" ${all}>`, ...suites, '</testsuites>', ''].join('\n');
}

function xml(text: string): string {
  return printable(text).replaceAll(/[&<>"]/g, (sign) => `&#${sign.codePointAt(0)};`);
}

/** A submission may print control characters, which XML forbids and terminals obey. */
function printable(text: string): string {
  return text.replaceAll(/[^\P{Cc}\n\t]|[\uFFFE\uFFFF]|\p{Cs}/gu, '');
}
