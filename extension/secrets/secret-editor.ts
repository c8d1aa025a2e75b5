// Edits the values of a Secret in input boxes. A text document won't do: VS Code's hot exit and local history write
// those to the disk.
import { vscode } from '../vscode.ts';
import { configMapKey } from '../../lab-cluster/index.ts';
import { showInformation } from '../notifications.ts';
import { base64OfLine, secretValueOf, type TextForm } from './secret-text.ts';

/** A Secret in a file or in the cluster. */
export interface SecretStore {
  /** `Secret db in app.yaml`. */
  readonly title: string;
  read(): Promise<SecretContent>;
  /** Without `encoded`, it removes the key. */
  write(key: string, encoded: string | undefined): Promise<void>;
}

export interface SecretContent {
  /** Key → base64. */
  readonly data: Readonly<Record<string, string>>;
  /** The keys that a file has as plain text in `stringData`. */
  readonly plain: readonly { readonly key: string; show(): Promise<unknown> }[];
}

/** `run` resolves to false if the list should stay closed. */
type Choice = vscode.QuickPickItem & { run(): Promise<boolean> };

/** Each change is written at once. The list then opens again, until the user presses Escape. */
export async function editSecretValues(store: SecretStore): Promise<void> {
  for (;;) {
    const options = { title: store.title, placeHolder: 'Which key do you want to edit?' };
    const choice = await vscode.window.showQuickPick(choicesOf(store, await store.read()), options);
    if (choice === undefined || !(await choice.run())) return;
  }
}

function choicesOf(store: SecretStore, { data, plain }: SecretContent): readonly Choice[] {
  const keys = Object.keys(data).filter((key) => plain.every((each) => each.key !== key));
  const taken = [...keys, ...plain.map(({ key }) => key)];
  const ofData = keys.map((key): Choice => {
    const value = secretValueOf(data[key] ?? '');
    const run = async (): Promise<boolean> => {
      if (value.form === 'binary')
        void showInformation(`The key ${key} has binary data, so it can’t be edited as text.`);
      else await editValue(store, key, value.form, value.line, data[key]);
      return true;
    };
    return { label: key, description: value.summary, run };
  });
  const ofPlain = plain.map(({ key, show }) => ({
    label: key,
    description: 'plain text in stringData',
    run: () => show().then(() => false),
  }));
  return [
    ...ofData,
    ...ofPlain,
    { label: '$(add) Add a key…', run: () => addKey(store, taken, 'one-line') },
    { label: '$(add) Add a key with several lines…', run: () => addKey(store, taken, 'multi-line') },
    ...(keys.length > 0 ? [{ label: '$(trash) Remove a key…', run: () => removeKey(store, keys) }] : []),
  ];
}

async function editValue(store: SecretStore, key: string, form: TextForm, line = '', before?: string): Promise<void> {
  const escapes = form === 'multi-line' ? ' Write \\n for a line break, and \\\\ for a backslash.' : '';
  // The user may fetch the value from a password manager.
  const options = {
    title: store.title,
    prompt: `The value of ${key}, as plain text.${escapes}`,
    value: line,
    ignoreFocusOut: true,
  };
  const typed = await vscode.window.showInputBox(options);
  const encoded = typed === undefined ? before : base64OfLine(typed, form);
  if (encoded !== before) await store.write(key, encoded);
}

async function addKey(store: SecretStore, taken: readonly string[], form: TextForm): Promise<true> {
  const validateInput = (text: string): string | undefined =>
    taken.includes(text) ? `The Secret already has the key ${text}.` : configMapKey(text)[0];
  const key = await vscode.window.showInputBox({
    title: store.title,
    prompt: 'The name of the new key.',
    validateInput,
  });
  if (key !== undefined) await editValue(store, key, form);
  return true;
}

async function removeKey(store: SecretStore, keys: readonly string[]): Promise<true> {
  const key = await vscode.window.showQuickPick(keys, {
    title: store.title,
    placeHolder: 'Which key do you want to remove?',
  });
  if (key !== undefined) await store.write(key, undefined);
  return true;
}
