// The ex commands that work on whole lines, such as `:d`, `:m`, `:t`, `:g`, `:normal`, `:sort` and `:retab`.
import type { Task } from '../../../../base/sim/sim.ts';
import { cellAt } from '../../characters.ts';
import { deleteRegion, joinLines, shiftRegion, travelInHistory, yankRegion } from '../changes.ts';
import { Failure, notSimulated, refuse } from '../failure.ts';
import { blanksBetween, withIndent } from '../indent.ts';
import { checkInterrupt, LINES_PER_STEP } from '../input.ts';
import { splitPattern } from '../pattern.ts';
import { registerClip } from '../put.ts';
import { lineRegion, mapRegion, type Region } from '../region.ts';
import { searchedText, usePattern } from '../search.ts';
import type { ExCall, ExCommand } from './command.ts';
import { readAddress } from './ranges.ts';

const MAX_SCRIPT_DEPTH = 20;

export const lineCommands: readonly ExCommand[] = [
  { names: ['d[elete]'], range: 'line', run: deleteLines },
  { names: ['y[ank]'], range: 'line', run: (call) => yankRegion(call.ed, counted(call), registerOf(call)) },
  { names: ['m[ove]'], range: 'line', run: moveLines },
  {
    names: ['t', 'co[py]'],
    range: 'line',
    run: (call) => addLines(call, destination(call), call.ed.text.lines.slice(call.first, call.last + 1)),
  },
  {
    names: ['pu[t]'],
    range: 'place',
    run: (call) =>
      addLines(
        call,
        call.isForced ? Math.max(0, call.last) : call.last + 1,
        registerClip(call.ed, call.argument).lines,
      ),
  },
  { names: ['j[oin]'], range: 'line', run: join },
  { names: ['>'], range: 'line', run: (call) => shift(call, 1) },
  { names: ['<'], range: 'line', run: (call) => shift(call, -1) },
  { names: ['le[ft]'], range: 'line', run: alignLeft },
  { names: ['ret[ab]'], range: 'all', run: retab },
  { names: ['sor[t]'], range: 'all', run: sortLines },
  {
    names: ['g[lobal]'],
    range: 'all',
    takesRest: true,
    run: (call) => runGlobal(call, { wantsMatch: !call.isForced }),
  },
  { names: ['v[global]'], range: 'all', takesRest: true, run: (call) => runGlobal(call, { wantsMatch: false }) },
  { names: ['norm[al]'], range: 'line', takesRest: true, run: runKeys },
  { names: ['p[rint]'], range: 'line', run: (call) => printLines(call, { hasNumbers: call.ed.options.number }) },
  { names: ['nu[mber]', '#'], range: 'line', run: (call) => printLines(call, { hasNumbers: true }) },
  { names: ['='], range: 'all', run: ({ ed, last }) => ed.say(String(last + 1)) },
  {
    names: ['ma[rk]', 'k'],
    range: 'line',
    run: ({ ed, last, argument }) => void ed.text.marks.set(argument, { line: last, column: 0 }),
  },
  {
    names: ['u[ndo]'],
    run: ({ ed, argument }) => (argument === '' ? travelInHistory(ed, 'undo', 1) : notSimulated(':undo with a number')),
  },
  { names: ['red[o]'], run: ({ ed }) => travelInHistory(ed, 'redo', 1) },
];

function registerOf({ argument }: ExCall): string {
  return /^[a-zA-Z_]/.exec(argument)?.[0] ?? '';
}

/** A count behind the command begins at the last line of the range. */
function counted({ ed, first, last, argument }: ExCall): Region {
  const [, count] = /^[a-zA-Z_]?[<>\s]*([1-9]\d*)?$/.exec(argument) ?? refuse(`E488: Trailing characters: ${argument}`);
  return count === undefined
    ? lineRegion(first, last)
    : lineRegion(last, Math.min(ed.lastLine, last + Number(count) - 1));
}

function deleteLines(call: ExCall): void {
  const region = counted(call);
  call.ed.moveTo(call.ed.firstWord(region.start.line));
  deleteRegion(call.ed, region, registerOf(call));
}

/** The index at which the lines arrive. */
function destination({ ed, argument }: ExCall): number {
  const { line, rest } = readAddress(ed, argument);
  return line === undefined || line < -1 || line > ed.lastLine || rest !== '' ? refuse('E16: Invalid range') : line + 1;
}

function addLines({ ed }: ExCall, at: number, lines: readonly string[]): void {
  ed.replaceLines(at, 0, lines);
  ed.moveTo(ed.firstWord(at + lines.length - 1));
  ed.reportLines(lines.length);
}

function moveLines(call: ExCall): void {
  const { ed, first, last } = call;
  const at = destination(call);
  if (at > first && at <= last) refuse('E134: Cannot move a range of lines into itself');
  if (at === first || at === last + 1) return ed.moveTo(ed.firstWord(last));
  const lines = ed.text.lines.slice(first, last + 1);
  const marks = [...ed.text.marks].filter(([, { line }]) => line >= first && line <= last);
  const top = at > last ? at - lines.length : at;
  ed.replaceLines(at, 0, lines);
  ed.replaceLines(at > last ? first : first + lines.length, lines.length, []);
  for (const [name, { line, column }] of marks) ed.text.marks.set(name, { line: line - first + top, column });
  ed.moveTo(ed.firstWord(top + lines.length - 1));
  if (lines.length > 2) ed.say(`${lines.length} lines moved`);
}

function join(call: ExCall): void {
  const { ed, addresses, isForced } = call;
  const { start, end } = counted(call);
  ed.moveTo({ line: start.line, column: ed.cursor.column });
  if (start.line === end.line && (addresses > 1 || end.line === ed.lastLine)) return;
  joinLines(ed, start.line, Math.max(end.line, start.line + 1), { addsSpaces: !isForced });
  ed.moveTo(ed.firstWord(start.line));
}

function shift(call: ExCall, direction: number): void {
  const region = counted(call);
  call.ed.moveTo(call.ed.firstWord(region.start.line));
  shiftRegion(call.ed, region, direction * (1 + (call.argument.match(/[<>]/g)?.length ?? 0)));
  call.ed.moveTo(call.ed.firstWord(region.end.line));
}

function alignLeft({ ed, first, last, argument }: ExCall): void {
  mapRegion(ed, lineRegion(first, last), (line) => withIndent(ed, line, Number.parseInt(argument, 10) || 0));
  ed.moveTo(ed.firstWord(ed.cursor.line));
}

function retab({ ed, first, last, argument, isForced }: ExCall): void {
  if (!/^\d{0,4}$/.test(argument)) refuse(`E475: Invalid argument: ${argument}`);
  const [old, cell] = [ed.options.tabstop, ed.wantedCell ?? ed.cursorCell];
  ed.options.tabstop = Number(argument) || old;
  for (let index = first; index <= last; index++) {
    const line = ed.line(index);
    const changed = line.replace(/[ \t]+/g, (blanks: string, at: number) => {
      if (!blanks.includes('\t') && !(isForced && blanks.length > 1)) return blanks;
      const made = blanksBetween(ed, cellAt(line, at, old), cellAt(line, at + blanks.length, old));
      return blanks.includes('\t') || made.length < blanks.length ? made : blanks;
    });
    if (changed !== line || line.includes('\t')) ed.setLine(index, changed);
  }
  ed.cursor = ed.atCell(ed.cursor.line, cell);
}

function sortLines({ ed, first, last, argument, isForced }: ExCall): void {
  if (!/^[inu\s]*$/.test(argument)) notSimulated(`:sort ${argument}`);
  const folded = (line: string): string => (argument.includes('i') ? line.toLowerCase() : line);
  const keyOf = (line: string): number | string =>
    argument.includes('n') ? Number(/-?\d+/.exec(line)?.[0] ?? -Number.MAX_VALUE) : folded(line);
  const keyed = ed.text.lines.slice(first, last + 1).map((line) => ({ line, key: keyOf(line) }));
  const sorted = keyed.sort((a, b) => (a.key < b.key ? -1 : Number(a.key > b.key))).map(({ line }) => line);
  if (isForced) sorted.reverse();
  const kept = sorted.filter(
    (line, at) => !argument.includes('u') || at === 0 || folded(line) !== folded(sorted[at - 1] ?? ''),
  );
  ed.replaceLines(first, sorted.length, kept);
  ed.moveTo(ed.firstWord(first));
}

function* runGlobal(
  { ed, first, last, argument, runLine }: ExCall,
  { wantsMatch }: { readonly wantsMatch: boolean },
): Task<void> {
  if (ed.isInGlobal) notSimulated(':global inside :global');
  if (!/^[^\w\s\\"|]/.test(argument))
    refuse(
      argument === ''
        ? 'E148: Regular expression missing from :global'
        : "E146: Regular expressions can't be delimited by letters",
    );
  const [typed, command] = splitPattern(argument.slice(1), argument.charAt(0));
  const pattern = usePattern(ed, typed);
  const { lines } = ed.text;
  const chosen = lines
    .slice(first, last + 1)
    .flatMap((_, at) =>
      (pattern.find(searchedText(ed, pattern, first + at), 0) !== undefined) === wantsMatch ? first + at : [],
    );
  if (chosen.length === 0)
    return ed.say(`Pattern ${wantsMatch ? 'not found' : 'found in every line'}: ${ed.search?.pattern}`);
  for (const line of chosen) lines.flag(line);
  const { lastLine } = ed;
  const { version } = ed.text;
  let done = 0;
  [ed.isInGlobal, ed.messages] = [true, []];
  try {
    for (let line = lines.takeFlagged(); line !== undefined && ed.text.lines === lines; line = lines.takeFlagged()) {
      ed.moveTo({ line, column: 0 });
      yield* runLine(command || 'p');
      yield* checkInterrupt(ed, Number(++done % LINES_PER_STEP === 0));
    }
  } finally {
    ed.isInGlobal = false;
    while (lines.takeFlagged() !== undefined);
  }
  if (/^s\W/.test(command ?? '') && ed.text.version !== version) ed.moveTo(ed.firstWord(ed.cursor.line));
  ed.reportLines(ed.lastLine - lastLine);
}

function* runKeys({ ed, first, last, addresses, argument, runCommand }: ExCall): Task<void> {
  if (argument === '') refuse('E471: Argument required');
  if (ed.scriptDepth >= MAX_SCRIPT_DEPTH) refuse('E192: Recursive use of :normal too deep');
  const { pending } = ed;
  ed.scriptDepth++;
  try {
    for (let line = first; line <= last; line++) {
      if (addresses > 0) ed.moveTo({ line: Math.min(line, ed.lastLine), column: 0 });
      ed.pending = [];
      ed.feed(argument);
      try {
        while (ed.pending.length > 0 && ed.exitCode === undefined) yield* runCommand(ed);
      } catch (error) {
        if (!(error instanceof Failure)) throw error;
        if (error.message !== '') ed.messages = [{ text: error.message, kind: 'error' }];
      }
      yield* checkInterrupt(ed, 1);
    }
  } finally {
    ed.scriptDepth--;
    ed.pending = pending;
  }
}

function printLines({ ed, first, last }: ExCall, { hasNumbers }: { readonly hasNumbers: boolean }): void {
  if (!ed.isInGlobal) ed.messages = [];
  for (let line = first; line <= last; line++)
    ed.messages.push({ text: (hasNumbers ? `${String(line + 1).padStart(3)} ` : '') + ed.line(line) });
  ed.moveTo(ed.firstWord(last));
}
