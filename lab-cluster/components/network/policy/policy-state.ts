// What the packet rules of NetworkPolicies depend on: the policies, the pods with their addresses, and the labels of
// namespaces.
import type { NetworkPolicy } from '../../../api/networking/network-policy/kind.ts';
import { isPodTerminal } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';

export interface PolicyState {
  readonly nodeName: string;
  /** Sorted by key. */
  readonly policies: readonly NetworkPolicy[];
  readonly pods: readonly PolicyPod[];
  /** Labels of each namespace. */
  readonly namespaces: ReadonlyMap<string, Labels>;
}

/** A pod with its own address. Pods in the network of their node have none, so policies do not apply to them. */
export interface PolicyPod {
  /** `namespace/name` */
  readonly key: string;
  readonly uid: string;
  readonly namespace: string;
  readonly labels: Labels;
  /** Empty while the pod starts and its status has none yet. */
  readonly address: string;
  readonly nodeName: string;
  readonly ports: readonly { readonly name: string; readonly protocol: string; readonly port: number }[];
}

export function policyPodOf(pod: Pod): PolicyPod | undefined {
  const { metadata, spec, status } = pod;
  if (spec.nodeName === undefined || spec.hostNetwork === true || isPodTerminal(pod)) return undefined;
  const containers = [...(spec.initContainers ?? []), ...spec.containers];
  return {
    key: keyOf(pod),
    uid: metadata.uid,
    namespace: metadata.namespace ?? '',
    labels: metadata.labels ?? {},
    address: status.podIP ?? '',
    nodeName: spec.nodeName,
    ports: containers.flatMap(({ ports = [] }) =>
      ports.map(({ name = '', protocol = 'TCP', containerPort }) => ({
        name,
        protocol: protocol.toLowerCase(),
        port: containerPort,
      })),
    ),
  };
}
