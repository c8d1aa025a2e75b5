// Runs a bundle with its V8 code cache: the code that V8 compiled for it in an earlier run. The CLI, the library and
// the worker use it. We use no V8 snapshot: it fits only one Node and one set of options, and needs a second process.
import { isAscii } from 'node:buffer';
import { closeSync, openSync, readFileSync, readSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';

const CHECKSUM_BYTES = 8;
/** The comment that names a source map is within this distance from the end of a bundle. */
const LAST_LINE_BYTES = 300;

/** Saves all that V8 has compiled so far, by default in the bundle's cache file. It never throws. */
export type SaveCache = (file?: string) => void;

interface Options {
  /** Default: the bundle's path, with `.v8` in place of `.cjs`. */
  readonly cacheFile?: string;
  /** Replaces the bundle's `require`. */
  readonly load?: (name: string) => unknown;
}

interface Bundle {
  readonly exports: unknown;
  /** Present if the cache is missing, damaged, from another build, or rejected by this version of V8. */
  readonly saveCache?: SaveCache;
}

export function runBundle(file: string, options: Options = {}): Bundle {
  const { cacheFile = file.replace(/\.cjs$/, '.v8'), load = Module.createRequire(file) } = options;
  const source = readWrapped(file);
  // Node applies source maps only to modules that it has loaded itself.
  if (source.includes('\n//# sourceMappingURL=', -LAST_LINE_BYTES))
    return { exports: Module.createRequire(file)(file) };
  // V8 compares only the length of the source, and damaged code would crash the whole process.
  const ofSource = crc32(source);
  const checksums = (code: Buffer): Buffer => Buffer.from(Uint32Array.of(ofSource, crc32(code)).buffer);
  const saved = attempt(() => readFileSync(cacheFile)) ?? Buffer.alloc(0);
  const cachedData = saved.subarray(0, -CHECKSUM_BYTES);
  const isIntact = checksums(cachedData).equals(saved.subarray(-CHECKSUM_BYTES));
  // Node keeps a long text in Latin-1 outside V8's heap, which saves two copies and garbage collection.
  const script = new Script(source.toString(isAscii(source) ? 'latin1' : 'utf8'), {
    filename: file,
    ...(isIntact && { cachedData }),
  });
  const run = script.runInThisContext() as (...args: readonly unknown[]) => void;
  const bundle = { exports: {} };
  run(bundle.exports, load, bundle, file, path.dirname(file));
  if (script.cachedDataRejected === false) return bundle;
  const saveCache = (target = cacheFile): void => {
    // Threads share the id of their process.
    const unfinished = `${target}.${Math.random().toString(36).slice(2)}`;
    attempt(() => {
      // In a read-only folder, this fails before the slow part.
      writeFileSync(unfinished, '');
      const code = script.createCachedData();
      writeFileSync(unfinished, Buffer.concat([code, checksums(code)]));
      renameSync(unfinished, target);
    });
    attempt(() => rmSync(unfinished));
  };
  return { exports: bundle.exports, saveCache };
}

/**
 * Runs a bundle, and gives each bundle that it loads a cache too. `onUncached` is called for each that has no usable
 * one.
 */
export function runCachedBundles(file: string, onUncached: (save: () => void) => void): unknown {
  const loaded = new Map<string, unknown>();
  const loadBundle = (bundle: string): unknown => {
    if (loaded.has(bundle)) return loaded.get(bundle);
    const ofNode = Module.createRequire(bundle);
    const load = (name: string): unknown =>
      name.endsWith('.cjs') ? loadBundle(path.resolve(path.dirname(bundle), name)) : ofNode(name);
    const { exports, saveCache } = runBundle(bundle, { load });
    loaded.set(bundle, exports);
    if (saveCache !== undefined) onUncached(() => saveCache());
    return exports;
  };
  return loadBundle(file);
}

/** Reads the bundle straight into the function that Node puts around a module, which saves a copy. */
function readWrapped(file: string): Buffer {
  const [before = '', after = ''] = Module.wrap('\0').split('\0');
  const { size } = statSync(file);
  const bytes = Buffer.allocUnsafe(before.length + size + after.length);
  const descriptor = openSync(file, 'r');
  const read = readSync(descriptor, bytes, before.length, size, 0);
  closeSync(descriptor);
  if (read !== size) return Buffer.from(Module.wrap(readFileSync(file, 'utf8')));
  bytes.write(before);
  bytes.write(after, before.length + size);
  return bytes;
}

/** The bundle also works without a cache, so errors of that file do not matter. */
function attempt<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch {
    return undefined;
  }
}
