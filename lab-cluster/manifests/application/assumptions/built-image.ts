// The build of an image may have left out steps, such as a compiler. This rule names them for each container of that
// image.
import type { Assumption } from '../model-types.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { definitionOf } from './known-image.ts';
import { programAssumptions } from './wording/programs.ts';

export const builtImage = defineRule<Assumption>({
  kinds: kindsWithPods,
  *find(object, around) {
    for (const { container, path } of workloadOf(object)?.containers ?? []) {
      const image = definitionOf(container, around);
      if (image?.project !== undefined) continue;
      const { steps = [], program } = image?.built?.unknowns ?? {};
      const started = container.command === undefined ? program : undefined;
      if (steps.length === 0 && started === undefined) continue;
      const words = programAssumptions.partlyBuilt({ image: container.image, skipped: steps, program: started });
      yield { name: 'built-image', about: 'image', object, path: [...path, 'image'], ...words };
    }
  },
});
