// Puts the text of a register into the text of vi: as characters, as lines or as a block.
import { previousColumn } from '../characters.ts';
import type { Editor } from './editor.ts';
import { checkSize, refuse } from './failure.ts';
import { lineCells, splitAtBlock } from './region.ts';
import { type Clip, clipText } from './registers.ts';

export function registerClip(ed: Editor, name: string): Clip {
  if (name === '%') return { shape: 'characters', lines: [ed.file.name] };
  return ed.registers.get(name) ?? refuse(`E353: Nothing in register ${name || '"'}`);
}

export function putClip(ed: Editor, clip: Clip, place: 'before' | 'after', times = 1): void {
  const text = clipText(clip);
  checkSize((text.length + (clip.width ?? 0) * clip.lines.length) * times, (clip.lines.length - 1) * times);
  const { cursor, lastLine } = ed;
  const at = place === 'after' ? ed.after(cursor) : cursor;
  if (clip.shape === 'lines') {
    const line = cursor.line + Number(place === 'after');
    ed.replaceLines(line, 0, text.repeat(times).split('\n').slice(0, -1));
    ed.moveTo(ed.firstWord(line));
  } else if (clip.shape === 'block') {
    putBlock(ed, clip, ed.cellAt(at), times);
    ed.moveTo(at);
  } else if (text !== '') {
    const end = ed.replaceText(at, at, text.repeat(times));
    ed.moveTo(clip.lines.length > 1 ? at : { line: end.line, column: previousColumn(ed.line(end.line), end.column) });
  }
  ed.reportLines(ed.lastLine - lastLine);
}

function putBlock(ed: Editor, { lines, width = 0 }: Clip, left: number, times: number): void {
  const first = ed.cursor.line;
  const changed = lines.map((text, index) => {
    const [before, , after] = splitAtBlock(ed, first + index > ed.lastLine ? '' : ed.line(first + index), { left });
    const padded = text + ' '.repeat(Math.max(0, width - lineCells(ed, text)));
    return (
      before +
      ' '.repeat(left - lineCells(ed, before)) +
      padded.repeat(times - 1) +
      (after === '' ? text : padded) +
      after
    );
  });
  ed.replaceLines(first, Math.min(lines.length, ed.lastLine + 1 - first), changed);
}
