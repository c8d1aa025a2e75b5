// Saves a text where the user chooses. The web app downloads it.
import { vscode } from '../vscode.ts';
import { host } from '#host';

const MAX_NAME_CHARACTERS = 50;

/**
 * The proposed name has only the letters and digits of `words`. Resolves to the file's name, or to undefined if the
 * user cancels.
 */
export async function saveFile(
  words: string,
  type: { readonly name: string; readonly extension: string },
  text: string,
) {
  const stem = Array.from((words.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join('-')).slice(
    0,
    MAX_NAME_CHARACTERS,
  );
  const defaultUri = vscode.Uri.joinPath(host.homeFolder(), `${stem.join('') || 'homework'}.${type.extension}`);
  const uri = await vscode.window.showSaveDialog({ defaultUri, filters: { [type.name]: [type.extension] } });
  if (uri !== undefined) await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(text));
  return uri?.path.split('/').at(-1);
}
