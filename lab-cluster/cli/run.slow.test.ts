// Tests the output and the exit codes of `kubelab run`.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { deploymentManifest } from '../testing/fixtures/manifests.ts';
import { parseArguments } from './arguments.ts';
import { droppedStepLines, run } from './run.ts';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'kubelab-run-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const configMap = (name: string, data = ''): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n${data}`;
const deployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: constructor}
spec:
  replicas: 2
  selector: {matchLabels: {constructor: web}}
  template:
    metadata: {labels: {constructor: web}}
    spec: {containers: [{name: c, image: nginx}]}
`;

interface Ended {
  readonly code: number;
  readonly out: readonly string[];
  readonly err: string;
}

async function kubelab(text: string, ...flags: readonly string[]): Promise<Ended> {
  const file = path.join(folder, 'file.yaml');
  writeFileSync(file, text);
  const args = parseArguments(['run', file, ...flags]);
  if (args.command !== 'run') return { code: 1, out: [], err: args.command === 'wrong' ? args.problem : '' };
  const out: string[] = [];
  const err: string[] = [];
  const code = await run(args, { out: (line) => void out.push(line), err: (line) => void err.push(line) });
  return { code, out, err: err.join('\n') };
}

describe('kubelab run', () => {
  test('--pod-limit decides how many pods a workload may ask for', async () => {
    const refused = await kubelab(deployment, '--pod-limit', '1');
    expect(refused).toMatchObject({
      code: 1,
      err: expect.stringContaining('asks for 2 pods, but kubelab simulates at most 1 pod in'),
    });
    expect((await kubelab(deployment, '--pod-limit', '10')).code).toBe(0);
  });

  test('says that steps are missing only when the trace has dropped some of the run', () => {
    const linesAfter = (pods: number): readonly string[] => {
      const cluster = bootedCluster({ traceLimit: 4096 });
      const startUs = cluster.nowUs;
      const request = { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', headers: {} } as const;
      cluster.apply({ type: 'api', request: { ...request, body: deploymentManifest('web', pods) } });
      cluster.runToIdle(600_000_000);
      return droppedStepLines(cluster, startUs);
    };
    expect(linesAfter(1)).toEqual([]);
    expect(linesAfter(100)).toEqual([
      expect.stringMatching(/^The trace is full, so the steps before [\d.]+ s are not shown/),
    ]);
  });

  test.each([
    ['a tab', configMap('a').replace('  name', '\tname'), 'error parsing', ':4:1: error: YAML does not allow tabs'],
    [
      'a code fence',
      `\`\`\`yaml\n${configMap('a')}\`\`\`\n`,
      'error parsing',
      ':1:1: error: Remove this line. It belongs to Markdown',
    ],
    [
      'a no-break space',
      configMap('a').replace('  name', '\u00a0\u00a0name'),
      'name',
      ':4:1: error: Replace all non-breaking spaces',
    ],
  ])("adds a plain message to kubectl's for %s", async (_, text, first, plain) => {
    const { code, err } = await kubelab(text);
    expect([code, err.split('\n')[0], err.split('\n').at(-1)]).toEqual([
      1,
      expect.stringContaining(first),
      expect.stringContaining(plain),
    ]);
  });

  test('refuses a file beyond the limit before it reads it', async () => {
    expect(await kubelab('a: b\n'.repeat(6_500_000))).toEqual({
      code: 1,
      out: [],
      err: expect.stringContaining('limit of 32 MB'),
    });
  });

  test('prints the same history for the same seed, and another one for another seed', async () => {
    const [first, again, other] = [
      await kubelab(deployment),
      await kubelab(deployment, '--seed=1'),
      await kubelab(deployment, '--seed', '2'),
    ];
    expect(first.code).toBe(0);
    expect(first.out.at(-1)).toMatch(/^trace hash: [0-9a-f]{16}$/);
    expect(again.out).toEqual(first.out);
    expect(other.out.at(-1)).not.toBe(first.out.at(-1));
  });

  test('switches a node off with --fail, and continues until its pods run elsewhere', async () => {
    const { code, out, err } = await kubelab(deployment, '--fail', 'node-1');
    expect({ code, err }).toEqual({ code: 0, err: '' });
    const text = out.join('\n');
    const steps = [
      'switch off Node node-1',
      'no heartbeat from node-1 for 50 s',
      '→ delete it → deleted pod',
      'running and ready',
    ];
    expect(steps.map((step) => text.lastIndexOf(step))).toEqual(
      steps.map((step) => text.lastIndexOf(step)).toSorted((a, b) => a - b),
    );
    expect(text).toContain('node-1 switched off; idle again at');
    expect(text).toMatch(
      / 0 s {2}the last heartbeat of node-1\n.*switched off\n +5[0-5] s {2}node-1 is NotReady\n.*unreachable:NoExecute\n +35\d s .* evicted: .*\n +35\d s .* Running: /,
    );
    expect((await kubelab(deployment, '--fail', 'node-4')).err).toContain(
      '--fail takes a node of the cluster, node-1 to node-3',
    );
  });

  test('waits for conditions, and names one that was not met', async () => {
    for (const until of [
      'deployment/constructor:ready',
      'deployment.apps/default/constructor:status.readyReplicas=2',
      'deploy/constructor:condition=available',
      'node/node-1:exists',
    ])
      expect((await kubelab(deployment, '--until', until)).code, until).toBe(0);
    const missed = await kubelab(deployment, '--until', 'pod/none:deleted');
    expect(missed.code).toBe(1);
    expect(missed.out.at(-2)).toMatch(/not reached within 10 virtual minutes \(there is no pods\/default\/none\)/);
    expect((await kubelab(deployment, '--until', 'deployment/constructor:__proto__')).code).toBe(1);
  });

  test('waits exactly for a duration, which may be longer than the limit for conditions', async () => {
    const { code, out } = await kubelab(configMap('a'), '--until', '1h');
    expect(code).toBe(0);
    const startUs = Number(/ready at ([\d.]+) s/.exec(out[0] ?? '')?.[1]);
    const endUs = Number(/reached at ([\d.]+) s/.exec(out.at(-2) ?? '')?.[1]);
    expect(endUs - startUs).toBeGreaterThanOrEqual(3600);
    expect(endUs - startUs).toBeLessThan(3600.1);
  });

  test('rejects invalid arguments with a clear message', async () => {
    const refusals: readonly (readonly [string, ...string[]])[] = [
      ['is not a condition', '--until', 'deployment/web'],
      ['resource type "widget"', '--until', 'widget/web:ready'],
      ['resource type "deployment.batch"', '--until', 'deployment.batch/web:ready'],
      ['at most 24h', '--until', '25h'],
      ['--seed takes a whole number', '--seed', '-1'],
      ['--nodes takes 1 to 5000', '--nodes', '0'],
      ['--nodes takes 1 to 5000, not "5001". Kubernetes supports at most 5,000 nodes', '--nodes', '5001'],
      ['unknown flag: --fast', '--fast'],
      ['flag needs an argument: --until', '--until'],
    ];
    for (const [words, ...flags] of refusals) {
      const { code, err } = await kubelab(configMap('a'), ...flags);
      expect(err).toContain(words);
      expect(code).toBe(1);
    }
  });

  test('exits with 1 and a reason for files without objects', async () => {
    const files: readonly (readonly [string, RegExp])[] = [
      ['', /no objects passed to apply/],
      ['# only words\n', /no objects passed to apply/],
      ['apiVersion: v1\nkind: List\nitems: null\n', /no objects passed to apply/],
      ['a\0b', /does not look like text/],
      ['metadata: {name: {{ .Values.name }}}\n', /Helm template/],
      ['a: &m {b: *m}\n', /contains itself/],
      [
        'apiVersion: example.com/v1\nkind: DeviceClass\nmetadata: {name: c}\n',
        /no matches for kind "DeviceClass" in version "example.com\/v1"/,
      ],
      [configMap('said', 'data: {a: yes}\n'), /cannot unmarshal bool/],
      ['services: {web: {image: nginx}}\n', /kind not set/],
      ['apiVersion: v1\nkind: Pod\nmetadata: {generateName: a-}\n', /cannot use generate name with apply/],
    ];
    for (const [text, words] of files) {
      const { code, err } = await kubelab(text);
      expect(err).toMatch(words);
      expect(code).toBe(1);
    }
  });

  test('applies the objects before a broken document and none after it, like kubectl', async () => {
    const { code, out, err } = await kubelab(`${configMap('a')}---\nfoo: [\n---\n${configMap('b')}`);
    expect(code).toBe(1);
    expect(err).toMatch(/error parsing/);
    expect(out).toContain('configmap/a created');
    expect(out).not.toContain('configmap/b created');
  });

  test('starts no cluster if the trace cannot be written', async () => {
    const { code, out, err } = await kubelab(configMap('a'), '--trace', path.join(folder, 'none/trace.json'));
    expect(code).toBe(1);
    expect(err).toMatch(/cannot be written: its folder does not exist/);
    expect(out).toEqual([]);
  });

  test('--sequence draws the steps of all files, and changes neither the output nor the history', async () => {
    const [other, svg] = [path.join(folder, 'other.yaml'), path.join(folder, 'flow.svg')];
    writeFileSync(other, deployment);
    expect(await kubelab(configMap('a'), other, '--sequence', svg)).toEqual(await kubelab(configMap('a'), other));
    const drawn = readFileSync(svg, 'utf8');
    expect(drawn).toMatch(
      /apply file.yaml and other.yaml[^]*etcd[^]*ReplicaSet controller[^]*Scheduler[^]*kubelet[^]*<\/desc>/,
    );
    expect(drawn).not.toContain(folder);
  });

  test('--sequence draws a refusal, and says so if nothing was sent', async () => {
    const svg = path.join(folder, 'refused.svg');
    expect((await kubelab(configMap('Not_Valid'), '--sequence', svg)).code).toBe(1);
    expect(readFileSync(svg, 'utf8')).toMatch(/422.*\(failed\)/);
    const { err } = await kubelab('{ apiVersion: v1, kind: Boat, metadata: { name: a } }', '--sequence', svg);
    expect(err).toContain('no sequence diagram was written');
  });

  test('says why an applied object has no effect', async () => {
    const { out, code } = await kubelab(`
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop}
spec: {defaultBackend: {service: {name: shop, port: {number: 80}}}}
`);
    expect(out).toContain('Ingress shop routes no requests: Service shop does not exist.');
    expect(code).toBe(0);
  });

  test('runs images that a folder describes, and rejects a folder with errors', async () => {
    const images = path.join(folder, 'images');
    mkdirSync(images);
    writeFileSync(
      path.join(images, 'api.yaml'),
      'image: registry.example.com/shop/api\nexit: { after: 1s, code: 3 }\n',
    );
    const pod = `
apiVersion: v1
kind: Pod
metadata: {name: api}
spec: {restartPolicy: Never, containers: [{name: c, image: 'registry.example.com/shop/api:v1'}]}
`;
    expect((await kubelab(pod, '--images', images)).out.join('\n')).toContain('ended (Error, exit code 3)');
    writeFileSync(path.join(images, 'api.yaml'), 'image: shop\nport: 80\n');
    const refused = await kubelab(pod, '--images', images);
    expect(refused).toMatchObject({
      code: 1,
      err: `error: ${path.join(images, 'api.yaml')}: port: unknown field; did you mean "ports"?`,
    });
    expect((await kubelab(pod, '--images', path.join(folder, 'none'))).err).toMatch(
      /^error: --images .*none cannot be read: ENOENT/,
    );
  });
});
