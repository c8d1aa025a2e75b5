// Describes a cluster that `minikube start` or `kind create cluster` has made, and names its nodes. It is saved with
// the cluster's options.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { isGateSwitches, type ReleaseChoice, versionIn } from '../../api/shared/releases/choice.ts';
import { isNodeCpus, isNodeMemoryGi, type NodeSize } from '../../components/node/node-size.ts';
import { isRuntimeName, type RuntimeName } from '../../components/node/runtime/products/registry.ts';

export interface LocalCluster {
  readonly tool: 'minikube' | 'kind';
  /** minikube calls it the profile. */
  readonly name: string;
  readonly runtime: RuntimeName;
  readonly controlPlanes: readonly LocalNode[];
  readonly workers: readonly LocalNode[];
  /** What `minikube start --cpus --memory` has chosen. */
  readonly size?: NodeSize;
  /** minikube's usual network does not enforce NetworkPolicies. */
  readonly ignoresPolicies?: boolean;
  /** The release of the cluster that takes its place when it is deleted. */
  readonly former?: ReleaseChoice;
}

export interface LocalNode {
  readonly labels?: Readonly<Record<string, string>>;
  /** TCP ports of the user's computer that lead to the node. */
  readonly ports?: readonly { readonly hostPort: number; readonly containerPort: number }[];
}

export const MAX_LOCAL_NODES = 20;
export const MAX_LOCAL_CONTROL_PLANES = 7;
/** Other machines of the simulation have these names. */
const TAKEN_NAME =
  /^(?:laptop|cloud|router|internet|localhost|load-balancer|control-plane|(?:control-plane|node|etcd)-\d+)$/;

/** The rule that a name breaks. */
export function localNameProblem(tool: LocalCluster['tool'], name: string): string | undefined {
  if (!/^[a-z0-9](?:[.-]?[a-z0-9])*$/.test(name) || name.length > 48)
    return 'must have at most 48 lower-case letters and digits, with single hyphens or dots between them';
  return tool === 'minikube' && TAKEN_NAME.test(name) ? 'is taken by another simulated machine' : undefined;
}

export function contextName({ tool, name }: Pick<LocalCluster, 'tool' | 'name'>): string {
  return tool === 'kind' ? `kind-${name}` : name;
}

/** `number` counts the nodes of one role from 1: `minikube`, `minikube-m02`, `kind-control-plane`, `kind-worker2`. */
export function localNodeName({ tool, name }: LocalCluster, role: 'control-plane' | 'worker', number: number): string {
  if (tool === 'kind') return `${name}-${role}${number === 1 ? '' : number}`;
  return role === 'worker' ? `${name}-m${String(number + 1).padStart(2, '0')}` : name;
}

export function localNodeNumber({ tool, name }: LocalCluster, node: string): number {
  const digits = /\d+$/.exec(node.slice(name.length))?.[0];
  return digits === undefined ? 1 : Number(digits) - (tool === 'minikube' ? 1 : 0);
}

/** Undefined for a node that was added later. */
export function localNode(local: LocalCluster | undefined, node: string): LocalNode | undefined {
  if (local === undefined) return undefined;
  const number = localNodeNumber(local, node);
  return (node === localNodeName(local, 'worker', number) ? local.workers : local.controlPlanes)[number - 1];
}

/** For the options of saved clusters, session files and links. */
export function isLocalCluster(value: unknown): value is LocalCluster {
  if (!isPlainObject(value)) return false;
  const { tool, name, runtime, controlPlanes, workers, former = {}, size = {} } = value;
  if (
    (tool !== 'minikube' && tool !== 'kind') ||
    typeof name !== 'string' ||
    localNameProblem(tool, name) !== undefined
  )
    return false;
  if (!isRuntimeName(runtime) || !Array.isArray(controlPlanes) || !Array.isArray(workers) || !isPlainObject(former))
    return false;
  const { kubernetes = 'latest', featureGates = {} } = former;
  if (versionIn(kubernetes) !== kubernetes || !isGateSwitches(featureGates)) return false;
  const nodes: readonly unknown[] = [...controlPlanes, ...workers];
  const most = tool === 'kind' ? MAX_LOCAL_CONTROL_PLANES : 1;
  return (
    isSize(size) &&
    controlPlanes.length > 0 &&
    controlPlanes.length <= most &&
    nodes.length <= MAX_LOCAL_NODES &&
    nodes.every(isLocalNode)
  );
}

function isSize(value: unknown): boolean {
  if (!isPlainObject(value)) return false;
  const { nodeCpus = 1, nodeMemoryGi = 1 } = value;
  return isNodeCpus(nodeCpus) && isNodeMemoryGi(nodeMemoryGi);
}

function isLocalNode(value: unknown): boolean {
  if (!isPlainObject(value)) return false;
  const { labels = {}, ports = [] } = value;
  const isPort = (port: unknown): boolean =>
    isPlainObject(port) && [port['hostPort'], port['containerPort']].every(Number.isInteger);
  return (
    isPlainObject(labels) &&
    Object.values(labels).every((text) => typeof text === 'string') &&
    Array.isArray(ports) &&
    ports.every(isPort)
  );
}
