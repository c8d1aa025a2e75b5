// The program of `npm run tool -- hand-ins`: `record FOLDER [--slice]` solves steps in the real lab, and `grade FOLDER`
// prints a line for each file.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { materialOf } from '../../cli/class/class-files.ts';
import type { GradeArguments } from '../../cli/course-arguments.ts';
import { runnable } from '../../features/course/solution/runnable.ts';
import { lessonOf } from '../../features/hand-in/answered-revision.ts';
import { scoreText } from '../../features/hand-in/class/class-table.ts';
import { Gradebook } from '../../features/hand-in/class/gradebook.ts';
import { gradeHandIn } from '../../features/hand-in/grade-hand-in.ts';
import { readHandIn } from '../../features/hand-in/hand-in-file.ts';
import { nameOf } from '../../features/paths/course-index.ts';
import { sampleOf } from '../slice.ts';
import { handInOf, sittingIn, startSitting } from './candidate.ts';
import { Learner, typeIn } from './learner.ts';

/** Their solutions use generated names, addresses or container ids, or depend on the places of pods. */
const STEPS = Object.entries({
  task: `inspect-with-crictl network-facts top-consumers install-operator crash-message drain-with-budget api-is-down full-service-names
    install-network install-metrics names-do-not-resolve one-node-without-names pod-is-forbidden second-container-fails
    service-without-answer remove-worker`,
  lesson:
    'node-failure desired-state configmaps-and-secrets volumes probes stateless-components kubelet sidecars security-contexts',
  drill: 'database-restarts drain-does-not-end api-refuses app-stays-in-init hardened-app-crashes',
}).flatMap(([kind, names]) => names.split(/\s+/).map((name) => `${kind}/${name}`));
const MAX_WAITS = 120;

const [action, folder = '', slice] = process.argv.slice(2);
const material = materialOf({} as GradeArguments, 'walkthroughs');

async function record(): Promise<void> {
  for (const step of slice === undefined ? STEPS : sampleOf('hand-ins of a later release', STEPS, STEPS.length / 2)) {
    const text = await (step.startsWith('task/') ? solvedTask(step) : solvedLesson(step));
    const { seen } = readHandIn(text);
    if (!/^1+$/.test(seen.join(''))) console.log(`FAIL ${step}: the learner has only the marks ${seen.join(' ')}`);
    else writeFileSync(path.join(folder, `${nameOf(step)}.kubelab-hand-in`), text);
  }
}

async function solvedTask(step: string): Promise<string> {
  const source = await material.readTask(nameOf(step));
  if ('folder' in source) throw new Error(`${step} is not an exam task`);
  const lab = await startSitting({ from: { seed: 1, tasks: [source] }, samples: source.samples });
  await typeIn(lab, runnable(sittingIn(lab).tasks[0]?.solution ?? ''));
  await lab.ask('actInExam', { action: 'check' });
  return handInOf(lab, step);
}

async function solvedLesson(step: string): Promise<string> {
  const files = (await material.lessons.find((lesson) => lesson.step === step)?.read()) ?? {};
  const learner = new Learner('Learner 1', files);
  await learner.start();
  for (const [index, { question, solution }] of lessonOf(files).tasks.entries()) {
    if (learner.state.current !== index) continue;
    if (question !== undefined) await learner.lab.ask('answerQuestion', { choice: 0 });
    if (solution !== '') await learner.type(runnable(solution));
    for (let turn = 0; turn < MAX_WAITS && learner.state.current === index; turn++) await learner.wait(5);
    await learner.wait(5);
  }
  return learner.handIn(step);
}

/** Each learner had full marks. An exact replay fails too, because it shows nothing about a later release. */
async function grade(): Promise<void> {
  const book = new Gradebook(() => material, [async ({ text, sources }) => gradeHandIn(text, sources)]);
  for (const file of readdirSync(folder)) {
    await book.add({ file, text: readFileSync(path.join(folder, file), 'utf8') });
    const { step, grade: result, problem } = book.rows.at(-1) ?? {};
    if (result === undefined || result.isExact) console.log(`FAIL ${step}: ${problem ?? 'the replay is exact'}`);
    else {
      const verdict =
        (result.claim ?? result).points < result.maxPoints ? 'FAIL' : result.claim ? 'claimed' : 'verified';
      console.log(`${verdict} ${step}: ${scoreText(result)}`);
    }
  }
}

void (action === 'record' ? record() : grade());
