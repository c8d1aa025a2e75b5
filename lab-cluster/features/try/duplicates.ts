// Warns about the objects that the files define more than once, where that loses a field or makes helm fail.
import { objectNameOf, titleOf } from '../../manifests/application/object-names.ts';
import { type Duplicate, DUPLICATE, DUPLICATE_ADVICE, duplicatesIn } from '../runner/result/duplicates.ts';
import { defineWording, type Found } from './finding.ts';
import type { Written } from './trial.ts';

const diagnoses = defineWording({
  definedTwice: ({ object, harm, other }: Pick<Duplicate, 'object' | 'harm'> & { other: string }) => {
    const effect =
      harm.type === 'lost-field'
        ? `that one overwrites ${harm.field.join('.')}`
        : 'helm refuses an object that does not belong to its release';
    return { text: `${titleOf(object)} is defined again in ${other}, and ${effect}.`, advice: DUPLICATE_ADVICE };
  },
});

/** `ofOwners` are the mistakes of Flux and Argo CD objects, which name the objects that have two owners. */
export function duplicateCauses(written: Written, ofOwners: readonly Found[]): readonly Found[] {
  const { release, request } = written;
  const shared = ofOwners.flatMap(({ name, objects }) => (name === DUPLICATE ? objects : []));
  return (
    duplicatesIn({ release, ignored: request.ignored })
      // A Service with another selector is among the questions of the files.
      .filter(({ harm }) => harm.type !== 'other-selector')
      .filter(({ last }) => !shared.some((each) => release.isManifestOf(last.manifest, each)))
      .map((duplicate) => causeOf(duplicate, written))
  );
}

function causeOf({ object, earlier, last, harm }: Duplicate, { release, request, model }: Written): Found {
  const [first, second] = [earlier, last].map(({ part, manifest }) => release.placeOfManifest(part, manifest));
  const other =
    second === undefined ? request.showPath(last.part.path) : `${request.showPath(second.path)}:${second.line}`;
  return {
    type: 'warning',
    question: harm.type === 'stops-helm' ? 'predicted-failure' : undefined,
    name: DUPLICATE,
    ...diagnoses.definedTwice({ object, harm, other }),
    places: first === undefined ? [] : [{ file: request.showPath(first.path), line: first.line }],
    objects: [objectNameOf(model.around.named(object)[0] ?? last.manifest)],
  };
}
