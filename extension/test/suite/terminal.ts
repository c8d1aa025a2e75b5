// Tests the terminal of the simulated computer: its kubectl, and the files that it shares with the workspace.
import assert from 'node:assert/strict';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { EXTENSION_ID } from '../../extension-id.ts';
import { exported, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

/** The terminals' folders are outside the workspace. */
const temporaryFolder = mkdtempSync(path.join(tmpdir(), 'kubelab-terminals-'));
process.once('exit', () => rmSync(temporaryFolder, { recursive: true, force: true }));
let outside = '';
let screen = '';
const file = (name: string): string => path.join(outside, 'shop', name);
const read = (name: string): string => readFileSync(file(name), 'utf8');

/** Types a command, and resolves with its exit code and what the terminal has shown. */
function type(line: string): Promise<string> {
  const { terminals } = exported().app;
  const before = screen.length;
  let result: string | undefined;
  const subscription = terminals.onLine(({ exitCode }) => {
    subscription.dispose();
    result = `${exitCode} ${screen.slice(before).replaceAll('\r', '')}`;
  });
  terminals.run(line);
  return until(line, () => result ?? '', Boolean, 20);
}

/** Waits until the terminal has opened a file, and replaces a text in it. */
async function editOpened(name: string, from: string, to: string): Promise<vscode.TextDocument> {
  const find = (): vscode.TextDocument | undefined =>
    vscode.window.visibleTextEditors.find(({ document }) => path.basename(document.uri.path).startsWith(name))
      ?.document;
  const document = await until(`the tab of ${name}`, find, Boolean);
  assert.ok(document !== undefined);
  const edit = new vscode.WorkspaceEdit();
  edit.replace(document.uri, new vscode.Range(0, 0, document.lineCount, 0), document.getText().replace(from, to));
  assert.ok(await vscode.workspace.applyEdit(edit));
  return document;
}

async function saveAndClose(document: vscode.TextDocument): Promise<void> {
  await document.save();
  const tabs = vscode.window.tabGroups.all.flatMap((group) => group.tabs);
  await vscode.window.tabGroups.close(
    tabs.filter(({ input }) => input instanceof vscode.TabInputText && String(input.uri) === String(document.uri)),
  );
}

function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });
}

/** Opens a terminal in a new folder that has a manifest. */
async function openShop(): Promise<void> {
  outside = mkdtempSync(path.join(temporaryFolder, 'terminal-'));
  mkdirSync(file(''));
  writeFileSync(file('map.yaml'), 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata: {size: small}\n');
  await vscode.commands.executeCommand('kubelab.openKubelabTerminal', vscode.Uri.file(file('')));
  const terminal = vscode.window.terminals.at(-1);
  assert.ok(terminal !== undefined && 'pty' in terminal.creationOptions);
  terminal.creationOptions.pty.onDidWrite((text) => (screen += text));
}

export const simulatedTerminal: readonly SuiteTest[] = [
  {
    name: 'the terminal starts the cluster, and its kubectl applies a file of the folder',
    cluster: 'stopped',
    async run() {
      await openShop();
      assert.match(await type('k apply -f map.yaml'), /^0 [^]*\nconfigmap\/shop created\n/);
      await type('kubectl get cm shop -o name > name.txt');
      assert.equal(read('name.txt'), 'configmap/shop\n');
    },
  },
  {
    name: 'the terminal sees unsaved text, and kubectl edit waits for its tab',
    async run() {
      await openShop();
      await type('kubectl apply -f map.yaml');
      await vscode.window.showTextDocument(vscode.Uri.file(file('map.yaml')));
      const document = await editOpened('map.yaml', 'small', 'medium');
      assert.match(await type('grep -o medium map.yaml'), /^0 /);
      await saveAndClose(document);
      const edited = type('kubectl edit cm shop');
      await saveAndClose(await editOpened('kubectl-edit', 'size: small', 'size: large'));
      assert.match(await edited, /^0 [^]*configmap\/shop edited/);
      const opened = type('vi map.yaml; grep -o huge map.yaml');
      await saveAndClose(await editOpened('map.yaml', 'medium', 'huge'));
      assert.match(await opened, /^0 /);
    },
  },
  {
    name: 'the terminal loses no file, and writes nothing outside its folder',
    async run() {
      await openShop();
      await type('echo configmap/shop > name.txt');
      const { lab } = exported().app;
      await lab.call('pause', null);
      const appended = type('echo started; sleep 1; echo shell >> name.txt');
      await until('the start', () => screen.endsWith('started\r\n'), Boolean);
      writeFileSync(file('name.txt'), 'editor\n');
      await lab.call('resume', null);
      assert.match(await appended, /name\.txt was kept, because it has also changed/);
      assert.deepEqual([read('name.txt'), read('name.from-terminal.txt')], ['editor\n', 'configmap/shop\nshell\n']);
      assert.match(await type('grep -c editor name.txt'), /^0 /);

      symlinkSync(outside, file('up'));
      writeFileSync(file('large.bin'), Buffer.alloc(2_000_000));
      const shown = await type('mkdir up .git; echo x | tee up/a .git/config ../b large.bin');
      assert.match(shown, /leaves out files over 1 MB: large\.bin[^]*up is a symbolic link/);
      assert.deepEqual(
        [readdirSync(outside), existsSync(file('.git')), read('large.bin').length],
        [['shop'], false, 2_000_000],
      );

      const removed = await type('rm name.txt');
      assert.equal(existsSync(file('name.txt')), false);
      if (removed.includes('has no trash')) assert.equal(read('.kubelab-trash/name.txt'), 'editor\n');
    },
  },
  {
    name: 'port-forward in the terminal also opens a port of this computer',
    async run() {
      await openShop();
      const port = await freePort();
      await type('kubectl run web --image=nginx && kubectl wait --for=condition=Ready pod/web');
      assert.match(
        await type(`kubectl port-forward web ${port}:80 & sleep 2; curl -s localhost:${port}`),
        /^0 [^]*Welcome to nginx/,
      );
      assert.match(await (await fetch(`http://127.0.0.1:${port}/`)).text(), /Welcome to nginx/);
    },
  },
  {
    name: 'the terminal gets a new shell with its history after a reset',
    async run() {
      await openShop();
      await type('kubectl apply -f map.yaml && echo before the reset');
      await vscode.commands.executeCommand('kubelab.reset');
      assert.match(
        await type('history | grep -c "before the rese[t]"; kubectl get -f map.yaml'),
        /^1 [^]*\n1\n.*"shop" not found/,
      );
    },
  },
  {
    name: 'the terminal profile opens a shell in the workspace folder, and exit closes it',
    async run() {
      const earlier = [...vscode.window.terminals];
      const config = { extensionIdentifier: EXTENSION_ID, id: 'kubelab.terminal', title: 'Kubelab' };
      await vscode.commands.executeCommand('workbench.action.terminal.newWithProfile', { config });
      const terminal = await until(
        'the terminal',
        () => vscode.window.terminals.find((each) => !earlier.includes(each)),
        Boolean,
      );
      assert.match(await type('test -f my-app.yaml'), /^0 /);
      terminal?.sendText('exit');
      await until('the end', () => terminal?.exitStatus, Boolean);
    },
  },
];
