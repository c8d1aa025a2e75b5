// Tests Find All References, Rename and the outline with VS Code's own commands, in files that are not open.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { deploymentText, serviceText, together } from '../manifests.ts';
import { endOf } from './assistance.ts';
import { until } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const { executeCommand } = vscode.commands;
const caller = (host: string): string =>
  deploymentText(
    'caller',
    1,
    'nginx:1.27',
    `          env: [{ name: URL, value: 'http://${host}:80' }] # stock\n`,
  ).replaceAll('\n', '\r\n');
const service = together(serviceText('stock', 'ClusterIP', undefined, 'store'), deploymentText('store', 1));

export const refactoring: readonly SuiteTest[] = [
  {
    name: 'references, Rename and the outline cover the closed files of one application',
    async run() {
      const { fs, workspaceFolders } = vscode.workspace;
      const folder = vscode.Uri.joinPath(workspaceFolders?.[0]?.uri ?? assert.fail(), 'renaming');
      const uriOf = (name: string): vscode.Uri => vscode.Uri.joinPath(folder, name);
      const files = {
        'a/stock.yaml': service,
        'a/caller.yaml': caller('stock'),
        'b/stock.yaml': service,
        'b/caller.yaml': caller('stock'),
      };
      for (const [name, text] of Object.entries(files)) await fs.writeFile(uriOf(name), Buffer.from(text));
      const document = await vscode.workspace.openTextDocument(uriOf('a/stock.yaml'));
      const at = endOf(document, 'name: sto');
      const found = await until(
        'the closed file',
        async () => executeCommand<vscode.Location[]>('vscode.executeReferenceProvider', document.uri, at),
        (locations) => locations.length > 1,
      );
      assert.deepEqual(found.map(({ uri }) => uri.path).sort(), [uriOf('a/caller.yaml').path, document.uri.path]);
      const symbols = await executeCommand<vscode.DocumentSymbol[]>(
        'vscode.executeDocumentSymbolProvider',
        document.uri,
      );
      assert.deepEqual(
        symbols.map(({ name }) => name),
        ['Service stock', 'Deployment store'],
      );
      const rename = async (name: string) =>
        executeCommand<vscode.WorkspaceEdit>('vscode.executeDocumentRenameProvider', document.uri, at, name);
      await assert.rejects(rename('Stock'), /The Service "Stock" is invalid/);
      const edit = await rename('depot');
      assert.equal(edit.size, 2);
      assert.ok(await vscode.workspace.applyEdit(edit));
      for (const [uri] of edit.entries()) await (await vscode.workspace.openTextDocument(uri)).save();
      assert.equal(Buffer.from(await fs.readFile(uriOf('a/caller.yaml'))).toString(), caller('depot'));
      await fs.delete(folder, { recursive: true });
    },
  },
];
