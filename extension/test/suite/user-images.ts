// Tests container images that the user describes in .kubelab/images of the opened folder.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { clickLens, exported, lensesOf, openText, until } from './editor.ts';
import { deploymentText } from '../manifests.ts';
import type { SuiteTest } from './suite-test.ts';

const described = 'image: registry.example.com/shop/api\nports: [8080]\n';
const damaged = 'image: registry.example.com/shop/worker\nstartTime: 3\n';

export const userImages: readonly SuiteTest[] = [
  {
    name: 'a pod runs an image that a file in .kubelab/images describes; an error in such a file names file and field',
    async run() {
      const { app } = exported();
      const [folder] = vscode.workspace.workspaceFolders ?? [];
      assert.ok(folder);
      const images = vscode.Uri.joinPath(folder.uri, '.kubelab');
      const write = (name: string, text: string): Thenable<void> =>
        vscode.workspace.fs.writeFile(vscode.Uri.joinPath(images, 'images', name), new TextEncoder().encode(text));
      await write('api.yaml', described);
      await write('worker.yaml', damaged);
      await vscode.commands.executeCommand('kubelab.reset');
      app.showLog();
      const problem = '.kubelab/images/worker.yaml: startTime: must be a duration such as 150ms, 2s or 5m, not 3';
      await until(
        'the error in the output',
        () =>
          vscode.workspace.textDocuments
            .filter(({ uri }) => uri.scheme === 'output')
            .map((document) => document.getText()),
        (texts) => texts.some((text) => text.includes(problem)),
      );
      // Without its file, this image could not be pulled.
      const document = await openText(deploymentText('shop', 1, 'registry.example.com/shop/api:2'));
      await until(
        'the lens',
        () => lensesOf(document),
        (lenses) => lenses.includes('Apply'),
      );
      await clickLens(document, 'Apply');
      await until(
        '1/1 ready',
        () => lensesOf(document),
        (lenses) => lenses.some((lens) => lens.startsWith('1/1 ready')),
      );
    },
  },
];
