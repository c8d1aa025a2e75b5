// Tests `kubelab try` on small repositories, and what `kubelab run` says about the same files.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import {
  flowClaim,
  flowIngress,
  flowManifest,
  flowService,
  flowWorkload,
  mounting,
} from '../manifests/project/needs/testing.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const top = mkdtempSync(path.join(tmpdir(), 'kubelab-try-'));
afterAll(() => rmSync(top, { recursive: true, force: true }));

type Files = Readonly<Record<string, readonly string[]>>;

async function kubelab(
  command: string,
  files: Files,
  ...flags: readonly string[]
): Promise<{ code: number; text: string }> {
  const folder = mkdtempSync(path.join(top, 'repository-'));
  for (const [name, documents] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), `${documents.join('\n---\n')}\n`);
  }
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const code = await runCommand(parseArguments([command, folder, ...flags]), { out: print, err: print });
  return { code, text: lines.join('\n') };
}

const LOCAL_IMAGE = {
  'k8s/web.yaml': [flowWorkload('web', { image: 'notes-web:v1' })],
  'web/Dockerfile': ['FROM nginx:1.27'],
  'compose.yaml': ['services: { web: { build: ./web, image: "notes-web:v1" } }'],
};
const LATE_NAMESPACE = {
  'deployment.yaml': [flowWorkload('web, namespace: notes')],
  'namespace.yaml': [flowManifest('Namespace', 'notes')],
};
const CLASSES = {
  'app.yaml': [
    flowWorkload('web', mounting('persistentVolumeClaim: { claimName: files }')),
    flowService('web'),
    flowIngress('web', 'web', 'ingressClassName: nginx'),
    flowClaim('files', 'storageClassName: gp3'),
  ],
};
const SOPS = {
  'web.yaml': [flowWorkload('web', { container: 'envFrom: [{ secretRef: { name: web-env } }]' })],
  'secret.yaml': [
    flowManifest(
      'Secret',
      'web-env',
      'data:\n  GREETING: ENC[AES256_GCM,data:AAAA,type:str]\nsops: { version: 3.9.0 }',
    ),
  ],
};
const REMOTE = {
  'web/web.yaml': [flowWorkload('web')],
  'web/kustomization.yaml': ['resources: [web.yaml]'],
  'addons/kustomization.yaml': ['resources: ["https://files.example.com/addon.yaml"]'],
};
const WRONG_TAG = {
  'app.yaml': [flowWorkload('web', { image: 'nginx:latst' }), flowService('web'), flowService('web-inside', 'web')],
};

test.each<[string, Files, string, RegExp]>([
  ['an image that compose builds', LOCAL_IMAGE, 'web', /notes-web:v1.*web\/Dockerfile/],
  ['a late Namespace', LATE_NAMESPACE, 'notes/web', /One kubectl apply -f of these files would fail/],
  [
    'classes of another cluster',
    CLASSES,
    'web',
    /≈ http:\/\/web.example.com\/ +200 OK[^]*StorageClass gp3\n.*IngressClass nginx/,
  ],
  ['a SOPS file', SOPS, 'web', /≈ Deployment web[^]*web-env \(from its SOPS file\)/],
  ['a remote base', REMOTE, 'web', /Left out\n.*addon\.yaml/],
])('runs a repository with %s', async (_, files, name, expected) => {
  expect(await kubelab('try', files, '--until', `deployment/${name}:ready`)).toEqual({
    code: 0,
    text: expect.stringMatching(expected),
  });
});

test("runs a chart's dependency, and says why another is left out", async () => {
  const dependencies = `- { name: web, version: 1.x, repository: "https://charts.lab.example" }
- { name: db, version: 1.x, repository: "https://typo.example" }`;
  const { text } = await kubelab('try', {
    'shop/Chart.yaml': [`apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies:\n${dependencies}`],
  });
  expect(text).toMatch(/Deployment shop-web +1\/1[^]*left out: db\.\n.*cannot download from typo\.example/);
});

test('writes a mistake for CI, and the trace', async () => {
  const trace = path.join(top, 'trace.json');
  const text = expect.stringMatching(/^::error file=.*app\.yaml,line=5.*cannot be pulled.*$/);
  expect(await kubelab('try', WRONG_TAG, '--format', 'github', '--trace', trace)).toEqual({ code: 1, text });
  expect(readFileSync(trace, 'utf8')).toContain('traceHash');
});

test('does not judge a pod that is too large for the chosen nodes', async () => {
  const files = { 'app.yaml': [flowWorkload('web', { container: 'resources: { requests: { cpu: 9 } }' })] };
  const { code, text } = await kubelab('try', files, '--nodes', '1', '--format', 'json');
  expect([code, JSON.parse(text)]).toMatchObject([2, { outcome: 'not-judged', room: { cpus: 9 } }]);
});

test.each(['--format', '--until', '--ignore', '--fail', '--images'])('rejects a wrong value of %s', async (flag) => {
  expect(await kubelab('try', REMOTE, flag, 'nonsense')).toEqual({
    code: 1,
    text: expect.stringMatching(/^error: .*nonsense/),
  });
});

test('tries the working folder by default', () => {
  expect(parseArguments(['try'])).toMatchObject({ files: ['.'], format: 'text', hasOwnSize: false });
});

test('run prints a cause once, with the objects that it affects', async () => {
  const { text } = await kubelab('run', WRONG_TAG);
  expect(text.match(/^[A-Za-z].*cannot be pulled/gm)).toHaveLength(1);
  expect(text).toContain('This also affects Service web and Service web-inside.');
  expect(text).not.toContain('kubelab try');
});

test.each<[string, Files, number]>([
  ['an image', LOCAL_IMAGE, 0],
  ['a namespace', LATE_NAMESPACE, 1],
  ['a class', CLASSES, 0],
])('run names try if its cluster lacks %s', async (_, files, code) => {
  expect(await kubelab('run', files)).toEqual({ code, text: expect.stringContaining('"kubelab try"') });
});
