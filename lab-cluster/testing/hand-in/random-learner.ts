// Takes a learner through a lesson with seeded choices: solutions, listed mistakes, pauses, undos, skips, resets and
// reloads.
import { createRng } from '../../base/sim/rng.ts';
import type { LessonFolder, LessonTask } from '../../features/course/lesson.ts';
import { givenCommands } from '../../features/course/submission.ts';
import { lessonOf } from '../../features/hand-in/answered-revision.ts';
import { Learner } from './learner.ts';

const MAPS = '/api/v1/namespaces/default/configmaps';

type Move = (learner: Learner, task: LessonTask, pick: (count: number) => number) => Promise<unknown>;

const MOVES = {
  async solve(learner, task) {
    const { current } = learner.state;
    for (const script of task.solution === '' ? givenCommands(task) : [task.solution]) await learner.type(script);
    for (let turn = 0; turn < 12 && learner.state.current === current; turn++) await learner.wait(5);
  },
  err(learner, { hints }, pick) {
    const mistakes = hints.flatMap(({ mistake }) => mistake ?? []);
    return learner.type(mistakes[pick(mistakes.length || 1)] ?? 'kubectl get all');
  },
  async edit(learner, _, pick) {
    const name = `notes-${pick(1000)}`;
    await learner.lab.ask('api', { method: 'POST', path: MAPS, body: { metadata: { name }, data: { state: 'old' } } });
    await learner.type(`kubectl edit configmap ${name}`, ':%s/old/new/\r', ':wq\r');
  },
  async readPaused(learner) {
    await learner.lab.ask('pause', null);
    await learner.type('kubectl get nodes,pods');
    await learner.lab.ask('resume', null);
  },
  deletePod: (learner) => learner.type('kubectl delete --wait=false $(kubectl get pods -o name | tail -n 1)'),
  undo: ({ lab }) => lab.ask('undoInLesson', null),
  reload: (learner) => learner.reload(),
  skip: (learner) => learner.skip(),
  reset: (learner) => learner.start(),
} satisfies Readonly<Record<string, Move>>;

const DECK = [
  ...Object.keys(MOVES),
  'err',
  'err',
  'undo',
  ...Array<string>(10).fill('solve'),
] as readonly (keyof typeof MOVES)[];

/** `maxPauseSeconds`: how long the learner may read between two moves. */
export async function randomLearner(folder: LessonFolder, seed: number, maxPauseSeconds = 10) {
  const [lesson, rng] = [lessonOf(folder), createRng(seed, 'learner')];
  const learner = new Learner(`Learner ${seed}`, folder);
  const moves: string[] = [];
  await learner.start();
  for (let left = 3 + lesson.tasks.length + rng.below(lesson.tasks.length * 2); left > 0; left--) {
    const { current, tasks } = learner.state;
    const task = lesson.tasks[current];
    if (task === undefined) break;
    const move = DECK[rng.below(DECK.length)] ?? 'solve';
    if (task.question !== undefined && tasks[current]?.answer === undefined) {
      moves.push('answer');
      await learner.lab.ask('answerQuestion', { choice: rng.below(task.question.choices.length) });
    } else if (move !== 'skip' || lesson.kind === 'lesson') {
      moves.push(move);
      await MOVES[move](learner, task, (count) => rng.below(count));
    }
    await learner.wait(1 + rng.below(maxPauseSeconds));
  }
  return { learner, moves };
}
