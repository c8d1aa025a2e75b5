// Builtins that decide what runs next: `break`, `return`, `exit`, `eval`, `exec`, `.`, `command`.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { ShellError, ShellExit } from '../errors.ts';
import { parse } from '../parse/parse.ts';
import { findTarget, runTarget } from '../run/simple-command.ts';
import { runLines } from '../run/script.ts';
import type { Builtin, Place, Shell, Skip } from '../shell.ts';
import { describeCommands } from './describe.ts';
import { parseCount } from './numbers.ts';

const succeed: Builtin['run'] = function* () {
  return 0;
};

export const controlBuiltins: Readonly<Record<string, Builtin>> = {
  ':': { run: succeed, isSpecial: true },
  true: { run: succeed },
  false: {
    *run() {
      return 1;
    },
  },
  break: { run: skipLoops('break'), isSpecial: true },
  continue: { run: skipLoops('continue'), isSpecial: true },
  return: {
    isSpecial: true,
    *run(shell, [, status]) {
      const code = status === undefined ? shell.status : parseCount(status);
      // Outside of functions and sourced files, it ends ash, and bash rejects it.
      if (shell.dialect === 'bash' && shell.functionNames.length === 0 && shell.sourceDepth === 0) {
        yield* shell.complain("can only `return' from a function or sourced script");
        return 2;
      }
      shell.skip = { kind: 'return', levels: 1 };
      return code & 255;
    },
  },
  exit: {
    isSpecial: true,
    *run(shell, [, status]) {
      if (shell.dialect === 'bash' && status !== undefined && !/^-?\d+$/.test(status)) {
        yield* shell.complain(`Illegal number: ${status}`);
        throw new ShellExit(2);
      }
      const code = status === undefined ? shell.status : shell.dialect === 'bash' ? Number(status) : parseCount(status);
      throw new ShellExit(code & 255);
    },
  },
  eval: {
    isSpecial: true,
    *run(shell, [, ...words], place) {
      const { firstLine, line } = shell;
      // Lines of the text count from the line of the command.
      shell.firstLine += line;
      try {
        return yield* runLines(shell, parse(words.join(' '), shell.dialect), place === 'last' ? 'plain' : place);
      } finally {
        shell.firstLine = firstLine;
        shell.line = line;
      }
    },
  },
  exec: { run: runExec, isSpecial: true },
  '.': { run: runFile, isSpecial: true },
  source: { run: runFile, isSpecial: true },
  command: { run: runCommand },
  builtin: {
    isBash: true,
    *run(shell, [, ...argv], place) {
      const target = findTarget(shell, argv[0] ?? '', true);
      if (argv.length === 0) return 0;
      if (target.kind === 'program') throw new ShellError(`${argv[0]}: not a shell builtin`, 1);
      return yield* runTarget(shell, target, argv, place);
    },
  },
};

function skipLoops(kind: Skip['kind']): Builtin['run'] {
  return function* (shell, [, count]) {
    const levels = count === undefined ? 1 : parseCount(count);
    if (levels === 0) throw new ShellError(`Illegal number: ${count}`);
    if (shell.loopDepth > 0) shell.skip = { kind, levels: Math.min(levels, shell.loopDepth) };
    return 0;
  };
}

function* runExec(shell: Shell, [, ...words]: readonly Bytes[]): Task<number> {
  // Simplified: the program sees its own name, not the one after `-a`.
  const named = words[0] === '-a' ? words.slice(2) : words;
  const argv = named[0] === '--' ? named.slice(1) : named;
  if (argv.length === 0) return 0;
  const error = yield* shell.process.exec(argv, shell.variables.environment());
  const isAbsent = error === 'ENOENT';
  yield* shell.complain(`${argv[0]}: ${isAbsent ? 'not found' : errorText(error)}`);
  if (shell.isInteractive) return isAbsent ? 127 : 126;
  throw new ShellExit(isAbsent ? 127 : 126);
}

/** Runs a file in this shell. Without a slash, its name is searched on the PATH, then in the current folder. */
function* runFile(shell: Shell, [name, path, ...rest]: readonly Bytes[], place: Place): Task<number> {
  if (path === undefined) throw new ShellError('filename argument required', 2);
  const { files } = shell.process;
  const folders = path.includes('/') ? [] : (shell.variables.get('PATH') ?? '').split(':');
  const found = folders
    .map((folder) => `${folder}/${path}`)
    .find((candidate) => files.facts(candidate).ok && files.mayAccess(candidate, 'read'));
  const content = files.readFile(found ?? path);
  if (!content.ok) throw new ShellError(`can't open '${path}': ${errorText(content.error)}`);
  const { arguments: outer, commandName, firstLine, line, sources } = shell;
  if (rest.length > 0) shell.arguments = rest;
  Object.assign(shell, {
    commandName: name === undefined ? undefined : path,
    firstLine: 1,
    sources: [found ?? path, ...sources],
  });
  shell.sourceDepth++;
  try {
    const status = yield* runLines(shell, parse(content.value, shell.dialect), place === 'last' ? 'plain' : place);
    if (shell.skip?.kind === 'return') shell.skip = undefined;
    return status;
  } finally {
    Object.assign(shell, { commandName, firstLine, line, sources });
    shell.sourceDepth--;
    if (rest.length > 0) shell.arguments = outer;
  }
}

/** Runs a builtin or a program, not a function of that name. `-v` and `-V` only tell what would run. */
function* runCommand(shell: Shell, argv: readonly Bytes[], place: Place): Task<number> {
  const options = /^-[pvV]+$/.test(argv[1] ?? '') ? (argv[1] ?? '') : '';
  const rest = argv.slice(options === '' ? 1 : 2);
  if (rest[0] === '--') rest.shift();
  if (rest.length === 0) return 0;
  if (/[vV]/.test(options)) return yield* describeCommands(shell, rest, options.includes('V') ? 'sentence' : 'name');
  const target = findTarget(shell, rest[0] ?? '', true);
  const { commandName } = shell;
  shell.commandName = undefined;
  try {
    return yield* runTarget(
      shell,
      target.kind === 'builtin' ? { ...target, found: { ...target.found, isSpecial: false } } : target,
      rest,
      place,
    );
  } finally {
    shell.commandName = commandName;
  }
}
