// Tests a mock exam and a practised task as a learner takes them: the page, the Lessons view, the layout, a reload and
// the progress.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { createSitting } from '../../lab-cluster/features/exam/exam-run.ts';
import { holdDirectory } from '../../lab-cluster/host/node/disk/directory-lock.ts';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import type { ExamPage, FromExamPage } from '../../webview/exam/protocol.ts';
import { smallCourse } from '../test/small-course.ts';
import { scenariosIn } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname);
const course = { ...smallCourse, 'exam-tasks/paint.yaml': smallTasks.paint };
const PAINT = 'kubectl create configmap wall --from-literal=colour=red';

function lineOf(page: ExamPage | undefined): unknown {
  if (page?.kind === 'task') return { ...page, leftMs: `${Math.ceil(page.leftMs / 60_000)} min` };
  if (page?.kind === 'intro') return [page.kind, page.exam, page.seed, page.bestPercent, page.last];
  if (page?.kind === 'practice') return [page.kind, page.task.points, page.task.results];
  return page?.kind === 'review'
    ? [page.kind, page.score, page.tasks.map(({ title, points, lesson }) => [title, points, lesson])]
    : page;
}

async function presses(user: User, message: FromExamPage): Promise<void> {
  await user.does(`presses ${JSON.stringify(message)}`, () => {
    user.window.panels.find('kubelab.exam')?.fromPage.fire(message);
    return new Promise((resolve) => setTimeout(resolve, 1000));
  });
  user.sees('page', lineOf(user.window.panels.find('kubelab.exam')?.received.at(-1) as ExamPage | undefined));
}

scenario(
  'exam',
  'an exam continues after a reload, and its review leads to practice',
  { course, hasCluster: false, hasSamples: true },
  async (user) => {
    user.window.tabs.grid.widthPx = 1200;
    await user.runs('startExam', 'CKA', 42);
    await presses(user, { type: 'ready' });
    await presses(user, { type: 'start', exam: 'CKA', seed: 42 });
    user.seesTabs();
    await presses(user, { type: 'copy', text: 'wall', toTerminal: true });
    await presses(user, { type: 'flag', task: 0, isFlagged: true });
    await user.types(PAINT);
    await user.runs('openClusterView');
    await user.dismissesMessages();
    await user.waits(70);
    // VS Code remembers that the side bar is closed.
    await user.reload((window) => window.tabs.commands['workbench.action.closeSidebar']?.());
    await user.waits(1);
    await presses(user, { type: 'ready' });
    await user.runs('endExam');
    await user.answers('End Exam').runs('endExam');
    await presses(user, { type: 'ready' });
    user.seesTabs();
    await user.showsTree('lessons');
    await user.expands('lessons', 'Mock exams');
    user.seesTree('lessons', 'Mock exams');
    await presses(user, { type: 'practise', name: 'paint', seed: 42 });
    await presses(user, { type: 'check' });
    await user.types(PAINT);
    await presses(user, { type: 'check' });
    await presses(user, { type: 'leave' });
    user.seesTabs();
    await user.runs('startExam', 'CKA', 7);
    await presses(user, { type: 'ready' });
  },
);

scenario(
  'two-windows',
  'a window without a folder waits for the exam of another one, and then reads it again',
  { course, hasCluster: false, hasFolder: false },
  async (user) => {
    await user.runs('startExam', 'CKA', 42);
    const folder = user.installation.path('global-storage/exam');
    const release = holdDirectory(folder, 'another window');
    const sitting = createSitting(
      { exam: 'CKAD', seed: 5, tasks: [{ name: 'paint', file: smallTasks.paint }] },
      Date.now(),
    );
    const save = (saved: object): void => writeFileSync(path.join(folder, 'sitting.json'), JSON.stringify(saved));
    save(sitting);
    await user.begins('startExam', 'CKA');
    await user.waits(8);
    await presses(user, { type: 'ready' });
    const tasks = sitting.tasks.map((task) => ({
      ...task,
      results: task.goals.map(() => ({ isMet: true, found: '' })),
    }));
    save({ ...sitting, tasks, end: { atMs: Date.now(), reason: 'ended' } });
    release();
    await presses(user, { type: 'continue' });
  },
);
