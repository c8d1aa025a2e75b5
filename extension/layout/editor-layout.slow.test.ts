// Tests the ways between the user's own files, the tour, Home and a lesson.
import { expect, test, vi } from 'vitest';
import type { ToView } from '../../webview/protocol.ts';
import { configMapText } from '../test/manifests.ts';
import { smallCourse } from '../test/small-course.ts';
import { smallProject } from '../test/small-project.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { clusterViewType } from '../window/registry.ts';

const files = { 'a.yaml': configMapText('a'), 'b.yaml': configMapText('b'), 'c.yaml': configMapText('c') };
const options = { files, course: smallCourse, hasSamples: true };

/** The tabs of each column, in their order. The one in front has a star. */
function columns(user: User): readonly string[] {
  const { groups } = user.window.tabs.grid;
  return groups.map(({ tabs, activeTab }) =>
    tabs.map((tab) => `${tab.label}${tab === activeTab ? '*' : ''}`).join(' '),
  );
}

async function opens(user: User, ...groups: readonly (readonly string[])[]): Promise<void> {
  for (const [index, names] of groups.entries())
    for (const name of names)
      await user.does(name, () =>
        user.window.tabs.window.showTextDocument(user.uri(name), { viewColumn: index + 1, preview: false }),
      );
}

async function startsLessonFromHome(user: User): Promise<void> {
  await user.runs('openLesson', '#/');
  await user.runs('openLesson', '#/lesson/paint');
  await user.waits(1);
  expect(columns(user).at(-1)).toBe('Kubelab*');
}

test.each(['the tour', 'a lesson', 'a lesson that follows the tour'])(
  'the user’s tabs, widths and unsaved text return after %s',
  (visit) =>
    withUser(options, async (user) => {
      await opens(user, ['a.yaml'], ['b.yaml', 'c.yaml', 'b.yaml']);
      await user.replaces('name: b', 'name: unsaved');
      await user.runs('openClusterView');
      const before = [columns(user), user.window.tabs.grid.layout];
      if (visit !== 'a lesson') await user.runs('getStarted');
      if (visit === 'the tour') await user.closesTab('Get Started');
      else await startsLessonFromHome(user).then(() => presses(user, { type: 'leave' }));
      await user.waits(2);
      expect([columns(user), user.window.tabs.grid.layout]).toEqual(before);
      expect(user.window.tabs.all.filter(({ isDirty }) => isDirty).map(({ label }) => label)).toEqual(['b.yaml']);
    }),
);

test('a second Get Started has the sample in one column, also after the user has changed it', () =>
  withUser({ hasSamples: true }, async (user) => {
    await user.runs('getStarted');
    await user.does('focuses the sample', () =>
      user.window.tabs.commands['workbench.action.focusSecondEditorGroup']?.(),
    );
    await user.replaces('replicas: 3', 'replicas: 4');
    await user.closesTab('Get Started');
    await user.waits(1);
    expect(columns(user)).toEqual(['first-app.yaml*', 'Cluster view*']);
    await user.runs('getStarted');
    await user.waits(1);
    expect(columns(user)).toEqual(['Get Started*', 'first-app.yaml*', 'Cluster view*']);
  }));

test('on the way into a lesson and back, the cluster view stays open, and never offers to start a cluster', () =>
  withUser(options, async (user) => {
    await opens(user, ['a.yaml']);
    await user.runs('openClusterView');
    const view = user.window.panels.find(clusterViewType);
    await startsLessonFromHome(user);
    await presses(user, { type: 'leave' });
    await user.waits(2);
    let isExpected = false;
    const whenStopped = ((view?.received ?? []) as ToView[]).flatMap((message) => {
      if (message.type === 'editorState') isExpected = message.patch.isClusterExpected ?? isExpected;
      return message.type === 'state' && message.state === null ? [isExpected] : [];
    });
    expect([view?.isDisposed, new Set(whenStopped), isExpected]).toEqual([false, new Set([true]), false]);
  }));

const projectOptions = { files, course: { ...smallCourse, ...smallProject }, hasCluster: false };
const terminalPx = (user: User): number | undefined => user.window.tabs.grid.layout.groups.at(-1)?.groups?.at(-1)?.size;

async function startsMilestone(user: User, widthPx: number): Promise<void> {
  user.window.tabs.grid.widthPx = widthPx;
  await opens(user, ['a.yaml']);
  await user.runs('openLesson', '#/lesson/reach');
  await user.waits(1);
}

test('in a narrow window, a milestone’s files open beside its cluster view, and leaving ends that', () =>
  withUser(projectOptions, async (user) => {
    await startsMilestone(user, 900);
    await presses(user, { type: 'openFile', file: 'site.yaml' }, 1);
    expect(columns(user).slice(1)).toEqual(['Cluster view service.yaml site.yaml*', 'Kubelab*']);
    await presses(user, { type: 'leave' });
    await user.waits(2);
    await user.runs('openClusterView');
    expect(columns(user)).toEqual(['a.yaml*', 'Cluster view*']);
  }));

test('a learner who types while a narrow milestone opens keeps the keyboard, and the shared group is still unlocked', () =>
  withUser(projectOptions, async (user) => {
    const { terminals, screen } = user.window;
    vi.spyOn(user.app.terminals, 'isUsed').mockImplementation(() => terminals.open.length > 0);
    const shown = vi.spyOn(screen, 'show');
    await startsMilestone(user, 900);
    const actions = shown.mock.calls.flatMap(([line]) => /workbench\.action\.(\w+)/.exec(line)?.[1] ?? []);
    expect(actions.slice(-3)).toEqual(['focusSecondEditorGroup', 'unlockEditorGroup', 'focusLastEditorGroup']);
  }));

test('a milestone’s terminal is folded until it runs a command', () =>
  withUser(projectOptions, async (user) => {
    await startsMilestone(user, 1500);
    expect(terminalPx(user)).toBe(74);
    await presses(user, { type: 'run', script: 'kubectl get pods' }, 1);
    expect(terminalPx(user)).toBeGreaterThan(200);
  }));

test.each([
  ['takes the whole editor area', 'focusFirstEditorGroup', 3],
  ['stays in its column while the learner is in the editor', 'focusSecondEditorGroup', undefined],
])('the film of a check %s', (_, focus, maximised) =>
  withUser(projectOptions, async (user) => {
    const { tabs } = user.window;
    await startsMilestone(user, 1500);
    await user.does('clicks', () => tabs.commands[`workbench.action.${focus}`]?.());
    await presses(user, { type: 'milestone', act: 'check' }, 1);
    expect([user.app.clusterView.films.isShown, tabs.grid.maximised?.viewColumn]).toEqual([true, maximised]);
    await user.does('leaves the film', () => user.app.clusterView.films.take({ do: 'leave' }));
    await user.waits(1);
    expect(tabs.grid.maximised).toBeUndefined();
  }),
);

test('the side bar closes for the café’s first screen, and returns when Home closes', () =>
  withUser(options, async (user) => {
    const { grid } = user.window.tabs;
    grid.widthPx = 1000;
    await user.runs('openLesson', '#/');
    await user.waits(1);
    expect(grid.widthPx).toBe(1000);
    await user.runs('openLesson', '#/paths/project');
    await user.waits(1);
    expect(grid.widthPx).toBe(1300);
    await user.closesTab('Learn Kubernetes');
    await user.waits(1);
    expect(grid.widthPx).toBe(1000);
  }));
