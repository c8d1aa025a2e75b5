// Finds the warnings that only follow from a mistake: they are gone once it is repaired.
import { type Application, createApplication } from '../../manifests/application/application.ts';
import type { Mistake } from '../../manifests/application/model-types.ts';
import { afterChanges } from '../../manifests/application/repairs/best-repair.ts';

/** The mistake and the warnings must be those of `model`. A repair without edits cannot be tried. */
export function consequencesOf(
  { object, repair }: Mistake,
  warnings: readonly Mistake[],
  model: Application,
): readonly Mistake[] {
  if (repair.edits === undefined || warnings.length === 0) return [];
  const { objects, scope, unreadable, images, release } = model.around;
  const repaired = createApplication({
    objects: afterChanges(objects, [{ object, edits: repair.edits }]),
    scope,
    unreadable,
    images,
    release,
  });
  return warnings.filter(
    (warning) =>
      warning.object !== object && !repaired.mistakesOf(warning.object).some(({ name }) => name === warning.name),
  );
}
