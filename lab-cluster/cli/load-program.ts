// Loads the built program for the CLI or the library, with the V8 code caches of its bundles.
import { existsSync } from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import { runBundle, type SaveCache } from '../host/node/compiled-bundle.ts';
import type { CacheName } from './code-caches.ts';
import type * as Program from './program.ts';
import type * as SmallProgram from './small-program.ts';

/** These have a cache, too: the other commands, and the shell and servers of containers, which many clusters load. */
const CACHED_PARTS = ['../serve/commands.cjs', '../unix/programs.cjs', '../unix/parser.cjs'];
/** Node needs a while to load these modules, and a plain run uses none of them. */
const LATE_MODULES = /^node:(child_process|crypto|http|http2|https|os|tls|v8|worker_threads)$/;

interface Options {
  readonly cacheName?: CacheName;
  /** New caches go there, and not beside the program. */
  readonly userFolder?: string | undefined;
  /** Called for each bundle that loads without a usable cache. */
  readonly onUncached?: (save: SaveCache) => void;
}

/** `folder` has program.cjs and its caches. */
export function loadProgram(folder: string, options: Options = {}): typeof Program {
  return loadWithCaches(folder, 'program.cjs', options) as typeof Program;
}

export function loadSmallProgram(folder: string, options: Options): typeof SmallProgram {
  return loadWithCaches(folder, 'small.cjs', options) as typeof SmallProgram;
}

function loadWithCaches(folder: string, program: string, options: Options): unknown {
  const { cacheName = 'program', userFolder, onUncached } = options;
  // These commands run other code of the shared bundles than the others do.
  const hasOwnParts = cacheName !== 'program' && cacheName !== 'run';
  const loadBundle = (name: string, cache: string): unknown => {
    const file = path.join(folder, name);
    const ofNode = Module.createRequire(file);
    const load = (other: string): unknown => {
      // Two folders can have a bundle of the same name.
      if (hasOwnParts && other.endsWith('.cjs'))
        return loadBundle(other, `${cacheName}${other.slice(2, -4).replaceAll('/', '-')}`);
      if (CACHED_PARTS.includes(other)) return loadBundle(other, path.basename(other, '.cjs'));
      return LATE_MODULES.test(other) ? loadOnFirstUse(() => ofNode(other) as object) : ofNode(other);
    };
    const own = path.join(userFolder ?? folder, `${cache}.v8`);
    const { exports, saveCache } = runBundle(file, {
      cacheFile: existsSync(own) ? own : path.join(folder, `${cache}.v8`),
      load,
    });
    if (saveCache !== undefined) onUncached?.((target = own) => saveCache(target));
    return exports;
  };
  return loadBundle(program, cacheName);
}

/**
 * The bundle reads a named import where it uses it. A default import lists all names, and so loads the module at once.
 */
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
