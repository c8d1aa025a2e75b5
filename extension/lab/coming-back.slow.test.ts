// Tests switching between the clusters of the user, a lesson, an exam task and a link, and that what is kept stays
// private.
import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import { readLink } from '../../lab-cluster/features/links/link-text.ts';
import { smallTasks } from '../../lab-cluster/testing/exam/small-tasks.ts';
import { linkWith } from '../../lab-cluster/testing/sessions/bad-links.node.ts';
import { configMapText, deploymentText, serviceText, together } from '../test/manifests.ts';
import { smallCourse } from '../test/small-course.ts';
import { presses } from '../test/stand-in/lesson-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const files = { 'own.yaml': configMapText('own') };

/** Each cluster of a test has a ConfigMap that the others lack. */
async function expectCluster(user: User, owner: string, configMap: string): Promise<void> {
  await user.waits(2);
  expect(user.window.dialogs.statusBar).toEqual([expect.stringMatching(new RegExp(owner, 'i'))]);
  expect(valueAt(await user.get(`/api/v1/namespaces/default/configmaps/${configMap}`), ['kind'])).toBe('ConfigMap');
}

async function switches(user: User, owner: string, configMap: string): Promise<void> {
  await user.answers(owner).runs('switchCluster');
  await expectCluster(user, owner, configMap);
}

test('"Back to my files" returns to the user’s cluster and layout, and the lesson waits with its cluster', () =>
  withUser({ files, course: smallCourse }, async (user) => {
    await user.opens('own.yaml');
    await user.runs('applyFile');
    await user.runs('openLesson', 'lessons/paint');
    const view = user.window.panels.find('kubelab.cluster');
    await presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1);
    expect(view?.isDisposed).toBe(false);
    expect(user.app.appliedFiles.sourceOf('configmaps/default/own')).toBeUndefined();
    await user.runs('skipTask');
    await user.types('kubectl create configmap learned');
    await user.closesTab('Kubelab');
    await presses(user, { type: 'leave' });
    await expectCluster(user, 'My cluster', 'own');
    expect(user.window.tabs.all.map(({ label, group }) => `${group.viewColumn} ${label}`)).toEqual([
      '1 own.yaml',
      '2 Cluster view',
    ]);
    expect(user.app.appliedFiles.sourceOf('configmaps/default/own')).toBeDefined();
    await user.reload();
    await switches(user, 'Lesson’s cluster', 'learned');
    await switches(user, 'My cluster', 'own');
    expect(user.window.terminals.open).toEqual([]);
    await user.runs('openLesson', 'lessons/paint');
    await presses(user, { type: 'start', id: 'lessons/paint', task: 1 });
    await expectCluster(user, 'Lesson’s cluster', 'learned');
    expect(user.transcript.match(/status.*Your cluster was kept/g)).toHaveLength(1);
  }));

test.for([true, false])(
  'the Kubelab terminal and the side bar come back after a lesson (with a reload: %s)',
  (reloads) =>
    withUser({ files, course: smallCourse }, async (user) => {
      await user.has(files['own.yaml'], 1);
      await user.runs('openKubelabTerminal');
      user.window.tabs.grid.widthPx = 1018;
      user.window.tabs.panelPx = 300;
      await user.runs('openLesson', 'lessons/brush');
      await presses(user, { type: 'start', id: 'lessons/brush', task: 0 }, 1);
      expect(user.transcript).not.toContain('closeSidebar');
      await user.opens('own.yaml', 1);
      if (reloads) {
        // A real reload does not report that the lesson page closes.
        for (const tab of user.window.tabs.all) if (tab.label === 'Lesson') Object.assign(tab, { onClose: undefined });
        await user.reload((window) => window.tabs.commands['workbench.action.closeSidebar']?.());
      }
      await user.waits(2);
      // VS Code restores this tab by itself.
      await user.runs('openClusterView');
      expect(user.window.terminals.open).toHaveLength(reloads ? 0 : 2);
      await switches(user, 'My cluster', 'own');
      expect(user.window.terminals.open.map(({ name, tab }) => [name, tab])).toEqual([['Kubelab', undefined]]);
      expect(user.transcript).toContain('focusSideBar');
      // In a panel without a terminal, this command starts a real shell.
      expect(user.transcript.includes('focusPanel')).toBe(!reloads);
    }),
);

test('a lesson asks before it replaces a waiting cluster that has objects from the user’s own files', () =>
  withUser({ files, course: smallCourse, hasCluster: false }, async (user) => {
    const starts = async (): Promise<void> => {
      await user.runs('openLesson', 'lessons/paint');
      await presses(user, { type: 'start', id: 'lessons/paint', task: 0 }, 1);
    };
    await starts();
    await user.answers('Apply Here').runs('applyFile', user.uri('own.yaml'));
    await presses(user, { type: 'leave' });
    await starts();
    expect(user.transcript).toContain('Replace the cluster of your last lesson?');
    await switches(user, 'Lesson’s cluster', 'own');
  }));

test('a link and an exam task wait with their work, and the link stays isolated', () =>
  withUser(
    { files, course: { ...smallCourse, 'exam-tasks/paint.yaml': smallTasks.paint }, hasSamples: true },
    async (user) => {
      await user.has(files['own.yaml'], 1);
      await user.answers('Open Link').runs('openLink', linkWith({ options: { workers: 1 }, files }));
      const folder = user.app.activities.linkFolder ?? '';
      await user.types('kubectl create configmap visited');
      await switches(user, 'My cluster', 'own');
      await user.runs('practiseExamTask', 'paint');
      await user.types('kubectl create configmap practised -n default');
      await user.waits(2);
      await switches(user, 'My cluster', 'own');
      await user.reload();
      await switches(user, 'Link’s cluster', 'visited');
      expect([user.app.lab.state?.isIsolated, existsSync(folder)]).toEqual([true, true]);
      await user.runs('leaveLink');
      await expectCluster(user, 'My cluster', 'own');
      expect(existsSync(folder)).toBe(false);
      await switches(user, 'Exam task’s cluster', 'practised');
    },
  ));

test('the computer keeps its files until a reset, names those that are too large, and gives none to a link', () =>
  withUser({ files: { 'own.yaml': `${files['own.yaml']}# private-comment\n` } }, async (user) => {
    await user.runs('applyFile', user.uri('own.yaml'));
    await user.runs('openKubelabTerminal');
    // helm downloads an index again, so the note leaves it out.
    await user.types(
      'folder=$(helm env HELM_REPOSITORY_CACHE); mkdir -p $folder; head -c 6000000 /dev/zero > $folder/a-index.yaml',
    );
    await user.types('echo private-note > ~/note; head -c 5000000 /dev/zero > ~/large; rm /usr/bin/cat /bin/cat');
    await user.waits(2);
    await user.reload();
    await user.types('cat ~/note');
    expect(user.terminal.raw).toMatch(/Too large to keep: "\/root\/large"\..*private-note/s);
    const { fragment } = await user.call('makeLink', { files: {}, commands: [] });
    expect(JSON.stringify(readLink(fragment))).not.toMatch(/private-(?:note|comment)|own\.yaml/);
    await user.runs('reset');
    await user.types('cat ~/note');
    expect(user.terminal.raw).toContain('No such file');
  }));

test('opened Services and forwarded ports keep their local ports', () =>
  withUser({}, async (user) => {
    const ports = '[{ port: 18473, targetPort: 80 }]';
    await user.has(
      together(deploymentText('web', 1), ...['web', 'api'].map((name) => serviceText(name, 'LoadBalancer', ports))),
    );
    await user.waits(1);
    const refOf = (name: string) => ({ plural: 'services', namespace: 'default', name });
    for (const name of ['web', 'api']) await user.runs('openService', refOf(name));
    await user.runs('forwardPort', refOf('web'));
    const addresses = (): readonly string[] => [
      ...['web', 'api'].flatMap((name) => user.app.addresses.of(`default/${name}`)),
      ...user.app.forwards.list.map(({ address }) => address),
    ];
    const before = addresses();
    expect(before).toHaveLength(3);
    await user.reload();
    await user.waits(2);
    expect(addresses()).toEqual(before);
  }));
