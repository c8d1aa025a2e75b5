// Opens the list of quick fixes for the typo in the sample.
import { vscode } from '../vscode.ts';
import type { Sample } from './sample.ts';

/** The user may leave the editor before VS Code searches. */
const MAX_WAIT_MS = 5000;

export async function showQuickFix(sample: Sample): Promise<void> {
  const editor = await sample.show({ preserveFocus: false });
  const { error } = sample;
  if (error === undefined) return;
  // Each move of the cursor starts a search by VS Code, which would cancel a list that is still opening.
  const searched = hasLightBulb() ? nextOwnSearch(editor.document) : undefined;
  const { line, character } = editor.selection.active;
  const isThere = line === error.start.line && character === error.start.character;
  const place = isThere ? error.start.translate(0, 1) : error.start;
  editor.selection = new vscode.Selection(place, place);
  editor.revealRange(error, vscode.TextEditorRevealType.InCenterIfOutsideViewport);
  await searched;
  // The page with the button may have taken the focus back.
  await sample.show({ preserveFocus: false });
  await vscode.commands.executeCommand('editor.action.quickFix');
}

/** The web app has no such setting. */
function hasLightBulb(): boolean {
  return vscode.workspace.getConfiguration('editor').get('lightbulb.enabled', 'off') !== 'off';
}

async function nextOwnSearch({ uri, languageId }: vscode.TextDocument): Promise<void> {
  let end = (): void => undefined;
  const ended = new Promise<void>((resolve) => (end = resolve));
  const timer = setTimeout(end, MAX_WAIT_MS);
  const listener = vscode.languages.registerCodeActionsProvider(languageId, {
    provideCodeActions(document) {
      if (document.uri.toString() === uri.toString()) end();
      return [];
    },
  });
  await ended;
  clearTimeout(timer);
  listener.dispose();
}
