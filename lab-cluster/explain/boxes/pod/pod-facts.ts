// What the box of a pod is computed from: its stored versions, the records of its node, and the judge's answer.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { ContainerStatus, Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Period, ProgramFault } from '../../../pictures/inside/pod-history-types.ts';
import type { ContainerLinux, PodContainer } from '../../../pictures/inside/pod-types.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { PodRecord, RecordOf } from '../../../components/node/pod-records.ts';
import type { RunRecord } from '../../../components/node/runtime/run-types.ts';
import type { Why } from '../../judge/why-types.ts';

export const SECOND_US = 1_000_000;

export interface Version<Value = KubeObject | undefined> {
  readonly revision: number;
  readonly timeUs: number;
  readonly value: Value;
}

export interface ContainerFault extends Period {
  readonly id: number;
  readonly container: string;
  readonly fault: ProgramFault | 'kill';
}

/** The lists go on after `atUs`, up to `nowUs`. */
export interface PodFacts {
  /** The time that the lanes show. Default: that of the latest incident. */
  readonly scale?: { readonly fromUs: number; readonly untilUs: number } | undefined;
  readonly atUs: number;
  readonly nowUs: number;
  /** At that moment, or just before it was gone. */
  readonly pod: Pod;
  readonly versions: readonly Version<Pod>[];
  readonly createdUs: number;
  readonly goneUs: number | undefined;
  /** The top workload, or the pod. */
  readonly owner: KubeObject;
  readonly release: Release;
  /** Undefined for a deleted pod, and while a drill hides causes. */
  readonly why: Why | undefined;
  whyOf(object: string): Why | undefined;
  readonly records: readonly PodRecord[];
  readonly forgottenUs: number | undefined;
  readonly faults: readonly ContainerFault[];
  /** When its machine was switched off. */
  readonly powerCutsUs: readonly number[];
  readonly isNodeLost: boolean;
  /** Those of its namespace, at that moment. */
  list<T extends KubeObject>(plural: string): readonly T[];
  versionsOf(object: string): readonly Version[];
  instantOf(timestamp: string): number;
  isAssumed(container: string): boolean;
  isMemoryKnown(run: RunRecord): boolean;
  /** Exact, but only in the present. */
  presentMemory(run: RunRecord): number | undefined;
  processOf(run: RunRecord): { readonly name: string; readonly linux: Omit<ContainerLinux, 'path'> };
  lastLine(container: string): string | undefined;
  /** Whether a node's kernel has such a rule in the present. */
  isRoutedNow(service: string): boolean;
  requestsBetween(fromUs: number, untilUs: number): Iterable<LoggedRequest>;
  /** Without the values of Secrets. Not for our own sentences, which it would garble. */
  masked(text: string): string;
}

export interface Member {
  readonly spec: Container;
  readonly role: PodContainer['role'];
}

export function membersOf({
  spec: { initContainers = [], containers, ephemeralContainers = [] },
}: Pod): readonly Member[] {
  return [
    ...initContainers.map((spec): Member => ({ spec, role: spec.restartPolicy === 'Always' ? 'sidecar' : 'init' })),
    ...containers.map((spec): Member => ({ spec, role: 'main' })),
    ...ephemeralContainers.map((spec): Member => ({ spec, role: 'ephemeral' })),
  ];
}

export function statusIn({ status }: Pod, name: string): ContainerStatus | undefined {
  return [status.containerStatuses, status.initContainerStatuses, status.ephemeralContainerStatuses]
    .flat()
    .find((each) => each?.name === name);
}

export function recordsOf<Kind extends PodRecord['kind']>(
  { records }: PodFacts,
  kind: Kind,
  name?: string,
): readonly RecordOf<Kind>[] {
  return records.filter(
    (record): record is RecordOf<Kind> => record.kind === kind && (name ?? record.name) === record.name,
  );
}

export function isGone({ goneUs = Infinity, atUs }: PodFacts): boolean {
  return goneUs <= atUs;
}

/** During a resize, the status says what is in force. */
export function reportedResources(pod: Pod, name: string): Container['resources'] {
  return statusIn(pod, name)?.resources as Container['resources'];
}
