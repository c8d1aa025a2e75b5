// Tests that the lesson page, files and the cluster view get columns of their own, and their widths.
import { expect, test } from 'vitest';
import { configMapText } from '../test/manifests.ts';
import { smallCourse } from '../test/small-course.ts';
import { finish } from '../test/stand-in/clock.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { Uri } from '../test/stand-in/values.ts';
import { callFromPage } from '../test/stand-in/cluster-page.ts';

const scenario = scenariosIn(import.meta.dirname);
const options = {
  course: smallCourse,
  hasCluster: false,
  hasSamples: true,
  files: { 'a.yaml': configMapText('a'), 'b.yml': configMapText('b'), 'notes.txt': 'Notes\n' },
};

async function runs(user: User, command: string, ...args: readonly string[]): Promise<void> {
  await user.runs(command, ...args);
  user.seesTabs();
}

async function opens(user: User, name: string, column?: number): Promise<void> {
  await user.opens(name, column);
  user.seesTabs();
}

async function narrowsWindow(user: User, widthPx: number): Promise<void> {
  user.window.tabs.grid.widthPx = widthPx - 348;
  await user.does(`makes the window ${widthPx} pixels wide`, () => callFromPage(user, { type: 'noteWindow', widthPx }));
}

scenario('columns-view-first', 'files and the lesson page never cover the cluster view', options, async (user) => {
  await runs(user, 'openClusterView');
  await runs(user, 'openSample');
  await opens(user, 'notes.txt', 2);
  await runs(user, 'openLesson', 'lessons/paint');
  await opens(user, 'notes.txt', 1);
  await opens(user, 'b.yml', 1);
  await runs(user, 'openSample');
});

scenario(
  'columns-lesson-first',
  'a file gets a column beside the lesson page, and the cluster view the last one',
  options,
  async (user) => {
    await runs(user, 'openLesson', 'lessons/paint');
    await runs(user, 'openSample');
    await runs(user, 'openLesson', 'lessons/paint');
    await runs(user, 'openClusterView');
    await user.closesTab('Untitled-1');
    await opens(user, 'a.yaml', 1);
    await user.closesTab('a.yaml');
    await user.closesTab('Lesson');
    await runs(user, 'openLesson', 'lessons/paint');
  },
);

scenario('columns-file-first', 'the lesson page may cover a file that is no manifest', options, async (user) => {
  await user.opens('notes.txt');
  await runs(user, 'openLesson', 'lessons/paint');
  await opens(user, 'a.yaml');
  await runs(user, 'openSample');
  await user.opens('b.yml', 2);
  await runs(user, 'openClusterView');
});

scenario('columns-narrow', 'in a narrow window, files are tabs beside the lesson page', options, async (user) => {
  await user.opens('a.yaml');
  await runs(user, 'openClusterView');
  await narrowsWindow(user, 1199);
  await runs(user, 'openLesson', 'lessons/paint');
  await runs(user, 'openSample');
  await user.runs('openLesson', 'lessons/paint');
  await runs(user, 'openSample');
  await narrowsWindow(user, 1200);
  await opens(user, 'b.yml', 1);
  await user.closesTab('Cluster view');
  user.window.tabs.grid.widthPx = 840;
  await runs(user, 'openClusterView');
});

scenario('columns-rows', 'editors that the user has arranged in rows keep their sizes', options, async (user) => {
  await user.runs('openLesson', 'lessons/paint');
  await user.does('arranges two rows', () =>
    user.window.commands.executeCommand('vscode.setEditorLayout', { orientation: 1, groups: [{}, {}] }),
  );
  await user.opens('a.yaml', 2);
  await runs(user, 'openClusterView');
});

test.for([
  [930, [426, 504]],
  [1200, [600, 600]],
  [700, [350, 350]],
] as const)('in %i px, a file and a new cluster view get the widths %j', async ([areaPx, widths]) => {
  await withUser(options, async (user) => {
    const { grid } = user.window.tabs;
    grid.widthPx = areaPx;
    await user.opens('a.yaml');
    await user.runs('openClusterView');
    expect(grid.layout.groups.map(({ size }) => size)).toEqual(widths);
  });
});

test('the newest 20 comparisons stay available, and an open one shows its new texts', async () => {
  await withUser({ hasCluster: false }, async ({ app, window }) => {
    const compare = (name: string, after: string): Promise<void> =>
      finish(app.diffs.open({ title: name, name, before: 'old', after }));
    const textOf = (path: string): string =>
      app.diffs.provideTextDocumentContent(Uri.from({ scheme: 'kubelab-diff', path }));
    await compare('first', 'one');
    await compare('second', 'two');
    await compare('first', 'again');
    await compare('first', 'and again');
    expect(window.window.activeTextEditor?.document.getText()).toBe('and again');
    for (let number = 3; number <= 21; number++) await compare(`other ${number}`, 'new');
    const gone = '# This comparison is no longer available. Open it again.\n';
    const paths = [
      '/after apply/first.yaml',
      '/in the cluster/first.yaml',
      '/after apply/second.yaml',
      '/in the cluster/second.yaml',
    ];
    expect(paths.map(textOf)).toEqual(['and again', 'old', gone, gone]);
  });
});
