// Opens what release 0.1.0 has saved: a data directory, the editor's folders and a session file. Its build wrote the
// samples, with one change: the certificates of its HTTPS server are valid for 100 years, because OpenSSL reads the
// real clock. For all other dates, the tests set the clock back. Later samples run Kubernetes 1.37, so their state
// files have format 3. They hold no credentials of the server.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, afterEach, expect, onTestFinished, test, vi } from 'vitest';
import type { ObjectList } from '../index.ts';
import { ACCEPTED, ClusterUser, type Credentials, REJECTED } from '../testing/clients/credentials.ts';
import { ServedCommand } from '../testing/fixtures/served-command.ts';
import { ServedLab } from '../testing/fixtures/served-lab.ts';
import { releasesWith, samplePath, sampleText } from '../testing/sessions/earlier-release.node.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';
import { GUESSABLE_AUTHORITY } from '../base/x509/front-proxy.ts';
import { openSavedFolder } from '../host/node/disk/saved-folder.ts';

interface Sample extends Credentials {
  readonly dateMs: number;
  readonly files: Readonly<Record<string, string>>;
  /** The UIDs in each collection. */
  readonly uids: Readonly<Record<string, readonly string[]>>;
  /** What the release printed for some commands. */
  readonly printed: Readonly<Record<string, string>>;
  /** The files of a lesson. */
  readonly folder: Readonly<Record<string, string>>;
}

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-earlier-'));
const PODS = '/api/v1/namespaces/default/pods';
const soon = { timeout: 60_000 };

afterEach(() => void vi.restoreAllMocks());
afterAll(() => rmSync(root, { recursive: true, force: true }));

/** Also sets the clock to a minute after the sample was made. */
function unpack(name: string, release = '0.1.0'): Sample & { readonly dir: string } {
  const sample = JSON.parse(sampleText(`${name}.json.gz`, release)) as Sample;
  const dir = mkdtempSync(path.join(root, name));
  for (const [file, text] of Object.entries(sample.files)) {
    mkdirSync(path.dirname(path.join(dir, file)), { recursive: true });
    writeFileSync(path.join(dir, file), text, { mode: 0o600 });
  }
  const startMs = performance.now();
  vi.spyOn(Date, 'now').mockImplementation(() => Math.round(sample.dateMs + 60_000 + performance.now() - startMs));
  return { ...sample, dir };
}

async function expectWhole(user: ClusterUser, { uids }: Sample, version = 'v1.34.9'): Promise<void> {
  expect(await user.call('GET', '/version')).toMatchObject({ gitVersion: expect.stringContaining(version) });
  for (const [collection, expected] of Object.entries(uids)) {
    const { items } = await user.call<ObjectList>('GET', collection);
    expect(items.map(({ metadata }) => metadata.uid)).toEqual(expected);
  }
  expect(await user.call('GET', '/api/v1/namespaces/default/configmaps/greeting')).toMatchObject({
    data: { text: 'grüß dich' },
  });
}

async function expectRollout(user: ClusterUser): Promise<void> {
  const web = '/apis/apps/v1/namespaces/default/deployments/web';
  await user.call('PUT', `${web}/scale`, { metadata: { name: 'web' }, spec: { replicas: 2 } });
  await expect.poll(() => user.call('GET', web), soon).toMatchObject({ status: { readyReplicas: 2 } });
}

async function served(flags: readonly string[], kubeconfig?: string) {
  const command = new ServedCommand('--speed', 'max', ...flags);
  onTestFinished(async () => void (await command.end()));
  return { command, user: new ClusterUser(await command.ready(), kubeconfig) };
}

function editor(): ServedLab {
  const lab = new ServedLab(undefined, {
    openSaved: (request, report) => Promise.resolve(openSavedFolder(request, report)),
  });
  onTestFinished(async () => {
    for (const method of ['unserve', 'pause', 'unkeep'] as const) await lab.call(method, null);
    await lab.stop();
  });
  return lab;
}

test('a data directory keeps its objects and credentials, and warns until --new-keys replaces the keys', async () => {
  const sample = unpack('data-directory');
  const start = (...flags: readonly string[]) => served(['--data', sample.dir, ...flags], sample.files['kubeconfig']);
  for (let starts = 0; starts < 2; starts++) {
    const { command, user } = await start();
    await expectWhole(user, sample);
    expect(await user.usersOf(sample)).toEqual(ACCEPTED);
    expect(command.err).toEqual([
      expect.stringMatching(/^warning: the keys of this saved cluster can be guessed.* --new-keys /),
    ]);
    await command.end();
  }
  const replaced = await start('--new-keys');
  await expectWhole(replaced.user, sample);
  const issued = await replaced.user.issue();
  await replaced.command.end();
  const { command, user } = await start();
  expect([await user.usersOf(sample), await user.usersOf(issued)]).toEqual([REJECTED, ACCEPTED]);
  expect(await user.frontProxyAuthorities()).not.toContain(GUESSABLE_AUTHORITY);
  await expectRollout(user);
  expect([replaced.command.err, command.err]).toEqual([[], []]);
});

test("the editor's cluster keeps its objects, credentials and bookmark, and works with new keys", async () => {
  const sample = unpack('editor');
  const lab = editor();
  const keep = { dir: path.join(sample.dir, 'cluster'), holder: 'window' };
  expect(await lab.call('keep', keep)).toEqual({ outcome: 'kept', options: expect.objectContaining({ workers: 1 }) });
  const { keyRisk, past } = await lab.call('start', { kubernetes: 'latest', timeOfDay: true, speed: 'max' });
  const user = new ClusterUser(
    await lab.call('serve', { dir: path.join(sample.dir, 'serve') }),
    sample.files['serve/kubeconfig'],
  );
  await expectWhole(user, sample);
  expect([keyRisk, await user.usersOf(sample)]).toEqual(['guessable', ACCEPTED]);

  await lab.call('replaceKeys', null);
  await lab.call('keep', keep);
  expect(await lab.call('start', { timeOfDay: true, speed: 'max' })).not.toHaveProperty('keyRisk');
  await expectWhole(user, sample);
  expect([await user.usersOf(sample), await user.usersOf(await user.issue())]).toEqual([REJECTED, ACCEPTED]);
  await expectRollout(user);

  const { note } = await lab.call('goToBookmark', {
    id: past?.bookmarks.find(({ name }) => name === 'with credentials')?.id ?? 0,
  });
  expect(note).toMatch(/You get its stored state\. .* Also missing: any files in emptyDir volumes[^;]*$/);
  await expectWhole(user, sample);
  expect([lab.cluster?.keyRisk, await user.usersOf(sample)]).toEqual(['guessable', ACCEPTED]);
});

test('a data directory of the preset kubeadm keeps its objects, and works', async () => {
  const sample = unpack('kubeadm-directory');
  // This sample has only the state file, so the server makes its certificates at the real date.
  vi.restoreAllMocks();
  const { user } = await served(['--data', sample.dir]);
  await expectWhole(user, sample);
  await expectRollout(user);
});

test.each(releasesWith('data-directory.json.gz').filter((release) => release !== '0.1.0'))(
  'a data directory of %s keeps its objects and its version of Kubernetes, and works',
  async (release) => {
    const sample = unpack('data-directory', release);
    vi.restoreAllMocks();
    const { user } = await served(['--data', sample.dir]);
    await expectWhole(user, sample, 'v1.37.');
    await expectRollout(user);
  },
);

test('a data directory of 0.39.0 keeps the rows of its database and the files on its volume', async () => {
  const { dir, printed } = unpack('data-directory', '0.39.0');
  const lab = new TypedLab({ openSaved: (request, report) => Promise.resolve(openSavedFolder(request, report)) });
  await lab.call('keep', { dir, holder: 'window' });
  onTestFinished(async () => void (await lab.call('unkeep', null)));
  await lab.call('start', { paused: true });
  lab.wait(30);
  expect(Object.keys(printed).map((command) => lab.type(command))).toEqual(Object.values(printed));
});

test("the editor's cluster of 0.9.0 keeps its fault, and its bookmark has none", async () => {
  const { dir, uids } = unpack('editor', '0.9.0');
  const lab = editor();
  const stateOf = async () => {
    const pods = (await lab.call('api', { method: 'GET', path: PODS })).body as ObjectList;
    return [pods.items.map(({ metadata }) => metadata.uid), lab.cluster?.faults.active.map(({ kind }) => kind.name)];
  };
  await lab.call('keep', { dir: path.join(dir, 'cluster'), holder: 'window' });
  const { past } = await lab.call('start', { timeOfDay: true });
  await lab.call('resume', null);
  expect(await stateOf()).toEqual([uids[PODS], ['stop-dns']]);
  await lab.call('goToBookmark', { id: past?.bookmarks.find(({ name }) => name === 'before the fault')?.id ?? 0 });
  expect(await stateOf()).toEqual([uids[PODS], []]);
});

test("a session of the preset kubeadm from over a year ago is served with new certificates, at today's date", async () => {
  const { command, user } = await served(['--session', samplePath('old-certificates.kubelab')]);
  expect(command.err[0]).toContain('restarted with new ones');
  const pod = { metadata: { name: 'new' }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
  const { metadata } = await user.call<{ metadata: { creationTimestamp: string } }>('POST', PODS, pod);
  expect(Date.parse(metadata.creationTimestamp)).toBeGreaterThan(Date.now() - 3_600_000);
  await expect.poll(() => user.call('GET', `${PODS}/new`), soon).toMatchObject({ status: { phase: 'Running' } });
});

test('a lesson continues at its task', async () => {
  const { dir, folder } = unpack('lesson');
  const lab = editor();
  await lab.call('keep', { dir, holder: 'window' });
  expect(await lab.call('startLesson', { folder, options: { kubernetes: 'latest', timeOfDay: true } })).toMatchObject({
    isContinued: true,
  });
  expect(lab.cluster?.objectAt('pods/default/hello')).toBeDefined();
  expect(lab.cluster?.parts.store.release.version).toBe('v1.34.9');
});

test('a session file of the same cluster opens with its objects and credentials, and says that its keys are shared', async () => {
  const sample = unpack('data-directory');
  const { command, user } = await served(['--session', samplePath('session.kubelab')]);
  await expectWhole(user, sample);
  expect(await user.usersOf(sample)).toEqual(ACCEPTED);
  const opened = 'kubelab 0.1.0 wrote it';
  expect(command.err).toEqual([
    expect.stringContaining(opened),
    expect.stringContaining('keys of this cluster are in a session file'),
  ]);
});
