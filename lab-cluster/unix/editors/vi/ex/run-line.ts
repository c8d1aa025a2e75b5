// Runs a line of ex commands: finds each command by its name, and checks its range.
import type { Task } from '../../../../base/sim/sim.ts';
import type { Editor } from '../editor.ts';
import { notSimulated, refuse } from '../failure.ts';
import type { ExCall, ExCommand } from './command.ts';
import { fileCommands } from './file-commands.ts';
import { lineCommands } from './line-commands.ts';
import { readRange } from './ranges.ts';
import { settingCommands } from './setting-commands.ts';
import { substituteCommands } from './substitute.ts';

const COMMANDS = [...lineCommands, ...substituteCommands, ...fileCommands, ...settingCommands];

/** Commands of the real editor that people try. */
const OTHER_COMMANDS =
  `a[ppend] ab[breviate] ar[gs] aug[roup] b[uffer] bd[elete] bn[ext] bp[revious] buffers c[hange] cal[l] cd ce[nter] changes
  clo[se] cno[remap] colo[rscheme] com[mand] delm[arks] difft[his] dig[raphs] di[splay] ea[rlier] ec[ho] el[se] en[dif] endf[unction] ene[w]
  exe[cute] Ex[plore] fo[ld] for fu[nction] h[elp] hi[ghlight] his[tory] i[nsert] if im[ap] ino[remap] ju[mps] lat[er] let ls mak[e] map marks
  mat[ch] new nm[ap] nn[oremap] no[remap] on[ly] pw[d] reg[isters] ri[ght] sh[ell] sp[lit] tabe[dit] tabn[ext] tabnew ter[minal] unm[ap]
  ve[rsion] vim[grep] vm[ap] vne[w] vn[oremap] vs[plit] wh[ile] xn[oremap]`.split(/\s+/);
const MAX_DEPTH = 50;

export function* runExLine(ed: Editor, line: string, runCommand: ExCall['runCommand'], depth = 0): Task<void> {
  if (depth > MAX_DEPTH) refuse('E169: Command too recursive');
  const runLine = (inner: string): Task<void> => runExLine(ed, inner, runCommand, depth + 1);
  const text = line.replace(/^[\s:]+/, '');
  if (text.startsWith('"')) return;
  const { lines, rest } = readRange(ed, text);
  if (rest === '') return goToLine(ed, lines.at(-1));
  const [head = '', name = '', bang] = /^([a-zA-Z]+|[!&<>=~#]?)(!?)/.exec(rest) ?? [];
  const command = COMMANDS.find(({ names }) => names.some((pattern) => fits(pattern, name)));
  if (command === undefined) {
    if (OTHER_COMMANDS.some((pattern) => fits(pattern, name)))
      notSimulated(`:${name}${name.startsWith('h') ? '. :wq saves and leaves, :q! leaves without saving' : ''}`);
    refuse(`E492: Not an editor command: ${text}`);
  }
  const tail = rest.slice(head.length);
  const bar = command.takesRest === true ? -1 : tail.search(/(?<!\\)[|"]/);
  const argument =
    bar < 0 && command.takesRest === true ? tail.trimStart() : tail.slice(0, bar < 0 ? undefined : bar).trim();
  const call = {
    ed,
    ...checkedRange(ed, command, lines, text),
    addresses: lines.length,
    isForced: bang === '!',
    argument,
    runLine,
    runCommand,
  };
  yield* command.run(call) ?? [];
  ed.cursor = ed.clamped(ed.cursor);
  if (tail[bar] === '|' && ed.exitCode === undefined) yield* runLine(tail.slice(bar + 1));
}

function fits(pattern: string, name: string): boolean {
  const [required = '', optional = ''] = pattern.split(/[[\]]/);
  return name.startsWith(required) && (required + optional).startsWith(name);
}

function goToLine(ed: Editor, line: number | undefined): void {
  if (line === undefined) return;
  if (line < -1) refuse('E16: Invalid range');
  ed.text.marks.set("'", ed.cursor);
  ed.moveTo(ed.firstWord(line));
}

function checkedRange(
  ed: Editor,
  { range }: ExCommand,
  lines: readonly number[],
  text: string,
): Pick<ExCall, 'first' | 'last'> {
  if (lines.length === 0)
    return range === 'all' ? { first: 0, last: ed.lastLine } : { first: ed.cursor.line, last: ed.cursor.line };
  if (range === undefined) refuse(`E481: No range allowed: ${text}`);
  const [first = 0, last = first] = lines;
  if (Math.min(first, last) < -1 || Math.max(first, last) > ed.lastLine) refuse(`E16: Invalid range: ${text}`);
  // Simplified: the real editor offers to swap the addresses.
  if (first > last) refuse(`E493: Backwards range given: ${text}`);
  return range === 'place' ? { first, last } : { first: Math.max(0, first), last: Math.max(0, last) };
}
