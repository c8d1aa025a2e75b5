// Gives access to the gRPC ports of etcd. In bundles, scripts/lib/lazy-bundles.mjs replaces this file with one that
// loads gRPC at the first call.
import { EtcdPorts } from './ports.ts';

export function loadEtcdPorts(): typeof EtcdPorts {
  return EtcdPorts;
}
