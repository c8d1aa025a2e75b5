// Gives the simulated terminal the manual. Only a build has one, and it replaces this file
// (`scripts/build/esbuild-options.mjs`).
import type { Manual } from './manual-types.ts';

export function shippedManual(): Manual {
  throw new Error('the manual is not built. Run "npm run build"');
}
