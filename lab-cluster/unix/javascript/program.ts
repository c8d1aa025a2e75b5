// node: runs programs from `-e`, a file or standard input.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../bytes.ts';
import type { Process } from '../program.ts';
import { readAll } from '../read-all.ts';
import { addGlobals } from './builtins/globals.ts';
import { addHost, Exit, versionOf } from './builtins/host.ts';
import { runBody } from './execute.ts';
import { inspect, isError } from './inspect.ts';
import { markAs, markGlobals } from './missing-parts.ts';
import { addFetch, httpModule, httpsModule } from './modules/http.ts';
import { load, setLibrary } from './modules/modules.ts';
import { readlineModule } from './modules/readline.ts';
import { childProcessModule, fileModule, osModule, pathModule, timersModule, utilModule } from './modules/system.ts';
import { parseJavaScript } from './parse.ts';
import { runAsync } from './promises.ts';
import { Realm } from './realm.ts';
import { SyntaxFailure } from './token-reader.ts';
import { JsFunction, JsObject, NotSimulated, Scope, Thrown, type Value, plain } from './values.ts';
import { recordError } from '../unsimulated.ts';

/** The file name of what a user types. */
const PROMPT = 'REPL';

interface Command {
  readonly source: string;
  readonly file: string;
  readonly argv: readonly string[];
  /** The value of the program is printed. */
  readonly prints: boolean;
}

/** The file that runs, for positions in error messages. */
interface Place {
  readonly file: string;
  source: string;
}

export function* runNode(process: Process): Task<number> {
  const words = process.argv.slice(1).map(toText);
  if (words[0] === '--version' || words[0] === '-v') {
    yield* process.print(`${versionOf(process)}\n`);
    return 0;
  }
  const command = yield* readCommand(process, words);
  if (command === undefined) return 1;
  const realm = new Realm(process, runBody);
  const place = { file: command.file, source: command.source };
  realm.place = () => positionOf(place, realm.at);
  addGlobals(realm);
  addHost(realm, ['/usr/local/bin/node', ...command.argv]);
  addFetch(realm);
  markGlobals(realm);
  yield* process.useMemory(realm.memoryBytes);
  const runFile = function* (file: string, source: string): Task<Value> {
    const before = { ...place };
    Object.assign(place, { file, source });
    const exported = yield* runModule(realm, file, source);
    Object.assign(place, before);
    return exported;
  };
  const built = {
    child_process: childProcessModule,
    fs: fileModule,
    'fs/promises': (own: Realm) => fileModule(own).properties.get('promises') as JsObject,
    http: httpModule,
    https: httpsModule,
    os: osModule,
    path: pathModule,
    process: (own: Realm) => own.globals.properties.get('process') as JsObject,
    readline: readlineModule,
    'timers/promises': timersModule,
    util: utilModule,
  };
  setLibrary(realm, {
    built,
    runFile,
    folder: command.file.startsWith('/') ? command.file.replace(/\/[^/]*$/, '') : toText(process.folder),
  });
  try {
    if (command.file === PROMPT) return yield* runTyped(realm, place);
    yield* runProgram(realm, command);
    return Number(processObject(realm).properties.get('exitCode') ?? 0) & 255;
  } catch (error) {
    return yield* reportEnd(realm, place, error);
  }
}

function requireFunction(realm: Realm): JsObject {
  return markAs(
    realm.function('require', (_, [name]) => load(realm, plain(name))),
    'require',
  );
}

function processObject(realm: Realm): JsObject {
  const found = realm.globals.properties.get('process');
  return found instanceof JsObject ? found : realm.object();
}

function* runProgram(realm: Realm, { source, file, prints }: Command): Task<void> {
  const value = yield* runModule(realm, file, source, prints);
  if (prints) yield* realm.process.print(toBytes(`${typeof value === 'string' ? value : inspect(value)}\n`));
  yield* runEvents(realm);
}

/** Runs jobs and events until nothing is left to wait for. */
function* runEvents(realm: Realm): Task<void> {
  for (;;) {
    const next = (): (() => Task<unknown>) | undefined => realm.ticks.shift() ?? realm.jobs.shift();
    for (let job = next(); job !== undefined; job = next()) yield* job();
    const [rejected] = realm.rejected;
    if (rejected !== undefined) throw new Thrown(rejected.value);
    realm.process.serves = undefined;
    const event = realm.events.shift();
    if (event !== undefined) yield* event();
    else if (realm.handles <= 0) return;
    else yield* realm.wakeup.wait();
  }
}

/**
 * The prompt of a terminal. Simplified: a line is a whole program, and the prompt returns when all its timers are done.
 */
function* runTyped(realm: Realm, place: Place): Task<number> {
  const { process } = realm;
  yield* process.print(`Welcome to Node.js ${versionOf(process)}.\nType ".help" for more information.\n`);
  const scope = new Scope();
  scope.variables.set('require', {
    value: requireFunction(realm),
    isConstant: false,
    isReady: true,
  });
  for (;;) {
    yield* process.print('> ');
    const line = toText(yield* process.read());
    if (line === '' || line.trim() === '.exit') return 0;
    place.source = line;
    try {
      const statements = parseJavaScript(line);
      const last = statements.at(-1);
      const body =
        last?.kind === 'expression' ? [...statements.slice(0, -1), { ...last, kind: 'return' as const }] : statements;
      const value = yield* runBody(realm, body, scope);
      yield* process.print(toBytes(`${inspect(value)}\n`));
      yield* runEvents(realm);
    } catch (error) {
      if (error instanceof SyntaxFailure) yield* process.print(toBytes(`Uncaught SyntaxError: ${error.message}\n`));
      else if (error instanceof Thrown) yield* process.print(toBytes(`Uncaught ${inspect(error.value)}\n`));
      else throw error;
    }
  }
}

/** Runs a file, and returns what it exports. `isExpression`: its value instead. */
function* runModule(realm: Realm, file: string, source: string, isExpression = false): Task<Value> {
  const module = realm.object({ exports: realm.object() });
  const scope = new Scope(undefined, { self: { value: module.properties.get('exports') } });
  const define = (name: string, value: Value): void =>
    void scope.variables.set(name, { value, isConstant: false, isReady: true });
  define('module', module);
  define('exports', module.properties.get('exports'));
  define('require', requireFunction(realm));
  define('__filename', file);
  define('__dirname', file.replace(/\/[^/]*$/, ''));
  const statements = parseJavaScript(source);
  const last = statements.at(-1);
  const body =
    isExpression && last?.kind === 'expression'
      ? [...statements.slice(0, -1), { ...last, kind: 'return' as const }]
      : statements;
  // `await` outside of functions works as in an async one.
  const result = yield* runAsync(realm, runBody(realm, body, scope));
  if (result.state === 'rejected') {
    realm.rejected.delete(result);
    throw new Thrown(result.value);
  }
  return isExpression ? result.value : module.properties.get('exports');
}

function* reportEnd(realm: Realm, place: Place, error: unknown): Task<number> {
  const { process } = realm;
  if (error instanceof Exit) return error.code;
  const complain = (text: string): Task<void> => process.complain(toBytes(text));
  if (error instanceof NotSimulated) {
    yield* process.notSimulated(toBytes(`${error.message} in JavaScript`), 'node: ');
    return 1;
  }
  const end = `\nNode.js ${versionOf(process)}\n`;
  if (error instanceof SyntaxFailure) {
    if (recordError(process, error)) yield* complain(`node: ${error.message}\n`);
    else yield* complain(`${excerpt(place, error.at)}\nSyntaxError: ${error.message}\n${end}`);
    return 1;
  }
  if (!(error instanceof Thrown)) throw error;
  const handler = processObject(realm).properties.get('on uncaughtException');
  if (handler instanceof JsFunction) {
    yield* realm.call(handler, undefined, [error.value]);
    return 1;
  }
  const text = isError(error.value)
    ? inspect(error.value)
    : `Uncaught:\n${inspect(error.value)}\n(Use \`node --trace-uncaught ...\` to show where the exception was thrown)`;
  yield* complain(`${excerpt(place, realm.at)}\n${text}\n${end}`);
  return 1;
}

function lineAt(
  { source }: Place,
  at: number,
): { readonly line: number; readonly column: number; readonly text: string } {
  const before = source.slice(0, at).split('\n');
  return {
    line: before.length,
    column: (before.at(-1) ?? '').length,
    text: source.split('\n')[before.length - 1] ?? '',
  };
}

function positionOf(place: Place, at: number): string {
  const { line, column } = lineAt(place, at);
  return `${place.file}:${line}:${column + 1}`;
}

function excerpt(place: Place, at: number): string {
  const { line, column, text } = lineAt(place, at);
  return `${place.file}:${line}\n${text}\n${' '.repeat(column)}^\n`;
}

function* readCommand(process: Process, words: readonly string[]): Task<Command | undefined> {
  const at = words.findIndex((word) => !word.startsWith('-') || /^-(?:[ep]|pe|-eval|-print)$/.test(word));
  const [first, ...rest] = at < 0 ? [] : words.slice(at);
  if (first?.startsWith('-') === true)
    return { source: rest[0] ?? '', file: '[eval]', argv: rest.slice(1), prints: first.includes('p') };
  if (first === undefined) {
    const input = process.descriptors.get(0);
    const isTyped = input?.isTerminal === true;
    const source = input === undefined || isTyped ? '' : toText(yield* readAll(process, input));
    return { source, file: isTyped ? PROMPT : '[stdin]', argv: [], prints: false };
  }
  const path = first.startsWith('/')
    ? first
    : `${toText(process.folder).replace(/\/$/, '')}/${first.replace(/^\.\//, '')}`;
  for (const file of [path, `${path}.js`, `${path}/index.js`]) {
    const content = process.files.readFile(toBytes(file));
    if (content.ok) return { source: toText(content.value), file, argv: [file, ...rest], prints: false };
  }
  const stack = `Error: Cannot find module '${path}'\n    at node:internal/modules/cjs/loader:1433:15 {\n  code: 'MODULE_NOT_FOUND',\n  requireStack: []\n}`;
  yield* process.complain(
    toBytes(`node:internal/modules/cjs/loader:1433\n  throw err;\n  ^\n\n${stack}\n\nNode.js ${versionOf(process)}\n`),
  );
  return undefined;
}
