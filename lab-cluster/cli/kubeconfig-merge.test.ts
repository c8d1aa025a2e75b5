// Tests how the entries of a cluster are added to a user's kubeconfig and removed, for many forms of the file.
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { addCluster, type ClusterAccess, removeCluster } from './kubeconfig-merge.ts';

const LAB: ClusterAccess = {
  server: 'https://127.0.0.1:40001',
  authority: 'Q0E=',
  certificate: 'Q0VSVA==',
  key: 'S0VZ',
  owner: { pid: '7', host: 'here' },
};
const OTHER: ClusterAccess = {
  ...LAB,
  server: 'https://127.0.0.1:40002',
  authority: 'T1RIRVI=',
  owner: { pid: '8', host: 'here' },
};
const running = (): boolean => true;
const ended = (): boolean => false;

/** A kubeconfig with comments, anchors and unusual values. */
const OWN = `# work clusters
apiVersion: v1
kind: Config
preferences: {}
clusters:
# careful: customers
- name: prod
  cluster:
    server: https://prod.invalid:6443 # behind the VPN
    certificate-authority-data: |
      QUJD
      REVG
- cluster: {server: "https://stage.invalid", tls-server-name: stage}
  name: "0123"
contexts:
- name: prod
  context: &ctx
    cluster: prod
    user: me
users:
- name: me
  user:
    username: 0123
    password: 12345678901234567890
    token: yes
    x-unknown: ~
current-context: prod
`;

interface Config {
  readonly clusters: readonly { readonly name: string; readonly cluster: { readonly server: string } }[];
  readonly contexts: readonly { readonly name: string; readonly context: unknown }[];
  readonly users: readonly { readonly name: string; readonly user: unknown }[];
  readonly 'current-context': string;
}
const read = (text: string): Config => parse(text, { schema: 'failsafe' }) as Config;

describe('adding a cluster to a kubeconfig', () => {
  test('adds one cluster, user and context, makes the context current and keeps everything else', () => {
    const { text, name } = addCluster(OWN, LAB, running);
    expect(name).toBe('kubelab');
    const [before, after] = [read(OWN), read(text)];
    expect(after['current-context']).toBe('kubernetes-admin@kubelab');
    expect(after.clusters.slice(0, 2)).toEqual(before.clusters);
    expect(after.clusters[2]).toMatchObject({
      name: 'kubelab',
      cluster: { server: LAB.server, 'certificate-authority-data': 'Q0E=' },
    });
    expect(after.contexts).toEqual([
      ...before.contexts,
      { name: 'kubernetes-admin@kubelab', context: { cluster: 'kubelab', user: 'kubelab-admin' } },
    ]);
    expect(after.users[0]).toEqual(before.users[0]);
    expect(after.users[1]).toEqual({
      name: 'kubelab-admin',
      user: { 'client-certificate-data': LAB.certificate, 'client-key-data': LAB.key },
    });
    for (const kept of [
      '# work clusters',
      '# careful: customers',
      '# behind the VPN',
      'username: 0123\n',
      'token: yes\n',
      '&ctx',
    ])
      expect(text).toContain(kept);
  });

  test.each([
    ['an empty file', ''],
    ['only a comment', '# nothing yet\n'],
    [
      'the fields that kubectl writes for an empty file',
      'apiVersion: v1\nclusters: null\ncontexts: null\ncurrent-context: ""\nkind: Config\npreferences: {}\nusers: null\n',
    ],
    ['empty lists', 'apiVersion: v1\nkind: Config\nclusters: []\ncontexts: []\nusers: []\n'],
  ])('works with %s', (_what, text) => {
    const added = addCluster(text, LAB, running);
    const config = read(added.text);
    expect([config.clusters.length, config.contexts.length, config.users.length]).toEqual([1, 1, 1]);
    expect(config).toMatchObject({ apiVersion: 'v1', kind: 'Config', 'current-context': 'kubernetes-admin@kubelab' });
    expect(added.afterwards).toBe(text);
  });

  test('keeps Windows line ends, a missing last line end, and indented lists', () => {
    const windows = OWN.replaceAll('\n', '\r\n');
    const { text, afterwards } = addCluster(windows, LAB, running);
    expect(text.replaceAll('\r\n', '')).not.toMatch(/[\r\n]/);
    expect(read(text).users).toHaveLength(2);
    expect(afterwards).toBe(windows.replace('current-context: prod', 'current-context: ""'));
    expect(read(addCluster(OWN.trimEnd(), LAB, running).text).clusters).toHaveLength(3);
    const indented = 'clusters:\n  - name: a\n    cluster:\n      server: https://a\n';
    expect(addCluster(indented, LAB, running).text).toContain(
      '\n  - name: a\n    cluster:\n      server: https://a\n  - name: kubelab\n',
    );
  });

  test.each([undefined, 2, '\t'])('keeps the format of a JSON file (indentation %j)', (indent) => {
    const own = { ...read(OWN), preferences: { colors: true } };
    const source = JSON.stringify(own, null, indent);
    const { text, afterwards } = addCluster(source, LAB, running);
    const config = JSON.parse(text) as Config;
    expect(config.clusters.map(({ name }) => name)).toEqual(['prod', '0123', 'kubelab']);
    expect(text.includes('\n')).toBe(indent !== undefined);
    expect(JSON.parse(afterwards)).toEqual({ ...own, 'current-context': '' });
    expect(JSON.parse(removeCluster(text, 'kubelab', LAB) ?? '')).toEqual({ ...own, 'current-context': '' });
  });

  test('gives a second cluster its own names, and replaces the entries of a cluster that has ended', () => {
    const first = addCluster(OWN, LAB, running);
    const second = addCluster(first.text, OTHER, running);
    expect(second.name).toBe('kubelab-2');
    expect(read(second.text).users.map(({ name }) => name)).toEqual(['me', 'kubelab-admin', 'kubelab-2-admin']);
    expect(read(second.text)['current-context']).toBe('kubernetes-admin@kubelab-2');
    const instead = addCluster(first.text, OTHER, ended);
    expect(instead.name).toBe('kubelab');
    expect(read(instead.text).clusters.map(({ cluster }) => cluster.server)).toContain(OTHER.server);
    expect(read(instead.text).clusters).toHaveLength(3);
    expect(read(instead.afterwards).clusters).toHaveLength(2);
    // The same authority means the same data directory, so the entry is replaced even if its process still runs.
    expect(addCluster(first.text, { ...LAB, owner: OTHER.owner }, running).name).toBe('kubelab');
  });

  test('never replaces an entry that the user created, even with the same name', () => {
    for (const own of [
      'clusters:\n- name: kubelab\n  cluster: {server: https://x}\n',
      'users:\n- name: kubelab-admin\n  user: {token: t}\n',
    ]) {
      const { text, name } = addCluster(own, LAB, ended);
      expect(name).toBe('kubelab-2');
      expect(removeCluster(text, name, LAB)).toContain(own.includes('token') ? 'token: t' : 'https://x');
    }
  });

  test.each([
    ['clusters: [', /^is damaged: .* at line 1/],
    ['clusters: {a: b}', /^is damaged: clusters is not a list of entries$/],
    ['clusters: [a]', /^is damaged: clusters is not a list of entries$/],
    ['just words', /^is not a kubeconfig: it has no fields$/],
    ['- a', /^is not a kubeconfig: it has no fields$/],
    ['kind: Deployment\napiVersion: apps/v1', /^is not a kubeconfig: its kind is Deployment, not Config$/],
    ['replicas: 3', /^is not a kubeconfig: it has none of the known fields$/],
    ['users: []\nusers: []', /^is damaged: Map keys must be unique at line 2/],
  ])('rejects %j', (text, problem) => {
    expect(() => addCluster(text, LAB, running)).toThrow(problem);
  });
});

describe('removing a cluster from a kubeconfig', () => {
  test('removes only its entries and leaves no context current', () => {
    const { text, name } = addCluster(OWN, LAB, running);
    const rest = read(removeCluster(text, name, LAB) ?? '');
    expect(rest).toEqual({ ...read(OWN), 'current-context': '' });
  });

  test('keeps a context that the user chose in the meantime, and the entries of another cluster', () => {
    const first = addCluster(OWN, LAB, running);
    const both = addCluster(first.text, OTHER, running).text.replace(
      'current-context: kubernetes-admin@kubelab-2',
      'current-context: prod',
    );
    const rest = read(removeCluster(both, first.name, LAB) ?? '');
    expect(rest['current-context']).toBe('prod');
    expect(rest.users.map(({ name }) => name)).toEqual(['me', 'kubelab-2-admin']);
  });

  test('does nothing if another cluster has replaced the entries', () => {
    const taken = addCluster(addCluster(OWN, LAB, running).text, OTHER, ended).text;
    expect(removeCluster(taken, 'kubelab', LAB)).toBeUndefined();
    expect(removeCluster(OWN, 'kubelab', LAB)).toBeUndefined();
  });
});
