// Hover, Go to Definition and Rename, with the answers of the extension's providers.
import type { Extension } from '@codemirror/state';
import { type EditorView, hoverTooltip } from '@codemirror/view';
import { NO_CANCELLATION, WorkspaceEdit } from '../values/api-values.ts';
import { type EditorContext, offsetsIn, positionIn } from './editor-context.ts';
import { markdownElement } from './markdown-view.ts';

export function hover({ languages, document }: EditorContext): Extension {
  return hoverTooltip(
    async ({ state: { doc } }, offset) => {
      const [found] = await languages.ask('hover', document, (provider, asked) =>
        provider.provideHover(asked, positionIn(doc, offset), NO_CANCELLATION),
      );
      if (found === undefined) return null;
      const dom = await markdownElement([found.contents].flat()[0] ?? '');
      const { from, to } = found.range === undefined ? { from: offset, to: offset } : offsetsIn(doc, found.range);
      return { pos: from, end: to, create: () => ({ dom: Object.assign(dom, { role: 'status', tabIndex: 0 }) }) };
    },
    { hideOnChange: true },
  );
}

export async function goToDefinition({ state }: EditorView, { languages, document, showPlace }: EditorContext): Promise<void> {
  const position = positionIn(state.doc, state.selection.main.head);
  const answers = await languages.ask('definition', document, (provider, asked) =>
    provider.provideDefinition(asked, position, NO_CANCELLATION),
  );
  const [place] = answers.flat();
  if (place === undefined) throw new Error('No definition was found for the text at the cursor.');
  await ('uri' in place ? showPlace(place.uri, place.range) : showPlace(place.targetUri, place.targetRange));
}

export async function renameLabel({ state }: EditorView, { languages, document, documents, host }: EditorContext): Promise<void> {
  const position = positionIn(state.doc, state.selection.main.head);
  const [found] = await languages.ask('rename', document, (provider, asked) => provider.prepareRename?.(asked, position, NO_CANCELLATION));
  if (found === undefined) throw new Error('Labels can be renamed only in manifests.');
  const value = 'placeholder' in found ? found.placeholder : document.getText(found);
  const name = await host.showInputBox({ title: 'Rename the label', prompt: 'The new name', value });
  if (name === undefined) return;
  const [edit] = await languages.ask('rename', document, (provider, asked) =>
    provider.provideRenameEdits(asked, position, name, NO_CANCELLATION),
  );
  if (edit instanceof WorkspaceEdit) await documents.workspace.applyEdit(edit);
}
