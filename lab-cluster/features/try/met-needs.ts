// Finds the needs that the simulation meets without any change. A real cluster may not meet them, so a try lists and
// assumes them.
import type { Path } from '../../api/shared/schema/field-path.ts';
import { imageOf } from '../../manifests/application/hazards/reading/image-facts.ts';
import type { Surroundings } from '../../manifests/application/surroundings.ts';
import { type Workload, workloadOf } from '../../manifests/application/workload.ts';
import type { Need } from '../../manifests/project/needs/need-types.ts';
import { mergedNeeds } from '../../manifests/project/needs/needs.ts';
import type { ImageMatch } from '../../manifests/project/project-types.ts';

/** The nodes, the region and the zones of the simulated cluster. */
const SIMULATED_PLACE = /^(?:node-[1-3]|lab-1[abc]?)$/;

export function metNeeds(around: Surroundings, matches: readonly ImageMatch[]): readonly Need[] {
  const exact = new Set(matches.flatMap(({ image, isExact }) => (isExact ? [image] : [])));
  const workloads = around.objects.flatMap((object) => workloadOf(object) ?? []);
  return mergedNeeds(
    workloads.flatMap((workload) => [...placeNeeds(workload), ...builtImageNeeds(workload, exact, around)]),
  );
}

/** Even an empty list of edits marks the object as resting on a stand-in. */
function needOf(kind: string, name: string, { object }: Workload, path: Path): Need {
  return { kind, name, neededBy: [{ object, path, edits: [] }], standIn: {} };
}

function placeNeeds(workload: Workload): readonly Need[] {
  const { nodeName = '', nodeSelector = {}, affinity } = workload.spec;
  const [term] = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
  const labels = [
    ...Object.entries(nodeSelector).map(([key, value]) => ({ key, values: [value] })),
    ...(term?.matchExpressions ?? []).filter(({ operator }) => operator === 'In'),
  ].flatMap(({ key, values }) => {
    const value = values?.find((each) => SIMULATED_PLACE.test(each));
    return value !== undefined && key.includes('kubernetes.io/') ? [`${key}=${value}`] : [];
  });
  const path = [...workload.path, 'spec'];
  return [
    ...(SIMULATED_PLACE.test(nodeName) ? [needOf('node', nodeName, workload, path)] : []),
    ...labels.map((label) => needOf('node label', label, workload, path)),
  ];
}

/** The nodes get a built image under any name, even a mistyped one or one that no registry can have. */
function builtImageNeeds(workload: Workload, exact: ReadonlySet<string>, around: Surroundings): readonly Need[] {
  return workload.containers.flatMap(({ container, path }): readonly Need[] => {
    const { image = '' } = container;
    const runs = imageOf(container, around).traits?.project?.runs;
    const field = [...path, 'image'];
    // A placeholder is assumed anyway.
    if ((runs === 'server' || runs === 'command') && !exact.has(image))
      return [needOf('image', image, workload, field)];
    if (runs === undefined || !isLocalImage(image)) return [];
    return [{ kind: 'image', name: image, neededBy: [{ object: workload.object, path: field }], standIn: {} }];
  });
}

/**
 * A name without an owner, such as `notes-api:1`, belongs to Docker Hub's official images, so the user cannot push it.
 */
export function isLocalImage(image: string): boolean {
  return !image.includes('/');
}
