// A long life in one profile that is never reset. The seed draws the order of its parts, and the places of reloads and
// restarts.
import { createRng } from '../../../lab-cluster/base/sim/rng.ts';
import { emptyModel, Learner } from './learner.ts';
import { DRILL, drill, examTask, LESSON, largeFiles, leftLesson, lesson, mockExam, secondWindow } from './parts.ts';
import type { Profile } from './screen.ts';

export interface Life {
  readonly seed: number;
  /** The name of the playground's folder. */
  readonly workspace: string;
  /** At any places. One more comes during the mock exam, and a restart near the end. */
  readonly interruptions: number;
}

export async function liveLong(profile: Profile, { seed, workspace, interruptions }: Life): Promise<void> {
  const rng = createRng(0, createRng(seed, 'life').uuid());
  const drawn = <T>(items: T[], count = items.length): T[] =>
    Array.from({ length: count }).flatMap(() => items.splice(rng.below(items.length), 1));
  const exam = mockExam();
  const actions = drawn([lesson, leftLesson, drill, examTask, exam, largeFiles(rng), secondWindow]).flatMap((part) =>
    Object.entries(part),
  );
  const inExam = drawn(Object.keys(exam).slice(0, -1), 1);
  const others = actions.map(([name]) => name).filter((name) => !inExam.includes(name));
  const interrupted = [...inExam, ...drawn(others, interruptions)];
  const learner = new Learner(await profile.openWindow(), emptyModel(workspace));
  const story: string[] = [];
  const live = (name: string, act: typeof restart): Promise<void> => {
    story.push(name);
    return act(learner, profile).catch((cause: unknown) => {
      throw new Error(`With seed ${seed}, the learner\n  ${story.join('\n  ')}\n${String(cause)}`, { cause });
    });
  };
  for (const [name, act] of actions) {
    await live(name, act);
    if (interrupted.includes(name)) await (rng.below(3) === 0 ? live('RESTARTS', restart) : live('RELOADS', reload));
  }
  await live('RESTARTS', restart);
  await live('visits the playground', () => learner.openPlayground());
  for (const step of drawn([LESSON, DRILL, 'exam'])) await live(`hands in the ${step}`, () => learner.handIn(step));
}

async function reload(learner: Learner): Promise<void> {
  await learner.screen.reload();
  await compare(learner);
}

async function restart(learner: Learner, profile: Profile): Promise<void> {
  await profile.quit();
  learner.screen = await profile.openWindow();
  await compare(learner);
}

async function compare(learner: Learner): Promise<void> {
  if (learner.model.desk !== undefined) await learner.compareDesk();
  // VS Code offers no Home during an exam.
  if (learner.model.isExamRunning) return;
  await learner.compareHome();
  await learner.returnToDesk();
}
