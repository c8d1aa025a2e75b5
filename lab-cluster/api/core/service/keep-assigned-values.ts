// Keeps the values that the server assigned to a Service if an update omits them, and makes `clusterIP` and
// `clusterIPs` agree.
// Models pkg/registry/core/service/storage/storage.go patchAllocatedValues and normalizeClusterIPs.
import { type Writable, writable } from '../../shared/object/writable.ts';
import { needsAddress, needsHealthCheck, needsNodePorts, nodePortsOf, sameItems } from './derived-properties.ts';
import type { Service, ServiceSpec } from './types.ts';

type Draft = Writable<ServiceSpec>;

/** Changes `next`, so callers must pass their own copy. */
export function keepAssigned(next: Service, previous: Service): void {
  const draft = writable(next.spec);
  const { spec } = previous;
  if (needsAddress(draft) && needsAddress(spec)) {
    if (!draft.clusterIP && spec.clusterIP) draft.clusterIP = spec.clusterIP;
    if ((draft.clusterIPs ?? []).length === 0 && (spec.clusterIPs ?? []).length > 0)
      draft.clusterIPs = [...(spec.clusterIPs ?? [])];
  }
  if (needsNodePorts(draft) && needsNodePorts(spec)) keepNodePorts(draft, spec);
  if (needsHealthCheck(draft) && needsHealthCheck(spec) && !draft.healthCheckNodePort && spec.healthCheckNodePort)
    draft.healthCheckNodePort = spec.healthCheckNodePort;
}

/**
 * Finds the old node port by the port's name, because all other fields can change. Skips it if another port now uses
 * it.
 */
function keepNodePorts(draft: Draft, spec: ServiceSpec): void {
  const now = nodePortsOf(draft);
  const before = nodePortsOf(spec);
  const used = new Set([...before].filter((port) => now.has(port)));
  const byName = new Map((spec.ports ?? []).map(({ name = '', nodePort = 0 }) => [name, nodePort]));
  for (const port of draft.ports ?? []) {
    const had = byName.get(port.name ?? '') ?? 0;
    if (!port.nodePort && had !== 0 && !used.has(had)) port.nodePort = had;
  }
}

/** Older clients set only `clusterIP`. Changes `next`, so callers must pass their own copy. */
export function alignAddresses(next: Service, previous: Service | undefined): void {
  const draft = writable(next.spec);
  const { clusterIP = '', clusterIPs = [] } = draft;
  if (previous === undefined) {
    if (clusterIP !== '' && clusterIPs.length === 0) draft.clusterIPs = [clusterIP];
    return;
  }
  const { clusterIP: had = '', clusterIPs: hadAll = [] } = previous.spec;
  if (hadAll.length > 0 && clusterIPs.length === 0 && had === clusterIP) draft.clusterIPs = [...hadAll];
  if (had === clusterIP || !sameItems(draft.clusterIPs, hadAll)) return;
  // A client that changed only `clusterIP` also means the list.
  if (had !== '' && clusterIP === '') delete draft.clusterIPs;
  else draft.clusterIPs = [clusterIP];
}
