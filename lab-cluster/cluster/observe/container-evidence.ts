// Reads what the runtime and the processes of a pod's containers have recorded about all that they didn't really run.
import type { Pod } from '../../api/core/pod/types.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import { hasUnknownFiles } from '../../components/node/images/image-definition.ts';
import { containerConfig } from '../../components/node/kubelet/container-config.ts';
import { plannedEntry, withImageSettings } from '../../components/node/runtime/built-entry.ts';
import type { CriMount } from '../../components/node/runtime/cri.ts';
import { startGapsOf } from '../../components/node/runtime/start/start-gaps.ts';
import type { ContainerEvidence } from '../../explain/judge/question.ts';
import { definitionOf } from '../../manifests/application/assumptions/known-image.ts';
import { settingsOf } from '../../manifests/application/container-settings.ts';
import type { Surroundings } from '../../manifests/application/surroundings.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { statusesOf } from './observe-containers.ts';
import { type ProcessRecords, recordedRun, restoredProcessRecords } from './process-records.ts';

/** For the newest run of each container that has had one. */
export function evidenceOf(kernel: Kernel, pod: Pod, around: Surroundings): readonly ContainerEvidence[] {
  return statusesOf(pod).flatMap(({ name, containerID, state }): readonly ContainerEvidence[] => {
    const run = recordedRun(kernel, pod, containerID);
    if (run !== undefined) {
      const { config, isProcess, gaps } = run.record;
      return [{ name, image: config.image, isProcess, gaps: [...gaps, ...run.ofProcesses], records: 'present' }];
    }
    if (state?.terminated === undefined) return [];
    return runBeforeReload(pod, name, restoredProcessRecords(kernel, containerID ?? ''), around);
  });
}

/** The options that the programs of a container have skipped, as notes for the user. */
export function optionNotesOf(kernel: Kernel, pod: Pod, name: string): readonly string[] {
  const { containerID } = statusesOf(pod).find((status) => status.name === name) ?? {};
  const run = recordedRun(kernel, pod, containerID);
  const gaps = run === undefined ? [] : [...run.record.gaps, ...run.ofProcesses];
  return [...new Set(gaps.flatMap((gap) => (gap.type === 'options' ? [`${gap.text.trim()}\n`] : [])))];
}

/**
 * A container that had ended doesn't start again after a reload. So the runtime's choice is repeated here, from the
 * same spec, and the saved state supplies the records of its processes.
 */
function runBeforeReload(
  pod: Pod,
  name: string,
  saved: ProcessRecords | undefined,
  around: Surroundings,
): readonly ContainerEvidence[] {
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
  const isProcess = entry.program === undefined;
  const records = isProcess && saved === undefined ? 'lost' : 'restored';
  return [{ name, image: config.image, isProcess, gaps: [...gaps, ...(saved ?? [])], records }];
}
