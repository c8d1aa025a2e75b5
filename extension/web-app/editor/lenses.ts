// Draws the extension's CodeLenses as rows of buttons above their lines.
import { closeHoverTooltips, Decoration, type EditorView, hasHoverTooltips, WidgetType } from '@codemirror/view';
import { html, render } from 'lit';
import { type IconName, icon } from '../../../webview/theme/icons.ts';
import { attempt, type WorkspaceHost } from '../files/workspace-host.ts';
import { NO_CANCELLATION } from '../values/api-values.ts';
import { setLayer } from './decoration-layers.ts';
import { type EditorContext, elementWith, offsetIn } from './editor-context.ts';
import type * as api from 'vscode';

/** Only states keep their icon, because the column is narrow. */
const ICONS: Readonly<Record<string, IconName>> = {
  pass: 'check',
  check: 'check',
  error: 'broken',
  'diff-modified': 'half',
  globe: 'globe',
  send: 'run',
  watch: 'clock',
  'circle-filled': 'dot',
  'color-mode': 'half',
  'circle-slash': 'slash',
  'loading~spin': 'clock',
};

export async function showLenses(view: EditorView, { document, languages, host }: EditorContext): Promise<void> {
  const { doc } = view.state;
  const lenses = await languages.ask('lenses', document, (provider, asked) =>
    provider.provideCodeLenses(asked, NO_CANCELLATION),
  );
  if (view.state.doc !== doc) return;
  const rows = new Map<number, api.Command[]>();
  for (const { range, command } of lenses.flat()) {
    const { from } = doc.lineAt(offsetIn(doc, range.start));
    if (command?.title) rows.set(from, [...(rows.get(from) ?? []), command]);
  }
  const widgets = [...rows].map(([from, row]) =>
    Decoration.widget({ widget: new LensRow(row, host), block: true, side: -1 }).range(from),
  );
  setLayer(view, 'lenses', widgets);
}

class LensRow extends WidgetType {
  readonly #commands: readonly api.Command[];
  readonly #host: WorkspaceHost;

  constructor(commands: readonly api.Command[], host: WorkspaceHost) {
    super();
    this.#commands = commands;
    this.#host = host;
  }

  toDOM(view: EditorView): HTMLElement {
    const row = elementWith('lenses');
    // CodeMirror would keep the help of the first word below the row.
    row.addEventListener(
      'mousemove',
      () => hasHoverTooltips(view.state) && view.dispatch({ effects: closeHoverTooltips }),
    );
    this.updateDOM(row);
    return row;
  }

  /** The buttons stay, so that a new state takes neither the focus nor a click from them. */
  override updateDOM(row: HTMLElement): boolean {
    const parts = this.#commands.map(({ title, command, tooltip = '', arguments: values = [] }) => {
      const name = ICONS[/^\$\(([\w~-]+)\)/.exec(title)?.[1] ?? ''];
      const label = html`${name && icon(name, name)}${title.replace(/\$\([\w~-]+\)\s?/g, '')}`;
      const run = (): void => attempt(this.#host, () => this.#host.executeCommand(command, ...values));
      return command === ''
        ? html`<span title=${tooltip}>${label}</span>`
        : html`<button title=${tooltip} @click=${run}>${label}</button>`;
    });
    render(parts, row);
    return true;
  }
}
