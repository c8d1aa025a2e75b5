// Tests the lab methods that decide something themselves: imports, session files, keys, machines and reports.
import { describe, expect, test } from 'vitest';
import type { KubeObject } from '../../index.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';
import { CONFIG_MAPS, configMap } from '../../testing/fixtures/webhook-lab.ts';
import type { LabExtras } from '../lab-extras.ts';

async function started(extras?: LabExtras) {
  const lab = new HostedLab(extras);
  await lab.ask('start', { seed: 1, workers: 1 });
  return {
    lab,
    create: (path: string, body: unknown) => lab.ask('api', { method: 'POST', path, body }),
    get: async (path: string) => (await lab.ask('api', { method: 'GET', path })).body as KubeObject,
    importAll: (...items: readonly object[]) =>
      lab.ask('importObjects', { text: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) }),
  };
}

const named = (kind: string, name: string, fields: object = {}, metadata: object = {}) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default', ...metadata },
  ...fields,
});

describe('an import', () => {
  test('names five of the objects that it leaves out for one reason', async () => {
    const { create, importAll } = await started();
    const names = ['a', 'b', 'c', 'd', 'e', 'f'];
    for (const name of names) await create(CONFIG_MAPS, configMap(name));
    const five =
      'configmaps/default/a, configmaps/default/b, configmaps/default/c, configmaps/default/d, configmaps/default/e';
    const linesFor = async (...all: readonly string[]) =>
      (await importAll(...all.map((name) => named('ConfigMap', name)))).lines;
    expect(await linesFor(...names, 'new')).toEqual([
      'Imported 1 of 7 objects.',
      expect.stringContaining(`Left out: ${five} and 1 more: `),
    ]);
    expect(await linesFor(...names.slice(0, 5))).toEqual([
      'Imported 0 of 5 objects.',
      expect.stringContaining(`Left out: ${five}: `),
    ]);
  });

  test('gives a Service other node ports if its own are taken, and says so', async () => {
    const { importAll } = await started();
    const spec = { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] };
    expect((await importAll(named('Service', 'a', { spec }), named('Service', 'b', { spec }))).lines).toEqual([
      'Imported 2 of 2 objects.',
      expect.stringMatching(
        /^Note: services\/default\/[ab]: it got new node ports, because the original ones are not available here$/,
      ),
    ]);
  });

  test('creates more objects than it sends at once', async () => {
    const { importAll } = await started();
    const { imported, leftOut } = await importAll(
      ...Array.from({ length: 101 }, (_, index) => named('ConfigMap', `c${index}`)),
    );
    expect([imported, leftOut]).toEqual([101, []]);
  });
});

describe('a session file', () => {
  async function saved() {
    const { lab, create } = await started();
    await create(CONFIG_MAPS, configMap('a'));
    await lab.ask('addBookmark', { name: ' after a ' });
    const { text } = await lab.ask('saveSessionFile', null);
    return { text, ...(await started()) };
  }

  test('replays to its hash, with its bookmarks', async () => {
    const { lab, get, text } = await saved();
    expect(await lab.ask('openSessionFile', { text })).toMatchObject({ outcome: 'replayed', secrets: 0 });
    expect((await get(`${CONFIG_MAPS}/a`)).kind).toBe('ConfigMap');
    expect(lab.state.past?.bookmarks.filter(({ isFork }) => !isFork).map(({ name, isHere }) => [name, isHere])).toEqual(
      [['after a', true]],
    );
  });

  test('opens with its stored state and its bookmark if its inputs lead elsewhere', async () => {
    const { lab, get, text } = await saved();
    const opened = await lab.ask('openSessionFile', {
      text: text.replace(/"hash": ?"\w+"/, '"hash":"0000000000000000"'),
    });
    expect(opened).toMatchObject({
      outcome: 'repeated',
      hasDiverged: true,
      text: expect.stringContaining('instead of 0000000000000000'),
    });
    expect((await get(`${CONFIG_MAPS}/a`)).kind).toBe('ConfigMap');
    expect(lab.state.past?.bookmarks.map(({ isFork }) => isFork)).toEqual([true, false]);
  });

  test('is refused if an option is invalid', async () => {
    const { lab, text } = await saved();
    await expect(lab.ask('openSessionFile', { text: text.replace(/"workers": ?1/, '"workers":0') })).rejects.toThrow(
      'its option workers must be a whole number from 1 to 5000',
    );
  });
});

test('a bookmark can be renamed and removed', async () => {
  const { lab } = await started();
  const { id } = await lab.ask('addBookmark', { name: 'one' });
  expect((await lab.ask('changeBookmark', { id, name: ' two ' })).past?.bookmarks.map(({ name }) => name)).toEqual([
    'two',
  ]);
  expect((await lab.ask('changeBookmark', { id })).past?.bookmarks).toEqual([]);
});

test('bindings that give rights to anonymous clients are named, three at most', async () => {
  const { lab, create } = await started();
  const bind = (name: string, role: string, user: string) =>
    create('/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings', {
      ...named('RoleBinding', name, {
        roleRef: { kind: 'ClusterRole', name: role },
        subjects: [
          { kind: 'User', name: 'other' },
          { kind: 'User', name: user },
        ],
      }),
      apiVersion: 'rbac.authorization.k8s.io/v1',
    });
  await bind('paths', 'system:discovery', 'system:anonymous');
  await bind('known', 'view', 'someone');
  expect(await lab.ask('anonymousAccess', null)).toBeNull();
  for (const name of ['a', 'b', 'c']) await bind(name, 'view', 'system:anonymous');
  const three =
    'every user of this computer has rights in the cluster without credentials, through RoleBinding default/a, RoleBinding default/b, RoleBinding default/c';
  expect(await lab.ask('anonymousAccess', null)).toBe(three);
  await bind('d', 'not-there-yet', 'system:anonymous');
  expect(await lab.ask('anonymousAccess', null)).toBe(`${three} and 1 more`);
});

test("kubeadm's public ConfigMap gets no warning, but a wider role, the example token and a file of tokens do", async () => {
  const lab = new HostedLab();
  await lab.ask('start', { seed: 1, workers: 1, preset: 'kubeadm' });
  await lab.platform.advance(15_000);
  const role = '/apis/rbac.authorization.k8s.io/v1/namespaces/kube-public/roles/kubeadm:bootstrap-signer-clusterinfo';
  const create = (plural: string, kind: string, name: string, fields: object, labels = {}) =>
    lab.ask('api', {
      method: 'POST',
      path: `/api/v1/namespaces/kube-system/${plural}`,
      body: named(kind, name, fields, { namespace: 'kube-system', labels }),
    });
  const { code, body } = await lab.ask('api', { method: 'GET', path: role });
  expect([code, await lab.ask('anonymousAccess', null)]).toEqual([200, null]);
  const containers = [{ name: 'c', image: 'busybox', command: ['kube-apiserver', '--token-auth-file=/a'] }];
  await create('pods', 'Pod', 'server', { spec: { containers } }, { component: 'kube-apiserver' });
  expect(await lab.ask('anonymousAccess', null)).toContain('the tokens of its --token-auth-file');
  const rules = [{ apiGroups: [''], resources: ['configmaps'], verbs: ['*'] }];
  await lab.ask('api', { method: 'PUT', path: role, body: { ...(body as object), rules } });
  await create('secrets', 'Secret', 'bootstrap-token-abcdef', { stringData: { 'token-secret': '0123456789abcdef' } });
  expect(await lab.ask('anonymousAccess', null)).toMatch(
    /through RoleBinding kube-public\/kubeadm:bootstrap-signer-clusterinfo, the example token abcdef of kubeadm$/,
  );
});

test('new keys need a host that draws secrets, and keep the objects', async () => {
  await expect((await started()).lab.ask('replaceKeys', null)).rejects.toThrow(
    'this cluster has no ports, so it has no secret keys',
  );
  let drawn = 0;
  const { lab, create, get } = await started({ createSecret: () => `${++drawn}`.repeat(64) });
  const request = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: {} };
  const statusOf = async (path: string, sent: object) =>
    ((await create(path, sent)).body as unknown as { status: { token?: string; authenticated?: true } }).status;
  const { token } = await statusOf('/api/v1/namespaces/default/serviceaccounts/default/token', request);
  const isAccepted = async () =>
    (
      await statusOf('/apis/authentication.k8s.io/v1/tokenreviews', {
        ...request,
        kind: 'TokenReview',
        spec: { token },
      })
    ).authenticated === true;
  const { body } = await create(CONFIG_MAPS, configMap('a'));
  expect(await isAccepted()).toBe(true);
  await lab.ask('replaceKeys', null);
  expect(await isAccepted()).toBe(false);
  expect((await get(`${CONFIG_MAPS}/a`)).metadata.uid).toBe((body as KubeObject).metadata.uid);
});

test('a command outside the editor cannot cut itself off from the cluster', async () => {
  const { lab } = await started();
  await expect(lab.ask('setMachine', { machine: 'control-plane', change: 'switchOff' })).rejects.toThrow(
    'control-plane stays on: without its API server, this command could not switch it on again',
  );
  await expect(lab.ask('setComponent', { process: 'kube-apiserver', isRunning: false })).rejects.toThrow(
    'kube-apiserver keeps running',
  );
  expect(await lab.ask('setComponent', { process: 'kube-scheduler', isRunning: false })).toMatchObject({
    isChanged: true,
  });
  expect(await lab.ask('setMachine', { machine: 'node-1', change: 'switchOff' })).toMatchObject({ isChanged: true });
  expect(await lab.ask('setMachine', { machine: 'node-1', change: 'switchOff' })).toMatchObject({ isChanged: false });
});

test.each([
  ['network', 'unplug', 'plugIn'],
  ['disk', 'fillDisk', 'freeDisk'],
] as const)('the switch for the %s of a machine goes both ways', async (part, ...changes) => {
  const { lab } = await started();
  const toggle = async () => (await lab.ask('changeMachine', { machine: 'node-1', part })).change;
  expect([await toggle(), await toggle()]).toEqual(changes);
});

test('a deleted object is listed until it exists again, and its old version can be read', async () => {
  const { lab, create } = await started();
  const revisions: number[] = [];
  for (const name of ['a', 'b']) {
    revisions.push(Number(((await create(CONFIG_MAPS, configMap(name))).body as KubeObject).metadata.resourceVersion));
    await lab.ask('api', { method: 'DELETE', path: `${CONFIG_MAPS}/${name}` });
  }
  const deleted = async () => (await lab.ask('deletedObjects', null)).map(({ object }) => object);
  expect(await deleted()).toEqual(['configmaps/default/b', 'configmaps/default/a']);
  await create(CONFIG_MAPS, configMap('b'));
  expect(await deleted()).toEqual(['configmaps/default/a']);
  const [revision = 0] = revisions;
  expect((await lab.ask('objectVersion', { object: 'configmaps/default/a', revision }))?.metadata.name).toBe('a');
  expect(await lab.ask('objectVersion', { object: 'configmaps/default/a', revision: revision - 1 })).toBeNull();
});

test('a watch tells of changes and deletions until it is closed', async () => {
  const { lab, create } = await started();
  const watch = 7;
  await lab.ask('watch', { watch, path: CONFIG_MAPS });
  await create(CONFIG_MAPS, configMap('a'));
  await lab.ask('api', { method: 'PUT', path: `${CONFIG_MAPS}/a`, body: configMap('a', { b: 'c' }) });
  await lab.ask('api', { method: 'DELETE', path: `${CONFIG_MAPS}/a` });
  await lab.ask('unwatch', { watch });
  await create(CONFIG_MAPS, configMap('late'));
  const frames = lab.events('watch').flatMap((event) => event.frames);
  expect(frames.map(({ type, object }) => `${type} ${(object as KubeObject).metadata.name}`)).toEqual([
    'ADDED kube-root-ca.crt',
    'ADDED a',
    'MODIFIED a',
    'DELETED a',
  ]);
});

test('the HTTPS server is closed while the API server is down, and ends when another one starts', async () => {
  const log: string[] = [];
  const { lab } = await started({
    serve: (_gateway, { dir }) =>
      Promise.resolve({
        authority: '',
        server: dir,
        kubeconfig: '',
        setOpen: (isOpen) => void (log.at(-1) === `${dir} ${isOpen}` || log.push(`${dir} ${isOpen}`)),
        close: () => Promise.resolve(void log.push(`${dir} ends`)),
      }),
  });
  await lab.ask('serve', { dir: 'a' });
  await lab.ask('kill', { process: 'kube-apiserver' });
  await lab.ask('serve', { dir: 'b' });
  await lab.ask('unserve', null);
  expect(log).toEqual(['a true', 'a false', 'a ends', 'b false', 'b ends']);
});

test('activity counts a step in the second of its start', async () => {
  const { lab, create } = await started();
  await lab.ask('skip', { ms: 20_000 });
  await create(
    '/api/v1/namespaces/default/pods',
    named('Pod', 'a', { spec: { containers: [{ name: 'a', image: 'nginx' }] } }),
  );
  await lab.ask('pause', null);
  const { timeUs } = await lab.ask('skip', { ms: 1500 });
  const spans = await lab.ask('spans', { fromUs: timeUs - 3_000_000, toUs: timeUs, limit: 10_000, background: false });
  const own = spans.filter(
    ({ component, kind }) => component === 'kube-scheduler' && kind !== 'watch' && kind !== 'request',
  );
  const row = (await lab.ask('activity', null)).find(({ component }) => component === 'kube-scheduler');
  expect(own.length).toBeGreaterThan(0);
  expect(row?.counts.slice(-3)).toEqual([0, own.length, 0]);
});
