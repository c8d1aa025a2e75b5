// `npm run tool -- marks`: tests that exam tasks, drills and lessons give fair marks.
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { earnedPoints } from '../../features/course/lesson.ts';
import { type Exercise, exercisesOf, stepsIn } from './exercises.ts';
import { mutantsOf } from './mutants.ts';
import { missesOf, tryAnswers } from './try-answers.ts';

const USAGE = `npm run tool -- marks STEP[=SCRIPT] ... [--answers | --mutants | --only TEXT | --list | --text] [--seed N] [--verbose]

Runs the solution, the kept answers and the mutants of each step. A step is task/NAME, drill/NAME, lesson/NAME or lesson/NAME/NUMBER.
task, drill and lesson stand for all of that kind.

  STEP=SCRIPT   grade this file, and print its output, its points and the sentences of the review
  --text        print only the text of the task
  --answers     leave the mutants out
  --mutants     leave the kept answers out
  --only TEXT   run only the mutants that have this text in their name
  --list        print the names of the mutants, and run nothing
  --seed N      the seed of exam tasks (default 1, for which \`harmless\` names the mutants)
  --verbose     also print why each wrong answer and mutant loses points`;

const flag = { type: 'boolean', default: false } as const;
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    course: { type: 'string', default: 'walkthroughs' },
    seed: { type: 'string', default: '1' },
    only: { type: 'string' },
    answers: flag,
    mutants: flag,
    list: flag,
    text: flag,
    verbose: flag,
    help: flag,
  },
});
const isWithin = (name: string, outer: string): boolean => `${name}/`.startsWith(`${outer}/`);
const steps = [...stepsIn(values.course).keys()];
const counts = { solution: 0, right: 0, wrong: 0, mutant: 0, harmless: 0, failed: 0 };
if (values.help || positionals.length === 0 || !/^\d+$/.test(values.seed)) {
  console.log(values.help ? USAGE : `Name at least one step. --seed must be a whole number.\n\n${USAGE}`);
  process.exit(values.help ? 0 : 2);
}
for (const [wanted = '', file] of positionals.map((argument) => argument.split('='))) {
  const chosen = steps.filter((step) => isWithin(step, wanted) || isWithin(wanted, step));
  if (chosen.length === 0) fail(wanted, 'the course has no such step');
  for (const step of chosen) {
    try {
      const exercises = exercisesOf(values.course, step, Number(values.seed)).filter(({ name }) =>
        isWithin(name, wanted),
      );
      if (exercises.length === 0 && !isWithin(step, wanted))
        fail(wanted, 'there is no such task with goals and a solution');
      for (const exercise of exercises) handle(exercise, file);
    } catch (error) {
      fail(step, (error as Error).message);
    }
  }
}
if (counts.solution > 0) {
  const { user, system } = process.cpuUsage();
  const figures = Object.entries(counts).map(([kind, count]) => `${kind}: ${count}`);
  console.log(`${figures.join(', ')}, CPU: ${Math.round((user + system) / 1e6)} s`);
}
process.exitCode = counts.failed === 0 ? 0 : 1;

function handle(exercise: Exercise, file: string | undefined): void {
  if (values.text) console.log(`== ${exercise.name}\n${exercise.text}`);
  else if (values.list)
    for (const { name } of mutantsOf(exercise.solution, exercise.text)) console.log(`${exercise.name}  ${name}`);
  else if (file === undefined) sweep(exercise);
  else gradeFile(exercise, file);
}

function sweep(exercise: Exercise): void {
  const { failed } = counts;
  const triesMutant = (name: string): boolean => !values.answers && name.includes(values.only ?? '');
  const triesAnswers = !values.mutants && values.only === undefined;
  for (const { kind, name, problem, attempt } of tryAnswers(exercise, { triesAnswers, triesMutant })) {
    counts[kind]++;
    if (problem !== undefined) fail(exercise.name, `"${name}" ${problem}`);
    else if (values.verbose && attempt?.hasFullMarks === false)
      console.log(`      "${name}" ${attempt.failure ?? missesOf(exercise, attempt).join(' ')}`);
  }
  if (counts.failed === failed) console.log(`ok    ${exercise.name}`);
}

function gradeFile(exercise: Exercise, file: string): void {
  const attempt = exercise.attempt(readFileSync(file, 'utf8'));
  const earned = earnedPoints(exercise.goals, attempt.results).reduce((sum, points) => sum + points, 0);
  const total = exercise.goals.reduce((sum, { points }) => sum + points, 0);
  console.log(`== ${exercise.name}, ${file}\n${attempt.output.trimEnd()}\nPoints: ${earned} of ${total}`);
  for (const miss of missesOf(exercise, attempt)) console.log(`Missed ${miss}`);
}

function fail(name: string, problem: string): void {
  counts.failed++;
  console.log(`FAIL  ${name}: ${problem}`);
}
