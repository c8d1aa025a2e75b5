// Tests a cluster that is served to kubectl: in new terminals, after rewinds and resets, and until the user stops it.
import assert from 'node:assert/strict';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { exported, until, serve } from './editor.ts';
import { realStreams } from './real-streams.ts';
import type { SuiteTest } from './suite-test.ts';
import { type Answer, ask, configMaps, hasKubectl, kubectl, watch } from './served.ts';

const isWindows = process.platform === 'win32';
const isThere = <T>(value: T | undefined): boolean => value !== undefined;
const kubeconfig = (): string => exported().app.kubectl.served?.kubeconfig ?? '';
const configMap = (name: string): object => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } });

/** The default shell is PowerShell on Windows, and bash or zsh elsewhere. */
function commandThatSavesVariables(file: string): string {
  return isWindows
    ? `[IO.File]::WriteAllText('${file}', "$env:KUBECONFIG\`n$env:KUBECACHEDIR\`n")`
    : `printf '%s\\n' "$KUBECONFIG" "$KUBECACHEDIR" > '${file}'`;
}

export const serving: readonly SuiteTest[] = [
  {
    name: 'serves the cluster to kubectl, and sets KUBECONFIG in new terminals',
    async run() {
      await vscode.commands.executeCommand('kubelab.serve');
      const { app } = exported();
      const served = await until('a server', () => app.kubectl.served, isThere);
      const variables = app.extension.environmentVariableCollection;
      assert.equal(variables.get('KUBECONFIG')?.value, served?.kubeconfig);
      const file = served?.kubeconfig ?? '';
      // Windows has access lists instead of modes.
      if (!isWindows) assert.equal(statSync(file).mode & 0o077, 0, 'the kubeconfig can be read by others');
      const { status, body } = await ask(file, '/api/v1/nodes');
      assert.equal(status, 200);
      const { items } = JSON.parse(body) as {
        readonly items: readonly { readonly metadata: { readonly name: string } }[];
      };
      assert.ok(items.some(({ metadata }) => metadata.name === 'node-1'));
    },
  },
  realStreams,
  {
    name: 'a new terminal uses the cluster, although a shell start-up file exports another KUBECONFIG',
    async run() {
      await serve();
      const home = mkdtempSync(path.join(tmpdir(), 'home-'));
      for (const file of ['.bashrc', '.zshrc'])
        writeFileSync(path.join(home, file), 'export KUBECONFIG=/home/user/.kube/production\n');
      const settings = vscode.workspace.getConfiguration('terminal.integrated.env');
      const system = process.platform === 'darwin' ? 'osx' : 'linux';
      await settings.update(system, { HOME: home }, vscode.ConfigurationTarget.Global);
      await vscode.commands.executeCommand('kubelab.openTerminal');
      const file = path.join(path.dirname(kubeconfig()), 'variables.txt');
      const terminal = await until('a terminal', () => vscode.window.activeTerminal, isThere);
      await until('its shell integration', () => terminal?.shellIntegration, isThere);
      terminal?.sendText(commandThatSavesVariables(file));
      const text = await until(
        'the variables of the shell',
        () => (existsSync(file) ? readFileSync(file, 'utf8') : ''),
        (found) => found.split('\n').length > 2,
      );
      const cache = exported().app.extension.environmentVariableCollection.get('KUBECACHEDIR')?.value ?? '';
      assert.notEqual(cache, '');
      assert.equal(text, `${kubeconfig()}\n${cache}\n`);
      terminal?.dispose();
      await settings.update(system, undefined, vscode.ConfigurationTarget.Global);
      rmSync(home, { recursive: true, force: true });
    },
  },
  {
    name: 'checks which cluster kubectl uses in each new shell of a relaunched terminal',
    async run() {
      await serve();
      const shells: (number | undefined)[] = [];
      const subscription = vscode.window.onDidStartTerminalShellExecution(async ({ terminal, execution }) => {
        if (execution.commandLine.value === 'kubectl config current-context') shells.push(await terminal.processId);
      });
      const untilChecked = (count: number): Promise<unknown> =>
        until(
          `${count} checked shells`,
          () => new Set(shells).size,
          (size) => size === count,
        );
      await vscode.commands.executeCommand('kubelab.openTerminal');
      await untilChecked(1);
      await vscode.commands.executeCommand('workbench.action.terminal.relaunch');
      await untilChecked(2);
      subscription.dispose();
      vscode.window.activeTerminal?.dispose();
    },
  },
  {
    name: 'a rewind ends a watch with 410, and the next watch shows the restored objects',
    async run() {
      await serve();
      const { lab } = exported().app;
      await ask(kubeconfig(), configMaps, configMap('kept'));
      const { timeUs } = await lab.call('speed', { speed: 1 });
      const watching = watch(kubeconfig(), configMaps);
      const stock = hasKubectl() ? kubectl(kubeconfig(), 'get', 'configmaps', '-w') : undefined;
      await until('the watch', watching.text, (text) => text.includes('"kept"'));
      if (stock !== undefined) await until('kubectl get -w', stock.text, (text) => text.includes('kept'));
      await ask(kubeconfig(), configMaps, configMap('undone'));
      await until('its event', watching.text, (text) => text.includes('"undone"'));
      if (stock !== undefined) await until('its line', stock.text, (text) => text.includes('undone'));
      await lab.call('rewind', { timeUs });
      await watching.ended;
      const last = JSON.parse(watching.text().trim().split('\n').at(-1) ?? '') as {
        type: string;
        object: { code: number; reason: string };
      };
      assert.equal(`${last.type} ${last.object.code} ${last.object.reason}`, 'ERROR 410 Expired');
      if (stock !== undefined) {
        await stock.ended;
        assert.match(stock.text(), /too old/);
        const again = kubectl(kubeconfig(), 'get', 'configmaps');
        assert.equal(await again.ended, 0, again.text());
        assert.match(again.text(), /kept/);
        assert.doesNotMatch(again.text(), /undone/);
      }
      const next = watch(kubeconfig(), configMaps);
      await until('the next watch', next.text, (text) => text.includes('"kept"'));
      await ask(kubeconfig(), configMaps, configMap('instead'));
      await until('its event', next.text, (text) => text.includes('"instead"'));
      assert.doesNotMatch(next.text(), /"undone"/);
    },
  },
  {
    name: 'lists a write as pending while the cluster is paused, and answers it after Resume',
    async run() {
      await serve();
      const { lab } = exported().app;
      await vscode.commands.executeCommand('kubelab.pause');
      let answer: Answer | undefined;
      const sent = ask(kubeconfig(), configMaps, configMap('patient')).then((arrived) => {
        answer = arrived;
      });
      const waiting = await until(
        'the pending request',
        () => lab.state?.waiting ?? [],
        (found) => found.length > 0,
      );
      assert.deepEqual(waiting, [`POST ${configMaps} from suite`]);
      assert.equal((await ask(kubeconfig(), configMaps)).status, 200, 'reads are answered while the cluster is paused');
      assert.equal(answer, undefined);
      await vscode.commands.executeCommand('kubelab.resume');
      await sent;
      assert.equal((answer as Answer | undefined)?.status, 201);
    },
  },
  {
    name: 'serves the empty cluster after a reset at the same port, with the same kubeconfig',
    async run() {
      await serve();
      const { app } = exported();
      const before = app.kubectl.served;
      const file = kubeconfig();
      assert.equal((await ask(file, configMaps, configMap('old'))).status, 201);
      await vscode.commands.executeCommand('kubelab.reset');
      const after = await until('a server', () => app.kubectl.served, isThere);
      assert.deepEqual(after, before);
      const { status, body } = await ask(file, configMaps);
      assert.equal(status, 200);
      assert.doesNotMatch(body, /"old"/);
    },
  },
  {
    name: 'retries the port of the last cluster while another program holds it',
    async run() {
      await serve();
      const { app } = exported();
      const before = app.kubectl.served;
      const { createServer } = await import('node:net');
      await app.lab.stop();
      const other = createServer();
      await new Promise<void>((resolve) =>
        other.listen(Number(new URL(before?.server ?? '').port), '127.0.0.1', resolve),
      );
      // The other program frees the port once the extension has failed to get it.
      const start = app.kubectl.start.bind(app.kubectl);
      app.kubectl.start = (port) =>
        start(port).catch((error: unknown) => {
          other.close();
          throw error;
        });
      try {
        await vscode.commands.executeCommand('kubelab.start');
        await until('the failed attempt', () => !other.listening, Boolean);
      } finally {
        app.kubectl.start = start;
      }
      assert.deepEqual(await until('a server', () => app.kubectl.served, isThere), before);
    },
  },
  {
    name: 'serves from a separate folder if another window has locked the shared one, and rejects a port that is taken',
    async run() {
      await serve();
      const { app } = exported();
      const shared = path.dirname(kubeconfig());
      await vscode.commands.executeCommand('kubelab.unserve');
      // As if another window of this workspace had locked the folder. On Windows, a lock counts only while it's open.
      const lock = openSync(path.join(shared, 'holder.pid'), 'w');
      writeFileSync(lock, `${process.ppid} started:unknown\n`);
      const separate = await app.kubectl.start();
      assert.notEqual(path.dirname(separate.kubeconfig), shared);
      assert.equal((await ask(separate.kubeconfig, '/version')).status, 200);
      const { server } = await import('node:net').then(({ createServer }) => ({ server: createServer() }));
      await app.kubectl.stop();
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
      const { port: takenPort } = server.address() as { port: number };
      await assert.rejects(
        app.kubectl.start(takenPort),
        new RegExp(`port ${takenPort} on 127\\.0\\.0\\.1 is taken by another program`),
      );
      assert.equal(app.kubectl.served, undefined);
      server.close();
      closeSync(lock);
      writeFileSync(path.join(shared, 'holder.pid'), '');
      assert.equal(path.dirname((await app.kubectl.start()).kubeconfig), shared);
    },
  },
  {
    name: 'stops serving kubectl, and the cluster keeps running',
    async run() {
      await serve();
      const { app } = exported();
      const file = kubeconfig();
      const watching = watch(file, configMaps);
      await until('the watch', watching.text, (text) => text !== '');
      await vscode.commands.executeCommand('kubelab.unserve');
      await watching.ended.catch(() => undefined);
      assert.equal(app.kubectl.served, undefined);
      assert.equal(app.extension.environmentVariableCollection.get('KUBECONFIG'), undefined);
      assert.equal(app.extension.environmentVariableCollection.get('KUBECACHEDIR'), undefined);
      await assert.rejects(ask(file, '/version'), /ECONNREFUSED/);
      assert.equal(app.lab.isRunning, true);
      await vscode.commands.executeCommand('kubelab.reset');
      assert.equal(
        app.kubectl.served,
        undefined,
        'a reset must not serve the cluster again after the user stopped that',
      );
    },
  },
];
