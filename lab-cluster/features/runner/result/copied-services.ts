// Asks about a Service that was copied for other pods, but has kept its name. Only the last copy reaches the cluster.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { nameKey, objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { isAccepted } from '../../../manifests/project/accepted.ts';
import { isNamed } from '../../../manifests/project/release.ts';
import { type FileQuestion, idOf, type QuestionedFiles } from './file-question.ts';

const NAME = 'duplicate-object';
const SELECTOR = ['spec', 'selector'];

export function changesSelector(earlier: KubeObject, last: KubeObject): boolean {
  const selector = valueAt(last, SELECTOR);
  // A selector that only adds a label may well match the same pods.
  return (
    last.kind === 'Service' &&
    Object.entries(valueAt(earlier, SELECTOR) ?? {}).some(([label, value]) => valueAt(selector, [label]) !== value)
  );
}

export function copiedServices({ release, ignored }: QuestionedFiles): readonly FileQuestion[] {
  const copies = release.parts.flatMap((part) =>
    part.manifests.filter(isNamed).flatMap((object) => (object.kind === 'Service' ? [{ part, object }] : [])),
  );
  const nameOf = (object: KubeObject) => ({
    ...objectNameOf(object),
    namespace: object.metadata.namespace || release.namespace,
  });
  return [...grouped(copies, ({ object }) => [nameKey(nameOf(object))]).values()].flatMap(
    (same): readonly FileQuestion[] => {
      const last = same.at(-1);
      const earlier = last && same.find(({ object }) => changesSelector(object, last.object));
      if (last === undefined || earlier === undefined) return [];
      const object = nameOf(last.object);
      if (isAccepted({ name: NAME, object, field: [] }, { release, ignored })) return [];
      const question: FileQuestion = {
        type: 'disagreement',
        id: idOf(NAME, object, SELECTOR),
        name: NAME,
        what: `${titleOf(object)} may reach the wrong pods`,
        because: 'the files define it twice with different selectors, and the later one overwrites the other',
        advice: safe('Keep one of the two, or give them different names').text,
        field: SELECTOR,
        places: [earlier, last].flatMap((copy) => release.placeOfManifest(copy.part, copy.object) ?? []),
        objects: [object],
      };
      return [question];
    },
  );
}
