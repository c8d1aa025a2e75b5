// Tests what `kubelab run` shows on a terminal.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { terminalOf } from '../host/node/terminal-output.ts';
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
async function printed(columns: number | undefined, ...flags: readonly string[]): Promise<string> {
  const file = path.join(folder, 'app.yaml');
  writeFileSync(file, manifests);
  const args = parseArguments(['run', file, ...flags]);
  let text = '';
  // The line of progress depends on the computer's speed.
  const write = (more: string): void => void (text += more.startsWith('\r') ? '' : more);
  const terminal = terminalOf({ isTTY: columns !== undefined, columns: columns ?? 0, write }, { NO_COLOR: '1' });
  if (args.command === 'run') await run(args, { out: (line) => write(`${line}\n`), err: (line) => write(`${line}\n`), terminal });
  return text;
}

test('a terminal gets the steps that matter, within its width', async () => {
  const text = await printed(80);
  expect(text.split('\n').filter(({ length }) => length > 80)).toEqual([]);
  const steps = text.slice(text.indexOf('\n\n') + 2, text.indexOf('idle at'));
  await expect(steps).toMatchFileSnapshot(path.join(import.meta.dirname, 'testdata', 'run-screen.txt'));
});

test('--all gives a terminal what a pipe gets', async () => {
  const piped = await printed(undefined);
  expect(piped).toContain('→ API server → etcd');
  expect(await printed(80, '--all')).toBe(piped);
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

test('a narrow terminal gets the actor in the sentence, and a long word in pieces', () => {
  const lines: string[] = [];
  const screen = new RunScreen({
    columns: 30,
    showProgress() {},
    write: (parts) => void lines.push(parts.map(({ text }) => text).join('')),
  });
  screen.steps([{ startUs: 9_500_000, actor: 'Runtime', text: `pulled ${'x'.repeat(30)}`, more: '2 times', hasFailed: false }]);
  expect(lines).toEqual(['9.5 s   Runtime pulled', `        ${'x'.repeat(22)}`, `        ${'x'.repeat(8)} (2 times)`]);
});
