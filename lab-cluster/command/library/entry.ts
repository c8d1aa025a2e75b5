// The entry of the npm package. At the first call it loads the bundles of the command, which contain the library.
import { loadBundle } from '../compiled-bundle.ts';
import type * as Library from './public-types.ts';

/** With this in its `module`, the program of the command hands the library over, and runs no command. */
export interface ProgramModule {
  readonly takeLibrary?: (start: typeof Library.startCluster) => void;
}

let loaded: Promise<typeof Library.startCluster> | undefined;

export const startCluster: typeof Library.startCluster = async (options) => {
  loaded ??= new Promise((takeLibrary) => {
    loadBundle('program.cjs', { savesCode: false, moduleFields: { takeLibrary } satisfies ProgramModule });
  });
  return (await loaded)(options);
};
