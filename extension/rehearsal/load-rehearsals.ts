// The build replaces this file with one that loads the editor's rehearsals at the first call
// (scripts/lib/lazy-bundles.mjs).
import { Rehearsals } from './rehearsals.ts';

export function loadRehearsals(): typeof Rehearsals {
  return Rehearsals;
}
