// Tests links in VS Code: which files a link takes, and that a stranger's link leaves the user's cluster, files and ports alone.
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { linksWithBadFiles, linkWith } from '../../lab-cluster/testing/sessions/bad-links.node.ts';
import { configMapText } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { Uri } from '../test/stand-in/values.ts';
import { describeLink } from './link-sentences.ts';

const files = { 'paint.yaml': configMapText('paint', 'red') };
const strangers = linkWith({
  options: { workers: 1 },
  files: { 'paint.yaml': configMapText('paint', 'blue') },
  commands: ['kubectl apply -f paint.yaml', 'kubectl create service nodeport web --tcp=80', 'rm -rf ~/* /workspace/*'],
});
const expectColour = async (user: User, colour: string): Promise<void> =>
  expect(await user.get('/api/v1/namespaces/default/configmaps/paint')).toMatchObject({ data: { colour } });

test('a link takes only the files that its commands name, and opens from a file', () => {
  const others = {
    'private.yaml': 'a: 1',
    '.env': 'A=1',
    'prod/kustomization.yaml': 'resources: [../base]',
    'base/a.yaml': '',
    'chart/Chart.yaml': '',
    'chart/templates/a.tpl': '',
  };
  return withUser({ files: { ...files, ...others }, settings: { 'kubelab.pageUrl': 'https://example.com/lab/' } }, async (user) => {
    await user.runs('applyFile', user.uri('paint.yaml'));
    await user.runs('openKubelabTerminal');
    await user.types('ls ./prod/ chart .env . .. ../private.yaml; kubectl create secret generic db');
    await user.waits(1);
    await user.answers('Copy Link').runs('shareLink');
    expect(user.transcript).toContain('Files: base/a.yaml, chart/Chart.yaml, chart/templates/a.tpl, paint.yaml, prod/kustomization.yaml');
    expect(user.transcript).toMatch(/Found: Secret default\/db.*too many: \.env.*clipboard: https:\/\/example.com\/lab\/#link=1\./s);
    await user.writes('a.kubelab-link', /clipboard: (\S+)/.exec(user.transcript)?.[1] ?? '');
    await user.answers('Open Link').runs('openLink', user.uri('a.kubelab-link'));
    expect(user.transcript).toContain('exactly as it was shared');
    await expectColour(user, 'red');
  });
});

test.each([
  ['the present while a replay runs', true, '1 command.'],
  ['the past at which the picture stands, with a warning', false, '0 commands.*The picture shows the past'],
])('a link has %s', (_, isPlaying, expected) =>
  withUser({ files }, async (user) => {
    await user.waits(2);
    const cursor = { at: 'past', timeUs: (user.app.lab.state?.timeUs ?? 0) - 1_000_000 };
    await user.runs('applyFile', user.uri('paint.yaml'));
    const messages = [
      { type: 'ready' },
      { type: 'replay', isPlaying },
      { type: 'call', id: 1, method: 'follow', params: { on: true, cursor } },
    ];
    for (const message of messages) await user.does('looks back', () => user.window.panels.find('kubelab.cluster')?.fromPage.fire(message));
    await user.waits(1);
    await user.answers('Copy Link').runs('shareLink');
    expect(user.transcript).toMatch(new RegExp(expected, 's'));
  }),
);

test('a link gets its own folder and no ports, also after a reload, and the user’s cluster comes back', () =>
  withUser({ files }, async (user) => {
    await user.has(files['paint.yaml'], 1);
    user.window.changeSetting('kubelab.kubectl.serve', true);
    const uri = Uri.file('/open').with({ fragment: strangers });
    await user.answers('Open Link').does('follows a link', () => user.window.uriHandlers.get('kubelab.kubelab')?.handleUri(uri as never));
    const edited = path.join(user.app.keeper.linkFolder ?? '', 'paint.yaml');
    expect(user.editor.document.uri.fsPath).toBe(edited);
    writeFileSync(edited, '# mine');
    await user.answers('Open Link').runs('openLink', strangers);
    await user.reload();
    await user.waits(2);
    await expectColour(user, 'blue');
    await user.runs('openKubelabTerminal');
    await user.types('rm -rf ~/*/*');
    expect(user.app.addresses.ports).toEqual([]);
    expect(user.threads.flatMap(({ methods }) => methods)).not.toContain('serve');
    expect(user.window.dialogs.statusBar.join()).toContain('Leave the link’s cluster');
    user.window.changeSetting('kubelab.kubectl.serve', false);
    await user.runs('leaveLink');
    await expectColour(user, 'red');
    expect([user.read('paint.yaml'), readFileSync(edited, 'utf8')]).toEqual([files['paint.yaml'], '# mine']);
  }));

test('the terminal of a link closes when the user’s own cluster starts', () =>
  withUser({ hasCluster: false }, async (user) => {
    await user.answers('Open Link').runs('openLink', strangers);
    await user.does('stops the cluster', () => user.app.starter.stop());
    await user.runs('start');
    expect(user.app.terminals.workingFolder?.fsPath).toBe(user.uri('').fsPath);
    expect(user.window.dialogs.statusBar.join()).not.toContain('Leave');
  }));

test('a declined link and links with forbidden files leave the cluster running', () =>
  withUser({}, async (user) => {
    const thread = user.thread('The cluster');
    await user.runs('openLink', strangers);
    expect(user.transcript).toContain('Your cluster is saved and stopped');
    for (const [name, fragment, reason] of linksWithBadFiles) {
      await user.runs('openLink', fragment);
      expect(user.transcript.split('\n> ').at(-1), name).toContain(reason);
    }
    expect(thread.hasEnded).toBe(false);
  }));

test.each(['Cancel', 'two minutes'])('the user’s cluster comes back after %s if a link does not end', (end) =>
  withUser({}, async (user) => {
    await user.has(files['paint.yaml'], 1);
    const blocking = user.app.lab.onNewCluster(() => user.thread('The cluster').hold());
    await user.answers('Open Link').begins('openLink', strangers);
    await user.waits(1);
    blocking.dispose();
    await (end === 'Cancel' ? user.does('cancels', () => user.window.dialogs.cancelProgress()) : user.waits(120));
    await user.waits(6);
    await expectColour(user, 'red');
    expect(user.transcript.includes('more than 2 minutes')).toBe(end !== 'Cancel');
  }),
);

test.each([
  [8000, [], false],
  [8001, [expect.stringContaining('a file is safer')], false],
  [500_001, [expect.stringContaining('send it as a file')], true],
])('a link of %i characters gets the right advice', (length, warnings, isTooLong) => {
  const written = { fragment: 'x'.repeat(length), instantUs: 0, secrets: [], isExact: true };
  expect(describeLink(written, { files: [], commands: [], leftOut: [], isPast: false })).toMatchObject({ warnings, isTooLong });
});

test('an overlay of a link uses its own base, and none outside its folder', () =>
  withUser({ files: { ...files, 'kustomization.yaml': 'resources: [paint.yaml]' } }, async (user) => {
    const applies = async (base: string): Promise<void> => {
      const theirs = { 'base/kustomization.yaml': 'resources: [a.yaml]', 'base/a.yaml': configMapText('paint', 'blue') };
      const link = linkWith({ options: { workers: 1 }, files: { 'top/kustomization.yaml': `resources: [${base}]`, ...theirs } });
      await user.answers('Open Link').runs('openLink', link);
      await user.runs('applyFile', user.editor.document.uri);
    };
    await applies('../base');
    await expectColour(user, 'blue');
    await applies(path.relative(path.dirname(user.editor.document.uri.fsPath), user.uri('').fsPath).replaceAll(path.sep, '/'));
    expect(await user.get('/api/v1/namespaces/default/configmaps')).not.toMatchObject({
      items: expect.arrayContaining([expect.objectContaining({ data: { colour: 'red' } })]),
    });
  }));
