// Lists the namespaces of a diagram, and tells those of the user from those of the cluster and its add-ons.
import type { Card, DiagramNamespace } from '../../../pictures/diagram-types.ts';

const KNOWN_ADD_ON =
  /^(?:kube-.*|(?:calico|envoy-gateway|metallb)-system|ingress-nginx|cert-manager|local-path-storage|traefik|nginx-gateway|tigera-operator|kyverno|keda|external-secrets|kubernetes-dashboard)$/;
const ADD_ON = new RegExp(`-system$|${KNOWN_ADD_ON.source}`);
/** A new cluster of kind, or with the preset cka, has workloads in both. */
const OF_CLUSTER = /^(?:kube-system|local-path-storage)$/;

export function namespacesOf(cards: readonly Card[]): readonly DiagramNamespace[] {
  const names = [...new Set(cards.map(({ namespace }) => namespace))].filter((name) => name !== '').sort();
  // What the user is about to apply stays in sight.
  const open = new Set(
    cards.flatMap(({ namespace, presence, role }) => (presence === 'planned' && role !== 'data' ? [namespace] : [])),
  );
  // The simulation knows the images of its own add-ons, so the user has installed this workload.
  const isAdded = ({ role, kind, assumed }: Card): boolean =>
    role === 'workload' && kind !== 'Pod' && assumed.length > 0;
  if (names.every((name) => OF_CLUSTER.test(name)))
    for (const { namespace } of cards.filter(isAdded)) open.add(namespace);
  const hasOwn = names.some((name) => !ADD_ON.test(name));
  return names.map((name) => ({ name, isSystem: !open.has(name) && (hasOwn ? ADD_ON : OF_CLUSTER).test(name) }));
}

/** A name such as `booking-system` is the user's own, unless an application runs beside it. */
export function addOnsAmong(
  namespaces: readonly string[],
  hasObjects: (namespace: string) => boolean,
): readonly string[] {
  const hasOwn = namespaces.some((name) => !ADD_ON.test(name) && hasObjects(name));
  return namespaces.filter((name) => (hasOwn ? ADD_ON : KNOWN_ADD_ON).test(name));
}
