// Tests that a window continues with all that an earlier release left in VS Code's storage, and imports the progress
// that it exported.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test, vi } from 'vitest';
import type { ObjectList } from '../../lab-cluster/index.ts';
import { releasesWith, sampleText } from '../../lab-cluster/testing/sessions/earlier-release.node.ts';
import type { FromHome, HomeState } from '../../webview/home/protocol.ts';
import type { RunningPage } from '../../webview/lesson/protocol.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { Uri } from '../test/stand-in/values.ts';

/**
 * The playground has a database, a fault and two bookmarks. The learner has finished some steps and a mock exam, has
 * left a lesson at its third task, and has solved two tasks of a second exam, which is running.
 */
interface EditorStorage {
  /** The folder that held the storage, the workspace and the projects. */
  readonly root: string;
  readonly dateMs: number;
  readonly files: Readonly<Record<string, string>>;
  readonly workspaceState: Readonly<Record<string, unknown>>;
  readonly globalState: Readonly<Record<string, unknown>>;
  /** The UIDs in each collection of the playground. */
  readonly uids: Readonly<Record<string, readonly string[]>>;
}

const options = { hasRealCourse: true, hasCluster: false };
/** The points that the learner saw. */
const RESULTS = [
  ['lesson/build-etcd', 6],
  ['lesson/volumes', 14],
  ['drill/database-restarts', 5],
  ['lesson/cafe-deployment', 2],
  ['task/inspect-with-crictl', 4],
] as const;

const courseOf = (user: User) => user.app.course.load();
const pageOf = (user: User): RunningPage => courseOf(user).lesson.page as RunningPage;

async function updatesFrom(user: User, release: string): Promise<EditorStorage> {
  const sample = JSON.parse(sampleText('editor-storage.json.br', release)) as EditorStorage;
  const moved = (state: object): [string, unknown][] =>
    Object.entries(
      JSON.parse(JSON.stringify(state).replaceAll(sample.root, Uri.file(user.installation.root).path)) as object,
    );
  await user.reload(() => {
    vi.setSystemTime(sample.dateMs + 60_000);
    for (const [name, text] of Object.entries(sample.files)) {
      mkdirSync(path.dirname(user.installation.path(name)), { recursive: true });
      writeFileSync(user.installation.path(name), text);
    }
    for (const [key, value] of moved(sample.workspaceState)) user.workspaceState.set(key, value);
    for (const [key, value] of moved(sample.globalState)) user.globalState.set(key, value);
  });
  await user.waits(5);
  return sample;
}

async function endsExam(user: User): Promise<void> {
  await user.answers('End Exam').runs('endExam');
  await user.waits(5);
}

async function opens(user: User, route: string): Promise<void> {
  await user.does(`opens ${route}`, () => courseOf(user).home.open(`#/${route}`));
  await user.waits(2);
}

async function onHome(user: User, message: FromHome): Promise<HomeState> {
  const panel = user.window.panels.find('kubelab.home');
  await user.does('clicks', () => panel?.fromPage.fire(message));
  await user.waits(1);
  return Object.assign({}, ...(panel?.received ?? [])) as HomeState;
}

async function gradedPoints(user: User, step: string): Promise<number | undefined> {
  await opens(user, `hand-in/${step}`);
  await onHome(user, { type: 'ready' });
  await onHome(user.answers(user.uri('work').fsPath), { type: 'saveHandIn', name: 'Ada' });
  const { teach } = await onHome(user, {
    type: 'teach',
    action: 'add',
    given: { file: step, text: user.read('work') },
  });
  return teach?.rows.at(-1)?.grade?.points;
}

function expectResults(user: User): void {
  const { all } = courseOf(user).progress.attempts;
  const single = all.filter(({ exam }) => exam === undefined).flatMap(({ results }) => results);
  expect(single.map(({ step, points }) => [step, points])).toEqual(RESULTS);
  expect(all.find(({ exam }) => exam?.name === 'CKA')?.exam?.percent).toBe(17);
}

test.each(releasesWith('editor-storage.json.br'))(
  'the exam, the lesson, the project and the playground of %s continue',
  (release) =>
    withUser(options, async (user) => {
      const { uids } = await updatesFrom(user, release);
      expect(await user.get('/api/v1/namespaces/default/configmaps/of-exam')).toMatchObject({ kind: 'ConfigMap' });
      await endsExam(user);
      expectResults(user);
      const examTasks = courseOf(user).progress.attempts.all.at(-1)?.results ?? [];
      expect(examTasks.filter(({ points, maxPoints }) => points === maxPoints)).toHaveLength(2);

      await opens(user, 'lesson/deployments');
      expect(pageOf(user).state.current).toBe(2);
      await presses(user, { type: 'openTerminal' }, 2);
      await presses(user, { type: 'answer', choice: 2 }, 1);
      await user.types('kubectl set image deployment/web nginx=nginx:1.288');
      await user.waits(30);
      expect(pageOf(user).state.current).toBe(3);
      const goals = pageOf(user)
        .state.tasks.slice(0, 3)
        .flatMap((task) => task.goals);
      expect([await gradedPoints(user, 'lesson/deployments'), await gradedPoints(user, 'lesson/volumes')]).toEqual([
        goals.length,
        14,
      ]);

      await opens(user, 'lesson/cafe-deployment');
      expect(pageOf(user).milestone).toMatchObject({ begun: 2, paths: expect.arrayContaining(['k8s/web.yaml']) });

      await opens(user, 'playground');
      for (const [collection, expected] of Object.entries(uids))
        expect(((await user.get(collection)) as ObjectList).items.map(({ metadata }) => metadata.uid)).toEqual(
          expected,
        );
      await user.runs('openKubelabTerminal');
      await user.waits(20);
      const rows = async (): Promise<string> => {
        await user.types(
          `echo "rows: $(kubectl exec db-0 -- psql -U postgres -Atc 'select drink from orders' | tr '\\n' ,)."`,
        );
        await user.waits(5);
        return [...user.transcript.matchAll(/^\s*rows: (.*)\.$/gm)].at(-1)?.[1] ?? '';
      };
      const faults = async () => (await user.call('activeFaults', null)).length;
      expect([await rows(), await faults()]).toEqual(['latte,flat white,', 1]);
      const bookmark = user.app.lab.state?.past?.bookmarks.find(({ name }) => name === 'first order');
      await user.call('goToBookmark', { id: bookmark?.id ?? 0 });
      await user.call('resume', null);
      await user.waits(20);
      expect([await rows(), await faults()]).toEqual(['latte,', 0]);
    }),
);

test.each(releasesWith('exported-progress.json.br'))(
  'the progress that %s exported brings its results and its unfinished lesson',
  (release) =>
    withUser({ ...options, files: { 'in.json': sampleText('exported-progress.json.br', release) } }, async (user) => {
      await user.runs('importProgress', user.uri('in.json'));
      expectResults(user);
      expect(courseOf(user).progress.learner.records).toMatchObject({
        'lessons/volumes': { isFinished: true },
        'lessons/deployments': { isFinished: false, task: 2, doneTasks: [0, 1] },
      });
    }),
);
