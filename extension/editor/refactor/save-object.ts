// Save as Manifest: reads an object of the cluster, asks about a Secret's values and for a file, and opens that file.
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import type { ObjectRef } from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { CustomResourceDefinition, KubeObject } from '../../../lab-cluster/index.ts';
import type { App } from '../../app.ts';
import { choose, showInformation } from '../../notifications.ts';
import { readObject } from '../../pods/container-ref.ts';
import { manifestFileName } from './manifest-file-name.ts';

type Stored = KubeObject & { readonly type?: string; readonly data?: Readonly<Record<string, string>> };

const WITHOUT_VALUES =
  '# The values were left out. Fill them in with Edit Secret as Text before you apply this file.\n';

export async function saveObject(app: App, ref: ObjectRef): Promise<void> {
  const stored = await readObject<Stored>(app.api, ref);
  const chosen = await withChosenValues(stored);
  if (chosen === undefined) return;
  const definition = { plural: 'customresourcedefinitions', name: ref.plural };
  // The kinds of an aggregated API server have a group, but no definition.
  const found = ref.plural.includes('.')
    ? await readObject<CustomResourceDefinition>(app.api, definition).catch(() => undefined)
    : undefined;
  const text = await app.reader.call('cleanManifest', {
    object: chosen,
    definitions: found === undefined ? [] : [found],
  });
  const uri = await askForFile(manifestFileName(stored));
  if (uri === undefined) return;
  await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(chosen === stored ? text : WITHOUT_VALUES + text));
  await vscode.window.showTextDocument(uri, { preview: false, viewColumn: await app.columns.forFiles() });
  const owner = stored.metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner !== undefined)
    void showInformation(
      `${owner.kind} ${owner.name} manages this ${stored.kind}. The file describes a copy without that owner.`,
    );
}

/** The web app's dialog would download the file, but the manifest belongs among the user's files. */
async function askForFile(name: string): Promise<vscode.Uri | undefined> {
  const folder = vscode.workspace.workspaceFolders?.[0]?.uri;
  const title = 'Save as Manifest';
  if (folder === undefined || host.diskFolder(folder) !== undefined) {
    const defaultUri = vscode.Uri.joinPath(folder ?? host.homeFolder(), name);
    return vscode.window.showSaveDialog({ title, defaultUri, filters: { YAML: ['yaml', 'yml'] } });
  }
  const validateInput = async (typed: string): Promise<string | undefined> => {
    if (!/^(?:\w[\w.-]*\/)*\w[\w.-]*\.ya?ml$/.test(typed)) return `Type a name such as ${name}.`;
    return vscode.workspace.fs.stat(vscode.Uri.joinPath(folder, typed)).then(
      () => `${typed} already exists.`,
      () => undefined,
    );
  };
  const typed = await vscode.window.showInputBox({
    title,
    prompt: 'The name of the new file.',
    value: name,
    validateInput,
  });
  return typed === undefined ? undefined : vscode.Uri.joinPath(folder, typed);
}

/** Undefined after Cancel. The token of a service account is never saved, because each cluster issues its own. */
async function withChosenValues(object: Stored): Promise<Stored | undefined> {
  const keys = Object.keys(object.data ?? {});
  if (object.kind !== 'Secret' || object.type === 'kubernetes.io/service-account-token' || keys.length === 0)
    return object;
  const question = {
    message: `Save the values of Secret ${object.metadata.name} too?`,
    detail:
      'The file would hold them in base64, which is not encryption. Anyone who can read the file, or your Git history, can decode them.',
  };
  const answer = await choose(question, 'Save Only the Keys', 'Save the Values');
  if (answer === undefined) return undefined;
  return answer === 'Save the Values' ? object : { ...object, data: Object.fromEntries(keys.map((key) => [key, ''])) };
}
