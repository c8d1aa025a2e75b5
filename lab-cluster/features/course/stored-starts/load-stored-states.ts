// Loads the stored states of lessons. The build replaces this file, and gives them a file of their own
// (`scripts/lib/lazy-bundles.mjs`).
import { storedStates } from './generated/states.ts';

export function loadStoredStates(): typeof storedStates {
  return storedStates;
}
