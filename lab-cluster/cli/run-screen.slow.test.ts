// Tests what `kubelab run` shows on a terminal.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { terminalOf } from '../host/node/terminal-output.ts';
import { pod } from '../testing/fixtures/flow-actions.ts';
import { parseArguments } from './arguments.ts';
import { run } from './run.ts';
import { RunScreen } from './run-screen.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-screen-'));
afterAll(() => rmSync(folder, { recursive: true }));

const manifests = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: c, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Pod
metadata: {name: typo}
spec: {containers: [{name: c, image: "nginx:latst"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: report}
spec: {template: {spec: {serviceAccountName: nobody, restartPolicy: Never, containers: [{name: c, image: busybox}]}}}
`;

/** Without `columns`, the output is a pipe. */
async function printed(yaml: string, columns: number | undefined, ...flags: readonly string[]): Promise<string> {
  const file = path.join(folder, 'app.yaml');
  writeFileSync(file, yaml);
  const args = parseArguments(['run', file, ...flags]);
  let text = '';
  // The line of progress depends on the computer's speed.
  const write = (more: string): void => void (text += more.startsWith('\r') ? '' : more);
  const terminal = terminalOf({ isTTY: columns !== undefined, columns: columns ?? 0, write }, { NO_COLOR: '1' });
  if (args.command === 'run')
    await run(args, { out: (line) => write(`${line}\n`), err: (line) => write(`${line}\n`), terminal });
  return text;
}

test('a terminal gets the steps that matter, within its width', async () => {
  const text = await printed(manifests, 80);
  expect(text.split('\n').filter(({ length }) => length > 80)).toEqual([]);
  const steps = text.slice(text.indexOf('\n\n') + 2, text.indexOf('idle at'));
  await expect(steps).toMatchFileSnapshot(path.join(import.meta.dirname, 'testdata', 'run-screen.txt'));
});

test('--all gives a terminal what a pipe gets', async () => {
  const piped = await printed(manifests, undefined);
  expect(piped).toContain('→ API server → etcd');
  expect(await printed(manifests, 80, '--all')).toBe(piped);
});

test.each([
  [{}, '\x1b[31m✗ \x1b[0m\x1b[31ma \\u001b[2J\x1b[0m\n'],
  [{ NO_COLOR: '' }, '\x1b[31m✗ \x1b[0m\x1b[31ma \\u001b[2J\x1b[0m\n'],
  [{ NO_COLOR: '1' }, '✗ a \\u001b[2J\n'],
  [{ TERM: 'dumb' }, '✗ a \\u001b[2J\n'],
])('with the environment %j, only its own colours reach the terminal', (environment, expected) => {
  let text = '';
  const terminal = terminalOf({ isTTY: true, write: (more) => (text += more) }, environment);
  if (terminal !== undefined) new RunScreen(terminal).say('a \x1b[2J', 'bad', '✗');
  expect(text).toBe(expected);
});

test('a narrow terminal gets a long word in pieces', () => {
  const lines: string[] = [];
  const screen = new RunScreen({
    columns: 30,
    showProgress() {},
    write: (parts) => void lines.push(parts.map(({ text }) => text).join('')),
  });
  screen.say(`pulled ${'x'.repeat(30)} twice`, 'bad', '✗');
  expect(lines).toEqual(['✗ pulled', `  ${'x'.repeat(28)}`, '  xx twice']);
});

test.each([200, undefined])('with %s columns, a run reports a liveness probe that fails later', async (columns) => {
  const probe = 'livenessProbe: {exec: {command: [cat, /tmp/beat]}, periodSeconds: 5}';
  const text = await printed(
    pod('till', `image: busybox, command: [sh, -c, "touch /tmp/beat; sleep 20; rm /tmp/beat; sleep 900"], ${probe}`),
    columns,
  );
  expect(text).toMatch(columns === undefined ? /liveness/ : /─ .*liveness/);
  expect(text).not.toContain('no known problem');
});

test('a CronJob that skips runs with Forbid is not called broken', async () => {
  const job =
    '{spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: [sleep, "150"]}]}}}}';
  const cronJob = `{apiVersion: batch/v1, kind: CronJob, metadata: {name: report}, spec: {schedule: "* * * * *", concurrencyPolicy: Forbid, jobTemplate: ${job}}}`;
  const text = await printed(cronJob, 200, '--until', '300s');
  expect(text).toMatch(/─ .*CronJob controller/);
  expect(text).not.toMatch(/✗|does not work/);
});

test('the detailed log has the pull of an image before the start of its container', async () => {
  const text = await printed(pod('till', 'image: "nginx:1.27"'), undefined);
  const [pulled, started] = [text.search(/registry has|pulled/i), text.search(/started (?:the )?container/i)];
  expect(0 < pulled && pulled < started, text).toBe(true);
});
