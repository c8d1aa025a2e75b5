// Draws the texts that the extension attaches after the ends of lines.
import type { Range, Text } from '@codemirror/state';
import { Decoration, WidgetType } from '@codemirror/view';
import type * as api from 'vscode';

class LineNote extends WidgetType {
  readonly text: string;
  /** Where it begins, in characters of the editor's font. */
  readonly column: number;

  constructor(text: string, column: number) {
    super();
    this.text = text;
    this.column = column;
  }

  override eq({ text, column }: LineNote): boolean {
    return text === this.text && column === this.column;
  }

  override toDOM(): HTMLElement {
    const note = Object.assign(document.createElement('span'), { className: 'line-note', title: this.text });
    note.style.setProperty('--column', String(this.column));
    note.append(Object.assign(document.createElement('span'), { textContent: this.text }));
    return note;
  }
}

/** Of `after`, the page uses the text, and a left margin in `ch`. */
export function lineNote(doc: Text, { range, renderOptions }: api.DecorationOptions): readonly Range<Decoration>[] {
  const { contentText, margin = '' } = renderOptions?.after ?? {};
  if (contentText === undefined || range.end.line >= doc.lines) return [];
  const line = doc.line(range.end.line + 1);
  const column = line.length + Number(/(\d+)ch$/.exec(margin)?.[1] ?? 0);
  return [Decoration.widget({ widget: new LineNote(contentText, column), side: 1 }).range(line.to)];
}
