// Tests the commands for the past of a cluster: look, rewind, fork and restore, bookmarks, the history of objects, and
// session files.
import { expect, test } from 'vitest';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import { configMapText, deploymentText } from '../test/manifests.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const scenario = scenariosIn(import.meta.dirname);
const paint = { plural: 'configmaps', namespace: 'default', name: 'paint' };

async function colour(user: User): Promise<unknown> {
  return valueAt(await user.get('/api/v1/namespaces/default/configmaps/paint'), ['data', 'colour']);
}

/** Writes the ConfigMap in red and then in blue, and returns the revision of the red one. */
async function paintsTwice(user: User): Promise<number> {
  await user.has(configMapText('paint', 'red'), 1);
  const revision = Number(
    valueAt(await user.get('/api/v1/namespaces/default/configmaps/paint'), ['metadata', 'resourceVersion']),
  );
  await user.has(configMapText('paint', 'blue'), 1);
  return revision;
}

scenario('look', 'Look shows a chosen point of the past, and rejects one in the future', {}, async (user) => {
  const revision = await paintsTwice(user);
  await user.runs('pause');
  await user.runs('addBookmark', 'blue');
  await user.runs('lookAt');
  await user.answers('before: ').runs('lookAt');
  await user.answers('blue').runs('lookAt');
  const { timeUs = 0, revision: newest = 0 } = user.app.lab.state ?? {};
  await user.answers('Another instant', 'soon', '1:00', String(timeUs / 1e6)).runs('lookAt');
  await user.answers('Another instant').runs('lookAt');
  await user.answers('A revision', '0', String(newest + 1), ` ${newest} `).runs('lookAt');
  await user.answers('A revision').runs('lookAt');
  for (const point of [{ revision }, { revision: newest + 1 }, { timeUs: 1_500_000 }]) await user.runs('lookAt', point);
  await user.reload();
  await user.runs('lookAt', { timeUs: 2_000_000 });
  await user.runs('stop');
  await user.runs('start');
  await user.answers('Before restart').runs('lookAt');
  await user.runs('lookAt', { timeUs: 2_000_000 });
  await user.dismissesMessages();
  await user.runs('lookAt', { timeUs: 2_000_000 });
  await user.clicks('Continue from There');
});

scenario('travel', 'rewind, fork and restore bring back an earlier state, and Go Back returns', {}, async (user) => {
  const revision = await paintsTwice(user);
  for (const command of ['rewind', 'fork', 'restore']) await user.runs(command);
  expect(await colour(user)).toBe('blue');
  await user.runs('fork', { revision });
  expect(await colour(user)).toBe('red');
  await user.clicks('Go Back');
  await user.dismissesMessages();
  await user.call('resume', null);
  expect(await colour(user)).toBe('blue');
  await user.runs('rewind', { revision });
  expect(await colour(user)).toBe('red');
  await user.runs('restore', { revision: revision - 1 });
  expect(await colour(user)).toBeUndefined();
});

scenario(
  'slow-replay',
  'a slow replay shows its progress, and ends without a message if the user cancels it',
  {},
  async (user) => {
    const revision = await paintsTwice(user);
    await user.runs('addBookmark', 'blue');
    for (const [command, argument] of [
      ['rewind', { revision }],
      ['fork', { revision }],
      ['continueFromBookmark', 'blue'],
    ] as const) {
      const thread = user.thread('The cluster');
      thread.hold();
      await user.begins(command, argument);
      await user.waits(0.4);
      await user.waits(0.2);
      await user.does('cancels', () => {
        user.window.dialogs.cancelProgress();
        thread.tickMs = 10;
        thread.release();
      });
      thread.tickMs = 0;
      expect(await colour(user)).toBe('blue');
    }
  },
);

scenario('bookmarks', 'bookmarks are added, listed, renamed, continued and removed', {}, async (user) => {
  for (const command of ['showBookmarks', 'continueFromBookmark', 'renameBookmark']) await user.runs(command);
  await user.has(configMapText('paint', 'red'), 1);
  await user.runs('addBookmark');
  await user.answers(' ', 'x'.repeat(81), 'x'.repeat(80)).runs('addBookmark');
  await user.showsTree('bookmarks');
  await user.answers('xxx', 'Rename', 'red').runs('showBookmarks');
  await user.runs('renameBookmark', 'red');
  await user.runs('removeBookmark', 'green');
  await user.has(configMapText('paint', 'blue'), 1);
  await user.runs('addBookmark', 'blue');
  await user.runs('showBookmarks');
  await user.answers('Look').runs('showBookmarks', 'red');
  await user.clicksRow('bookmarks', 'blue');
  await user.answers('Continue from Here').runs('showBookmarks', 'red');
  expect(await colour(user)).toBe('red');
  user.seesTree('bookmarks');
  user.sees('tooltip', user.tree('bookmarks').row('blue').item.tooltip);
  await user.answers('Remove').clicksRow('bookmarks', 'blue');
  await user.answers('red').runs('continueFromBookmark');
  for (const { id } of user.app.lab.state?.past?.bookmarks ?? []) await user.runs('removeBookmark', { id });
  user.seesTree('bookmarks');
});

scenario(
  'object-history',
  'the history of an object shows its versions, and writes an earlier one again',
  {},
  async (user) => {
    await user.runs('showDeletedHistory');
    await user.runs('showHistory', paint);
    await paintsTwice(user);
    await user.runs('showHistory', paint);
    await user.answers('changed by you', 'Show the Diff').runs('showHistory', paint);
    user.seesDiff(/^#|colour: |managedFields/);
    await user.answers('created by you', 'Show the Diff').runs('showHistory', paint);
    user.seesDiff(/^#|colour: /);
    await user.answers('changed by you', 'Undo to the Previous Version').runs('showHistory', paint);
    expect(await colour(user)).toBe('red');
    await user.runs('delete', paint);
    await user.runs('showDeletedHistory');
    await user.answers('paint', 'deleted by you', 'Create It Again').runs('showDeletedHistory');
    expect(await colour(user)).toBe('red');
    await user.has(`${configMapText('paint', 'green')}immutable: true\n`, 1);
    await user.answers('created by you', 'Undo to This Version').runs('showHistory', paint);
    for (const action of ['Show the Write', 'Look at the Cluster', 'Continue from Here'])
      await user.answers('changed by you', action).runs('showHistory', paint);
    await user.has(deploymentText('web', 1), 1);
    await user.answers('status changed').runs('showHistory', 'object::deployments/default/web');
  },
);

const exported = `apiVersion: v1
kind: List
items:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: brush, namespace: default }, data: { colour: green } }
`;
const files = {
  'all.yaml': `${exported}  - { apiVersion: v1, kind: Node, metadata: { name: far } }\n`,
  'one.yaml': exported,
  'bad.kubelab': '[',
};

scenario(
  'session-files',
  'a session file brings a cluster back, and an import creates the objects of another',
  { files },
  async (user) => {
    const file = user.uri('session.kubelab');
    for (const command of ['saveSession', 'openSession', 'importObjects']) await user.runs(command);
    await user.has(configMapText('paint', 'red'), 1);
    await user.withoutTime(() => user.answers(file.fsPath).runs('saveSession'));
    await user.dismissesMessages();
    await user.withoutTime(() => user.runs('saveSession', file));
    await user.clicks('Replace Keys');
    await user.answers('Replace Keys').runs('replaceKeys');
    await user.has(configMapText('paint', 'blue'), 1);
    await user.withoutTime(() => user.runs('openSession', user.uri('bad.kubelab')));
    await user.withoutTime(() => user.answers(file.fsPath).runs('openSession'));
    expect(await colour(user)).toBe('red');
    await user.runs('importObjects', user.uri('bad.kubelab'));
    await user.runs('importObjects', user.uri('one.yaml'));
    await user.dismissesMessages();
    await user.answers(user.uri('all.yaml').fsPath).runs('importObjects');
    await user.clicks('Show What Was Left Out or Changed');
    user.window.files.folders = [];
    await user.runs('saveSession');
  },
);

test('the button of an older message does not redo another change', () =>
  withUser({}, async (user) => {
    await paintsTwice(user);
    await user.has(configMapText('brush', 'green'), 1);
    await user.runs('undo');
    await user.runs('undo');
    await user.runs('redo');
    await user.clicks('Redo');
    expect(user.transcript).toContain('Changes come back in order, and the next one is: apply ConfigMap brush.');
    expect(user.transcript).not.toContain('Redone: apply ConfigMap brush');
  }));

test('Undo names the change, offers Redo, and works after a reload', () =>
  withUser({}, async (user) => {
    await user.runs('undo');
    expect(user.transcript).toContain('There is no change to undo.');
    await paintsTwice(user);
    await user.runs('undo');
    expect(user.transcript).toContain('Undone: apply ConfigMap paint. Your files have not changed. [Redo]');
    expect(await colour(user)).toBe('red');
    await user.clicks('Redo');
    expect(await colour(user)).toBe('blue');
    await user.reload();
    await user.runs('undo');
    expect(await colour(user)).toBe('red');
    await user.runs('redo');
    await user.runs('redo');
    expect(user.transcript).toContain('There is nothing to redo.');
    expect(await colour(user)).toBe('blue');
  }));
