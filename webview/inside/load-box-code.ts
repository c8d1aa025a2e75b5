// Gives access to the code of open boxes. The build replaces this file with one that runs their script
// (scripts/lib/lazy-bundles.mjs).
import type * as code from './box-code.ts';

type BoxCode = typeof code;

export function loadBoxCode(_readScript: () => Promise<string>): Promise<BoxCode> {
  return import('./box-code.ts');
}
