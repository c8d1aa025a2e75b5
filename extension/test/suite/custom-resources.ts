// Tests the editor with a custom resource, whose definition is first in the workspace, then in the same file, then only
// in the cluster.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { definitionManifest } from '../../../lab-cluster/testing/fixtures/definitions.ts';
import { endOf, offers, replace } from './assistance.ts';
import { exported, lensesOf, openText, problemsOf, until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const { executeCommand } = vscode.commands;
const boat = 'apiVersion: harbor.example/v1\nkind: Boat\nmetadata:\n  name: ada\nspec:\n  crew: 5\n';

function definition(maximum: number): string {
  const spec = { type: 'object', properties: { crew: { type: 'integer', maximum }, rig: { type: 'string' } } };
  return `${JSON.stringify(definitionManifest('Boat', { schema: { type: 'object', properties: { spec } } }), undefined, 2)}\n`;
}

function untilProblems(document: vscode.TextDocument, expected: RegExp): Promise<string> {
  const read = (): string =>
    problemsOf(document)
      .map(({ text, message }) => `${text} ← ${message}`)
      .join('\n');
  return until(String(expected), read, (found) => expected.test(found));
}

export const customResources: readonly SuiteTest[] = [
  {
    name: 'a custom resource is checked and completed by a definition in the workspace, as that changes',
    async run() {
      const file = vscode.Uri.joinPath(vscode.workspace.workspaceFolders?.[0]?.uri ?? assert.fail(), 'boats.yaml');
      const document = await openText(`${boat}  rig: a`);
      await untilProblems(document, /Add its CustomResourceDefinition/);
      await vscode.workspace.fs.writeFile(file, Buffer.from(definition(4)));
      await untilProblems(document, /^5 ← `crew` must be at most 4\.$/);
      assert.ok((await offers(document, endOf(document, '  r'))).has('rig'));
      await vscode.workspace.fs.writeFile(file, Buffer.from(definition(9)));
      await untilProblems(document, /^$/);
      await vscode.workspace.fs.delete(file);
      await untilProblems(document, /Add its CustomResourceDefinition/);
    },
  },
  {
    name: 'one Apply creates a definition and its object, which other files then know and Edit changes',
    async run() {
      const both = await openText(`${boat}---\n${definition(7)}`);
      await executeCommand('kubelab.applyFile');
      await until(
        'the state of the boat',
        () => lensesOf(both),
        (titles) => titles.filter((title) => title !== 'More…')[2] === '≈ in the cluster',
      );
      await untilProblems(await openText(boat.replace('5', '8')), /at most 7/);
      await executeCommand('kubelab.editObject', { plural: 'boats.harbor.example', namespace: 'default', name: 'ada' });
      const live = vscode.window.activeTextEditor?.document ?? assert.fail();
      await replace(live, 'crew: 5', 'crew: 6');
      assert.ok(await live.save());
      const { api } = exported().app;
      const { body } = await api.request({
        method: 'GET',
        path: '/apis/harbor.example/v1/namespaces/default/boats/ada',
      });
      assert.equal(valueAt(body, ['spec', 'crew']), 6);
    },
  },
];
