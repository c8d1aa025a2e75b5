// Describes the state of an object in one or two sentences: desired state, actual state, and the problem if they
// differ.
import { counted, listed } from '../../base/text/phrases.ts';
import { printedNodeStatus } from '../../api/core/node/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { kindOf } from '../../api/registry.ts';
import { type KubeObject, controllerOf } from '../../api/shared/object/object.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import { customState } from './custom-state.ts';
import type { Workload } from './loop-row.ts';
import { podRow } from './pod-row.ts';
import { taskState } from './task-state.ts';
import { sentence } from '../judge/words.ts';
import { isRolledOut } from '../judge/settled/workload-state.ts';
import { workloadCounts } from './workload-counts.ts';

export interface ObjectTexts {
  /** The object reports no state of its own. */
  readonly isOnlyStored?: true;
  /** The current state, as a sentence. */
  readonly state: string;
  /** The problem, or an empty text. */
  readonly trouble: string;
}

const ONLY_STORED: ObjectTexts = { state: 'It exists.', trouble: '', isOnlyStored: true };

function isCustomObject({ apiVersion, kind }: KubeObject): boolean {
  return apiVersion.includes('.') && kindOf(apiVersion, kind) === undefined;
}

/** A custom object, or an object that adds kinds. Only their conditions say how they are. */
export function isExtension(object: KubeObject): boolean {
  return isCustomObject(object) || object.kind === 'CustomResourceDefinition' || object.kind === 'APIService';
}

export function objectTexts(object: KubeObject, release?: Release): ObjectTexts {
  if (isExtension(object)) return extensionWords(object);
  switch (object.kind) {
    case 'Pod':
      return podWords(object as Pod, release);
    case 'Deployment':
    case 'ReplicaSet':
    case 'StatefulSet':
    case 'DaemonSet':
    case 'ReplicationController':
      return workloadWords(object as Workload);
    case 'Service':
      return serviceWords(object as Service);
    case 'Node':
      return nodeWords(object as KubeNode);
    default:
      return otherWords(object);
  }
}

function extensionWords(object: KubeObject): ObjectTexts {
  const { text, problem } = customState(object);
  if (text !== '') return { state: `Its status says: ${text}.`, trouble: sentence(problem) };
  return 'status' in object
    ? ONLY_STORED
    : { state: 'It has no status. A custom object does nothing until a controller acts on it.', trouble: '' };
}

function otherWords(object: KubeObject): ObjectTexts {
  const { kind } = object;
  const task = taskState(object);
  if (task === undefined) return ONLY_STORED;
  return { state: `${taskWords[kind] ?? kind}: ${task.text}.`, trouble: sentence(task.problem) };
}

const taskWords: Readonly<Record<string, string>> = {
  Job: 'Completed pods',
  CronJob: 'Schedule',
  HorizontalPodAutoscaler: 'Pods',
};

function podWords(pod: Pod, release: Release | undefined): ObjectTexts {
  const row = podRow(pod, '', undefined, undefined, release);
  const ready = row.containers.filter(({ state }) => state === 'ready').length;
  const where = row.node === '' ? 'without a node' : `on ${row.node}`;
  const address = row.ip === '' ? '' : `, address ${row.ip}`;
  return {
    state: `${row.status} ${where}, ${ready} of ${counted(row.containers.length, 'container')} ready${address}.`,
    trouble: sentence(row.reason),
  };
}

function workloadWords(object: Workload): ObjectTexts {
  const { wanted, ready: has, updated, total } = workloadCounts(object);
  const problem = object.status.conditions?.find(
    ({ type, status }) =>
      (type === 'ReplicaFailure' && status === 'True') ||
      ((type === 'Progressing' || type === 'Available') && status === 'False'),
  );
  // The status of a ReplicaSet does not say whether its pods have its template, which only a Deployment never edits.
  const mayDiffer = object.kind.startsWith('Replica') && controllerOf(object) === undefined;
  const old = updated < total && !object.kind.startsWith('Replica') ? `. ${updated} of ${total} updated` : '';
  const state =
    isRolledOut(object) && !mayDiffer
      ? `Wants ${wanted}, has ${has}. Desired state reached; controllers are idle.`
      : `Wants ${wanted}, has ${has} ready${old}.`;
  return { state, trouble: sentence(problem?.message ?? '') };
}

function serviceWords(service: Service): ObjectTexts {
  const { type, clusterIP } = service.spec;
  const address = service.status.loadBalancer.ingress?.[0]?.ip;
  if (type === 'ExternalName')
    return { state: `ExternalName: another name for ${service.spec.externalName}.`, trouble: '' };
  const reached = address === undefined ? '' : ` and, from outside, ${address}`;
  const numbers = (service.spec.ports ?? []).map(({ port }) => String(port));
  const ports = numbers.length === 0 ? '' : `, ${numbers.length === 1 ? 'port' : 'ports'} ${listed(numbers, 8)}`;
  const place =
    clusterIP === 'None'
      ? 'Headless: its name resolves to the addresses of its pods'
      : `${type}: ${clusterIP} inside the cluster`;
  const pending = type === 'LoadBalancer' && address === undefined ? 'It has no external address yet.' : '';
  return { state: `${place}${reached}${ports}.`, trouble: pending };
}

function nodeWords(node: KubeNode): ObjectTexts {
  const word = printedNodeStatus(node).replace(',', ', ');
  const ready = node.status.conditions?.find(({ type }) => type === 'Ready');
  return {
    state: `${word}. ${node.spec.podCIDR === undefined ? 'It has no addresses for pods yet' : `Pods get addresses from ${node.spec.podCIDR}`}.`,
    trouble: ready?.status === 'True' ? '' : sentence(ready?.message ?? 'Its kubelet has not reported yet'),
  };
}
