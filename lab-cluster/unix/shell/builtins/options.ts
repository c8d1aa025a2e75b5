// Builtins for the shell's own settings: `set`, `shopt`, `alias`, `umask`, `ulimit`, `trap`, `times`, `help`.
import type { Task } from '../../../base/sim/sim.ts';
import type { Bytes } from '../../program.ts';
import { signalNumbers } from '../../system/signals.ts';
import { ShellError } from '../errors.ts';
import { quote } from '../expand/edit.ts';
import { setTrap, type TrapName } from '../run/traps.ts';
import { type Builtin, OPTION_LETTERS, type OptionName, type Shell } from '../shell.ts';
import { runComplete } from './complete.ts';
import { describeCommands, findProgram } from './describe.ts';
import { runLimit } from './limits.ts';
import { changeMask, formatMask } from './umask.ts';
import { noteIgnored } from '../../unsimulated.ts';
import { fixedState, isIgnoredShopt } from './fixed-options.ts';

const optionNames = Object.keys(OPTION_LETTERS) as OptionName[];

export const optionBuiltins: Readonly<Record<string, Builtin>> = {
  set: { run: runSet, isSpecial: true },
  shopt: { run: runShopt, isBash: true },
  complete: { run: runComplete, isBash: true },
  alias: { run: runAlias },
  unalias: { run: runUnalias },
  trap: { run: runTrap, isSpecial: true },
  type: {
    *run(shell, [, ...words]) {
      const form = { '-t': 'kind', '-p': 'path', '-P': 'path' } as const;
      const option = shell.dialect === 'bash' ? form[words[0] as keyof typeof form] : undefined;
      return yield* describeCommands(shell, option === undefined ? words : words.slice(1), option ?? 'sentence');
    },
  },
  hash: {
    *run(shell, [, ...names]) {
      if (names[0] === '-r') return 0;
      const unknown = names.find(
        (name) => !shell.interpreter.builtins.has(name) && findProgram(shell, name) === undefined,
      );
      if (unknown !== undefined) throw new ShellError(`${unknown}: not found`, 1);
      return 0;
    },
  },
  umask: {
    *run(shell, [, ...words]) {
      const isSymbolic = words[0] === '-S';
      const mode = words[isSymbolic ? 1 : 0];
      if (mode === undefined) yield* shell.process.print(`${formatMask(shell.process.umask, isSymbolic)}\n`);
      else shell.process.umask = changeMask(shell.process.umask, mode);
      return 0;
    },
  },
  ulimit: { run: runLimit },
  times: {
    isSpecial: true,
    *run(shell) {
      const { system, pid } = shell.process;
      const usedUs = system.processes.find((process) => process.pid === pid)?.cpuUs ?? 0;
      const format = (us: number): Bytes => `${Math.floor(us / 60_000_000)}m${((us / 1_000_000) % 60).toFixed(3)}s`;
      // Simplified: the time of ended children is not known.
      yield* shell.process.print(`${format(usedUs)} ${format(0)}\n${format(0)} ${format(0)}\n`);
      return 0;
    },
  },
  history: {
    *run(shell) {
      yield* shell.process.print(shell.history.map((line, index) => `${String(index).padStart(4)} ${line}\n`).join(''));
      return 0;
    },
  },
  help: {
    *run(shell) {
      let text = 'Built-in commands:\n------------------\n';
      let column = 0;
      for (const [name, { isBash }] of [...shell.interpreter.builtins].sort(([a], [b]) => (a < b ? -1 : 1))) {
        if (isBash === true && shell.dialect === 'sh') continue;
        text += `${column === 0 ? '\t' : ' '}${name}`;
        column += name.length + 1;
        if (column > 60) {
          text += '\n';
          column = 0;
        }
      }
      yield* shell.process.print(`${text}\n`);
      return 0;
    },
  },
};

function* runSet(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  if (words.length === 0) {
    const lines = shell.variables
      .list()
      .flatMap(([name, { value }]) => (typeof value === 'string' ? [`${name}=${quote(value, shell.dialect)}\n`] : []));
    yield* shell.process.print(lines.join(''));
    return 0;
  }
  const rest = yield* readOptions(shell, words);
  if (rest !== undefined) shell.arguments = rest;
  return 0;
}

/** Applies options like `-eu` and `-o pipefail`. Returns the operands, or undefined if there are none. */
export function* readOptions(shell: Shell, words: readonly Bytes[]): Task<readonly Bytes[] | undefined> {
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    if (word === '--') return words.slice(at + 1);
    if (word === '-') {
      shell.options.delete('xtrace');
      shell.options.delete('verbose');
      return at + 1 < words.length ? words.slice(at + 1) : undefined;
    }
    if (!/^[-+]./.test(word)) return words.slice(at);
    const isOn = word.startsWith('-');
    for (const letter of word.slice(1)) {
      const option = letter === 'o' ? words[++at] : letter;
      if (option === undefined) yield* printOptions(shell, isOn);
      else yield* switchOption(shell, option, letter !== 'o', isOn);
    }
  }
  return undefined;
}

function* switchOption(shell: Shell, option: Bytes, isLetter: boolean, isOn: boolean): Task<void> {
  const written = `${isOn ? '-' : '+'}${isLetter ? '' : 'o '}${option}`;
  const name = optionNames.find((each) => option === (isLetter ? OPTION_LETTERS[each] : each));
  const state = fixedState(shell, option, isLetter);
  if ((name ?? state) === undefined || (name === 'pipefail' && shell.isDash))
    throw new ShellError(`illegal option ${written}`);
  if (state === (isOn ? 'off' : 'on')) yield* noteIgnored(shell.process, [`set ${written}`], shell.dialect);
  if (name === undefined) return;
  if (isOn) shell.options.add(name);
  else shell.options.delete(name);
}

export function* switchShopt(shell: Shell, name: Bytes, isOn: boolean): Task<void> {
  if (isIgnoredShopt(name, isOn)) yield* noteIgnored(shell.process, [`shopt ${isOn ? '-s' : '-u'} ${name}`], 'bash');
  if (isOn) shell.bashOptions.add(name);
  else shell.bashOptions.delete(name);
}

function* printOptions(shell: Shell, asTable: boolean): Task<void> {
  const lines = optionNames.map((name) =>
    asTable ? `${name.padEnd(16)}${shell.has(name) ? 'on' : 'off'}\n` : `set ${shell.has(name) ? '-' : '+'}o ${name}\n`,
  );
  yield* shell.process.print(lines.join(''));
}

function* runShopt(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  const [option, names] = /^-[suqpo]+$/.test(words[0] ?? '') ? [words[0] ?? '', words.slice(1)] : ['', words];
  for (const name of names) {
    if (/[su]/.test(option)) yield* switchShopt(shell, name, option.includes('s'));
    else if (!option.includes('q'))
      yield* shell.process.print(`${name.padEnd(15)}\t${shell.bashOptions.has(name) ? 'on' : 'off'}\n`);
  }
  return /[su]/.test(option) || names.every((name) => shell.bashOptions.has(name)) ? 0 : 1;
}

function* runAlias(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  const prefix = shell.dialect === 'bash' ? 'alias ' : '';
  const line = (name: Bytes, text: Bytes): Bytes => `${prefix}${name}=${quote(text, shell.dialect)}\n`;
  if (words.length === 0)
    yield* shell.process.print([...shell.aliases].map(([name, { text }]) => line(name, text)).join(''));
  let status = 0;
  for (const word of words) {
    const equals = word.indexOf('=', 1);
    const known = shell.aliases.get(word);
    if (equals > 0) setAlias(shell, word.slice(0, equals), word.slice(equals + 1));
    else if (known !== undefined) yield* shell.process.print(line(word, known.text));
    else {
      yield* shell.process.complain(`alias: ${word} not found\n`);
      status = 1;
    }
  }
  return status;
}

function setAlias({ aliases, linesRead }: Shell, name: Bytes, text: Bytes): void {
  const before = aliases.get(name);
  aliases.set(name, { text, madeAt: linesRead, before: before?.madeAt === linesRead ? before.before : before });
}

function* runUnalias(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  if (words[0] === '-a') shell.aliases.clear();
  let status = 0;
  for (const word of words[0] === '-a' ? [] : words) {
    if (shell.aliases.delete(word)) continue;
    yield* shell.process.complain(`unalias: ${word} not found\n`);
    status = 1;
  }
  return status;
}

function* runTrap(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  if (words[0] === '--') words.shift();
  if (words.length === 0 || words[0] === '-p') {
    const order = (name: TrapName): number => (name === 'EXIT' || name === 'ERR' ? 0 : signalNumbers[name]);
    const traps = [...shell.traps].sort(([a], [b]) => order(a) - order(b));
    const prefix = shell.dialect === 'bash' ? 'SIG' : '';
    const nameOf = (name: TrapName): Bytes => (name === 'EXIT' || name === 'ERR' ? name : prefix + name);
    yield* shell.process.print(
      traps.map(([name, text]) => `trap -- ${quote(text, shell.dialect)} ${nameOf(name)}\n`).join(''),
    );
    return 0;
  }
  // With a number first, all are signals to reset.
  const isReset = words[0] === '-' || words.length === 1 || /^\d+$/.test(words[0] ?? '');
  const text = isReset ? undefined : words[0];
  for (const word of words.slice(isReset && words[0] !== '-' ? 0 : 1)) {
    const name = findSignal(shell, word);
    if (name === undefined) {
      yield* shell.complain(`${word}: invalid signal specification`);
      if (shell.dialect === 'bash' && /^(?:DEBUG|RETURN)$/i.test(word))
        yield* noteIgnored(shell.process, [`trap ${word}`], 'bash');
      return 1;
    }
    setTrap(shell, name, text);
  }
  return 0;
}

function findSignal(shell: Shell, word: Bytes): TrapName | undefined {
  const upper = word.toUpperCase().replace(/^SIG/, '');
  if (word === '0' || upper === 'EXIT') return 'EXIT';
  if (upper === 'ERR' && shell.dialect === 'bash') return 'ERR';
  return (Object.keys(signalNumbers) as TrapName[]).find(
    (name) => name === upper || String(signalNumbers[name as 'HUP']) === word,
  );
}
