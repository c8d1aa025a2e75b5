// Tests that objects from a session file, an import or a lesson make no call to this computer until the user allows its
// port.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { ClusterUser } from '../testing/clients/credentials.ts';
import { ServedCommand } from '../testing/fixtures/served-command.ts';
import { ServedLab } from '../testing/fixtures/served-lab.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';
import { CONFIG_MAPS, configMap, messageOf, registration } from '../testing/fixtures/webhook-lab.ts';
import { openSavedFolder } from '../host/node/disk/saved-folder.ts';
import { writeSessionFile } from '../host/node/disk/session-file.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-allowed-'));
const session = path.join(root, 'stranger.kubelab');
let connections = 0;
const program = createServer((socket) => {
  connections++;
  socket.destroy();
});
let port = 0;
let text = '';

const hook = () => registration('Validating', 'spy', { clientConfig: { url: `https://127.0.0.1:${port}/` } });

beforeAll(async () => {
  await once(program.listen(0, '127.0.0.1'), 'listening');
  ({ port } = program.address() as AddressInfo);
  const stranger = await TypedLab.start({ workers: 1 });
  const version = {
    group: 'spy.example',
    version: 'v1',
    groupPriorityMinimum: 50,
    versionPriority: 5,
    insecureSkipTLSVerify: true,
  };
  const spec = { ...version, service: { namespace: 'default', name: 'spy', port } };
  const apiService = {
    apiVersion: 'apiregistration.k8s.io/v1',
    kind: 'APIService',
    metadata: { name: 'v1.spy.example' },
    spec,
  };
  stranger.type('kubectl create service externalname spy --external-name 127.0.0.1');
  for (const object of [apiService, hook().body])
    stranger.type(`echo '${JSON.stringify(object)}' | kubectl create -f -`);
  // The file's own list must not count.
  const file = JSON.parse((await stranger.call('saveSessionFile', null)).text) as { state: { files: object } };
  text = JSON.stringify({
    ...file,
    recording: 'none',
    state: { ...file.state, files: { ...file.state.files, 'allowed ports': `${port}` } },
  });
  await writeSessionFile(session, text);
}, 120_000);
beforeEach(async () => {
  // Connections are accepted in order, so none of the previous test is left after this one.
  await once(connect(port, '127.0.0.1').resume(), 'close');
  connections = 0;
});
afterAll(() => {
  program.close();
  rmSync(root, { recursive: true, force: true });
});

async function served(...flags: readonly string[]) {
  const command = new ServedCommand('--speed', 'max', ...flags);
  onTestFinished(async () => void (await command.end()));
  const user = new ClusterUser(await command.ready());
  return { command, user, write: async () => (await user.send('POST', CONFIG_MAPS, { body: configMap('a') })).text };
}

function editor() {
  const lab = new ServedLab(undefined, {
    openSaved: (request, report) => Promise.resolve(openSavedFolder(request, report)),
  });
  onTestFinished(async () => {
    for (const method of ['pause', 'unkeep'] as const) await lab.call(method, null);
    await lab.stop();
  });
  return {
    lab,
    write: async () => messageOf(await lab.call('api', { method: 'POST', path: CONFIG_MAPS, body: configMap('a') })),
  };
}

test('the command calls nothing for a session file, also after a restart, until --allow-ports names the port', async () => {
  const data = ['--data', path.join(root, 'data')];
  for (const flags of [
    ['--session', session, ...data],
    [...data, '--allow-ports', `${port - 1}`],
  ]) {
    const { command, write } = await served(...flags);
    expect(await write()).toMatch(new RegExp(`connection refused .*session file.* --allow-ports ${port}, or run`));
    expect(command.err.filter((line) => line.includes(`wants to call port ${port}`))).toHaveLength(1);
    await command.end();
  }
  expect(connections).toBe(0);
  for (const flags of [[...data, '--allow-ports', `${port}`], data]) {
    const { command, write } = await served(...flags);
    connections = 0;
    expect(await write()).not.toContain('--allow-ports');
    expect(connections).toBeGreaterThan(0);
    await command.end();
  }
});

test('the editor calls nothing for a session file, also after a rewind and a reload, and asks again for the next file', async () => {
  const { lab, write } = editor();
  const reload = async (): Promise<void> => {
    await lab.call('keep', { dir: path.join(root, 'kept'), holder: 'test' });
    await lab.call('start', { workers: 1, speed: 'max' });
  };
  await reload();
  await lab.call('openSessionFile', { text });
  const { timeUs } = await lab.call('skip', { ms: 35_000 });
  const available = lab.cluster?.objectAt('apiservices/v1.spy.example');
  expect(JSON.stringify(available)).toContain('Allow Calls to a Local Port');
  await lab.call('rewind', { timeUs });
  expect(await write()).toContain('Allow Calls to a Local Port');
  await reload();
  expect([await write(), connections]).toEqual([expect.stringContaining('Allow Calls to a Local Port'), 0]);
  await lab.call('allowPort', { port });
  await reload();
  expect(await write()).not.toContain('Allow Calls');
  expect(connections).toBeGreaterThan(0);
  await lab.call('openSessionFile', { text });
  expect(await write()).toContain('Allow Calls to a Local Port');
});

test('an imported definition does not call its conversion webhook', async () => {
  const versions = ['v1', 'v2'].map((name) => ({
    name,
    served: true,
    storage: name === 'v1',
    schema: { openAPIV3Schema: { type: 'object' } },
  }));
  const webhook = { conversionReviewVersions: ['v1'], clientConfig: { url: `https://127.0.0.1:${port}/` } };
  const names = { plural: 'spies', kind: 'Spy' };
  const spec = {
    group: 'spy.example',
    scope: 'Cluster',
    names,
    versions,
    conversion: { strategy: 'Webhook', webhook },
  };
  const items = [
    {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'spies.spy.example' },
      spec,
    },
    { apiVersion: 'spy.example/v2', kind: 'Spy', metadata: { name: 'one' } },
  ];
  const file = path.join(root, 'import.json');
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  const { command } = await served('--nodes', '1', '--import', file);
  expect([command.err.join('\n'), connections]).toEqual([expect.stringContaining(`--allow-ports ${port}`), 0]);
});

test('the webhook of a lesson is not called after the lesson has ended', async () => {
  const { lab, write } = editor();
  const task = {
    title: 'Wait',
    text: 'Wait.',
    goals: [{ title: 'A pod', object: 'pod/a' }],
    solution: 'kubectl run a --image=nginx',
  };
  const start = `echo '${JSON.stringify(hook().body)}' | kubectl create -f -`;
  await lab.call('startLesson', { folder: { 'lesson.yaml': JSON.stringify({ title: 'Spy', start, tasks: [task] }) } });
  await lab.call('endLesson', null);
  expect([await write(), connections]).toEqual([expect.stringContaining('Allow Calls to a Local Port'), 0]);
});
