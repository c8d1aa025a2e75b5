// Says at a pod's own `resources` that the lab does not know their defaults in the chosen release.
import type { Kind } from '../kind.ts';
import type { ManifestProblem } from '../manifest-problem.ts';
import type { Release } from '../shared/releases/release.ts';
import { valueAt } from '../shared/schema/field-path.ts';
import { noteAt } from './release-notes.ts';

const POD_SPECS = [['spec'], ['template', 'spec'], ['spec', 'template', 'spec'], ['spec', 'jobTemplate', 'spec', 'template', 'spec']];
const NOTE =
  'Kubernetes 1.37 changes the defaults of pod-level `resources`. The simulation uses those of 1.36, so limits and QoS class may differ.';

export function unknownDefaultNotes(kind: Kind, manifest: unknown, release: Release): readonly ManifestProblem[] {
  if (kind.custom !== undefined || !release.has('OtherPodResourceDefaults')) return [];
  const spec = POD_SPECS.find((path) => valueAt(manifest, [...path, 'containers']) && valueAt(manifest, [...path, 'resources']));
  return spec === undefined ? [] : [noteAt([...spec, 'resources'], NOTE)];
}
