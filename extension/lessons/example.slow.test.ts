// Tests that Show me leaves the user's cluster, lesson and progress as they are, and the command that asks a question.
import { expect, test, vi } from 'vitest';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import { smallCourse } from '../test/small-course.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const options = { course: smallCourse };
const courseOf = (user: User) => user.app.course.load();

const leaves = (user: User) => clicks(user, 'kubelab.lesson', { type: 'leave' });

async function clicks(user: User, page: string, message: object): Promise<void> {
  await user.does('clicks', () => {
    user.window.panels.find(page)?.fromPage.fire(message);
    return new Promise((resolve) => setTimeout(resolve, 5000));
  });
}

function hasConfigMap(user: User, name: string): Promise<unknown> {
  const path = `/api/v1/namespaces/default/configmaps/${name}`;
  return user.does('looks', async () => expect((await user.app.api.request({ method: 'GET', path })).code).toBe(200));
}

test('an example of the running lesson notes nothing, and Leave returns to that lesson with its cluster', () =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await user.runs('openLesson', '#/lesson/paint');
    await user.types('kubectl create configmap mine');
    const { learner } = courseOf(user).progress;
    await user.runs('openLesson', '#/example/lesson/paint/3');
    await user.does('answers wrongly', () => courseOf(user).lesson.act({ type: 'answer', choice: 1 }));
    await user.types("sed -i 's/green/black/' paint.yaml; kubectl apply -f paint.yaml");
    await user.waits(1);
    expect(courseOf(user).lesson.page).toMatchObject({ entry: { example: { task: 2 } }, state: { current: 3 } });
    await leaves(user);
    expect(courseOf(user).lesson.page).toMatchObject({
      kind: 'running',
      entry: { id: 'lessons/paint' },
      state: { current: 0 },
    });
    await hasConfigMap(user, 'mine');
    expect(courseOf(user).progress.learner).toEqual(learner);
  }));

test('an example can start at the first task of its lesson, and a reset returns to its own task', () =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await user.runs('openLesson', '#/example/lesson/paint/3');
    await clicks(user, 'kubelab.lesson', { type: 'start', id: 'examples/lesson/paint', task: 0 });
    expect(courseOf(user).lesson.page).toMatchObject({ state: { current: 0 } });
    await user.runs('resetLesson');
    expect(courseOf(user).lesson.page).toMatchObject({ state: { current: 2 } });
  }));

test('an example opens although the last lesson is still being restored', () =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await user.runs('openLesson', '#/lesson/paint');
    await user.types('kubectl create configmap mine');
    await user.does('clicks Show me early', async () => {
      await user.app.lab.stop();
      await Promise.all([user.app.ensureCluster(), courseOf(user).home.open('#/example/lesson/brush/1')]);
    });
    expect(user.app.activities.current.kind).toBe('example');
    await leaves(user);
    await hasConfigMap(user, 'mine');
  }));

test('an example asks before it ends a lesson whose cluster is not saved', () =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await user.runs('openLesson', '#/lesson/paint');
    vi.spyOn(user.app.keeper, 'isKept', 'get').mockReturnValue(false);
    await user.runs('openLesson', '#/example/lesson/brush/1');
    expect(user.app.activities.current.kind).toBe('lesson');
    await user.answers('Open It').runs('openLesson', '#/example/lesson/brush/1');
    expect(user.app.activities.current.kind).toBe('example');
  }));

test("the user's own cluster comes back, and a drill is no example", () =>
  withUser(options, async (user) => {
    await user.runs('openKubelabTerminal');
    await user.types('kubectl create configmap mine');
    await user.runs('openLesson', '#/example/drill/repair/1');
    expect(user.app.activities.current.kind).toBe('own');
    await user.runs('openLesson', '#/example/lesson/brush/1');
    expect(user.app.activities.current.kind).toBe('example');
    await user.types('kubectl config set-context --current --namespace=kube-system');
    await leaves(user);
    await user.runs('openKubelabTerminal');
    await user.types('kubectl create configmap later');
    await hasConfigMap(user, 'mine');
    await hasConfigMap(user, 'later');
    expect(user.app.activities.waiting).toEqual([]);
  }));

test('Ask a Question finds a lesson that the manual lacks, and starts it', () =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await user.answers('Brush').runs('askQuestion');
    expect(courseOf(user).lesson.page).toMatchObject({ kind: 'running', entry: { id: 'lessons/brush' } });
  }));

test('a hit on Home asks before it replaces an unfinished lesson', () =>
  withUser({ ...options, hasCluster: false }, async (user) => {
    await user.runs('openLesson', '#/lesson/paint');
    await user.types('kubectl create configmap mine');
    await user.runs('openLesson', '#/ask');
    await clicks(user, 'kubelab.home', { type: 'open', route: '#/lesson/brush' });
    expect(courseOf(user).lesson.page).toMatchObject({ entry: { id: 'lessons/paint' } });
    await clicks(user.answers('Open It'), 'kubelab.home', { type: 'open', route: '#/lesson/brush' });
    expect(courseOf(user).lesson.page).toMatchObject({ entry: { id: 'lessons/brush' } });
  }));

test('the search and the answers of an open manual wait for the end of a mock exam', () =>
  withUser(
    { course: { ...smallCourse, 'exam-tasks/paint.yaml': smallTasks.paint }, hasCluster: false, hasSamples: true },
    async (user) => {
      const toManual = () => user.window.panels.find('kubelab.manual')?.received.at(-1);
      const finds = (count: number) =>
        user.does('asks', async () =>
          expect((await courseOf(user).home.search.find('Brush')).hits).toHaveLength(count),
        );
      await user.runs('startExam', 'CKA', 42);
      await user.runs('openManual');
      await expect.poll(toManual).toMatchObject({ type: 'show' });
      await clicks(user, 'kubelab.exam', { type: 'start', exam: 'CKA', seed: 42 });
      expect(toManual()).toEqual({ type: 'exam', isRunning: true });
      await finds(0);
      await user.answers('End Exam').runs('endExam');
      await user.waits(1);
      expect(toManual()).toEqual({ type: 'exam', isRunning: false });
      await finds(1);
    },
  ));
