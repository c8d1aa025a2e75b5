// Tests `kubelab why` against a served cluster, and its messages for bad input.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { ServedLab } from '../testing/fixtures/served-lab.ts';
import { parseArguments } from './arguments.ts';
import { runOnServedCluster } from './served-cluster.ts';

const lab = new ServedLab();
let folder = '';

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'kubelab-why-'));
  await lab.start();
  const containers = [{ name: 'app', image: 'busybox', command: ['sh', '-c', 'echo no database; exit 3'] }];
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'crash', labels: { app: 'shop' } },
    spec: { containers },
  };
  const service = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'shop' },
    spec: { selector: { app: 'shoop' }, ports: [{ port: 80 }] },
  };
  expect((await lab.request('POST', '/api/v1/namespaces/default/pods', { body: pod })).code).toBe(201);
  expect((await lab.request('POST', '/api/v1/namespaces/default/services', { body: service })).code).toBe(201);
  await lab.call('skip', { ms: 60_000 });
}, 60_000);

afterAll(async () => {
  vi.unstubAllEnvs();
  await lab.stop();
  rmSync(folder, { recursive: true, force: true });
});

interface Ended {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** Every call names a kubeconfig, so that no test reads the user's own. A list goes into KUBECONFIG. */
async function kubelabWhy(
  words: readonly string[],
  kubeconfig: string | readonly string[] = lab.kubeconfig,
): Promise<Ended> {
  if (typeof kubeconfig !== 'string') vi.stubEnv('KUBECONFIG', kubeconfig.join(path.delimiter));
  const args = parseArguments([
    'why',
    ...words,
    ...(typeof kubeconfig === 'string' ? ['--kubeconfig', kubeconfig] : []),
  ]);
  if (args.command !== 'why') return { code: 1, out: '', err: args.command === 'wrong' ? args.problem : '' };
  const out: string[] = [];
  const err: string[] = [];
  const code = await runOnServedCluster(args, {
    out: (line) => void out.push(line),
    err: (line) => void err.push(line),
  });
  return { code, out: out.join('\n'), err: err.join('\n') };
}

function kubeconfigWith(text: string): string {
  const file = path.join(folder, 'config');
  writeFileSync(file, text);
  return file;
}

describe('kubelab why', () => {
  test('names the cause and the last words of a container', async () => {
    expect(await kubelabWhy(['service/shop'])).toMatchObject({
      code: 0,
      out: expect.stringContaining(
        'Service shop has no endpoints: no pod has the label app=shoop, but there is app=shop.',
      ),
    });
    const { out } = await kubelabWhy(['po/default/crash']);
    expect(out).toContain('container app ended with exit code 3. The last thing it printed was “no database”.');
    expect(out).toContain('→ Read its logs: kubectl logs crash -c app --previous');
    expect((await kubelabWhy(['node/node-1'])).out).toMatch(/Node node-1 has \d+ active pods?\./);
  });

  test('lists the root causes without an object', async () => {
    const { code, out } = await kubelabWhy([]);
    expect([code, out.match(/(?<=^✗ )\S+ \S+/gm)?.toSorted()]).toEqual([0, ['Pod crash', 'Service shop']]);
  });

  test('looks in the namespace of the context, unless the command names another', async () => {
    const file = kubeconfigWith(
      readFileSync(lab.kubeconfig, 'utf8').replace('  context:\n', '  context:\n    namespace: kube-system\n'),
    );
    expect(await kubelabWhy(['serviceaccount/coredns'], file)).toMatchObject({ code: 0 });
    expect(await kubelabWhy(['pod/crash'], file)).toMatchObject({ code: 1 });
    expect(await kubelabWhy(['pod/crash', '-n', 'default'], file)).toMatchObject({ code: 0 });
  });

  test('merges the files of KUBECONFIG, and skips empty and missing entries', async () => {
    expect(await kubelabWhy(['pod/crash'], ['', path.join(folder, 'none'), lab.kubeconfig])).toMatchObject({ code: 0 });
    const context = '{name: mine, context: {cluster: kubelab, user: kubelab-admin, namespace: kube-system}}';
    const first = kubeconfigWith(`current-context: mine\ncontexts: [${context}]`);
    expect(await kubelabWhy(['serviceaccount/coredns'], [first, lab.kubeconfig])).toMatchObject({ code: 0 });
    expect(await kubelabWhy(['serviceaccount/coredns'], [lab.kubeconfig, first])).toMatchObject({ code: 1 });
  });

  test('rejects words that name no object, and suggests a similar name', async () => {
    const refusals: readonly (readonly [string, ...string[]])[] = [
      ['"pod" is not an object: write KIND/NAME, for example pod/web', 'pod', 'web'],
      ['name one object, not also "pod/b"', 'pod/a', 'pod/b'],
      ['is not an object', 'pod/'],
      ['is not an object', 'pod/a/b/c'],
      ['the server doesn\'t have a resource type "pood"', 'pood/web'],
      ['services "shp" not found. Did you mean shop?', 'service/shp'],
      ['pods "crash" not found', 'pod/crash', '-n', 'kube-public'],
      ['kubectl create namespace other', 'pod/crash', '-n', 'other'],
      ['pods "a b" not found', 'pod/a b'],
      ['unknown flag: --fast', 'pod/crash', '--fast'],
    ];
    for (const [words, ...args] of refusals) {
      const { code, err } = await kubelabWhy(args);
      expect(err).toContain(words);
      expect(code).toBe(1);
    }
  });

  test('rejects kubeconfigs that lead to no cluster on this computer', async () => {
    const config = (server: string): string => `
current-context: a
contexts: [{name: a, context: {cluster: a, user: a}}]
clusters: [{name: a, cluster: {server: '${server}'}}]
users: [{name: a, user: {}}]`;
    const refusals: readonly (readonly [string, string])[] = [
      ['does not exist', path.join(folder, 'none')],
      ['is not valid YAML', kubeconfigWith('a: [')],
    ];
    for (const [words, file] of refusals) expect((await kubelabWhy(['pod/crash'], file)).err).toContain(words);
    const texts: readonly (readonly [string, string])[] = [
      ['is not a kubeconfig', '- a'],
      ['has no current context', 'contexts: []'],
      ['has no context with the name "a"', 'current-context: a'],
      ['explains only clusters on this computer', config('https://cluster.example.com')],
      ['explains only clusters on this computer', config('http://127.0.0.1:1')],
      ['leads to no server', config('')],
    ];
    for (const [words, text] of texts)
      expect((await kubelabWhy(['pod/crash'], kubeconfigWith(text))).err).toContain(words);
  });
});

test('advises a file in place of the made-up address of Traefik, and counts the missing controller once', async () => {
  await lab.request('POST', '/api/v1/namespaces', { body: { metadata: { name: 'doors' } } });
  const path = '/apis/networking.k8s.io/v1/namespaces/doors/ingresses';
  for (const name of ['front', 'back'])
    await lab.request('POST', path, { body: { metadata: { name }, spec: { rules: [{ host: `${name}.example` }] } } });
  await lab.call('skip', { ms: 60_000 });
  const { problems } = JSON.parse((await kubelabWhy(['-n', 'doors', '--format', 'json'])).out) as {
    problems: { commands: string[] }[];
  };
  expect(problems.map(({ commands }) => commands)).toEqual([
    [expect.stringMatching(/^kubectl apply -f .*samples.traefik\.yaml'?$/)],
  ]);
});
