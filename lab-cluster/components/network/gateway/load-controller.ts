// Loads the gateway controller. The build replaces this file for Node, where it stands in a file of its own
// (`scripts/lib/lazy-bundles.mjs`).
import { runGatewayController } from './program.ts';

export function loadGatewayController(): typeof runGatewayController {
  return runGatewayController;
}
