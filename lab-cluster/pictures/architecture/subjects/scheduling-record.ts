// One decision of the scheduler as plain data: what the pod requests, and what each node had left. It also spells those
// amounts.
import { amountText, type Resource } from '../../inside/amounts.ts';

export const RESOURCES: readonly Resource[] = ['cpu', 'memory'];

/** What the pods of one workload request on a node. */
export interface RequestShare {
  readonly name: string;
  readonly amount: number;
}

/** Amounts are millicores or bytes. */
export interface ResourceRoom {
  readonly allocatable: number;
  readonly requested: number;
  /** The largest first. The smallest are left out, so their sum can be less than `requested`. */
  readonly shares: readonly RequestShare[];
}

/** `unchecked`: the scheduler stopped its search before this node, or the pod names another one. */
export type NodeFit =
  | { readonly type: 'chosen' | 'fits' | 'unchecked' }
  | { readonly type: 'lacks'; readonly resources: readonly Resource[] }
  | {
      readonly type: 'refused';
      /** The longest first. */
      readonly wordings: readonly string[];
      /** It keeps nearly all pods away, like the taint of the control plane. */
      readonly isUsual: boolean;
    };

export interface NodeRoom extends Readonly<Record<Resource, ResourceRoom>> {
  readonly name: string;
  readonly fit: NodeFit;
}

export interface SchedulingSubject {
  readonly kind: 'scheduling';
  /** The pod, as `pods/namespace/name`. */
  readonly key: string;
  readonly requests: Readonly<Record<Resource, number>>;
  readonly nodes: readonly NodeRoom[];
}

export function freeIn({ allocatable, requested }: ResourceRoom): number {
  return Math.max(0, allocatable - requested);
}

export function requestedResources({ requests }: Pick<SchedulingSubject, 'requests'>): readonly Resource[] {
  return RESOURCES.filter((resource) => requests[resource] > 0);
}

/** `0.25` or `1.46Gi`. It rounds down, so what is free never reads like a request that did not fit. */
export function roomText(resource: Resource, amount: number): string {
  if (resource === 'cpu' || amount === 0) return String(amount / 1000);
  return amount < 2 ** 30 ? amountText(resource, amount) : `${Math.floor((amount / 2 ** 30) * 100) / 100}Gi`;
}

/** Memory keeps the unit that a manifest would have. */
export function requestText(resource: Resource, amount: number): string {
  return resource === 'cpu' ? roomText(resource, amount) : amountText(resource, amount);
}

/** `1.5 CPUs` or `2Gi of memory`. */
export function withResource(resource: Resource, amount: string): string {
  if (resource === 'memory') return `${amount} of memory`;
  return `${amount} ${amount === '1' ? 'CPU' : 'CPUs'}`;
}

/** `1.5 CPUs and 2Gi of memory` */
export function requestsText(
  { requests }: Pick<SchedulingSubject, 'requests'>,
  resources: readonly Resource[],
): string {
  return resources.map((resource) => withResource(resource, requestText(resource, requests[resource]))).join(' and ');
}
