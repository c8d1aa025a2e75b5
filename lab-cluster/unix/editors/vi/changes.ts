// The changes that vi makes to a region: delete, shift, join, change of case, and sums. Keys and ex commands share
// them.
import { columnAt, indentOf, isBlank } from '../characters.ts';
import type { Editor } from './editor.ts';
import { notSimulated, refuse } from './failure.ts';
import { blanksBetween, indentsYaml, shiftedWidth, withIndent, yamlIndent } from './indent.ts';
import { clipOf, lineCells, linesOf, mapRegion, type Region, splitAtBlock } from './region.ts';
import { withoutTrailing } from '../../text/without-trailing.ts';

export function yankRegion(ed: Editor, region: Region, register: string): void {
  const clip = clipOf(ed, region);
  ed.registers.yank(register, clip);
  if (clip.lines.length > 2) ed.say(`${clip.shape === 'block' ? 'block of ' : ''}${clip.lines.length} lines yanked`);
}

export function deleteRegion(ed: Editor, region: Region, register: string): void {
  const { shape, start, end } = region;
  if (ed.text.isEmpty) return;
  if (shape === 'characters' && start.line === end.line && start.column >= end.column) return ed.text.touch(ed.cursor);
  const { lastLine } = ed;
  ed.registers.delete(register, clipOf(ed, region));
  if (shape === 'lines') ed.replaceLines(start.line, end.line - start.line + 1, []);
  else if (shape === 'block') mapRegion(ed, region, () => '');
  else ed.replaceText(start, end, '');
  const column = shape === 'block' ? columnAt(ed.line(start.line), region.left ?? 0, ed.options.tabstop) : start.column;
  ed.moveTo(shape === 'lines' ? ed.firstWord(start.line) : { line: start.line, column });
  ed.reportLines(ed.lastLine - lastLine);
  if (ed.text.isEmpty) ed.say('--No lines in buffer--');
}

/** To the left if `shifts` is negative. */
export function shiftRegion(ed: Editor, region: Region, shifts: number): void {
  const shiftLine = (line: string): string =>
    withIndent(ed, line, shiftedWidth(ed, lineCells(ed, indentOf(line)), shifts));
  const shiftBlock = (line: string): string => {
    const [before, , rest] = splitAtBlock(ed, line, { left: region.left ?? 0 });
    if (lineCells(ed, line) < (region.left ?? 0)) return line;
    const kept = shifts > 0 && !ed.options.expandtab ? withoutTrailing(before, ' \t') : before;
    const wanted = Math.max(lineCells(ed, before), lineCells(ed, before + indentOf(rest)) + shifts * ed.shiftWidth);
    const blanks =
      shifts > 0
        ? blanksBetween(ed, lineCells(ed, kept), wanted)
        : splitAtBlock(ed, before + rest, { left: wanted })[0].slice(kept.length);
    return kept + blanks + rest.slice(indentOf(rest).length);
  };
  const lines = linesOf(ed, region).map((line) =>
    line === '' ? line : region.shape === 'block' ? shiftBlock(line) : shiftLine(line),
  );
  ed.replaceLines(region.start.line, lines.length, lines);
  ed.moveTo(region.shape === 'block' ? region.start : ed.firstWord(region.start.line));
  const times = Math.abs(shifts);
  if (lines.length > 2)
    ed.say(`${lines.length} lines ${shifts > 0 ? '>' : '<'}ed ${times} time${times === 1 ? '' : 's'}`);
}

/** `=` */
export function reindentRegion(ed: Editor, { start, end }: Region): void {
  if (!indentsYaml(ed)) notSimulated("= without Vim's indent for YAML: it would indent the lines as C");
  for (let line = start.line; line <= end.line; line++)
    ed.setLine(line, isBlank(ed.line(line)) ? '' : withIndent(ed, ed.line(line), yamlIndent(ed, line)));
  ed.moveTo(ed.firstWord(start.line));
}

export function joinLines(
  ed: Editor,
  first: number,
  last: number,
  { addsSpaces }: { readonly addsSpaces: boolean },
): void {
  const [head = '', ...others] = ed.text.lines.slice(first, last + 1);
  let [joined, previous, column] = [head, head, 0];
  for (const line of others) {
    const text = addsSpaces ? line.slice(indentOf(line).length) : line;
    const needsSpace = addsSpaces && text !== '' && joined !== '' && !text.startsWith(')') && !previous.endsWith('\t');
    const endsSentence = ed.options.joinspaces && /[.?!] ?$/.test(previous.slice(-2));
    column = joined.length;
    joined += ' '.repeat(needsSpace ? Number(!previous.endsWith(' ')) + Number(endsSentence) : 0) + text;
    previous = text;
  }
  ed.replaceLines(first, others.length + 1, [joined]);
  ed.moveTo({ line: first, column });
}

/** `key`: `u`, `U` or `~`. */
export function withCase(text: string, key: string): string {
  if (key !== '~') return key === 'u' ? text.toLowerCase() : text.toUpperCase();
  return text.replace(/\p{L}/gu, (letter) =>
    letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase(),
  );
}

/** Ctrl-A and Ctrl-X. */
export function addToNumber(ed: Editor, amount: number): void {
  const { line, column } = ed.cursor;
  const found =
    [...ed.line().matchAll(/0[xX][\da-fA-F]+|-?\d+/g)].find(({ 0: text, index }) => index + text.length > column) ??
    refuse();
  const [old] = found;
  const prefix = /^0[xX]/.exec(old)?.[0] ?? (ed.features.readsOctal && /^0[0-7]+$/.test(old) ? '0' : '');
  const digits = old.slice(prefix.length).replace('-', '');
  const sum = BigInt(prefix === '0' ? `0o${digits}` : old) + BigInt(amount);
  const number = prefix === '' ? sum : BigInt.asUintN(64, sum);
  const printed = (number < 0n ? -number : number)
    .toString([10, 8, 16][prefix.length])
    .padStart(/^-?0/.test(old) ? digits.length : 0, '0');
  const text = `${number < 0n ? '-' : ''}${prefix}${/[A-F]\d*$/.test(old) ? printed.toUpperCase() : printed}`;
  ed.replaceText({ line, column: found.index }, { line, column: found.index + old.length }, text);
  ed.moveTo({ line, column: found.index + text.length - 1 });
}

export function travelInHistory(ed: Editor, direction: 'undo' | 'redo', times: number): void {
  const { lastLine } = ed;
  [ed.messages, ed.wantedCell] = [[], undefined];
  for (let step = 0; step < times; step++) {
    const place = ed.text.travel(direction);
    if (place === undefined) {
      if (step === 0) ed.say(`Already at ${direction === 'undo' ? 'oldest' : 'newest'} change`);
      refuse();
    }
    ed.moveTo(
      place.column === undefined ? ed.firstWord(place.line) : ed.clamped({ line: place.line, column: place.column }),
    );
  }
  ed.reportLines(ed.lastLine - lastLine);
}
