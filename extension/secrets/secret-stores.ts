// Finds the Secret that Edit Secret as Text acts on, and reads and writes its base64: in a file, or in the cluster.
import { vscode } from '../vscode.ts';
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import { liveScheme, refOfLivePath } from '../../lab-cluster/manifests/validation/live-edit.ts';
import type { App } from '../app.ts';
import { sourceName } from '../commands/apply/file-text.ts';
import { sendChange } from '../commands/objects/send-change.ts';
import { listAll, pickObject, refOfArgument } from '../commands/targets.ts';
import { rangeIn } from '../editor/field-help.ts';
import type { LensTarget } from '../editor/lenses/object-row.ts';
import { kubectlLine } from '../kube/kubectl-line.ts';
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { showInformation } from '../notifications.ts';
import { readObject } from '../pods/container-ref.ts';
import type { SecretContent, SecretStore } from './secret-editor.ts';

const TITLE = 'Edit Secret as Text';

/** The Secret of a row or a CodeLens, otherwise that under the cursor, otherwise one that the user picks. */
export async function secretTarget(app: App, argument: unknown): Promise<SecretStore | undefined> {
  const editor = vscode.window.activeTextEditor;
  const given =
    refOfArgument(argument) ??
    (editor?.document.uri.scheme === liveScheme ? refOfLivePath(editor.document.uri.path) : undefined);
  if (given?.plural === 'secrets') return (await app.ensureCluster()) ? inCluster(app, given) : undefined;
  const lens = isMap(argument) && typeof argument['uri'] === 'string' ? (argument as unknown as LensTarget) : undefined;
  const document =
    lens === undefined ? editor?.document : await vscode.workspace.openTextDocument(vscode.Uri.parse(lens.uri));
  const offset = lens?.start ?? editor?.document.offsetAt(editor.selection.active) ?? 0;
  const hasManifests = document !== undefined && app.manifests.mayHaveManifests(document);
  const written = hasManifests ? await app.reader.call('secretsIn', { text: document.getText() }) : [];
  const inFile = written.flatMap(({ name, start, end }, index) =>
    document === undefined
      ? []
      : [{ isAtCursor: start <= offset && offset <= end, store: inDocument(app, document, index, name) }],
  );
  // The items of a List share one document.
  const [atCursor, another] = inFile.filter(({ isAtCursor }) => isAtCursor);
  if (atCursor !== undefined && another === undefined) return atCursor.store;
  if (inFile.length === 0) return pickInCluster(app);
  const live = app.lab.isRunning ? await listAll(app, 'secrets', '') : [];
  const stores = [...inFile.map(({ store }) => store), ...live.map(({ ref }) => inCluster(app, ref))];
  const items = stores.map((store) => ({ label: store.title, store }));
  return (await vscode.window.showQuickPick(items, { title: TITLE, placeHolder: 'Which Secret?' }))?.store;
}

async function pickInCluster(app: App): Promise<SecretStore | undefined> {
  if (!app.lab.isRunning) {
    void showInformation('Open a file with a Secret first, or start a cluster that has one.');
    return undefined;
  }
  const ref = await pickObject(app, TITLE, ['secrets']);
  return ref && inCluster(app, ref);
}

function inCluster(app: App, ref: ObjectRef): SecretStore {
  const { name, namespace } = ref;
  return {
    title: `Secret ${namespace}/${name} in the cluster`,
    read: async () => ({ data: (await readObject<Partial<SecretContent>>(app.api, ref)).data ?? {}, plain: [] }),
    write: (key, encoded) =>
      sendChange(app, {
        verb: 'patch',
        // The output channel is a file on the disk, so it must not get the value.
        line: kubectlLine(
          'patch',
          ref,
          '-p',
          JSON.stringify({ data: { [key]: encoded === undefined ? null : 'BASE64' } }),
        ),
        printed: `secret/${name} patched`,
        path: `/api/v1/namespaces/${namespace}/secrets/${name}`,
        patchType: 'strategic-merge-patch',
        patch: { data: { [key]: encoded ?? null } },
      }),
  };
}

function inDocument({ reader }: App, document: vscode.TextDocument, index: number, name: string): SecretStore {
  // The user can edit the file while an input box is open.
  const find = async (text: string) => {
    const secret = (await reader.call('secretsIn', { text }))[index];
    if (secret?.name !== name) throw new Error(`${sourceName(document)} has changed. Run ${TITLE} again.`);
    return secret;
  };
  return {
    title: `Secret ${name} in ${sourceName(document)}`,
    async read() {
      const { data, plain } = await find(document.getText());
      const show = async (selection: vscode.Range): Promise<unknown> =>
        vscode.window.showTextDocument(document, { selection });
      return { data, plain: plain.map((value) => ({ key: value.key, show: () => show(rangeIn(document, value)) })) };
    },
    async write(key, encoded) {
      const text = document.getText();
      await find(text);
      const change = await reader.call('changeSecret', { text, index, key, encoded });
      if (typeof change === 'string') throw new Error(change);
      const edit = new vscode.WorkspaceEdit();
      edit.replace(document.uri, rangeIn(document, change), change.text);
      if (document.getText() !== text || !(await vscode.workspace.applyEdit(edit)))
        throw new Error(`${sourceName(document)} could not be changed.`);
    },
  };
}
