// Reads MetalLB's configuration from its custom resources, which versions from v0.13 on use.
// Models internal/config/config.go of MetalLB 0.15.
// Simplified: IPv6 ranges are ignored, and a pool with both kinds of advertisement is announced in layer 2 only.
import { EXCLUDE_FROM_BALANCERS } from '../../../api/core/node/labels.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { NODE_INTERFACE } from '../machine-layout.ts';
import { checkOverlaps, type MetalLbConfig, type Parsed, parsedBy, parsePeer, type Pool, rangeOf } from './config.ts';

/** The kinds with their API versions. The controller needs only the first. */
export const RESOURCE_KINDS = {
  IPAddressPool: 'metallb.io/v1beta1',
  L2Advertisement: 'metallb.io/v1beta1',
  BGPAdvertisement: 'metallb.io/v1beta1',
  BGPPeer: 'metallb.io/v1beta2',
  Node: 'v1',
} as const;
export type ResourceKind = keyof typeof RESOURCE_KINDS;

/** The fields of all these kinds that kubelab reads. */
export interface Resource extends KubeObject {
  readonly spec?: {
    readonly addresses?: readonly string[];
    readonly autoAssign?: boolean;
    readonly avoidBuggyIPs?: boolean;
    readonly serviceAllocation?: Pool['allocation'];
    readonly ipAddressPools?: readonly string[];
    readonly ipAddressPoolSelectors?: readonly LabelSelector[];
    readonly nodeSelectors?: readonly LabelSelector[];
    readonly interfaces?: readonly string[];
    readonly myASN?: number;
    readonly peerASN?: number;
    readonly peerAddress?: string;
    readonly peerPort?: number;
    readonly holdTime?: string;
  };
}

export type Listed = (kind: ResourceKind) => readonly Resource[];

/** The restrictions that a speaker obeys. They depend on its release and its flags. */
export interface Restrictions {
  readonly excludesNodes: boolean;
}

/** The controller has no restrictions. Only a speaker looks at interfaces and nodes. */
export function configOfResources(listed: Listed, restrictions?: Restrictions): Parsed<MetalLbConfig> {
  const [checksInterfaces, excludesNodes] = [restrictions !== undefined, restrictions?.excludesNodes === true];
  return parsedBy(() => {
    const sorted = listed('IPAddressPool').toSorted((left, right) =>
      left.metadata.name < right.metadata.name ? -1 : 1,
    );
    const pools = sorted.map((pool) => poolFrom(pool, listed, checksInterfaces));
    checkOverlaps(pools);
    const peers = listed('BGPPeer').map(({ spec = {} }) =>
      parsePeer({
        'my-asn': spec.myASN,
        'peer-asn': spec.peerASN,
        'peer-address': spec.peerAddress,
        'peer-port': spec.peerPort,
        'hold-time': spec.holdTime,
      }),
    );
    const excluded = listed('Node').filter(
      ({ metadata }) => excludesNodes && metadata.labels?.[EXCLUDE_FROM_BALANCERS] !== undefined,
    );
    return { pools, peers, excludedNodes: excluded.map(({ metadata }) => metadata.name) };
  });
}

/**
 * Returns why the webhook denies a new or changed pool. Models
 * internal/k8s/webhooks/webhookv1beta1/ipaddresspool_webhook.go.
 * Simplified: it takes the other pools from the controller's informer, and not from the API server.
 */
export function poolProblem(pool: Resource, listed: Listed, ownNamespace: string): string | undefined {
  const { name, namespace } = pool.metadata;
  if (namespace !== ownNamespace) return `resource must be created in ${ownNamespace} namespace`;
  const others = listed('IPAddressPool').filter(({ metadata }) => metadata.name !== name);
  const parsed = parsedBy(() => {
    const pools = [...others, pool].map((each) => poolFrom(each, listed));
    checkOverlaps(pools);
    return { pools, peers: [] };
  });
  return parsed.ok ? undefined : parsed.problem;
}

function poolFrom({ metadata: { name, labels }, spec = {} }: Resource, listed: Listed, checksInterfaces = false): Pool {
  const isForPool = ({
    spec: { ipAddressPools: names = [], ipAddressPoolSelectors: selectors = [] } = {},
  }: Resource): boolean =>
    names.length + selectors.length === 0 ||
    names.includes(name) ||
    selectors.some((one) => matchesSelector(one, labels));
  const [inLayer2, withBgp] = [
    listed('L2Advertisement').filter(isForPool),
    listed('BGPAdvertisement').filter(isForPool),
  ];
  const advertisements = inLayer2.length > 0 ? inLayer2 : withBgp;
  const nodes = selectedNodes(advertisements, listed);
  const withInterface = selectedNodes(
    checksInterfaces ? advertisements.filter(allowsNodeInterface) : advertisements,
    listed,
  );
  return {
    name,
    protocol: inLayer2.length > 0 ? 'layer2' : 'bgp',
    ranges: (spec.addresses ?? []).filter((range) => !range.includes(':')).map((range) => rangeOf(range, name)),
    isAutomatic: spec.autoAssign !== false,
    avoidsBuggyIps: spec.avoidBuggyIPs === true,
    nodes,
    nodesWithoutInterface: nodes.filter((node) => !withInterface.includes(node)),
    ...(spec.serviceAllocation === undefined ? {} : { allocation: spec.serviceAllocation }),
  };
}

function selectedNodes(advertisements: readonly Resource[], listed: Listed): readonly string[] {
  const isSelected = ({ metadata }: Resource): boolean =>
    advertisements.some(
      ({ spec: { nodeSelectors = [] } = {} }) =>
        nodeSelectors.length === 0 || nodeSelectors.some((one) => matchesSelector(one, metadata.labels)),
    );
  return listed('Node')
    .filter(isSelected)
    .map(({ metadata }) => metadata.name);
}

/** MetalLB's manifest hides a node's other interfaces from the speaker: the loopback, and those of the pod network. */
function allowsNodeInterface({ spec: { interfaces = [] } = {} }: Resource): boolean {
  return interfaces.length === 0 || interfaces.includes(NODE_INTERFACE);
}
