// Finds the workloads that act on other objects: simulated operators, and those whose unknown image runs only a
// placeholder.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import type { Surroundings } from '../surroundings.ts';
import { workloadOf } from '../workload.ts';
import { definitionOf } from './known-image.ts';
import type { Placeholder } from './wording/cluster.ts';

export interface InstalledProgram {
  readonly workload: KubeObject;
  readonly name: string;
  readonly image: ImageDefinition;
}

/** One for each image. */
export function installedPrograms(around: Surroundings): readonly InstalledProgram[] {
  const programs = new Map<string, InstalledProgram>();
  for (const workload of ['Deployment', 'StatefulSet', 'DaemonSet', 'Pod'].flatMap((kind) => around.ofKind(kind))) {
    for (const container of workloadOf(workload)?.spec.containers ?? []) {
      const image = definitionOf(container, around);
      const name = container.image ?? '';
      if (image !== undefined && !programs.has(name)) programs.set(name, { workload, name, image });
    }
  }
  return [...programs.values()];
}

/** Parts of names that many projects share. */
const COMMON =
  /^(?:k8s|kubernetes|sigs|csi|com|org|net|dev|driver|controller|ingress|gateway|toolkit|example|storage|provisioner|scheduler)$/;

/**
 * The placeholder whose image is named like an API group, a driver or a controller: `longhornio/longhorn-manager` for
 * `longhorn.io`.
 */
export function placeholderFor(name: string, around: Surroundings): InstalledProgram | undefined {
  const words = name.split(/[^a-z\d]+/).filter((word) => word.length >= 3 && !COMMON.test(word));
  const placeholders = around.index(installedPrograms).filter(({ image }) => image.isUnlisted === true);
  const shared = ({ image }: InstalledProgram): number =>
    words.filter((word) => image.repository.includes(word)).length;
  return placeholders.filter((program) => shared(program) > 0).sort((left, right) => shared(right) - shared(left))[0];
}

export function asPlaceholder({ workload, name }: InstalledProgram): Placeholder {
  return { kind: workload.kind, name: workload.metadata.name, image: name };
}
