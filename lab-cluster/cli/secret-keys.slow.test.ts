// Tests that only the owner of a served cluster has credentials for it: two servers with one seed, and a cluster from a
// session file.
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ACCEPTED, ClusterUser, type Credentials, REJECTED } from '../testing/clients/credentials.ts';
import { ServedCommand } from '../testing/fixtures/served-command.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';
import { runSessionCommand } from './session-commands.ts';
import { readSessionFile } from '../host/node/disk/session-file.ts';
import { needsUnix } from '../testing/skip.ts';

const BOOTSTRAP_TOKEN = 'abcdef.0123456789abcdef';
const root = mkdtempSync(path.join(tmpdir(), 'kubelab-keys-'));
const session = path.join(root, 'shared.kubelab');
const commands: ServedCommand[] = [];
let author: ClusterUser;
let credentials: Credentials;

async function start(...flags: readonly string[]) {
  const command = new ServedCommand('--speed', 'max', ...flags);
  commands.push(command);
  const ready = await command.ready();
  return { command, ready, user: new ClusterUser(ready) };
}

beforeAll(async () => {
  const { user, ready } = await start('--nodes', '1');
  author = user;
  await user.createRobot();
  credentials = await user.issue();
  const stringData = {
    'token-id': 'abcdef',
    'token-secret': '0123456789abcdef',
    'usage-bootstrap-authentication': 'true',
  };
  const secret = { metadata: { name: 'bootstrap-token-abcdef' }, type: 'bootstrap.kubernetes.io/token', stringData };
  await user.call('POST', '/api/v1/namespaces/kube-system/secrets', secret);
  expect([await user.usersOf(credentials), await user.userOf(BOOTSTRAP_TOKEN)]).toEqual([
    ACCEPTED,
    'system:bootstrap:abcdef',
  ]);
  const ignore = (): void => {};
  await runSessionCommand(
    { command: 'save', file: session, kubeconfig: ready.kubeconfig, context: undefined },
    { out: ignore, err: ignore },
  );
}, 120_000);

afterAll(async () => {
  await Promise.all(commands.map((command) => command.end()));
  rmSync(root, { recursive: true, force: true });
});

test('a second server with the same seed accepts no credential of the first, and has another front proxy', async () => {
  const { user, command } = await start('--nodes', '1');
  const coredns = '/api/v1/namespaces/kube-system/serviceaccounts/coredns';
  const uidAt = async (at: ClusterUser) => (await at.call<{ metadata: { uid: string } }>('GET', coredns)).metadata.uid;
  const { status } = await author.call<{ status: { token: string } }>('POST', `${coredns}/token`, { spec: {} });
  expect(await uidAt(user)).toBe(await uidAt(author));
  expect([await user.userOf(status.token), await user.usersOf(credentials)]).toEqual([401, REJECTED]);
  const { cert, key } = credentials;
  const saveAt = async (at: ClusterUser) =>
    (await at.send('POST', '/kubelab/v1/saveSessionFile', { body: {} }, { cert, key })).code;
  expect([await saveAt(author), await saveAt(user)]).toEqual([200, 403]);
  expect(await user.frontProxyAuthorities()).not.toBe(await author.frontProxyAuthorities());
  expect(command.err).toEqual([]);
});

test('a session file with tokens in its history replays to its hash, and has no private key of the HTTPS server', async () => {
  const text = await readSessionFile(session);
  expect(await (await TypedLab.start({ workers: 1 })).call('openSessionFile', { text })).toMatchObject({
    outcome: 'replayed',
  });
  expect(text).not.toContain('PRIVATE KEY');
});

test('a cluster from a session file warns at each start, until new keys end all credentials of its author', async () => {
  const data = ['--data', path.join(root, 'opened')];
  for (const flags of [['--session', session, ...data], data]) {
    const { user, command } = await start(...flags);
    expect(await user.usersOf(credentials)).toEqual(ACCEPTED);
    expect(command.err.at(-2)).toMatch(/^warning: the keys of this cluster are in a session file.* --new-keys /);
    expect(command.err.at(-1)).toMatch(/through the example token abcdef of kubeadm$/);
    await command.end();
  }
  const { user, command } = await start('--session', session, '--new-keys');
  expect([await user.usersOf(credentials), await user.userOf(BOOTSTRAP_TOKEN)]).toEqual([REJECTED, 401]);
  const issued = await user.issue();
  expect([await user.usersOf(issued), await author.usersOf(issued)]).toEqual([ACCEPTED, REJECTED]);
  expect(await user.frontProxyAuthorities()).not.toContain(await author.frontProxyAuthorities());
  expect(command.err.join()).not.toContain('warning');
});

test('with three control-plane nodes, new keys replace those of every API server', async () => {
  const data = ['--data', path.join(root, 'stacked')];
  const first = await start('--nodes', '1', '--preset', 'stacked', ...data);
  await first.user.createRobot();
  const before = await first.user.issue();
  await first.command.end();
  const { user } = await start('--new-keys', ...data);
  const after = await user.issue();
  expect([await user.usersOf(before), await user.usersOf(after)]).toEqual([REJECTED, ACCEPTED]);
});

test('names a binding that gives rights to clients without credentials, because new keys do not end it', async () => {
  const data = ['--nodes', '1', '--data', path.join(root, 'anonymous')];
  const first = await start(...data);
  const apiGroup = 'rbac.authorization.k8s.io';
  await first.user.call('POST', `/apis/${apiGroup}/v1/clusterrolebindings`, {
    metadata: { name: 'open' },
    subjects: [{ apiGroup, kind: 'User', name: 'system:anonymous' }],
    roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
  });
  await first.command.end();
  const { command } = await start(...data, '--new-keys');
  expect(command.err).toEqual([
    expect.stringMatching(/^warning: every user .* without credentials, through ClusterRoleBinding open$/),
  ]);
});

test('warns if other users can read or replace the keys in the data directory', needsUnix, async () => {
  const dir = path.join(root, 'modes');
  const warnings = async (): Promise<string> => {
    const { command } = await start('--nodes', '1', '--data', dir);
    await command.end();
    return command.err.join();
  };
  expect(await warnings()).toBe('');
  chmodSync(dir, 0o755);
  chmodSync(path.join(dir, 'ca.key'), 0o644);
  expect(await warnings()).toContain('other users of this computer can read ca.key in');
  chmodSync(dir, 0o777);
  expect(await warnings()).toContain('other users of this computer can replace the keys in');
});
