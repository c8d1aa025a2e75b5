// Tests what `kubelab test` reads, prints and writes, and its exit codes.
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Terminal } from '../host/node/terminal-output.ts';
import { weakApplication } from '../testing/rehearsals/weak-applications.ts';
import { parseArguments } from './arguments.ts';
import { runCommand } from './run-command.ts';

const top = mkdtempSync(path.join(tmpdir(), 'kubelab-test-'));
afterAll(() => rmSync(top, { recursive: true }));
const { twin } = weakApplication('no-budget');

function fileWith(text: string): string {
  const file = path.join(mkdtempSync(path.join(top, 'app-')), 'a&b.yaml');
  writeFileSync(file, text);
  return file;
}

async function kubelabTest(
  ...words: readonly string[]
): Promise<{ readonly code: number; readonly text: string; readonly stderr: string }> {
  const lines: string[] = [];
  const errors: string[] = [];
  const code = await runCommand(parseArguments(['test', ...words]), {
    out: (line) => lines.push(line),
    err: (line) => errors.push(line),
  });
  return { code, text: lines.join('\n'), stderr: errors.join('\n') };
}

test('names the template of a chart in JSON, proves its repair, and prints no inputs', async () => {
  const { code, text, stderr } = await kubelabTest(
    'walkthroughs/samples/charts/greeter',
    '--only',
    'scale',
    '--format',
    'json',
  );
  const finding = {
    cause: 'no-prestop',
    file: expect.stringMatching(/templates.workload\.yaml$/),
    repair: { text: 'Set lifecycle.preStop.sleep.seconds to 5' },
  };
  expect([code, JSON.parse(text)]).toMatchObject([1, { outcome: 'failed', findings: [finding] }]);
  expect(stderr).toMatch(
    /^\[1\/1\] scale: failed\nFound: .* \[no-prestop\]\nTrying the repairs: scale \(3 of 6 runs done\)\n$/,
  );
  expect(text).not.toContain('"inputs"');
});

test('shows the findings on a terminal before it proves their repairs', async () => {
  const lines: string[] = [];
  const print = (line: string): void => void lines.push(line);
  const terminal: Terminal = {
    columns: 500,
    showProgress: print,
    write: (parts) => print(parts.map(({ text }) => text).join('')),
  };
  await runCommand(parseArguments(['test', 'walkthroughs/samples/charts/greeter', '--only', 'scale']), {
    out: print,
    err: print,
    terminal,
  });
  const [before, ...later] = lines.join('\n').split('with the repairs');
  expect(before).toMatch(/workload\.yaml:\d+: .* \[no-prestop\]\n {2}because .*\n\nrun 4 of 6/);
  expect(later.at(-1)).toMatch(/Repairs:\n.* \[no-prestop\]\n +→ Set lifecycle.* Proven by a second run/);
});

test('names a finding in a log before it proves the repair, and still prints the whole report', async () => {
  const file = fileWith(`apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 2
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      containers:
        - { name: main, image: "acme/shop:1", ports: [{ containerPort: 80 }], readinessProbe: { httpGet: { port: 80 } } }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ port: 80 }] }
`);
  const { text, stderr } = await kubelabTest(file, '--only', 'restart');
  const [beforeProofs, ...proofs] = stderr.split('Trying the repairs');
  expect(beforeProofs).toMatch(/\nFound: .*a&b\.yaml:\d+: .* \[no-prestop\]\n/);
  expect(proofs).not.toEqual([]);
  expect(text).toMatch(/\[no-prestop\]\n {2}because .*\n {2}→ .* Proven by a second run/);
});

test('does not pass an application that needs a Secret which nobody has confirmed', async () => {
  const file = fileWith(twin.replace(/^( +)image: .*/m, '$&\n$1envFrom: [{ secretRef: { name: login } }]'));
  const { code, text } = await kubelabTest(file, '--only', 'rollout', '--junit', `${file}.xml`);
  expect(code).toBe(2);
  expect(text).toMatch(
    /a&b\.yaml:15: Deployment api may fail \(rollout\) \[missing-secret\][^]*kubelab confirm Secret\/default\/login/,
  );
  expect(readFileSync(`${file}.xml`, 'utf8')).toMatch(/errors="1"[^]*a&#38;b\.yaml" name="rollout" .*>\s+<error /);
});

test('fails for a sidecar that keeps ending', async () => {
  const sidecar = '{ name: side, image: busybox, restartPolicy: Always, command: [sleep, "50"] }';
  const file = fileWith(twin.replace(/^( +)containers:/m, `$1initContainers: [${sidecar}]\n$&`));
  expect(await kubelabTest(file, '--only', 'start')).toMatchObject({
    code: 1,
    text: expect.stringContaining('container side'),
  });
});

test('does not pass in JUnit if no chosen scenario applies', async () => {
  const file = fileWith(
    'apiVersion: v1\nkind: Pod\nmetadata: { name: a }\nspec: { containers: [{ name: a, image: nginx }] }',
  );
  const { code } = await kubelabTest(file, '--only', 'scale', '--junit', `${file}.xml`);
  expect([code, readFileSync(`${file}.xml`, 'utf8')]).toEqual([
    2,
    expect.stringContaining('no chosen scenario applies'),
  ]);
});

test.each([
  [twin, ['--only', 'start', '--from', 'walkthroughs/samples/my-app.yaml'], 'which --only leaves out'],
  [twin, ['--only', 'rolout'], 'no scenario has the name "rolout"'],
  [twin, ['--only', 'upgrade'], 'needs the previous version'],
  [twin, ['--ignore', 'not-tried'], 'not-tried is not a finding'],
  [twin, ['--ignore', 'no-prestp:api'], 'no cause has the name "no-prestp". Did you mean "no-prestop"?'],
  [twin, ['--format', 'xml'], '--format takes text, json, sarif or github'],
  [twin, ['--seed', '1.5'], '--seed takes a whole number'],
  [twin, ['--from', 'missing.yaml'], 'does not exist'],
  [twin.replace('replicas: 2', 'replicas: 5000'), [], 'takes at most 300'],
  ['', [], 'no objects'],
  ['a: [', [], 'error converting YAML to JSON'],
])('refuses a wrong request (%#)', async (manifests, flags, message) => {
  expect(await kubelabTest(fileWith(manifests), ...flags)).toEqual({
    code: 1,
    text: '',
    stderr: expect.stringContaining(message),
  });
});

function folderWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(path.join(top, 'project-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

test('judges an image that the project builds, and does not pass while a remote base is left out', async () => {
  const folder = folderWith({
    'compose.yaml': 'services: { web: { image: shop-web, build: web } }',
    'web/Dockerfile': 'FROM nginx:1.27',
    'k8s/web.yaml': weakApplication('no-prestop').twin.replace('nginx:1.27', 'shop-web'),
    'k8s/kustomization.yaml': 'resources:\n  - web.yaml\n  - https://example.com/base.yaml\n',
    '.kubelab/config.yaml': 'flags: { test: { only: [start] } }',
  });
  const { code, text } = await kubelabTest(folder, '--format', 'sarif', '--junit', `${folder}.xml`);
  expect([code, JSON.parse(text)]).toMatchObject([
    2,
    { runs: [{ results: [{ ruleId: 'left-out', level: 'warning' }] }] },
  ]);
  expect(readFileSync(`${folder}.xml`, 'utf8')).toMatch(
    /tests="1"[^]*time="[1-9]\d+" file=".*kustomization.yaml" line="3"[^]*is built from web.Dockerfile/,
  );
});

test('the sample for production survives drains and the loss of a zone', async () => {
  const { code, text } = await kubelabTest('walkthroughs/samples/production-app.yaml', '--only', 'drain,zone-loss');
  expect(code, text).toBe(0);
});
