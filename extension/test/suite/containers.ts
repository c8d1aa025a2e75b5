// Tests the commands that reach into containers: a shell, a log, and a page through a forwarded port.
import assert from 'node:assert/strict';
import { get } from 'node:http';
import * as vscode from 'vscode';
import { exported, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const pod = { plural: 'pods', namespace: 'default' };
const script = 'while true; do echo tick; sleep 1; done';
const web = { name: 'web', image: 'nginx', ports: [{ containerPort: 80 }] };
const clock = { name: 'clock', image: 'busybox', command: ['sh', '-c', script] };

/** The pod has the name of its container. */
async function runPod(container: { readonly name: string }): Promise<void> {
  const { api, lab } = exported().app;
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { name: container.name }, spec: { containers: [container] } };
  await api.request({ method: 'POST', path: '/api/v1/namespaces/default/pods', body });
  await lab.call('skip', { ms: 20_000 });
}

/** Runs a command that opens a terminal, and returns the terminal with a function that reads its output. */
async function terminalOf(
  command: string,
  name: string,
): Promise<{ readonly terminal: vscode.Terminal; readonly text: () => string }> {
  await vscode.commands.executeCommand(command, { ...pod, name });
  const terminal = vscode.window.terminals.at(-1);
  assert.ok(terminal !== undefined && 'pty' in terminal.creationOptions);
  let text = '';
  terminal.creationOptions.pty.onDidWrite((part) => {
    text += part;
  });
  return { terminal, text: () => text };
}

export const inContainers: readonly SuiteTest[] = [
  {
    name: 'Open Shell runs typed commands in the container',
    async run() {
      await runPod(web);
      const { terminal, text } = await terminalOf('kubelab.openShell', 'web');
      assert.equal(terminal.name, 'web');
      terminal.sendText('echo $((6*7))');
      await until('the answer', text, (shown) => shown.includes('\r\n42\r\n'));
      terminal.sendText('exit');
      await until(
        'the end',
        () => terminal.exitStatus,
        (status) => status !== undefined,
      );
    },
  },
  {
    name: 'Follow Logs shows the new lines of a log',
    async run() {
      await runPod(clock);
      const { terminal, text } = await terminalOf('kubelab.followLogs', 'clock');
      const first = (await until('lines', text, (shown) => shown.includes('tick\r\n'))).length;
      await until('more lines', text, (shown) => shown.length > first);
      terminal.dispose();
    },
  },
  {
    name: 'Port Forward serves the page of a pod on 127.0.0.1 until the cluster ends',
    async run() {
      await runPod(web);
      const { app } = exported();
      await vscode.commands.executeCommand('kubelab.forwardPort', { ...pod, name: 'web' });
      const address = app.forwards.list[0]?.address ?? '';
      const page = await new Promise<string>((resolve, reject) => {
        get(`http://${address}/`, (response) => {
          let body = '';
          response.setEncoding('utf8').on('data', (part: string) => {
            body += part;
          });
          response.on('end', () => resolve(body));
        }).on('error', reject);
      });
      assert.match(page, /Welcome to nginx!/);
      await app.lab.stop();
      assert.deepEqual(app.forwards.list, []);
    },
  },
];
