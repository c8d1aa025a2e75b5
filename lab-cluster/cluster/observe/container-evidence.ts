// Reads what the runtime and the processes of a pod's containers have recorded about all that they didn't really run.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import { hasBuiltInProgram } from '../../components/node/images/built-in-program.ts';
import { hasUnknownFiles } from '../../components/node/images/image-definition.ts';
import { containerConfig } from '../../components/node/kubelet/container-config.ts';
import { findInPod } from '../../components/node/pod-records.ts';
import { plannedEntry, withImageSettings } from '../../components/node/runtime/built-entry.ts';
import { containerTable } from '../../components/node/runtime/container-table.ts';
import type { CriMount } from '../../components/node/runtime/cri.ts';
import type { StartGap } from '../../components/node/runtime/gap-types.ts';
import { startGapsOf } from '../../components/node/runtime/start/start-gaps.ts';
import type { ContainerEvidence } from '../../explain/judge/question.ts';
import { definitionOf } from '../../manifests/application/assumptions/known-image.ts';
import { settingsOf } from '../../manifests/application/container-settings.ts';
import type { Surroundings } from '../../manifests/application/surroundings.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { locate, statusesOf } from './observe-containers.ts';

/** For the newest run of each container that has had one. */
export function evidenceOf(kernel: Kernel, pod: Pod, around: Surroundings): readonly ContainerEvidence[] {
  return statusesOf(pod).flatMap(({ name, containerID, state }) => {
    const recorded = recordedRun(kernel, pod, name, containerID);
    if (recorded !== undefined) return [recorded];
    return state?.terminated === undefined ? [] : runBeforeReload(pod, name, around);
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
  const later = record.isProcess ? (ofProcesses ?? []) : [];
  const counts = ({ type }: StartGap): boolean => type !== 'directives' || hasBuiltInProgram(record.definition);
  const gaps = later.length === 0 ? record.gaps : [...record.gaps, ...later.filter(counts)];
  return { name, image: record.config.image, isProcess: record.isProcess, gaps, isFromBeforeReload: false };
}

/**
 * A container that had ended doesn't start again after a reload. So the runtime's choice is repeated here, from the
 * same spec.
 */
function runBeforeReload(pod: Pod, name: string, around: Surroundings): readonly ContainerEvidence[] {
  const workload = workloadOf(pod);
  const placed = workload?.containers.find(({ container }) => container.name === name);
  const image = placed && definitionOf(placed.container, around);
  if (workload === undefined || placed === undefined || image === undefined) return [];
  const { container } = placed;
  const init = pod.spec.initContainers?.includes(container) === true;
  const env = new Map(container.env?.map((variable) => [variable.name, variable.value ?? '']));
  const ownVariables = [...new Set([...env.keys(), ...settingsOf(workload, placed, around).variables.keys()])];
  const asked = { ...containerConfig(pod, { container, init }, env, 0), ownVariables };
  const config = withImageSettings(image, asked);
  const entry = plannedEntry(image, config);
  const isUnknown = (mount: CriMount): boolean => {
    const mounted = definitionOf({ name, image: mount.image ?? '' }, around);
    return mounted !== undefined && hasUnknownFiles(mounted);
  };
  const gaps = startGapsOf({ image, asked, config, entry, hasUnknownFiles: isUnknown });
  return [{ name, image: config.image, isProcess: entry.program === undefined, gaps, isFromBeforeReload: true }];
}
