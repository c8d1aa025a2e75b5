// Measures the time from an edit to the CodeLens that names its effect, and from a keystroke to its diagnostic in the
// same applied file. Both end in the extension host, before VS Code's own delays. Prints `typing {…}`.
import * as vscode from 'vscode';
import { EXTENSION_ID } from '../../extension-id.ts';
import { configMapText, deploymentText, together } from '../manifests.ts';
import { exported, openText, until } from '../suite/editor.ts';
import { edit, keystroke, spinUntil } from './typing.ts';

const edits = 20;
const pauseMs = 400;

export async function run(): Promise<void> {
  await vscode.extensions.getExtension(EXTENSION_ID)?.activate();
  await vscode.workspace.getConfiguration().update('kubelab.openClusterViewOnApply', false, true);
  console.log(`typing ${JSON.stringify({ files: [await measure(1), await measure(500)] })}`);
}

async function measure(objects: number): Promise<object> {
  const others = Array.from({ length: objects - 1 }, (_, index) => configMapText(`settings-${index}`));
  const fields = '          imagePullPolicy: Always\n          env: [{ name: LEVEL, value: one }]\n';
  const document = await openText(together(...others, deploymentText('web', 3, 'nginx:1.27', fields)));
  const { app } = exported();
  const { token } = new vscode.CancellationTokenSource();
  const titles = async (): Promise<readonly string[]> =>
    ((await app.lensProviders[0]?.provideCodeLenses(document, token)) ?? []).map(({ command }) => command?.title ?? '');
  await vscode.commands.executeCommand('kubelab.applyFile');
  await app.lab.call('skip', { ms: 30_000 });
  await until('the CodeLenses', titles, (all) => all.length >= objects);
  const [diagnostics, lens]: [number[], number[]] = [[], []];
  for (let count = 0; count < edits; count++) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    diagnostics.push(await keystroke(document, count % 2 === 0));
  }
  for (let count = 0; count < edits; count++) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    const begun = await edit(document, true, 'value: one');
    await spinUntil('the effect', async () => (await titles()).includes('What if?'));
    lens.push(performance.now() - begun);
  }
  return { objects, diagnostics, lens };
}
