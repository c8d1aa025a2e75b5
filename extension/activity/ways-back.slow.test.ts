// Tests that leaving returns to where the user came from, and that a page is never covered by an earlier click.
import { expect, test } from 'vitest';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import type { HomeState } from '../../webview/home/protocol.ts';
import { smallCourse } from '../test/small-course.ts';
import { smallProject } from '../test/small-project.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const course = { ...smallCourse, ...smallProject, 'exam-tasks/paint.yaml': smallTasks.paint };
const options = { course, hasCluster: false, hasSamples: true };
const home = (user: User) => user.window.panels.find('kubelab.home');

async function onHome(user: User, message: object): Promise<void> {
  await user.does('clicks', () => home(user)?.fromPage.fire(message));
  await user.waits(1);
}

test('Leave after an example from Ask returns to the question and its results', () =>
  withUser(options, async (user) => {
    await user.runs('openLesson', '#/ask');
    await onHome(user, { type: 'search', query: 'Brush' });
    await onHome(user, { type: 'open', route: '#/example/lesson/brush/1' });
    expect(user.app.activities.current.kind).toBe('example');
    await presses(user, { type: 'leave' }, 1);
    await onHome(user, { type: 'ready' });
    expect(home(user)?.visible).toBe(true);
    expect(home(user)?.received.at(-1) as HomeState).toMatchObject({ route: '#/ask', found: { query: 'Brush' } });
  }));

test('Home stays in front if it is opened while a milestone is still arranging its editors', () =>
  withUser(options, async (user) => {
    await user.does('clicks twice', async () => {
      const started = new Promise((resolve) => user.app.extension.subscriptions.push(user.app.lab.onLesson(resolve)));
      void user.app.course.load().home.open('#/lesson/run');
      await started;
      await user.window.commands.executeCommand('kubelab.openLesson');
    });
    await user.waits(2);
    expect(user.app.activities.current).toMatchObject({ kind: 'lesson', isProject: true });
    expect(user.window.tabs.activeGroup.activeTab?.label).toBe('Learn Kubernetes');
  }));

test('the first page of an exam takes the place of a lesson, which waits', () =>
  withUser(options, async (user) => {
    await user.runs('openLesson', '#/lesson/paint');
    await user.runs('startExam', 'CKAD');
    await user.waits(1);
    expect(user.window.tabs.all.map(({ label }) => label)).toEqual(['Mock Exam']);
    expect(user.app.activities.waiting).toMatchObject([{ lesson: { id: 'lessons/paint' } }]);
  }));
