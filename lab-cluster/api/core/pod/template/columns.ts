// The table columns that all kinds with a pod template have: names and images of the containers.
import type { Column } from '../../../kind.ts';
import { wideColumn } from '../../../shared/columns.ts';
import type { KubeObject } from '../../../shared/object/object.ts';
import type { Container } from '../spec/container.ts';
import type { PodTemplateSpec } from '../spec/pod-spec.ts';

export function templateColumns<T extends KubeObject>(
  templateOf: (object: T) => PodTemplateSpec | undefined,
): readonly Column<T>[] {
  return [
    wideColumn('Containers', 'Containers in the template.', (object) =>
      joinContainers(templateOf(object)?.spec.containers, (one) => one.name),
    ),
    wideColumn('Images', 'Images in the template.', (object) =>
      joinContainers(templateOf(object)?.spec.containers, (one) => one.image),
    ),
  ];
}

/** Container names or images, separated by commas. */
export function joinContainers(
  containers: readonly Container[] | undefined,
  part: (container: Container) => string | undefined,
): string {
  return (containers ?? []).map((container) => part(container) ?? '').join(',');
}
