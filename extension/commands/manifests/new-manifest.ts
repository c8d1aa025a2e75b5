// Asks for a name, and opens a new manifest that the API server accepts. Completion offers the same examples in an
// empty file.
import { vscode } from '../../vscode.ts';
import type { App } from '../../app.ts';
import { type Command, defineCommand } from '../command.ts';

export const newManifestCommands = [
  forKind('Deployment', { id: 'kubelab.newDeployment' }),
  forKind('Service', { id: 'kubelab.newService' }),
  forKind('Ingress', { id: 'kubelab.newIngress' }),
  forKind('ConfigMap', { id: 'kubelab.newConfigMap' }),
  forKind('Secret', { id: 'kubelab.newSecret' }),
  defineCommand({
    id: 'kubelab.newManifest',
    title: 'New Manifest…',
    keywords: 'Create Pod, Job, CronJob, StatefulSet, Namespace, PersistentVolumeClaim, YAML',
    run: (app) => openNew(app, undefined),
  }),
];

function forKind(kind: string, { id }: Pick<Command, 'id'>): Command {
  return defineCommand({ id, title: `New ${kind}`, keywords: 'Create', run: (app) => openNew(app, kind) });
}

/** Without a kind, the user picks one. */
async function openNew(app: App, kind: string | undefined): Promise<void> {
  const { objectSnippets, proposedName, namedText } = await import(
    '../../../lab-cluster/manifests/validation/assist/snippets.ts'
  );
  const items = objectSnippets.map(({ name, purpose, body }) => ({ label: name, description: purpose, body }));
  const chosen =
    items.find(({ label }) => label === kind) ??
    (await vscode.window.showQuickPick(items, {
      title: 'New Manifest',
      placeHolder: 'Which kind?',
      matchOnDescription: true,
    }));
  if (chosen === undefined) return;
  const name = await vscode.window.showInputBox({
    title: `New ${chosen.label}`,
    prompt: 'What is its name?',
    value: proposedName(chosen.body),
    validateInput: nameProblem,
  });
  if (name === undefined) return;
  const document = await vscode.workspace.openTextDocument({ language: 'yaml', content: namedText(chosen.body, name) });
  await vscode.window.showTextDocument(document, { viewColumn: await app.columns.forFiles(), preview: false });
}

/** The name also goes into labels and containers, so it follows the strictest rule, that of a Service. */
function nameProblem(name: string): string | undefined {
  if (/^(?:true|false|null|yes|no|on|off|y|n)$/.test(name))
    return `YAML does not read “${name}” as text. Choose another name.`;
  return /^[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?$/.test(name)
    ? undefined
    : 'Use up to 63 lowercase letters, digits and hyphens. Begin with a letter, and end with a letter or a digit.';
}
