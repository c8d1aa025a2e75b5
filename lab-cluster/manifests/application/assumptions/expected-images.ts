// Says in advance which images kubelab won't really run, for the screens that show an application before it starts.
// Once a container has run, the judge reads the runtime's record instead.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { type ImageGap, imageGapOf } from '../../../components/node/images/image-gap.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { imageAssumption } from './wording/programs.ts';

export const expectedImages = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object, around) {
    for (const { container, path } of workloadOf(object)?.containers ?? []) {
      const gap = expectedGap(container, around);
      if (gap === undefined) continue;
      yield {
        about: 'image',
        object,
        path: [...path, 'image'],
        ...imageAssumption(gap, container, [{ type: 'works' }]),
      };
    }
  },
});

function expectedGap(container: Container, { images, scope }: Surroundings): ImageGap | undefined {
  const found = images.find(container.image ?? '');
  if (found === undefined) return undefined;
  if ('definition' in found) return imageGapOf(found.definition, container);
  // No registry has a name like `shop-web:v1`, but the user may load such an image on the nodes.
  return scope === 'files' && found.missing === 'repository' ? { reason: 'unknown' } : undefined;
}
