// Gives access to the worker's code for references and renames. The build replaces this file with one that loads it at
// the first call (scripts/lib/lazy-bundles.mjs).
import { createRefactorHandlers } from './refactor-server.ts';

export function loadRefactorServer(): typeof createRefactorHandlers {
  return createRefactorHandlers;
}
