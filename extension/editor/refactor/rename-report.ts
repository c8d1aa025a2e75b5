// Tells the user what a rename leaves unchanged, and leads to those lines. It quotes no line, because one may hold a
// password.
import { vscode } from '../../vscode.ts';
import { counted, listed } from '../../../lab-cluster/base/text/phrases.ts';
import type {
  Doubt,
  LeftPlace,
  Renamed,
} from '../../../lab-cluster/manifests/validation/references/reference-types.ts';
import { showWarning } from '../../notifications.ts';
import { rangeOfPlace } from './nearby-files.ts';

const REASONS: Readonly<Record<Doubt, string>> = {
  word: 'It has the same word, but may mean something else.',
  application: 'It may belong to another application.',
  namespace: 'It may be applied to another namespace.',
  unreadable: 'It is a template, has a syntax error, or is written in a way that kubelab can’t edit.',
  encrypted: 'SOPS has encrypted the file. Change it with sops edit.',
};

/** `isIncomplete`: the workspace has more YAML files than the editor reads. */
export async function reportRename(
  { kind, oldName, changes, left, isDeclared }: Renamed,
  isIncomplete: boolean,
): Promise<void> {
  const files = new Set(changes.map(({ file }) => file)).size;
  const code = kind === 'Service' ? ' Host names in your source code and images stay as they are.' : '';
  vscode.window.setStatusBarMessage(
    `The rename changes ${counted(changes.length, 'place')} in ${counted(files, 'file')}.${code}`,
    10_000,
  );
  const sentences = [
    left.length > 0 &&
      `The rename leaves ${oldName} unchanged in ${counted(left.length, 'line')}. Check ${listed(left.map(titleOf), 3)}.`,
    !isDeclared && `No file declares ${kind} ${oldName}, so you must create it under its new name yourself.`,
    kind === 'PersistentVolumeClaim' && 'A claim with a new name doesn’t get the data of the old one.',
    isIncomplete && 'This workspace has more than 1,000 YAML files, and only the first 1,000 were searched.',
  ].filter((sentence) => sentence !== false);
  if (sentences.length === 0) return;
  if ((await showWarning(sentences.join(' '), ...(left.length > 0 ? ['Show Lines'] : []))) === undefined) return;
  const items = left.map((place) => ({ label: titleOf(place), detail: REASONS[place.doubt], place }));
  const chosen = await vscode.window.showQuickPick(items, {
    title: `Lines that still have ${oldName}`,
    placeHolder: 'Which line?',
  });
  if (chosen !== undefined)
    await vscode.window.showTextDocument(vscode.Uri.parse(chosen.place.file), {
      selection: rangeOfPlace(chosen.place),
    });
}

function titleOf({ file, line }: LeftPlace): string {
  return `${vscode.workspace.asRelativePath(vscode.Uri.parse(file))}:${line + 1}`;
}
