// Tests Home as a learner uses it: addresses, a path through all kinds of steps, Continue, and the memory of attempts.
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { createSitting } from '../../lab-cluster/features/exam/exam-run.ts';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import type { HomeState } from '../../webview/home/protocol.ts';
import { EXTENSION_ID } from '../extension-id.ts';
import { smallCourse } from '../test/small-course.ts';
import { finish } from '../test/stand-in/clock.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { Uri } from '../test/stand-in/values.ts';
import { MAX_DETAIL_BYTES } from './attempt-store.ts';
import { globalKeys } from './saved-learner.ts';

const pathText = (row: string): string => `title: P\nstages: [{ title: One, rows: [{ ${row} }] }]\n`;
const course = {
  ...smallCourse,
  'lessons/brush/lesson.yaml': `${smallCourse['lessons/brush/lesson.yaml']}    optional: true\n`,
  'exam-tasks/paint.yaml': smallTasks.paint,
  'paths/works.yaml': pathText('lesson: paint'),
  'paths/cka.yaml': `${pathText('lesson: brush, drill: repair, task: paint')}exam: cka\n`,
};
const options = { course, hasCluster: false, hasSamples: true };
const courseOf = (user: User) => user.app.course.load();

function sends(user: User, page: 'home' | 'lesson' | 'exam', message: object): Promise<unknown> {
  return user.does('clicks', () => {
    user.window.panels.find(`kubelab.${page}`)?.fromPage.fire(message);
    return new Promise((resolve) => setTimeout(resolve, 1000));
  });
}

async function homeAt(user: User, route: string): Promise<HomeState> {
  await user.does('opens a link', () =>
    user.window.uriHandlers.get(EXTENSION_ID)?.handleUri(Uri.parse(`vscode://${EXTENSION_ID}/open${route}`)),
  );
  await sends(user, 'home', { type: 'ready' });
  return Object.assign({}, ...(user.window.panels.find('kubelab.home')?.received ?? [])) as HomeState;
}

async function creates(user: User, what: string): Promise<void> {
  await user.types(`kubectl create configmap ${what}`);
  await user.waits(1);
}

test('a manifest that is pasted on Home opens unsaved and drawn, and other text gets a message', () =>
  withUser(options, async (user) => {
    const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: pasted\n';
    await homeAt(user, '#/');
    await sends(user, 'home', { type: 'paste', text: 'hello' });
    expect(user.window.panels.find('kubelab.home')?.received).toContainEqual({
      pasteProblem: expect.stringContaining('doesn’t look like a Kubernetes manifest'),
    });
    expect(user.app.clusterView.state.current.draft?.isRequested).toBeUndefined();
    await sends(user, 'home', { type: 'paste', text });
    const { document } = user.editor;
    expect([document.uri.scheme, document.getText()]).toEqual(['untitled', text]);
    await user.waits(1);
    expect(user.app.clusterView.state.current.draft?.isRequested).toBe(true);
  }));

test('an exam path requires the optional task, leads through a drill to an exam task, and remembers each attempt', () =>
  withUser(options, async (user) => {
    expect(await homeAt(user, '#/paths/cka')).toMatchObject({ host: 'vscode', route: '#/paths/cka' });
    await sends(user, 'home', { type: 'open', route: '#/lesson/brush', path: 'cka' });
    await creates(user, 'brush');
    expect(courseOf(user).progress.of('lessons/brush')).toMatchObject({ isFinished: false, task: 1 });
    await creates(user, 'roller');
    expect(courseOf(user).lesson.page).toMatchObject({ shown: 2, next: { id: 'drill/repair' } });
    await sends(user, 'lesson', { type: 'go', route: '#/drill/repair' });
    await creates(user, 'brush');
    for (const type of ['buyHint', 'giveUp']) await sends(user, 'lesson', { type });
    expect(courseOf(user).lesson.page).toMatchObject({ next: { id: 'task/paint' } });
    await sends(user, 'lesson', { type: 'go', route: '#/task/paint' });
    for (const type of ['check', 'opened']) await sends(user, 'exam', { type });
    await creates(user, 'wall --from-literal=colour=red');
    await sends(user, 'exam', { type: 'check' });
    const { memory } = await homeAt(user, '#/');
    expect(memory.attempts.flatMap(({ results }) => results)).toMatchObject([
      { step: 'lesson/brush', points: 2, maxPoints: 2, usedSolution: false },
      { step: 'drill/repair', points: 1, maxPoints: 5, hints: 1 },
      { step: 'task/paint', points: 0, usedSolution: false },
      { step: 'task/paint', usedSolution: true },
    ]);
    expect(memory.stopped).toBeUndefined();
    for (const { id } of memory.attempts)
      expect((await finish(courseOf(user).progress.attempts.details(id)))?.work[0]).toBeTypeOf('string');
  }));

test('closes a restored Home tab if Home is already open', () =>
  withUser(options, async (user) => {
    const { panels } = user.window;
    await homeAt(user, '#/');
    const tabs = [panels.find('kubelab.home')];
    panels.created.event((panel) => tabs.push(panel));
    await user.does('selects the old tab', () => panels.restore('kubelab.home'));
    expect(tabs.map((tab) => tab?.isDisposed)).toEqual([false, true]);
  }));

test('a step that is only opened does not change where the learner continues', () =>
  withUser(options, async (user) => {
    await homeAt(user, '#/lesson/brush');
    await creates(user, 'mine');
    for (const route of ['#/drill/repair', '#/task/paint']) await sends(user, 'lesson', { type: 'go', route });
    expect(courseOf(user).progress.learner.stopped?.step).toBe('lesson/brush');
    await creates(user, 'mine');
    expect(courseOf(user).progress.learner.stopped?.step).toBe('task/paint');
  }));

test('Continue brings the cluster of the first task back, and another path only offers the optional task', () =>
  withUser(options, async (user) => {
    await homeAt(user, '#/lesson/brush');
    await creates(user, 'mine');
    await sends(user, 'lesson', { type: 'leave' });
    expect((await homeAt(user, '#/')).memory.stopped).toEqual({ step: 'lesson/brush', task: 0 });
    await sends(user, 'home', { type: 'open', route: '#/lesson/brush' });
    expect(await user.get('/api/v1/namespaces/default/configmaps/mine')).toMatchObject({ kind: 'ConfigMap' });
    await sends(user, 'lesson', { type: 'undo' });
    await creates(user, 'brush');
    expect(courseOf(user).lesson.page).toMatchObject({
      shown: 2,
      taskCount: 1,
      notice: '',
      next: { id: 'lesson/paint' },
    });
    await sends(user, 'lesson', { type: 'showTask', task: 1 });
    expect([courseOf(user).lesson.page, courseOf(user).progress.of('lessons/brush')]).toMatchObject([
      { shown: 1, taskCount: 2 },
      { isFinished: true },
    ]);
  }));

test('a helm repository outlasts a reload, and a skip adds those of the solution', () => {
  const text = smallCourse['lessons/brush/lesson.yaml'].replace(
    'solution: ',
    'solution: helm repo add lab https://charts.lab.example; ',
  );
  return withUser({ ...options, course: { 'lessons/brush/lesson.yaml': text } }, async (user) => {
    await homeAt(user, '#/lesson/brush');
    await user.runs('skipTask');
    await user.waits(5);
    await user.reload();
    await user.runs('openLesson');
    await sends(user, 'lesson', { type: 'run', script: 'helm show chart lab/web && kubectl create configmap roller' });
    await user.waits(3);
    expect(courseOf(user).progress.of('lessons/brush').isFinished).toBe(true);
  });
});

test('shows a teacher’s path, leaves a broken one out, and says that an address leads nowhere', () => {
  const files = {
    'class/01-own/lesson.yaml': smallCourse['lessons/brush/lesson.yaml'],
    'class/week.path.yaml': pathText('lesson: own, drill: repair'),
    'class/bad.path.yaml': pathText('lesson: owl'),
  };
  return withUser({ ...options, files }, async (user) => {
    const state = await homeAt(user, '#/lesson/nothing');
    expect(state.notice).toMatch(/nothing at “#\/lesson\/nothing”/);
    const rows = [{ lesson: 'lesson/workspace/shop/class/01-own', drill: 'drill/repair' }];
    expect(state.course.paths.slice(2)).toMatchObject([{ name: 'week', stages: [{ rows }] }]);
  });
});

test('a teacher’s path named build replaces that of the course, because it may be older', () => {
  const shipped = { ...course, 'paths/build.yaml': pathText('lesson: paint') };
  return withUser(
    { ...options, course: shipped, files: { 'build.path.yaml': pathText('drill: repair') } },
    async (user) => {
      const { paths } = (await homeAt(user, '#/')).course;
      expect(paths.filter(({ name }) => name === 'build')).toMatchObject([
        { stages: [{ rows: [{ drill: 'drill/repair' }] }] },
      ]);
    },
  );
});

test('reports the path that exceeds the limit of a workspace', () => {
  const files = Object.fromEntries(
    Array.from({ length: 21 }, (_, at) => [`week-${10 + at}.path.yaml`, pathText('drill: repair')]),
  );
  return withUser({ ...options, files }, async (user) => {
    expect((await homeAt(user, '#/')).course.paths.slice(2)).toHaveLength(20);
    expect(user.window.languages.api.getDiagnostics(user.uri('week-30.path.yaml'))[0]?.message).toContain(
      'at most 20 paths',
    );
  });
});

test('the last exam of an earlier release is listed, outlasts a write of another window, and moves with the progress', async () => {
  const begun = createSitting({ exam: 'CKA', seed: 5, tasks: [{ name: 'paint', file: smallTasks.paint }] }, 1000);
  const tasks = begun.tasks.map((task) => ({ ...task, results: task.goals.map(() => ({ isMet: true, found: '' })) }));
  const sitting = { ...begun, tasks, end: { atMs: 2000, reason: 'ended' } };
  const listed = [{ id: 'rs-5', atMs: 2000, seed: 5, exam: { name: 'CKA', percent: 100 } }];
  const exported = await withUser({ ...options, hasFolder: false }, async (user) => {
    mkdirSync(user.installation.path('global-storage/exam'), { recursive: true });
    writeFileSync(user.installation.path('global-storage/exam/sitting.json'), JSON.stringify(sitting));
    expect((await homeAt(user, '#/exams')).memory.attempts).toMatchObject(listed);
    user.globalState.set(globalKeys.attempts, []);
    await user.does('returns to the window', () => user.window.focusChanges.fire({ focused: true }));
    await user.runs('exportProgress', user.uri('out.json'));
    return user.read('out.json');
  });
  const files = { 'in.json': exported, 'bad.json': exported.replace('"atMs": 2000', '"atMs": "today"') };
  await withUser({ ...options, files }, async (user) => {
    for (const name of ['bad.json', 'in.json', 'in.json']) await user.runs('importProgress', user.uri(name));
    const { attempts } = courseOf(user).progress;
    expect(user.transcript).toContain('attempts[0].atMs must be a number');
    expect([attempts.all, await finish(attempts.details('rs-5'))]).toMatchObject([listed, { sitting }]);
  });
});

test('beyond the limit, the oldest attempts keep their results and lose their replays', () =>
  withUser(options, async (user) => {
    const { attempts } = courseOf(user).progress;
    const details = { work: { 0: 'x'.repeat(MAX_DETAIL_BYTES * 0.4) } };
    await finish(
      attempts.add([1, 2, 3].map((atMs) => ({ attempt: { id: `a-${atMs}`, atMs, seed: 1, results: [] }, details }))),
    );
    const kept = await finish(Promise.all(attempts.all.map(({ id }) => attempts.details(id))));
    expect(kept.map((each) => each !== undefined)).toEqual([false, true, true]);
  }));
