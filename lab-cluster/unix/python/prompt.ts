// The prompt of Python in a terminal: runs what a user types, and prints the values of expressions.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes } from '../bytes.ts';
import { NotSimulated, PyError } from './errors.ts';
import { runBody } from './execute.ts';
import { evaluate } from './evaluate.ts';
import { FileObject } from './file-object.ts';
import { importModule } from './imports.ts';
import type { Interpreter } from './interpreter.ts';
import { versionOf } from './modules/system.ts';
import { parsePython } from './parse.ts';
import { repr } from './text.ts';
import { describeError, describeSyntaxError, exitOf, isExit } from './traceback.ts';
import { SyntaxFailure } from './tokens.ts';
import { Scope, type Value, plain } from './values.ts';

export function* runTyped(run: Interpreter): Task<number> {
  const system = yield* importModule(run, 'sys');
  const input = system.attributes.get('stdin');
  yield* run.write(
    `Python ${versionOf(run.process)} (main) [GCC 14.2.0] on linux\nType "help", "copyright", "credits" or "license" for more information.\n`,
  );
  const frame = run.frame(
    new Scope({ names: new Map<string, Value>([['__name__', '__main__']]) }),
    '<stdin>',
    '<module>',
  );
  let source = '';
  for (;;) {
    yield* run.write(source === '' ? '>>> ' : '... ');
    const line = input instanceof FileObject ? plain(yield* input.readLine()) : '';
    if (line === '') return 0;
    source += line;
    if (isIncomplete(source) && line !== '\n') continue;
    const code = yield* runSource(run, source, frame);
    if (code !== undefined) return code;
    source = '';
  }
}

function isIncomplete(source: string): boolean {
  if (/:\s*(?:#.*)?\n/.test(source) && /^\s*(?:for|while|if|def|class|try|with|@)/.test(source)) return true;
  try {
    parsePython(source);
    return false;
  } catch (error) {
    return error instanceof SyntaxFailure && /never closed|triple-quoted/.test(error.message);
  }
}

/** Returns an exit code when the user leaves. */
function* runSource(
  run: Interpreter,
  source: string,
  frame: ReturnType<Interpreter['frame']>,
): Task<number | undefined> {
  try {
    for (const statement of parsePython(source)) {
      if (statement.kind !== 'expression') {
        yield* runBody(run, [statement], frame);
        continue;
      }
      const value = yield* evaluate(run, statement.value, frame);
      if (value !== null) yield* run.write(`${repr(run, value)}\n`);
    }
  } catch (error) {
    if (error instanceof SyntaxFailure)
      yield* run.process.complain(toBytes(describeSyntaxError(error, '<stdin>', source)));
    else if (error instanceof NotSimulated) yield* run.process.notSimulated(toBytes(`${error.message} in Python`));
    else if (!(error instanceof PyError)) throw error;
    else if (isExit(error)) return exitOf(run, error.value).code;
    else {
      error.places.unshift({ file: frame.file, function: frame.function, at: frame.at });
      yield* run.process.complain(toBytes(describeError(run, error, new Map([['<stdin>', source]]))));
    }
  }
  return undefined;
}
