// Tests completion, Go to Definition, Rename, the editing of live objects, and the commands that change a workload.
import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { deploymentText } from '../manifests.ts';
import { apply, exported, openText, problemsOf, until, untilLens } from './editor.ts';
import type { SuiteTest } from './suite-test.ts';

const { executeCommand } = vscode.commands;
const deployments = '/apis/apps/v1/namespaces/default/deployments';
const deployment = (name: string) => ({ plural: 'deployments', namespace: 'default', name });
const image = ['spec', 'template', 'spec', 'containers', 0, 'image'];
const envFrom = (name: string): string =>
  `          envFrom:\n            - configMapRef:\n                name: ${name}\n`;

export function endOf(document: vscode.TextDocument, text: string): vscode.Position {
  assert.ok(document.getText().includes(text), `“${text}” is not in\n${document.getText()}`);
  return document.positionAt(document.getText().indexOf(text) + text.length);
}

export async function replace(document: vscode.TextDocument, before: string, after: string): Promise<void> {
  const edit = new vscode.WorkspaceEdit();
  const end = endOf(document, before);
  edit.replace(document.uri, new vscode.Range(end.translate(0, -before.length), end), after);
  assert.ok(await vscode.workspace.applyEdit(edit));
}

export async function offers(
  document: vscode.TextDocument,
  position: vscode.Position,
): Promise<ReadonlyMap<string, vscode.CompletionItem>> {
  const { items } = await executeCommand<vscode.CompletionList>(
    'vscode.executeCompletionItemProvider',
    document.uri,
    position,
  );
  return new Map(items.flatMap((item) => (typeof item.label === 'string' ? [] : [[item.label.label, item] as const])));
}

async function live(name: string, path: readonly (string | number)[]): Promise<unknown> {
  return valueAt((await exported().app.api.request({ method: 'GET', path: `${deployments}/${name}` })).body, path);
}

/** Creates a Deployment, and opens it as a live object. */
async function editNew(name: string): Promise<vscode.TextDocument> {
  const manifest = await openText(deploymentText(name, 2));
  await apply(manifest);
  await untilLens(manifest, /^2\/2 ready/);
  await executeCommand('kubelab.editObject', deployment(name));
  const document = vscode.window.activeTextEditor?.document;
  assert.ok(document !== undefined && document.uri.path.endsWith(`/${name}.deployment.yaml`));
  return document;
}

function untilShown(document: vscode.TextDocument, text: string): Promise<string> {
  return until(
    text,
    () => document.getText(),
    (shown) => shown.includes(text),
  );
}

export const assistance: readonly SuiteTest[] = [
  {
    name: 'an empty file offers a Deployment that can be applied',
    async run() {
      const document = await openText('');
      const found = await until(
        'snippets',
        () => offers(document, new vscode.Position(0, 0)),
        (items) => items.has('Deployment'),
      );
      const snippet = found.get('Deployment')?.insertText;
      assert.ok(snippet instanceof vscode.SnippetString);
      await vscode.window.activeTextEditor?.insertSnippet(snippet);
      await executeCommand('type', { text: 'shop' });
      await untilShown(document, 'app: shop');
      await executeCommand('kubelab.applyFile');
      assert.equal(await live('shop', image), 'nginx:1.27');
    },
  },
  {
    name: 'completion and Go to Definition find ConfigMaps in the workspace and in the cluster',
    async run() {
      const file = vscode.Uri.joinPath(vscode.workspace.workspaceFolders?.[0]?.uri ?? assert.fail(), 'colours.yaml');
      await vscode.workspace.fs.writeFile(
        file,
        Buffer.from('apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: colours\n'),
      );
      const document = await openText(deploymentText('user', 1, 'nginx', envFrom('colours')));
      const names = await until(
        'the file',
        () => offers(document, endOf(document, 'name: colours')),
        (items) => items.has('colours'),
      );
      assert.ok(names.has('kube-root-ca.crt'));
      const definition = async (text: string) =>
        (
          await executeCommand<vscode.Location[]>(
            'vscode.executeDefinitionProvider',
            document.uri,
            endOf(document, text),
          )
        )[0];
      const written = await definition('name: col');
      assert.deepEqual([written?.uri.path, written?.range.start.line], [file.path, 3]);
      await replace(document, 'colours', 'kube-root-ca.crt');
      assert.equal(
        (await definition('name: kube'))?.uri.path,
        '/in the cluster/default/kube-root-ca.crt.configmap.yaml',
      );
      await vscode.workspace.fs.delete(file);
    },
  },
  {
    name: 'Rename changes a label in the selector, the template and the Service',
    async run() {
      const service = 'apiVersion: v1\nkind: Service\nmetadata:\n  name: old\nspec:\n  selector:\n    app: old\n';
      const before = `${deploymentText('old', 1)}---\n${service}`;
      const document = await openText(before);
      const at = endOf(document, 'app: o');
      await vscode.workspace.applyEdit(
        await executeCommand<vscode.WorkspaceEdit>('vscode.executeDocumentRenameProvider', document.uri, at, 'new'),
      );
      assert.equal(document.getText(), before.replaceAll('app: old', 'app: new'));
    },
  },
  {
    name: 'saving a live object updates it although its status has changed, and a refusal is underlined',
    async run() {
      const document = await editNew('cart');
      assert.equal(vscode.workspace.getConfiguration('files', document).get('autoSave'), 'off');
      await replace(document, 'replicas: 2', 'replicas: -1');
      assert.equal(await document.save(), false);
      const [problem] = await until(
        'the refusal',
        () => problemsOf(document),
        (found) => found.length > 0,
      );
      assert.deepEqual([problem?.text, problem?.message], ['-1', '`replicas` must be at least 0.']);
      await replace(document, 'replicas: -1', 'replicas: 1');
      const headers = { 'content-type': 'application/merge-patch+json' };
      const body = { status: { collisionCount: 1 } };
      assert.equal(
        (await exported().app.api.request({ method: 'PATCH', path: `${deployments}/cart/status`, headers, body })).code,
        200,
      );
      assert.equal(await document.save(), true);
      assert.equal(await live('cart', ['spec', 'replicas']), 1);
      await untilShown(document, 'generation: 2');
    },
  },
  {
    name: 'a conflict is shown as a diff, and both changes can be kept',
    async run() {
      const document = await editNew('stock');
      await replace(document, 'image: nginx:1.27', 'image: nginx:1.28');
      await executeCommand('kubelab.scale', deployment('stock'), 3);
      assert.equal(await document.save(), false);
      const tab = () => vscode.window.tabGroups.activeTabGroup.activeTab?.input;
      const diff = await until('the diff', tab, (input) => input instanceof vscode.TabInputTextDiff);
      assert.ok(diff instanceof vscode.TabInputTextDiff);
      assert.match((await vscode.workspace.openTextDocument(diff.original)).getText(), /replicas: 3/);
      assert.deepEqual([document.isDirty, await live('stock', image)], [true, 'nginx:1.27']);
      assert.equal(await exported().app.liveFiles.resolveConflict(document, 'keep both'), true);
      assert.deepEqual([await live('stock', ['spec', 'replicas']), await live('stock', image)], [3, 'nginx:1.28']);
      await untilShown(document, 'replicas: 3');
    },
  },
  {
    name: 'Roll Back and Restart change the template, and the open object follows',
    async run() {
      const document = await editNew('mail');
      await replace(document, 'image: nginx:1.27', 'image: nginx:1.28');
      assert.equal(await document.save(), true);
      await untilRevision('mail', '2');
      await executeCommand('kubelab.undoRollout', deployment('mail'));
      await untilShown(document, 'image: nginx:1.27');
      await untilRevision('mail', '3');
      await executeCommand('kubelab.restartWorkload', deployment('mail'));
      await untilShown(document, 'kubectl.kubernetes.io/restartedAt');
      await untilRevision('mail', '4');
    },
  },
];

function untilRevision(name: string, revision: string): Promise<unknown> {
  const path = ['metadata', 'annotations', 'deployment.kubernetes.io/revision'];
  return until(
    `revision ${revision}`,
    () => live(name, path),
    (found) => found === revision,
  );
}
