// Returns the text of the file that a command was called for. It includes unsaved changes, because the user sees them.
import { vscode } from '../../vscode.ts';
import { posix } from '../../../lab-cluster/base/text/slash-paths.ts';
import type { ManifestText } from './manifest-text.ts';

export async function fileText(argument: unknown): Promise<ManifestText | undefined> {
  const document =
    argument instanceof vscode.Uri
      ? await vscode.workspace.openTextDocument(argument)
      : vscode.window.activeTextEditor?.document;
  return document && { text: document.getText(), source: sourceName(document), document };
}

export function sourceName(document: vscode.TextDocument): string {
  return document.isUntitled ? document.uri.path : posix.basename(document.uri.path);
}
