// Reports the mistakes of Flux and Argo CD objects in the applications that are tried.
import { lineAt } from '../../manifests/validation/picture/excerpt.ts';
import { entryOf } from '../../manifests/project/applications/heads.ts';
import { type OwnerMistake, ownerMistakes } from '../../manifests/project/gitops/owner-mistakes.ts';
import { fileText } from '../../manifests/sources/places.ts';
import { defineWording, type Found } from './finding.ts';
import type { Written } from './trial.ts';

const diagnoses = defineWording({
  ofOwner: ({ mistake: { text, advice } }: { mistake: OwnerMistake }) => ({ text, advice }),
});

export function ownerCauses({ request: { project, ignored, showPath } }: Written): readonly Found[] {
  const isTried = ({ owner }: OwnerMistake): boolean =>
    project.applications.some(
      (each) =>
        each.alternativeTo === undefined &&
        (each.owner === owner ||
          (each.owner === owner.parent && each.parts.map(entryOf).includes(entryOf(owner.writtenIn)))),
    );
  return ownerMistakes(project, ignored)
    .filter(isTried)
    .map((mistake) => {
      const { name, object, place } = mistake;
      const places = [{ file: showPath(place.path), line: lineAt(fileText(project.files, place), place.start) }];
      return {
        type: 'warning',
        question: 'predicted-failure',
        name,
        ...diagnoses.ofOwner({ mistake }),
        places,
        objects: [object],
      };
    });
}
