// Go to Definition, Find All References, the outline and Rename, with the answers of the extension's providers.
import type { EditorView } from '@codemirror/view';
import type * as api from 'vscode';
import { showQuickPick } from '../dialogs/quick-pick.ts';
import { WORKSPACE } from '../files/paths.ts';
import { NO_CANCELLATION, WorkspaceEdit } from '../values/api-values.ts';
import { type EditorContext, positionIn } from './editor-context.ts';

export async function goToDefinition(
  { state }: EditorView,
  { languages, document, showPlace }: EditorContext,
): Promise<void> {
  const position = positionIn(state.doc, state.selection.main.head);
  const answers = await languages.ask('definition', document, (provider, asked) =>
    provider.provideDefinition(asked, position, NO_CANCELLATION),
  );
  const [place] = answers.flat();
  if (place === undefined) throw new Error('No definition was found for the text at the cursor.');
  await ('uri' in place ? showPlace(place.uri, place.range) : showPlace(place.targetUri, place.targetRange));
}

export async function findReferences(
  { state }: EditorView,
  { languages, document, documents, showPlace }: EditorContext,
): Promise<void> {
  const position = positionIn(state.doc, state.selection.main.head);
  const answers = await languages.ask('references', document, (provider, asked) =>
    provider.provideReferences(asked, position, { includeDeclaration: true }, NO_CANCELLATION),
  );
  const items = answers.flat().map(async ({ uri, range }) => {
    const description = (await documents.open(uri)).lineAt(range.start.line).text.trim();
    return { label: `${uri.path.replace(`${WORKSPACE}/`, '')}:${range.start.line + 1}`, description, uri, range };
  });
  if (items.length === 0) throw new Error('No references were found for the text at the cursor.');
  const chosen = await showQuickPick(Promise.all(items), {
    title: 'References',
    placeHolder: 'Which line?',
    matchOnDescription: true,
  });
  if (chosen !== undefined) await showPlace(chosen.uri, chosen.range);
}

export async function goToObject({ languages, document, showPlace }: EditorContext): Promise<void> {
  const answers = await languages.ask('symbols', document, (provider, asked) =>
    provider.provideDocumentSymbols(asked, NO_CANCELLATION),
  );
  const symbols = answers.flat() as api.DocumentSymbol[];
  if (symbols.length === 0) throw new Error('This file has no Kubernetes objects.');
  const items = symbols.map(({ name, detail, selectionRange }) => ({
    label: name,
    description: detail,
    selectionRange,
  }));
  const chosen = await showQuickPick(items, {
    title: 'Go to Object',
    placeHolder: 'Which object?',
    matchOnDescription: true,
  });
  if (chosen !== undefined) await showPlace(document.uri, chosen.selectionRange);
}

export async function renameSymbol(
  { state }: EditorView,
  { languages, document, documents, host }: EditorContext,
): Promise<void> {
  const position = positionIn(state.doc, state.selection.main.head);
  const [found] = await languages.ask('rename', document, (provider, asked) =>
    provider.prepareRename?.(asked, position, NO_CANCELLATION),
  );
  if (found === undefined) throw new Error('Rename works only in manifests.');
  const value = 'placeholder' in found ? found.placeholder : document.getText(found);
  const name = await host.showInputBox({ title: `Rename ${value}`, prompt: 'New name', value });
  if (name === undefined || name === value) return;
  const [edit] = await languages.ask('rename', document, (provider, asked) =>
    provider.provideRenameEdits(asked, position, name, NO_CANCELLATION),
  );
  if (edit instanceof WorkspaceEdit && !(await documents.workspace.applyEdit(edit)))
    throw new Error('Nothing was renamed, because one of the files is read-only.');
}
