// The hover over a field, with the answers of the extension's providers.
import type { EditorState, Extension } from '@codemirror/state';
import { activateHover, type EditorView, hoverTooltip, type Tooltip } from '@codemirror/view';
import { NO_CANCELLATION } from '../values/api-values.ts';
import { type EditorContext, offsetsIn, positionIn } from './editor-context.ts';
import { markdownElement } from './markdown-view.ts';

/** The tooltip for the mouse, and `explain`, which shows it at the cursor. */
export function fieldHover(context: EditorContext): {
  readonly extension: Extension;
  explain(view: EditorView): Promise<void>;
} {
  let prepared: Tooltip | null = null;
  return {
    extension: hoverTooltip(
      (view, offset) => prepared ?? (isOverLenses(view) ? null : tooltipAt(context, view.state, offset)),
      {
        hideOnChange: true,
      },
    ),
    // CodeMirror drops a pending tooltip at any update, such as new CodeLenses. So it gets one that is complete.
    async explain(view) {
      const { state } = view;
      const { head } = state.selection.main;
      const tooltip = await tooltipAt(context, state, head);
      if (tooltip === null || view.state.doc !== state.doc || view.state.selection.main.head !== head) return;
      prepared = tooltip;
      activateHover(view, head, 1, { until: ({ selection }) => selection !== undefined });
      prepared = null;
    },
  };
}

/** CodeMirror takes a row of CodeLenses for the start of the line below it. */
function isOverLenses({ contentDOM }: EditorView): boolean {
  return contentDOM.querySelector('.lenses:hover') !== null;
}

async function tooltipAt(
  { languages, document, host }: EditorContext,
  { doc }: EditorState,
  offset: number,
): Promise<Tooltip | null> {
  const hovers = await languages.ask('hover', document, (provider, asked) =>
    provider.provideHover(asked, positionIn(doc, offset), NO_CANCELLATION),
  );
  const [found] = hovers;
  if (found === undefined) return null;
  const parts = hovers
    .flatMap(({ contents }) => contents)
    .map((part) => (typeof part === 'string' ? { value: part } : part));
  const dom = await markdownElement('');
  for (const part of parts)
    dom.append(...('isTrusted' in part ? [commandLink(part.value, host)] : (await markdownElement(part)).childNodes));
  const { from, to } = found.range === undefined ? { from: offset, to: offset } : offsetsIn(doc, found.range);
  return { pos: from, end: to, create: () => ({ dom: Object.assign(dom, { role: 'status', tabIndex: 0 }) }) };
}

/** A trusted part of a hover is one link to a command. */
function commandLink(markdown: string, host: EditorContext['host']): HTMLElement {
  const [, label = '', command = '', args = '[]'] = /^\[(.*)\]\(command:([\w.]+)\?(.*)\)$/.exec(markdown) ?? [];
  const paragraph = document.createElement('p');
  const link = paragraph.appendChild(
    Object.assign(document.createElement('a'), { href: '#/manual', textContent: label }),
  );
  link.addEventListener('click', (event) => {
    event.preventDefault();
    void host.executeCommand(command, ...(JSON.parse(decodeURIComponent(args)) as unknown[]));
  });
  return paragraph;
}
