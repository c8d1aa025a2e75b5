// Tests objects that are open for editing: saving updates the cluster, the text follows the cluster, and conflicts lose
// nothing.
import { expect, test } from 'vitest';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import { resourceByPlural } from '../kube/resources.ts';
import { configMapText, deploymentText } from '../test/manifests.ts';
import { scenariosIn, withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { FileType, TextDocumentSaveReason, Uri } from '../test/stand-in/values.ts';
import { LiveObject } from './live-object.ts';

const scenario = scenariosIn(import.meta.dirname);
const paint = 'object::configmaps/default/paint';

async function data(user: User): Promise<unknown> {
  return valueAt(await user.get('/api/v1/namespaces/default/configmaps/paint'), ['data']);
}

async function anotherClientSets(user: User, fields: object): Promise<void> {
  const headers = { 'content-type': 'application/merge-patch+json' };
  const request = {
    method: 'PATCH',
    path: '/api/v1/namespaces/default/configmaps/paint',
    headers,
    body: { data: fields },
  } as const;
  await user.does(`sees another client set ${JSON.stringify(fields)}`, () => user.app.api.request(request));
  await user.waits(0.4);
}

scenario('live-edit', 'saving updates the object, and a rejected text stays unsaved', {}, async (user) => {
  await user.runs('editObject', paint);
  await user.runs('editObject', 'object::boats/default/ark');
  await user.has(configMapText('paint'), 0.1);
  await user.runs('editObject', paint);
  await user.saves();
  await user.replaces('colour: red', 'colour: blue');
  await user.does('waits for Auto Save', () =>
    user.window.documents.save(user.editor.document, TextDocumentSaveReason.AfterDelay),
  );
  expect(await data(user)).toEqual({ colour: 'red' });
  await user.saves();
  await user.replaces('colour: blue', 'colour: green');
  await user.saves();
  expect(await data(user)).toEqual({ colour: 'green' });
  await anotherClientSets(user, { size: 'large' });
  user.seesText();
  for (const wrong of ['size: [', 'size: large\n---\nkind: Other\n', 'size: large\nshape: round', 'bad key: large']) {
    await user.replaces('size: large', wrong);
    await user.saves();
    user.seesProblems();
    await user.quietly(() => user.replaces(wrong, 'size: large'));
  }
  await user.closesTab();
  expect(user.app.store.isListed('configmaps')).toBe(false);
  await user.has(deploymentText('web', 1), 0.1);
  await user.runs('editObject', 'object::deployments/default/web');
  await user.waits(1);
  const { version } = user.editor.document;
  await user.waits(4);
  expect(user.editor.document.version, 'a new status does not change the text').toBe(version);
  await user.replaces('matchLabels:\n      app: web', 'matchExpressions: [{ key: app, operator: Exists }]');
  await user.saves();
  user.seesProblems();
  await user.runs('editObject', 'node:node-1');
  await user.saves();

  const files = user.app.liveFiles;
  const folder = Uri.parse('kubelab-live:/in the cluster');
  expect([
    (await files.stat(folder)).type,
    (await files.stat(user.editor.document.uri)).type,
    files.readDirectory(),
  ]).toEqual([FileType.Directory, FileType.File, []]);
  expect(() => files.createDirectory(folder)).toThrow('NoPermissions');
  expect(() => files.delete()).toThrow('Run “Kubelab: Delete”.');
  expect(() => files.rename()).toThrow('An object cannot be renamed.');
});

scenario(
  'live-conflict',
  'after a conflict the user keeps both changes, or overwrites the other one',
  {},
  async (user) => {
    await user.has(configMapText('paint'), 0.1);
    await user.runs('editObject', paint);
    await user.replaces('colour: red', 'colour: blue');
    await anotherClientSets(user, { size: 'large' });
    await user.saves();
    user.seesDiff(/colour: |size/);
    await user.dismissesMessages();
    await user.saves();
    await anotherClientSets(user, { size: 'small' });
    await user.clicks('Keep Both Changes');
    await user.clicks('Keep Both Changes');
    await user.waits(0.4);
    expect(await data(user)).toEqual({ colour: 'blue', size: 'small' });
    user.seesText(/colour: |size/);
    await user.replaces('colour: blue', 'colour: green');
    await anotherClientSets(user, { shape: 'round' });
    await user.saves();
    await user.clicks('Overwrite');
    await user.waits(0.4);
    expect(await data(user)).toEqual({ colour: 'green', size: 'small' });
    const version = /resourceVersion: .*/.exec(user.editor.document.getText())?.[0] ?? '';
    await user.replaces(version, 'resourceVersion: "1"');
    await user.saves();
    await user.clicks('Overwrite');
    await user.runs('delete', paint);
    await user.waits(0.4);
    user.seesText(/colour: |size/);
    await user.saves();
  },
);

test('a saved text is outdated if its object changes back before the editor has read it again', () =>
  withUser({}, async (user) => {
    await user.has(configMapText('paint'), 0.1);
    const resource = resourceByPlural('configmaps') ?? expect.fail('no resource');
    const object = new LiveObject(
      user.app.api,
      resource,
      { plural: 'configmaps', namespace: 'default', name: 'paint' },
      [],
    );
    const red = await user.does('reads', () => object.read());
    await user.does('saves', () => object.save({ ...red, data: { colour: 'blue' } }));
    await anotherClientSets(user, { colour: 'red' });
    expect(await user.does('compares', () => object.isOutdated())).toBe(true);
    await user.does('reads', () => object.read());
    expect(await user.does('compares', () => object.isOutdated())).toBe(false);
  }));
