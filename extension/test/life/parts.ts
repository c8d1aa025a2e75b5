// The parts of a learner's life. A reload or a restart may follow each of their actions.
import type { Rng } from '../../../lab-cluster/base/sim/sim.ts';
import { runnable } from '../../../lab-cluster/features/course/solution/runnable.ts';
import { scoreOf } from '../../../lab-cluster/index.ts';
import { drawnSitting, quickestTasks } from '../drive/exam.ts';
import { type Desk, Learner } from './learner.ts';
import type { Profile } from './screen.ts';

/** The actions in their order, by their names. */
export type Part = Readonly<Record<string, (learner: Learner, profile: Profile) => Promise<void>>>;

export const LESSON = 'lesson/what-a-cluster-is';
export const DRILL = 'drill/api-refuses';
const sitting = drawnSitting('CKAD', 1);
const [solved = 0, flagged = 0] = quickestTasks(sitting);

export const lesson: Part = {
  async 'solves the first task of a lesson'(learner) {
    await learner.openStep(LESSON);
    await learner.leaveNote();
    await learner.run('kubectl get nodes >&2');
    await nextTask(learner, 2);
  },
  async 'solves its second task'(learner) {
    await learner.run('kubectl create deployment web --image=nginx --replicas=3');
    await nextTask(learner, 3);
    await learner.leaveNote();
  },
  async 'finishes the lesson'(learner) {
    await learner.screen.click('lesson', 'label', 'All six run');
    await learner.screen.click('lesson', 'button', 'Submit answer');
    await learner.run('kubectl scale deployment web --replicas=6');
    await pass(learner, LESSON);
  },
};

export const leftLesson: Part = {
  async 'begins another lesson'(learner) {
    await learner.openStep('lesson/first-pod');
    await learner.sees('lesson', 'main', 'Apply a manifest');
    await learner.leaveNote();
  },
  async 'leaves it for the playground, and returns'(learner) {
    const { desk } = learner;
    await learner.openPlayground();
    await learner.leaveNote();
    await learner.openStep('lesson/first-pod');
    learner.model.desk = desk;
    await learner.compareDesk();
  },
};

export const drill: Part = {
  async 'begins a drill'(learner) {
    await learner.openStep(DRILL);
    await learner.sees('lesson', 'main', 'End and see why');
    await learner.leaveNote();
  },
  async 'solves the drill'(learner) {
    await learner.run("kubectl patch service api -p 'spec: {ports: [{port: 80, targetPort: 8080}]}'");
    await pass(learner, DRILL);
  },
};

export const examTask: Part = {
  'misses an exam task': (learner) => missTask(learner, 'task/filter-logs'),
  async 'solves the exam task'(learner) {
    const read = ([main]: HTMLElement[]): string =>
      [...(main?.querySelectorAll('.solution-commands') ?? [])].map((part) => part.textContent).join('\n');
    await learner.run((await learner.screen.withElements('exam', 'main', read)) ?? '');
    await learner.screen.click('exam', 'button', 'Check my work');
    await pass(learner, 'task/filter-logs');
  },
};

export const secondWindow: Part = {
  async 'misses an exam task in a second window, and works in both'(learner, profile) {
    if (learner.model.desk === undefined) await learner.openPlayground();
    // The windows share the results, and each has its own cluster.
    const other = new Learner(await profile.openWindow(), { ...learner.model, notes: 500 });
    await missTask(other, 'task/helm-template');
    await learner.leaveNote();
    await other.compareDesk();
    await other.compareHome();
    await other.screen.close();
  },
};

export function largeFiles(rng: Rng): Part {
  const write = (name: string, lines: number) => async (learner: Learner) => {
    await learner.openPlayground();
    await learner.leaveNote();
    await learner.writeLargeFile(name, lines);
  };
  return {
    'writes a large file in the playground': write('a.txt', 100_000 + rng.below(20_000)),
    'writes or replaces another one': write(rng.below(2) === 0 ? 'a.txt' : 'b.txt', 15_000 + rng.below(50_000)),
  };
}

export function mockExam(): Part {
  const desks: Record<number, Desk> = {};
  const show = async (learner: Learner, index: number): Promise<void> => {
    await learner.screen.click('exam', `button[aria-label^="Task ${index + 1},"]`);
    learner.model.desk = desks[index] ??= { prompt: `task-${index + 1}`, notes: [] };
    await learner.compareDesk();
  };
  return {
    async 'starts a mock exam, and flags a task'(learner) {
      const { screen, model } = learner;
      await screen.openHome('Exams');
      await screen.click('home', 'button', 'Start a CKAD');
      await screen.see('exam', 'main', 'CKAD mock exam');
      await screen.fill('exam', 'input[name=seed]', '1');
      await screen.click('exam', 'button', 'Start the exam');
      model.isExamRunning = true;
      await show(learner, flagged);
      await screen.click('exam', 'button.flag');
      await learner.sees('exam', '.flag[aria-pressed=true]', '');
      await learner.leaveNote();
    },
    async 'solves another task of the exam'(learner) {
      await show(learner, solved);
      await learner.leaveNote();
      await learner.run(`{\n${runnable(sitting.tasks[solved]?.solution ?? '').trimEnd()}\n} >/dev/null`);
    },
    'returns to the flagged task': (learner) => show(learner, flagged),
    'ends the exam': endExam,
  };
}

export async function endExam({ screen, model }: Learner): Promise<void> {
  await screen.click('exam', 'button', 'End the exam');
  await screen.click('window', 'button, .monaco-button', 'End Exam');
  await screen.see('exam', 'main', 'You solved 1 of');
  const graded = sitting.tasks.map((task, at) => ({
    ...task,
    results: task.goals.map(() => ({ isMet: at === solved, found: '' })),
  }));
  model.exams.push(scoreOf('CKAD', graded).percent);
  model.isExamRunning = false;
  model.desk = undefined;
}

async function nextTask(learner: Learner, number: number): Promise<void> {
  await learner.screen.click('lesson', 'button', 'Next task');
  await learner.sees('lesson', 'main', `Task ${number} of`);
}

async function pass(learner: Learner, step: string): Promise<void> {
  await learner.sees(step.startsWith('task/') ? 'exam' : 'lesson', '.banner.passed', '');
  learner.model.steps[step] = 'done';
}

async function missTask(learner: Learner, step: string): Promise<void> {
  await learner.openStep(step);
  await learner.leaveNote();
  await learner.screen.click('exam', 'button', 'Check my work');
  await learner.sees('exam', 'main[aria-busy=false] .checked h2', '0 of');
  learner.model.steps[step] = 'missed';
}
