// python3: runs programs from `-c`, a file or standard input, and modules with `-m`.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../bytes.ts';
import { errorText } from '../files/error-text.ts';
import type { Process } from '../program.ts';
import { readAll } from '../read-all.ts';
import { addBuiltins } from './builtins.ts';
import { createException, NotSimulated, PyError } from './errors.ts';
import { runBody, runModule } from './execute.ts';
import { flushOpenFiles } from './file-object.ts';
import { setLibrary } from './imports.ts';
import { Interpreter } from './interpreter.ts';
import { library } from './library.ts';
import { systemError } from './system-errors.ts';
import { parsePython } from './parse.ts';
import { runTyped } from './prompt.ts';
import { describeError, describeSyntaxError, exitOf, isExit, lastLine } from './traceback.ts';
import { SyntaxFailure } from './tokens.ts';
import { versionOf } from './modules/system.ts';
import { recordError } from '../unsimulated.ts';

interface Command {
  readonly source: string;
  readonly file: string;
  /** `sys.argv` */
  readonly argv: readonly string[];
  readonly folder: string;
  readonly isUnbuffered: boolean;
}

const WITH_VALUE = /^-[WX]$/;
/** The exit status if the last output cannot be written. */
const FAILED_FLUSH = 120;

/** `words`: the arguments of the interpreter. */
export function* runPython(process: Process, words: readonly string[]): Task<number> {
  if (words[0] === '--version' || words[0] === '-V') {
    yield* process.print(`Python ${versionOf(process)}\n`);
    return 0;
  }
  const command = yield* readCommand(process, words);
  if (typeof command === 'number') return command;
  const sources = new Map([[command.file, command.source]]);
  const run = new Interpreter(process, { runBody, isUnbuffered: command.isUnbuffered });
  addBuiltins(run);
  yield* run.begin();
  const report = function* (error: PyError): Task<void> {
    yield* run.process.complain(toBytes(describeError(run, error, sources)));
  };
  setLibrary(run, library({ argv: command.argv, folder: command.folder, runModule, report }));
  process.onSignal('INT', 'default');
  run.onSignal('INT', function* () {
    throw new PyError(createException('KeyboardInterrupt'));
  });
  if (command.source === '' && process.descriptors.get(0)?.isTerminal === true) return yield* runTyped(run);
  const code = yield* runToEnd(run, command, report);
  for (const { child, isDaemon } of run.threads) {
    if (!isDaemon && child.isRunning) yield* child.wait();
    else if (child.isRunning) process.system.kill(child.pid, 'KILL', process);
  }
  yield* flushOpenFiles(run);
  const lastError = yield* run.tryToFlush();
  if (lastError === undefined) return run.isIncomplete ? 1 : code;
  const ignored = "Exception ignored in: <_io.TextIOWrapper name='<stdout>' mode='w' encoding='utf-8'>\n";
  yield* process.complain(ignored + lastLine(run, systemError(lastError).value));
  return FAILED_FLUSH;
}

function* runToEnd(run: Interpreter, { source, file }: Command, report: (error: PyError) => Task<void>): Task<number> {
  const { process } = run;
  try {
    yield* runModule(run, '__main__', file, parsePython(source));
    return 0;
  } catch (error) {
    yield* run.tryToFlush();
    recordError(process, error);
    if (error instanceof SyntaxFailure) yield* process.complain(toBytes(describeSyntaxError(error, file, source)));
    else if (error instanceof NotSimulated) yield* run.reportMissing(error);
    else if (!(error instanceof PyError)) throw error;
    else if (isExit(error)) {
      const { code, message } = exitOf(run, error.value);
      yield* process.complain(toBytes(message));
      return code;
    } else {
      yield* report(error);
      return error.value.type.name === 'KeyboardInterrupt' ? 130 : 1;
    }
    return 1;
  }
}

function* readCommand(process: Process, words: readonly string[]): Task<Command | number> {
  let at = 0;
  let isUnbuffered = (process.environment.get('PYTHONUNBUFFERED') ?? '') !== '';
  for (; /^-[a-bd-ln-zA-Z]+$/.test(words[at] ?? ''); at++) {
    if (words[at]?.includes('u') === true) isUnbuffered = true;
    if (WITH_VALUE.test(words[at] ?? '')) at++;
  }
  const [first = '-', ...rest] = words.slice(at);
  const common = { isUnbuffered, folder: toText(process.folder) };
  if (/^-[a-zA-Z]*c$/.test(first)) {
    const [code, ...given] = rest;
    if (code !== undefined)
      return {
        ...common,
        isUnbuffered: isUnbuffered || first.includes('u'),
        source: code,
        file: '<string>',
        argv: ['-c', ...given],
      };
    yield* process.complain('Argument expected for the -c option\n');
    return 2;
  }
  if (first === '-m') {
    yield* process.notSimulated(toBytes(`\`python -m ${rest[0] ?? ''}\``), 'python3: ');
    return 1;
  }
  const input = process.descriptors.get(0);
  if (first === '-') {
    const source = input === undefined || input.isTerminal ? '' : toText(yield* readAll(process, input));
    return { ...common, source, file: '<stdin>', argv: ['-', ...rest] };
  }
  const found = process.files.readFile(toBytes(first));
  if (!found.ok) {
    const number = { ENOENT: 2, EACCES: 13, EISDIR: 21 }[found.error as string] ?? 5;
    yield* process.complain(
      toBytes(
        `python3: can't open file '${first.startsWith('/') ? first : `${toText(process.folder).replace(/\/$/, '')}/${first}`}': [Errno ${number}] ${errorText(found.error)}\n`,
      ),
    );
    return 2;
  }
  const folder = first.includes('/') ? first.replace(/\/[^/]*$/, '') || '/' : common.folder;
  return {
    ...common,
    folder,
    source: toText(found.value),
    file: first.startsWith('/') ? first : `${common.folder.replace(/\/$/, '')}/${first}`,
    argv: [first, ...rest],
  };
}
