// The program nano: reads its arguments and ~/.nanorc, and runs the editor on the terminal of its process.
import type { Task } from '../../../base/sim/sim.ts';
import { scanFlags } from '../../../base/text/flags.ts';
import { toBytes, toText } from '../../bytes.ts';
import { errorText } from '../../files/error-text.ts';
import type { Process } from '../../program.ts';
import { InputEnded } from '../editor-host.ts';
import { TerminalHost } from '../terminal-host.ts';
import { decodeFile, typedPath } from '../text-file.ts';
import { Failure } from '../vi/failure.ts';
import { Text } from '../vi/text.ts';
import { runKey } from './commands.ts';
import { plural, readKey } from './dialogs.ts';
import { NANO_VERSION } from './draw.ts';
import { DEFAULT_SETTINGS, Nano } from './state.ts';
import { limitText } from '../../unsimulated.ts';

const LETTERS: Readonly<Record<string, string>> = {
  T: 'tabsize',
  E: 'tabstospaces',
  i: 'autoindent',
  l: 'linenumbers',
  c: 'constantshow',
  w: 'nowrap',
};
const ABOUT = ` GNU nano, version ${NANO_VERSION}, as kubelab simulates it\nUsage: nano [-Eilcw] [-T NUMBER] [+LINE[,COLUMN]] [FILE]\n`;

export function* runNano(process: Process): Task<number> {
  const words = process.argv.slice(1).map(toText);
  if (words.some((word) => /^(?:-[hV]|--help|--version)$/.test(word))) {
    yield* process.print(ABOUT);
    return 0;
  }
  const settings = { ...DEFAULT_SETTINGS };
  const rc = process.files.readFile(`${process.environment.get('HOME') ?? '/root'}/.nanorc`);
  const lines = decodeFile(rc.ok ? rc.value : '').lines.map((line) => line.trim());
  const [ignored] = lines.filter(
    (line) => !/^(?:#|$)/.test(line) && !applySetting(settings, ...(/^set\s+(\w+)\s*(.*)/.exec(line)?.slice(1) ?? [])),
  );
  const start = readArguments(words, settings);
  const keys = process.descriptors.get(0);
  if (typeof start === 'string' || keys?.isTerminal !== true) {
    yield* process.complain(toBytes(`${typeof start === 'string' ? start : 'Standard input is not a terminal'}\n`));
    return 1;
  }
  const host = new TerminalHost(process, keys, { readsAlt: true });
  const nano = new Nano(host, settings);
  open(nano, start.name);
  nano.moveTo(start.line - 1, start.column - 1);
  if (ignored !== undefined) nano.status = limitText(`"${ignored}" of ~/.nanorc`);
  const exitCode = yield* edit(nano);
  host.close();
  return exitCode;
}

function* edit(nano: Nano): Task<number> {
  while (!nano.isDone) {
    try {
      yield* runKey(nano, yield* readKey(nano));
    } catch (error) {
      if (error instanceof InputEnded) return 1;
      if (!(error instanceof Failure)) throw error;
      nano.status = error.message;
    }
    [nano.prompt, nano.spotlight] = [undefined, undefined];
  }
  return 0;
}

/** Returns false for a setting that is not simulated. */
function applySetting(settings: typeof DEFAULT_SETTINGS, name = '', value = ''): boolean {
  if (name === 'nowrap') return true;
  if (!Object.hasOwn(settings, name) || (name === 'tabsize' && !/^[1-9]\d?$/.test(value))) return false;
  Object.assign(settings, { [name]: name === 'tabsize' ? Number(value) : true });
  return true;
}

/** Returns the message for a wrong argument. */
function readArguments(
  words: string[],
  settings: typeof DEFAULT_SETTINGS,
): { name: string; line: number; column: number } | string {
  const start = { name: '', line: 1, column: 1 };
  const find = (written: string): string | undefined =>
    LETTERS[written.slice(1)] ?? (written.length > 2 ? written.slice(2) : undefined);
  for (const token of scanFlags(words, {
    style: 'getopt',
    find,
    valueKind: (name) => (name === 'tabsize' ? 'required' : 'none'),
  })) {
    if (token.type === 'dashes' || (token.type === 'flag' && applySetting(settings, token.flag, token.value))) continue;
    if (token.type !== 'operand')
      return `nano: ${limitText(`the option ${token.type === 'flag' ? `--${token.flag} in this form` : token.written}`)}`;
    const [, line, column = '1'] = /^\+(\d+)(?:,(\d+))?$/.exec(token.word) ?? [];
    if (line !== undefined) Object.assign(start, { line: Number(line), column: Number(column) });
    else if (start.name !== '') return `nano: ${limitText('several files at once')}`;
    else start.name = token.word;
  }
  return start;
}

function open(nano: Nano, name: string): void {
  const { files, home } = nano.host;
  const path = typedPath(name, home);
  const read = files.readFile(path);
  if (name === '') nano.status = 'Welcome to nano.  For basic help, type Ctrl+G.';
  else if (read.ok) {
    const file = decodeFile(read.value);
    [nano.name, nano.text, nano.format] = [
      name,
      new Text([...file.lines, '']),
      { isDos: file.isDos, isLatin1: file.isLatin1 },
    ];
    nano.status = files.mayAccess(path, 'write')
      ? `Read ${plural(file.lines.length, 'line')}`
      : `File '${name}' is unwritable`;
  } else if (read.error === 'ENOENT') [nano.name, nano.status] = [name, 'New File'];
  else
    nano.status =
      read.error === 'EISDIR' ? `"${name}" is a directory` : `Error reading ${name}: ${errorText(read.error)}`;
}
