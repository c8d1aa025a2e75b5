// Runs a bundle for the command or the library. It uses V8's compiled code, which starts the program a third sooner.
// The build saves that code. It would double the npm package, so an installed command saves it after its first cluster.
import { isAscii } from 'node:buffer';
import { closeSync, existsSync, openSync, readFileSync, readSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import { Script } from 'node:vm';

/** These have compiled code, too: the other commands, and the shell and servers of containers, which many clusters load. */
const COMPILED_PARTS = ['../serve/commands.cjs', '../unix/programs.cjs'];
/** Node needs a while to load these modules, and a plain run uses none of them. */
const LATE_MODULES = /^node:(child_process|crypto|http|http2|https|os|tls|v8|zlib)$/;

interface Options {
  readonly compiledName?: string;
  /** Saves missing compiled code when the process ends. */
  readonly savesCode: boolean;
  /** Further fields of the bundle's `module`. */
  readonly moduleFields?: object;
}

/** `name` is relative to this file. */
export function loadBundle(name: string, { compiledName = path.basename(name, '.cjs'), savesCode, moduleFields }: Options): unknown {
  const file = path.join(__dirname, name);
  const compiled = path.join(__dirname, `${compiledName}.v8`);
  // If Node has another version of V8, it ignores the compiled code and compiles the program itself.
  const script = new Script(readProgram(file), { filename: file, ...(existsSync(compiled) && { cachedData: readFileSync(compiled) }) });
  if (!existsSync(compiled) && savesCode) process.once('exit', () => saveCompiled(script, compiled));
  const ofNode = Module.createRequire(file);
  const required = (other: string): unknown => {
    if (COMPILED_PARTS.includes(other)) return loadBundle(other, { savesCode });
    return LATE_MODULES.test(other) ? loadOnFirstUse(() => ofNode(other) as object) : ofNode(other);
  };
  const exported = { ...moduleFields, exports: {} };
  const run = script.runInThisContext() as (...args: readonly unknown[]) => void;
  run(exported.exports, required, exported, file, path.dirname(file));
  return exported.exports;
}

/** The bundle reads a named import where it uses it. A default import lists all names, and so loads the module at once. */
function loadOnFirstUse(loadModule: () => object): object {
  let loaded: object | undefined;
  const real = (): object => (loaded ??= loadModule());
  return new Proxy(
    {},
    {
      get: (_, name): unknown => Reflect.get(real(), name),
      ownKeys: () => Reflect.ownKeys(real()),
      getOwnPropertyDescriptor(_, name) {
        const property = Reflect.getOwnPropertyDescriptor(real(), name);
        return property && { ...property, configurable: true };
      },
    },
  );
}

/** Node keeps a long text in Latin-1 outside V8's heap, which saves two copies and garbage collection. */
function readProgram(file: string): string {
  const [before = '', after = ''] = Module.wrap('\0').split('\0');
  const { size } = statSync(file);
  const bytes = Buffer.allocUnsafe(before.length + size + after.length);
  const descriptor = openSync(file, 'r');
  const read = readSync(descriptor, bytes, before.length, size, 0);
  closeSync(descriptor);
  if (read !== size) return Module.wrap(readFileSync(file, 'utf8'));
  bytes.write(before);
  bytes.write(after, before.length + size);
  return bytes.toString(isAscii(bytes) ? 'latin1' : 'utf8');
}

function saveCompiled(script: Script, compiled: string): void {
  const unfinished = `${compiled}.${process.pid}`;
  try {
    // In a read-only folder, this fails before the slow part.
    writeFileSync(unfinished, '');
    writeFileSync(unfinished, script.createCachedData());
    renameSync(unfinished, compiled);
  } catch {
    if (existsSync(unfinished)) rmSync(unfinished);
  }
}
