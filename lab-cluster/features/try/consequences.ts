// Finds the warnings that only follow from a mistake: they are gone once it is repaired.
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import { type Application, createApplication } from '../../clients/application/application.ts';
import type { Mistake } from '../../clients/application/model-types.ts';
import { applyEdit } from '../../clients/application/apply-edit.ts';

/** The mistake and the warnings must be those of `model`. A repair without edits cannot be tried. */
export function consequencesOf({ object, repair }: Mistake, warnings: readonly Mistake[], model: Application): readonly Mistake[] {
  if (repair.edits === undefined || warnings.length === 0) return [];
  const copy = cloneValue(object);
  for (const edit of repair.edits) applyEdit(copy, edit);
  const { objects, scope, unreadable, images, release } = model.around;
  const repaired = createApplication({
    objects: objects.map((each) => (each === object ? copy : each)),
    scope,
    unreadable,
    images,
    release,
  });
  return warnings.filter(
    (warning) => warning.object !== object && !repaired.mistakesOf(warning.object).some(({ name }) => name === warning.name),
  );
}
