// Gives access to kubectl's describe. The build replaces this file with one that loads it at the first call
// (scripts/lib/lazy-bundles.mjs), so that it does not slow down the activation.
import { describeObject } from '../../lab-cluster/clients/kubectl/describe/describe.ts';

export function loadDescriber(): typeof describeObject {
  return describeObject;
}
