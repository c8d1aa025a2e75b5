// Finds the box of an object, and checks an address that comes from outside.
import type { BoxAddress } from './box-types.ts';

const KINDS: readonly BoxAddress['kind'][] = ['pod', 'workload', 'node', 'controller', 'scheduler', 'container'];
const WORKLOADS = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'replicasets',
  'replicationcontrollers',
  'jobs',
  'cronjobs',
];
const WITH_OWN_BOX = /^(?:deployments|statefulsets|daemonsets|jobs|cronjobs|horizontalpodautoscalers)\//;
const MAX_NAME = 700;

/** `object`: `plural/namespace/name` or `plural/name`. */
export function boxOfObject(object: string): BoxAddress | undefined {
  return WITH_OWN_BOX.test(object) ? { kind: 'workload', name: object } : podOrNodeBox(object);
}

/** Here a workload stands for one of its pods. */
export function podOrNodeBox(object: string): BoxAddress | undefined {
  const [plural = '', ...names] = object.split('/');
  if (plural === 'pods' || plural === 'nodes')
    return { kind: plural === 'pods' ? 'pod' : 'node', name: names.join('/') };
  return WORKLOADS.includes(plural) ? { kind: 'pod', name: '', follows: object } : undefined;
}

/** `text` is what a user writes: `controller/replicaset` or `controller/scheduler`. */
export function boxOfController(text: string): BoxAddress | undefined {
  const name = /^controller\/(.+)/.exec(text)?.[1];
  if (name === undefined) return undefined;
  return name === 'scheduler' ? { kind: name, name: '' } : { kind: 'controller', name };
}

export function isBoxAddress(value: unknown): value is BoxAddress {
  if (typeof value !== 'object' || value === null) return false;
  const { kind, name, follows = '', isLinux = false, step } = value as Readonly<Record<string, unknown>>;
  const areNames = [name, follows].every((text) => typeof text === 'string' && text.length <= MAX_NAME);
  const { span = 0, atUs = 0 } = (step ?? {}) as Readonly<Record<string, unknown>>;
  if (step === null || !Number.isFinite(span) || !Number.isFinite(atUs)) return false;
  return KINDS.some((known) => known === kind) && areNames && typeof isLinux === 'boolean';
}
