// Names the containers whose image has no image file. Once such a container has run, the judge says what its
// placeholder did.
import { STAND_IN_IMAGES } from '../../../api/shared/object/stand-in.ts';
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { programAssumptions } from './wording/programs.ts';

export const unknownImage = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object, around) {
    for (const { container, path } of workloadOf(object)?.containers ?? []) {
      const name = assumptionAbout(container.image ?? '', around);
      if (name === undefined) continue;
      const words = programAssumptions.unknownImage({ image: container.image, demands: [{ type: 'works' }] });
      yield { name, about: 'image', object, path: [...path, 'image'], ...words };
    }
  },
});

function assumptionAbout(image: string, { images, scope }: Surroundings): Assumption['name'] | undefined {
  const found = images.find(image);
  if (found === undefined) return undefined;
  // No registry has a name like `shop-web:v1`, but the user may load such an image on the nodes.
  if ('missing' in found) return scope === 'files' && found.missing === 'repository' ? 'unknown-image' : undefined;
  const { isUnlisted, built, project, repository } = found.definition;
  if (isUnlisted !== true || (built ?? project) !== undefined) return undefined;
  return repository.split('/').includes(STAND_IN_IMAGES) ? 'stand-in-image' : 'unknown-image';
}
