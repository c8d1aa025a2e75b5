// Finds what is known to stop the new pods of a changed workload, so that a forecast does not promise a rollout.
import { podRequests } from '../../api/core/pod/pod-resources.ts';
import { milliValue, spellMilli } from '../../api/shared/quantities/quantity.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import { createApplication } from '../../manifests/application/application.ts';
import type { Surroundings } from '../../manifests/application/surroundings.ts';
import { type Workload, workloadOf } from '../../manifests/application/workload.ts';
import type { Obstacle } from './forecast-types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';

/** `isAlone`: the Apply has no other object, so what the cluster lacks stays missing. */
export function obstacleOf(
  after: KubeObject,
  cluster: Surroundings,
  { isAlone }: { readonly isAlone: boolean },
): Obstacle | undefined {
  const workload = workloadOf(after);
  if (workload === undefined) return undefined;
  const { images, release } = cluster;
  const others = isAlone
    ? cluster.objects.filter(({ kind, metadata }) => kind !== 'Pod' && metadata.uid !== after.metadata.uid)
    : [];
  const { mistakesOf } = createApplication({
    objects: [after, ...others],
    scope: isAlone ? 'cluster' : 'files',
    images,
    release,
  });
  // Apply may build an image that no registry has, unless its name is a typo.
  const mistake = mistakesOf(after).find(
    ({ name, outcome, stopsPod, repair }) =>
      outcome === 'fails' &&
      stopsPod !== undefined &&
      (name !== 'image-cannot-be-pulled' || repair.edits !== undefined),
  );
  const ofModel = mistake && ({ type: 'mistake', name: mistake.name, because: mistake.because } as const);
  return tooLarge(workload, cluster) ?? missingTag(workload, cluster) ?? ofModel;
}

function missingTag({ containers }: Workload, { images }: Surroundings): Obstacle | undefined {
  for (const { image = '' } of containers.map(({ container }) => container)) {
    const found = images.find(image);
    if (found !== undefined && 'missing' in found && found.missing === 'tag') return { type: 'tag', image };
  }
  return undefined;
}

function tooLarge({ spec }: Workload, cluster: Surroundings): Obstacle | undefined {
  // A pod requests its limits, unless it has requests.
  const containers = spec.containers.map((each) => ({
    ...each,
    resources: { requests: { ...each.resources?.limits, ...each.resources?.requests } },
  }));
  const requests = podRequests({ ...spec, containers });
  for (const resource of ['cpu', 'memory'] as const) {
    const sizes = cluster
      .ofKind('Node')
      .map((node) => milliValue(valueAt(node, ['status', 'allocatable', resource]) as string | undefined));
    const [wanted = 0, most] = [requests[resource], Math.max(0, ...sizes)];
    if (most > 0 && wanted > most)
      return { type: 'size', resource, wanted: spellMilli(resource, wanted), most: spellMilli(resource, most) };
  }
  return undefined;
}
