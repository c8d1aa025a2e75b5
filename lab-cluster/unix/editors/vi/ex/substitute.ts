// The ex command `:s`, with its flags and its questions.
import type { Task } from '../../../../base/sim/sim.ts';
import { nextColumn } from '../../characters.ts';
import { ESCAPE } from '../../keys.ts';
import { withCase } from '../changes.ts';
import type { Editor } from '../editor.ts';
import { checkSize, notSimulated, refuse } from '../failure.ts';
import { checkInterrupt, LINES_PER_STEP, nextKey } from '../input.ts';
import { compilePattern, type Match, type Pattern, splitPattern } from '../pattern.ts';
import { searchedText, usePattern } from '../search.ts';
import type { ExCall, ExCommand } from './command.ts';

export const substituteCommands: readonly ExCommand[] = [
  { names: ['s[ubstitute]', '&'], range: 'line', takesRest: true, run: substitute },
];

interface Run {
  readonly ed: Editor;
  readonly pattern: Pattern;
  readonly replacement: string;
  readonly flags: string;
  asks: boolean;
  isStopped: boolean;
  /** It moves when lines are added or joined. */
  last: number;
  matches: number;
  replaced: number;
}

function* substitute(call: ExCall): Task<void> {
  const { ed } = call;
  const { pattern: typed, replacement, tail } = readParts(ed, call.argument);
  const [, keeps, letters = '', count, rest = ''] = /^(&?)([cegiIn]*)\s*([1-9]\d*)?\s*(.*)$/s.exec(tail) ?? [];
  if (/^[^|"]/.test(rest)) refuse(`E488: Trailing characters: ${rest}`);
  if (replacement.startsWith('\\=')) notSimulated('expressions in a replacement');
  const flags = (keeps === '' ? '' : (ed.substitution?.flags ?? '')) + letters;
  usePattern(ed, typed);
  const source = ed.search?.pattern ?? '';
  ed.substitution = { pattern: source, replacement, flags };
  const pattern = compilePattern(
    source,
    /i/i.test(flags) ? { ignorecase: flags.includes('i'), smartcase: false } : ed.options,
  );
  const last = count === undefined ? call.last : Math.min(ed.lastLine, call.last + Number(count) - 1);
  const run: Run = {
    ed,
    pattern,
    replacement,
    flags,
    asks: flags.includes('c'),
    isStopped: false,
    last,
    matches: 0,
    replaced: 0,
  };
  let [lines, lastChanged] = [0, -1];
  for (
    let line = count === undefined ? call.first : call.last;
    line <= Math.min(run.last, ed.lastLine) && !run.isStopped;
    line++
  ) {
    const { replaced } = run;
    line = yield* substituteInLine(run, line);
    if (run.replaced > replaced) [lines, lastChanged] = [lines + 1, line];
    if (line % LINES_PER_STEP === 0) yield* checkInterrupt(ed, 1);
  }
  if (run.matches === 0 && !flags.includes('e') && !ed.isInGlobal) refuse(`E486: Pattern not found: ${source}`);
  const onLines = `on ${lines} line${lines === 1 ? '' : 's'}`;
  if (flags.includes('n')) ed.say(`${run.replaced} match${run.replaced === 1 ? '' : 'es'} ${onLines}`);
  else if (lines > 0) {
    if (!run.isStopped) ed.moveTo(run.asks ? { line: ed.cursor.line, column: 0 } : ed.firstWord(lastChanged));
    if (run.replaced > 2) ed.say(`${run.replaced} substitutions ${onLines}`);
  }
  if (rest.startsWith('|')) yield* call.runLine(rest.slice(1));
}

function readParts(
  ed: Editor,
  argument: string,
): { readonly pattern: string; readonly replacement: string; readonly tail: string } {
  if (!/^[^\w\s&\\"|]/.test(argument))
    return { ...(ed.substitution ?? refuse('E35: No previous regular expression')), tail: argument };
  const delimiter = argument.charAt(0);
  const [pattern, rest = ''] = splitPattern(argument.slice(1), delimiter);
  let replacement = '';
  for (const { 0: part, index } of rest.matchAll(/\\.|./gs)) {
    if (part === delimiter) return { pattern, replacement, tail: rest.slice(index + 1) };
    replacement += part === '~' ? (ed.substitution?.replacement ?? '') : part;
  }
  return { pattern, replacement, tail: '' };
}

/** Returns the line in which the old one now ends. */
function* substituteInLine(run: Run, first: number): Task<number> {
  const { ed, pattern, flags } = run;
  let line = first;
  let text = searchedText(ed, pattern, line);
  // Matches are found in the old text. `shift` turns its columns into those of the changed line.
  let [from, shift, length, previousEnd] = [0, 0, ed.line(line).length, -1];
  for (let match = pattern.find(text, 0); match !== undefined; match = pattern.find(text, from)) {
    const isEmpty = match.end === match.start;
    from = isEmpty ? nextColumn(text, match.end) : match.end;
    if (!isEmpty || match.start !== previousEnd) {
      run.matches++;
      const start = { line, column: match.start + shift };
      if (run.asks || (run.replaced === 0 && !flags.includes('n'))) ed.moveTo(run.asks ? start : { line, column: 0 });
      const isWanted = !run.asks || (yield* confirm(run, match));
      if (isWanted) run.replaced++;
      if (isWanted && !flags.includes('n')) {
        const parts = text.slice(match.start, match.end).split('\n');
        const [endLine, before] = [line + parts.length - 1, ed.lastLine];
        const old =
          endLine > before
            ? ed.endOf(before)
            : { line: endLine, column: parts.length > 1 ? (parts.at(-1)?.length ?? 0) : match.end + shift };
        const end = ed.replaceText(start, old, expand(run.replacement, match));
        run.last += ed.lastLine - before;
        [line, shift] = [end.line, end.column - match.end];
        if (parts.length > 1) {
          if (endLine > before || line > run.last) return line;
          [text, from, shift, length, previousEnd] = [
            searchedText(ed, pattern, line),
            end.column,
            0,
            ed.line(line).length,
            -1,
          ];
          continue;
        }
      }
    }
    previousEnd = match.end;
    if (run.isStopped || !flags.includes('g') || match.end >= length || (isEmpty && from >= length)) break;
    if (run.matches % LINES_PER_STEP === 0) yield* checkInterrupt(ed, 1 + (length >> 8));
  }
  return line;
}

function* confirm(run: Run, { start, end }: Match): Task<boolean> {
  const { ed } = run;
  ed.spotlight = { start: ed.cursor, length: end - start };
  ed.messages = [{ text: `replace with ${run.replacement} (y/n/a/q/l/^E/^Y)?`, kind: 'question' }];
  // All answers belong to one step of the undo.
  ed.mode = 'replace';
  let key = '';
  try {
    do key = yield* nextKey(ed);
    while (!`ynaql\x03${ESCAPE}`.includes(key));
  } finally {
    [ed.spotlight, ed.messages, ed.mode] = [undefined, [], 'normal'];
  }
  run.asks = key !== 'a';
  run.isStopped = !'yna'.includes(key);
  return 'yal'.includes(key);
}

function expand(replacement: string, { groups }: Match): string {
  let [result, once, lasting] = ['', '', ''];
  for (const [part] of replacement.matchAll(/\\.|[^\\&]+|./gs)) {
    if (/^\\[ul]$/.test(part)) once = part === '\\u' ? 'U' : 'u';
    else if (/^\\[ULeE]$/.test(part)) lasting = part === '\\U' ? 'U' : part === '\\L' ? 'u' : '';
    else {
      const plain = /^\\./s.test(part)
        ? ({ r: '\n', n: '\0', t: '\t' }[part.charAt(1)] ?? part.slice(1))
        : part.replaceAll('\r', '\n');
      const found = /^(?:&|\\\d)$/.test(part) ? (groups[Number(part.slice(1))] ?? '') : plain;
      const text = lasting === '' ? found : withCase(found, lasting);
      result += once === '' ? text : withCase(text.charAt(0), once) + text.slice(1);
      if (text !== '') once = '';
      checkSize(result.length);
    }
  }
  return result;
}
