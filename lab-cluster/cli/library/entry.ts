// The entry of the npm package. At the first call it loads the bundles of the command, which contain the library.
import { loadProgram } from '../load-program.ts';
import type * as Library from './public-types.ts';

let loaded: typeof Library.startCluster | undefined;

export const startCluster: typeof Library.startCluster = async (options) =>
  (loaded ??= loadProgram(__dirname).loadLibrary())(options);
