// Loads the presets and provisioners of minikube and kind. The build replaces this file
// (`scripts/lib/lazy-bundles.mjs`).
import { localParts } from './local-parts.ts';

export function loadLocalParts(): typeof localParts {
  return localParts;
}
