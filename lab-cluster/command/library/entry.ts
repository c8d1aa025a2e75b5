// The entry of the npm package. At the first call it loads the bundles of the command, which contain the library.
import { readFileSync } from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import { runInThisContext } from 'node:vm';
import type * as Library from './public-types.ts';

/** With this in its `module`, the program of the command hands the library over, and runs no command. */
export interface ProgramModule {
  readonly takeLibrary?: (start: typeof Library.startCluster) => void;
}

let loaded: Promise<typeof Library.startCluster> | undefined;

export const startCluster: typeof Library.startCluster = async (options) => {
  loaded ??= new Promise((takeLibrary) => {
    const filename = path.join(__dirname, 'program.cjs');
    const run = runInThisContext(Module.wrap(readFileSync(filename, 'utf8')), { filename }) as (...args: readonly unknown[]) => void;
    run({}, Module.createRequire(filename), { takeLibrary } satisfies ProgramModule, filename, __dirname);
  });
  return (await loaded)(options);
};
