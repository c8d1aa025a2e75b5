// The program `sh`: reads its options, then runs a text, a file, its standard input, or what a user types.
import type { Task } from '../../base/sim/sim.ts';
import { errorText } from '../files/error-text.ts';
import type { Bytes, OpenFile, Process } from '../program.ts';
import { readOptions, switchShopt } from './builtins/options.ts';
import { ShellError } from './errors.ts';
import { runInteractively } from './interactive/interactive.ts';
import { interpreter } from './interpreter.ts';
import { parse } from './parse/parse.ts';
import { readAhead, readLine } from './run/read-line.ts';
import { runLines } from './run/script.ts';
import { runToEnd } from './run/traps.ts';
import { Shell } from './shell.ts';
import type { Dialect } from './syntax.ts';

export function* runShell(process: Process, dialect: Dialect): Task<number> {
  const shell = new Shell(process, dialect, interpreter);
  setVariables(shell);
  return yield* runToEnd(shell, start(shell));
}

function* start(shell: Shell): Task<number> {
  const { process } = shell;
  if (shell.dialect === 'bash' && process.argv[1] === '--version') {
    yield* process.print('GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\n');
    return 0;
  }
  const { letters, operands } = yield* readArguments(shell);
  shell.startLetters = ['c', 's', 'i'].filter((letter) => letters.has(letter)).join('');
  if (letters.has('c')) {
    const [text, name, ...rest] = operands;
    if (text === undefined) throw new ShellError('-c requires an argument', 2);
    if (name !== undefined) shell.name = shell.commandName = name;
    shell.arguments = rest;
    if (shell.dialect === 'bash' || shell.isDash) shell.firstLine = 1;
    return yield* runLines(shell, parse(text, shell.dialect), 'last');
  }
  shell.firstLine = 1;
  shell.isReadingFile = true;
  const [path, ...rest] = operands;
  if (path !== undefined && !letters.has('s')) {
    shell.name = path;
    shell.sources = [path];
    shell.arguments = rest;
    shell.commandName = path;
    return yield* runFile(shell, path);
  }
  shell.arguments = operands;
  const input = process.descriptors.get(0);
  if (input === undefined) return 0;
  if (letters.has('i') || (input.isTerminal && process.descriptors.get(2)?.isTerminal === true)) {
    yield* runStartFiles(shell, letters.has('l') || process.argv[0]?.startsWith('-') === true);
    return yield* runInteractively(shell, input);
  }
  return yield* runInput(shell, input);
}

/** Runs each command when it is complete. So its output arrives at once, also while a client still types. */
function* runInput(shell: Shell, input: OpenFile): Task<number> {
  // The commands of bash can read the lines after them. ash has read those in advance.
  const source = shell.dialect === 'bash' ? input : readAhead(input);
  let text = '';
  for (;;) {
    const line = yield* readLine(source);
    text += `${line.text}${line.isEnded ? '' : '\n'}`;
    const script = parse(text, shell.dialect);
    const needsMore = script.error?.isIncomplete === true || script.hasOpenText || line.text.endsWith('\\');
    if (needsMore && !line.isEnded) continue;
    const status = yield* runLines(shell, script, line.isEnded ? 'last' : 'plain');
    if (line.isEnded || shell.skip !== undefined) return text === '' ? shell.status : status;
    shell.firstLine += text.split('\n').length - 1;
    shell.line = 0;
    text = '';
  }
}

function* runStartFiles(shell: Shell, isLogin: boolean): Task<void> {
  const home = shell.variables.get('HOME') ?? '';
  const own = shell.dialect === 'bash' ? `${home}/.bashrc` : shell.variables.get('ENV');
  for (const path of [...(isLogin ? ['/etc/profile', `${home}/.profile`] : []), own]) {
    const content = path === undefined ? undefined : shell.process.files.readFile(path);
    if (content?.ok === true) yield* runLines(shell, parse(content.value, shell.dialect), 'plain');
  }
}

/** Options of `set`, and `-c`, `-s`, `-i`, `-l`. */
function* readArguments(
  shell: Shell,
): Task<{ readonly letters: ReadonlySet<string>; readonly operands: readonly Bytes[] }> {
  const letters = new Set<string>();
  const words = shell.process.argv.slice(1);
  let at = 0;
  for (; /^[-+]./.test(words[at] ?? '') && words[at] !== '--'; at++) {
    const word = words[at] ?? '';
    if (word.startsWith('--')) continue;
    for (const letter of word.slice(1)) if ('csil'.includes(letter)) letters.add(letter);
    const others = word.replace(/(?!^)[csil]/g, '');
    if (shell.dialect === 'bash' && /^.O$/.test(others) && at + 1 < words.length)
      yield* switchShopt(shell, words[++at] ?? '', others === '-O');
    else if (others.endsWith('o')) yield* readOptions(shell, [others, words[++at] ?? '']);
    else if (others.length > 1) yield* readOptions(shell, [others]);
  }
  if (words[at] === '--' || words[at] === '-') at++;
  return { letters, operands: words.slice(at) };
}

function* runFile(shell: Shell, path: Bytes): Task<number> {
  const content = shell.process.files.readFile(path);
  if (content.ok) return yield* runLines(shell, parse(content.value, shell.dialect), 'last');
  shell.commandName = undefined;
  shell.name = shell.process.argv[0] ?? 'sh';
  throw new ShellError(`can't open '${path}': ${errorText(content.error)}`, shell.dialect === 'bash' ? 127 : 2);
}

function setVariables({ variables, process, dialect, isDash }: Shell): void {
  for (const [name, value] of process.environment) {
    // Bash and busybox pass on variables such as `my-key`, which no script can read. Dash drops them.
    if (!/^[A-Za-z_]\w*$/.test(name) && (isDash || /^(?:\d*|.)$/.test(name))) continue;
    variables.set(name, value);
    variables.change(name, { isExported: true });
  }
  const defaults: Record<string, Bytes> = {
    IFS: ' \t\n',
    OPTIND: '1',
    PS1: dialect === 'bash' ? '\\u@\\h:\\w\\$ ' : isDash ? '\\$ ' : '\\w \\$ ',
    PS2: '> ',
    PS4: '+ ',
    PPID: String(process.parentPid),
    ...(dialect === 'bash' && {
      BASH_VERSION: '5.2.15(1)-release',
      BASH: '/bin/bash',
      OSTYPE: 'linux-gnu',
      HOSTNAME: process.system.hostname,
      UID: String(process.uid),
      EUID: String(process.uid),
    }),
  };
  for (const [name, value] of Object.entries(defaults))
    if (name === 'IFS' || variables.find(name) === undefined) variables.set(name, value);
  if (dialect === 'bash') {
    const version = ['5', '2', '15', '1', 'release', 'x86_64-pc-linux-gnu'];
    variables.setArray('BASH_VERSINFO', {
      isAssociative: false,
      elements: new Map(version.map((part, index) => [String(index), part])),
    });
  }
  const folder = variables.get('PWD');
  if (folder === undefined || !process.files.facts(folder).ok) variables.set('PWD', process.folder);
  variables.change('PWD', { isExported: true });
  const level = Number(variables.get('SHLVL') ?? 0);
  variables.set('SHLVL', String((Number.isInteger(level) ? level : 0) + 1));
  variables.change('SHLVL', { isExported: true });
}
