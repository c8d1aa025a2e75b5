// Shows how a text differs from another one: new lines are marked, and removed lines stand above them.
import { Decoration, type EditorView, WidgetType } from '@codemirror/view';
import { findEdits } from '../../../lab-cluster/base/text/line-edits.ts';
import { setLayer } from './decoration-layers.ts';
import { elementWith } from './editor-context.ts';

const ADDED_LINE = Decoration.line({ class: 'added-line' });
const ADDED_TEXT = Decoration.mark({ tagName: 'ins' });
/** The API server raises these by itself. */
const COUNTER = /^ {2}(?:generation|resourceVersion): /;

/** Returns the line of the first difference that matters, counted from 0. */
export function showDifferences(view: EditorView, before: readonly string[]): number | undefined {
  const { doc } = view.state;
  const edits = findEdits(before, doc.toJSON());
  const decorations = edits.flatMap(({ from, to, newFrom, newTo }) => {
    const isAtEnd = newFrom >= doc.lines;
    const removed = Decoration.widget({
      widget: new RemovedLines(before.slice(from, to)),
      block: true,
      side: isAtEnd ? 1 : -1,
    });
    const added = Array.from({ length: newTo - newFrom }, (_, index) => doc.line(newFrom + index + 1));
    return [
      ...(to > from ? [removed.range(isAtEnd ? doc.length : doc.line(newFrom + 1).from)] : []),
      ...added.map((line) => ADDED_LINE.range(line.from)),
      ...added.filter(({ length }) => length > 0).map((line) => ADDED_TEXT.range(line.from, line.to)),
    ];
  });
  setLayer(view, 'differences', decorations);
  const telling = edits.find(
    ({ from, to }) => from === to || !before.slice(from, to).every((line) => COUNTER.test(line)),
  );
  return (telling ?? edits[0])?.newFrom;
}

class RemovedLines extends WidgetType {
  readonly #lines: readonly string[];

  constructor(lines: readonly string[]) {
    super();
    this.#lines = lines;
  }

  toDOM(): HTMLElement {
    const block = elementWith('removed-lines');
    for (const line of this.#lines)
      block.append(Object.assign(document.createElement('del'), { textContent: line || ' ' }));
    return block;
  }
}
