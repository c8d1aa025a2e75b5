// Tests bookmarks, forks, the history of an object, and session files, through the commands and their lists.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import * as path from 'node:path';
import * as vscode from 'vscode';
import { exported, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const collection = '/api/v1/namespaces/default/configmaps';
const ref = { plural: 'configmaps', namespace: 'default', name: 'colour' };
const run = (command: string, ...args: readonly unknown[]) =>
  vscode.commands.executeCommand(`kubelab.${command}`, ...args);

async function setColour(colour: string): Promise<number> {
  const headers = { 'content-type': 'application/apply-patch+yaml' };
  const body = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: ref.name }, data: { colour } });
  const query = { fieldManager: 'test', force: 'true' };
  const response = await exported().app.lab.call('api', {
    method: 'PATCH',
    path: `${collection}/${ref.name}`,
    query,
    headers,
    body,
  });
  return Number((response.body as { metadata: { resourceVersion: string } }).metadata.resourceVersion);
}

async function colour(): Promise<string | undefined> {
  const { body } = await exported().app.lab.call('api', { method: 'GET', path: `${collection}/${ref.name}` });
  return (body as { data?: { colour: string } }).data?.colour;
}

/** Accepts the first item of each list that the command shows. */
async function acceptAll(command: Thenable<unknown>): Promise<void> {
  let isDone = false;
  void command.then(() => (isDone = true));
  const accept = async (): Promise<boolean> => {
    await vscode.commands.executeCommand('workbench.action.acceptSelectedQuickOpenItem');
    return isDone;
  };
  await until('the end of the command', accept, (done) => done);
}

export const time: readonly SuiteTest[] = [
  {
    name: 'a fork keeps the old timeline as a bookmark, and the history of an object shows its diff',
    async run() {
      const { app } = exported();
      await setColour('red');
      await run('addBookmark', 'while red');
      const green = await setColour('green');
      await setColour('blue');
      await acceptAll(run('showHistory', ref));
      const sides = vscode.workspace.textDocuments.filter(
        ({ uri }) => uri.scheme === 'kubelab-diff' && uri.path.includes('/colour'),
      );
      assert.deepEqual(sides.map((side) => /changed by you[^]*colour: (\w+)/.exec(side.getText())?.[1]).sort(), [
        'blue',
        'green',
      ]);
      await run('fork', { revision: green });
      assert.equal(await colour(), 'green');
      assert.deepEqual(
        app.lab.state?.past?.bookmarks.map(({ name }) => name),
        ['while red', 'Before fork 1'],
      );
      await run('continueFromBookmark', 'while red');
      assert.equal(await colour(), 'red');
      await run('continueFromBookmark', 'Before fork 1');
      assert.equal(await colour(), 'blue');
      await run('restore', { revision: green });
      assert.equal(await colour(), 'green');
    },
  },
  {
    name: 'a saved session opens in a new cluster with its history, and objects of another cluster are imported',
    async run() {
      const { app } = exported();
      const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-test-'));
      const [session, dump] = [path.join(dir, 'demo.kubelab'), path.join(dir, 'dump.yaml')];
      await setColour('red');
      await setColour('pink');
      await run('saveSession', vscode.Uri.file(session));
      await run('reset');
      assert.equal(await colour(), undefined);
      writeFileSync(
        dump,
        'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: colour, uid: a1, resourceVersion: "7"}\ndata: {colour: grey}\n',
      );
      await run('importObjects', vscode.Uri.file(dump));
      assert.equal(await colour(), 'grey');
      await run('openSession', vscode.Uri.file(session));
      assert.equal(await colour(), 'pink');
      assert.equal((await app.lab.call('objectHistory', { object: 'configmaps/default/colour' })).count, 2);
      rmSync(dir, { recursive: true });
    },
  },
];
