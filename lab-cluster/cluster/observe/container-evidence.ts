// Reads what the runtime and the processes of a pod's containers have recorded about all that they didn't really run.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { containerConfig } from '../../components/node/kubelet/container-config.ts';
import { findInPod } from '../../components/node/pod-records.ts';
import { plannedEntry, withImageSettings } from '../../components/node/runtime/built-entry.ts';
import { containerTable } from '../../components/node/runtime/container-table.ts';
import type { StartGap } from '../../components/node/runtime/gap-types.ts';
import { startGapsOf } from '../../components/node/runtime/start/start-gaps.ts';
import { containerNamed } from '../../explain/judge/owned-pods.ts';
import type { ContainerEvidence } from '../../explain/judge/question.ts';
import { locate, statusesOf } from './observe-containers.ts';

/** For the newest run of each container that has had one. */
export function evidenceOf(kernel: Kernel, pod: Pod, images: ImageCatalogue): readonly ContainerEvidence[] {
  return statusesOf(pod).flatMap(({ name, containerID, state }) => {
    const recorded = recordedRun(kernel, pod, name, containerID);
    if (recorded !== undefined) return [recorded];
    return state?.terminated === undefined ? [] : runBeforeReload(pod, name, images);
  });
}

/** The options that the programs of a container have skipped, as notes for the user. */
export function optionNotesOf(kernel: Kernel, pod: Pod, name: string): readonly string[] {
  const { containerID } = statusesOf(pod).find((status) => status.name === name) ?? {};
  const gaps = recordedRun(kernel, pod, name, containerID)?.gaps ?? [];
  return [...new Set(gaps.flatMap((gap) => (gap.type === 'options' ? [`${gap.text.trim()}\n`] : [])))];
}

function recordedRun(
  kernel: Kernel,
  pod: Pod,
  name: string,
  containerId: string | undefined,
): ContainerEvidence | undefined {
  const found = locate(kernel, pod, containerId);
  const run = findInPod(
    kernel,
    pod.metadata.uid,
    'run',
    ({ container }) => containerId?.endsWith(`//${container.id}`) === true,
  );
  const record = found?.record ?? run?.container;
  if (record === undefined) return undefined;
  const ofProcesses =
    found === undefined ? run?.unsimulated : containerTable(found.machine).logs.get(record.id)?.unsimulated;
  // Beside a described program, only probes and the user's commands run processes.
  const gaps: readonly StartGap[] = record.isProcess ? [...record.gaps, ...(ofProcesses ?? [])] : record.gaps;
  return { name, isProcess: record.isProcess, gaps, isFromBeforeReload: false };
}

/**
 * A container that had ended doesn't start again after a reload. So the runtime's choice is repeated here, from the
 * same spec.
 */
function runBeforeReload(pod: Pod, name: string, images: ImageCatalogue): readonly ContainerEvidence[] {
  const container = containerNamed(pod, name);
  const found = images.find(container?.image ?? '');
  if (container === undefined || found === undefined || 'missing' in found) return [];
  const init = pod.spec.initContainers?.includes(container) === true;
  const env = new Map(container.env?.map((variable) => [variable.name, variable.value ?? '']));
  const config = withImageSettings(found.definition, containerConfig(pod, { container, init }, env, 0));
  const entry = plannedEntry(found.definition, config);
  return [
    {
      name,
      isProcess: entry.program === undefined,
      gaps: startGapsOf(found.definition, config, entry),
      isFromBeforeReload: true,
    },
  ];
}
