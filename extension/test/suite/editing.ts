// Tests the extension before a cluster starts: its activation, the underlined errors, the quick fixes and the
// CodeLenses.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { EXTENSION_ID } from '../../extension-id.ts';
import { exported, lensesOf, openCopy, openSample, problemsOf, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

export const quietAtFirst: SuiteTest = {
  name: 'in a folder with YAML, the extension activates by itself and starts no cluster',
  async run() {
    await until('the activation', () => vscode.extensions.getExtension(EXTENSION_ID)?.isActive, Boolean);
    assert.equal(exported().app.lab.state, null);
  },
};

export const editing: readonly SuiteTest[] = [
  {
    name: 'exactly the misspelt field is underlined, with the reason',
    cluster: 'stopped',
    async run() {
      const document = await openSample('deployment.yaml');
      const [problem, ...others] = await until(
        'a problem',
        () => problemsOf(document),
        (found) => found.length > 0,
      );
      assert.deepEqual(others, []);
      assert.match(problem?.message ?? '', /has no `\w+`\. Write `/);
      assert.ok(
        problem?.message.includes(problem.text),
        `“${problem?.text}” is underlined, but the message is “${problem?.message}”`,
      );
    },
  },
  {
    name: 'the quick fix corrects the misspelt field',
    cluster: 'stopped',
    async run() {
      const document = await openCopy('deployment.yaml');
      const [problem] = await until(
        'a problem',
        () => problemsOf(document),
        (found) => found.length > 0,
      );
      assert.ok(problem);
      const actions = await vscode.commands.executeCommand<vscode.CodeAction[]>(
        'vscode.executeCodeActionProvider',
        document.uri,
        problem.range,
      );
      const [fix] = actions.filter((action) => action.edit !== undefined);
      assert.ok(fix?.edit, `no quick fix among ${actions.map(({ title }) => title).join(', ')}`);
      await vscode.workspace.applyEdit(fix.edit);
      await until(
        'no problem',
        () => problemsOf(document),
        (found) => found.length === 0,
      );
    },
  },
  {
    name: 'a workload has Apply, Rehearse and a menu before a cluster runs',
    cluster: 'stopped',
    async run() {
      const document = await openCopy('deployment.yaml', (text) => text.replace('replcas', 'replicas'));
      const lenses = await until(
        'three lenses',
        () => lensesOf(document),
        (found) => found.length >= 3,
      );
      assert.deepEqual(lenses, ['Apply', 'Rehearse', 'More…']);
    },
  },
  {
    name: 'every command and view that package.json offers exists',
    async run() {
      const manifest = vscode.extensions.getExtension(EXTENSION_ID)?.packageJSON as {
        readonly contributes: { readonly commands: readonly { readonly command: string }[] };
      };
      const known = new Set(await vscode.commands.getCommands());
      const offered = manifest.contributes.commands.map(({ command }) => command);
      assert.ok(offered.length > 15, `only ${offered.length} commands are offered`);
      assert.deepEqual(
        offered.filter((command) => !known.has(command)),
        [],
      );
    },
  },
];
