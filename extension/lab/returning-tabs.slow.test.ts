// Tests that the tabs and terminals about a cluster come back after a reload, although VS Code restores them before the
// cluster runs.
import { expect, test } from 'vitest';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { ToAppPage } from '../../webview/app-page/protocol.ts';
import { deploymentText, serviceText, together } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { appPageType } from '../window/registry.ts';

const WEB = 'object::deployments/default/web';
const PATH = '/apis/apps/v1/namespaces/default/deployments/web';

/** `restore` runs as soon as the extension is active. */
async function reloadsWith<T>(user: User, restore: () => Promise<T>): Promise<T | undefined> {
  await user.closeWindow();
  await user.openWindow();
  expect(user.app.lab.isRunning).toBe(false);
  return user.does('sees a restored tab', restore);
}

test.each([
  ['editObject', 'replicas: 1'],
  ['describe', '1 available'],
])('the tab of %s waits for the cluster', (command, text) =>
  withUser({}, async (user) => {
    await user.has(deploymentText('web', 1));
    await user.runs(command, WEB);
    const { uri } = user.editor.document;
    expect((await reloadsWith(user, () => user.window.documents.open(uri)))?.getText()).toContain(text);
  }),
);

/** Changes the replicas from 1 to 2 in an Edit tab, and reloads without saving. */
async function restoredEdit(user: User) {
  await user.has(deploymentText('web', 1));
  await user.runs('editObject', WEB);
  await user.replaces('replicas: 1', 'replicas: 2');
  const { document } = user.editor;
  await reloadsWith(user, () => user.app.clusterIsBack);
  return user.window.documents.restore(document.uri, document.getText());
}

async function anotherClientPatches(user: User, path: string, body: object): Promise<void> {
  const headers = { 'content-type': 'application/merge-patch+json' };
  await user.does('sees a patch', () => user.app.api.request({ method: 'PATCH', path, headers, body }));
}

async function discards(user: User): Promise<void> {
  user.editor.document.isDirty = false;
  await user.closesTab();
}

async function replicas(user: User): Promise<unknown> {
  return valueAt(await user.get(PATH), ['spec', 'replicas']);
}

test('a restored edit is saved if only the status has changed', () =>
  withUser({}, async (user) => {
    const document = await restoredEdit(user);
    await anotherClientPatches(user, `${PATH}/status`, { status: { collisionCount: 1 } });
    await user.does('saves', () => document.save());
    expect(await replicas(user)).toBe(2);
  }));

test('a restored edit conflicts with the change of another client, and both can be kept', () =>
  withUser({}, async (user) => {
    const document = await restoredEdit(user);
    await anotherClientPatches(user, PATH, { metadata: { labels: { team: 'tea' } } });
    await user.does('saves', () => document.save());
    expect(await replicas(user)).toBe(1);
    await user.clicks('Keep Both Changes');
    expect(await user.get(PATH)).toMatchObject({ metadata: { labels: { team: 'tea' } }, spec: { replicas: 2 } });
  }));

test('an Auto Save that began before the extension had started does not send a restored edit', () =>
  withUser({}, async (user) => {
    const document = await restoredEdit(user);
    const content = new TextEncoder().encode(document.getText());
    const error = await user.does('sees the write', () =>
      user.app.liveFiles.writeFile(document.uri as never, content).catch(String),
    );
    expect([error, await replicas(user)]).toEqual([
      expect.stringContaining('Auto Save does not update the cluster'),
      1,
    ]);
    await user.does('saves', () => document.save());
    expect(await replicas(user)).toBe(2);
  }));

test('Save without Formatting updates the object, although VS Code does not announce it', () =>
  withUser({}, async (user) => {
    await user.has(deploymentText('web', 1));
    await user.runs('editObject', WEB);
    await user.replaces('replicas: 1', 'replicas: 2');
    const { document } = user.editor;
    await user.does('saves', () =>
      user.app.liveFiles.writeFile(document.uri as never, new TextEncoder().encode(document.getText())),
    );
    expect(await replicas(user)).toBe(2);
  }));

test.each([
  ['saved', (user: User) => user.saves()],
  ['discarded', discards],
])('an edited object is stored only until its text is %s', (_, end) =>
  withUser({}, async (user) => {
    const isStored = (): boolean =>
      JSON.stringify(user.app.extension.workspaceState.get('kubelab.seenVersions', [])).includes('nginx');
    await user.has(deploymentText('web', 1));
    await user.runs('editObject', WEB);
    expect(isStored()).toBe(false);
    await user.replaces('replicas: 1', 'replicas: 2');
    expect(isStored()).toBe(true);
    await end(user);
    expect(isStored()).toBe(false);
  }),
);

test('the App tab opens its address again when the cluster is back', () =>
  withUser({}, async (user) => {
    await user.has(together(deploymentText('web', 1), serviceText('web', 'LoadBalancer')));
    await user.runs('openApp', 'object::services/default/web');
    await reloadsWith(user, async () => {
      await user.window.panels.restore(appPageType);
      user.window.panels.find(appPageType)?.fromPage.fire({ type: 'ready' });
      await user.app.clusterIsBack;
    });
    const received = user.window.panels.find(appPageType)?.received as readonly ToAppPage[];
    expect(received.slice(-2)).toMatchObject([
      { type: 'surroundings', surroundings: { cluster: 'running' } },
      { type: 'open', entrance: { object: 'services/default/web' } },
    ]);
  }));

test('a log terminal comes back, unless the user has closed it', () =>
  withUser({}, async (user) => {
    const namesAfterReload = async (): Promise<readonly string[]> => {
      await reloadsWith(user, () => user.app.clusterIsBack);
      return user.window.terminals.open.map(({ name }) => name);
    };
    await user.has(deploymentText('web', 1));
    await user.runs('followLogs', WEB);
    expect(await namesAfterReload()).toEqual(['Logs: web']);
    await user.does('closes it', () => user.terminal.dispose());
    expect(await namesAfterReload()).toEqual([]);
  }));
