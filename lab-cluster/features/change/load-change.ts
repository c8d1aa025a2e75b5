// Loads the code of `kubelab try --from`. The build replaces this file for Node (`scripts/lib/lazy-bundles.mjs`).
import { change } from './change.ts';

export function loadChange(): typeof change {
  return change;
}
