// The containers of users' pods as targets of faults: `namespace/pod/container`.
import type { Container } from '../../api/core/pod/spec/container.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { findInPod } from '../../components/node/pod-records.ts';
import { type ContainerRecord, containerTable } from '../../components/node/runtime/container-table.ts';
import type { FaultSite } from '../../components/node/runtime/program-faults.ts';
import { locate, statusesOf } from '../observe/observe-containers.ts';
import type { Concern } from '../../explain/judge/question.ts';
import type { FaultKind, World } from './fault.ts';

export interface TargetProgram {
  readonly pod: Pod;
  readonly spec: Container;
  readonly machine: Machine;
  /** Its newest run. */
  readonly record: ContainerRecord;
  /** `pods/namespace/name` */
  readonly object: string;
  /** `container web of pod web-1` */
  readonly words: string;
  readonly concerns: readonly Concern[];
}

export const PROGRAM_TARGETS: Pick<FaultKind, 'target' | 'targets' | 'fullTarget'> = {
  target: 'container',
  targets: (world) =>
    world.store
      .listAt<Pod>('pods')
      .flatMap((pod) => statusesOf(pod).map(({ name }) => `${pod.metadata.namespace}/${pod.metadata.name}/${name}`))
      .filter((target) => programAt(world, target) !== undefined),
  fullTarget,
};

/** Components and operators have processes of their own, which are the targets of `kill` and `pause`. */
export function programAt({ store, kernel }: World, target: string): TargetProgram | undefined {
  const [namespace, podName, name] = target.split('/');
  const object = `pods/${namespace}/${podName}`;
  const pod = store.objectAt(object) as Pod | undefined;
  if (pod === undefined) return undefined;
  const spec = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])].find((each) => each.name === name);
  const found = locate(kernel, pod, statusesOf(pod).find((each) => each.name === name)?.containerID);
  if (spec === undefined || found === undefined) return undefined;
  if ((found.record.definition.component ?? found.record.definition.operator) !== undefined) return undefined;
  return {
    ...found,
    pod,
    spec,
    object,
    words: `container ${name} of pod ${podName}`,
    concerns: [`pod/${pod.metadata.uid}`],
  };
}

export function siteOf({ kernel: { surroundings, nowUs } }: World, { machine }: TargetProgram): FaultSite {
  return { surroundings, nowUs, machine };
}

/** When the run ended. Undefined while it lasts. */
export function runEndedUs(
  { kernel }: World,
  { machine, record: { id, podUid, name, startedAtUs } }: TargetProgram,
): Micros | undefined {
  if (containerTable(machine).containers.get(id)?.state === 'running') return undefined;
  return (
    findInPod(kernel, podUid, 'exit', (exit) => exit.name === name && exit.atUs - exit.ranUs === startedAtUs)?.atUs ??
    kernel.nowUs
  );
}

/** Reads `POD`, `POD/CONTAINER` and `NAMESPACE/POD`. The name of a workload stands for its first pod. */
function fullTarget(given: string, targets: readonly string[]): string | undefined {
  const words = given.replace(/^(?:po|pods?)\//, '').split('/');
  const readings =
    words.length === 3 ? [words] : words.length < 3 ? [['default', ...words], words, [undefined, ...words]] : [];
  for (const [namespace, pod, container] of readings)
    for (const suffix of [/^$/, /^-(?:\d+|(?:[b-df-hj-np-tv-z\d]+-)?[b-df-hj-np-tv-z\d]{5})$/]) {
      const found = targets.find((target) => {
        const [itsNamespace, itsPod = '', itsContainer] = target.split('/');
        const isPod = pod !== undefined && itsPod.startsWith(pod) && suffix.test(itsPod.slice(pod.length));
        return isPod && (namespace ?? itsNamespace) === itsNamespace && (container ?? itsContainer) === itsContainer;
      });
      if (found !== undefined) return found;
    }
  return undefined;
}
