// The API server or helm rejects a manifest, for example because an upgrade changes an immutable field.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { definitionsIn, explainRefusal, type RefusedFile, refusalText } from '../../../manifests/project/refused-file.ts';
import { itemsAt } from '../../../manifests/project/release.ts';
import { hidingValuesOf } from '../../../explain/judge/hidden-secrets.ts';
import { missingKind } from '../run/custom-kinds.ts';
import type { Run } from '../run/run.ts';
import { broken } from './broken.ts';
import { defineCause, defineWording, type Explanation } from './cause.ts';
import { localImage } from './local-image.ts';
import { outsideObject } from './outside-object.ts';
import { outsideSimulation } from './outside-simulation.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { type Derived, wordsOf } from '../../../manifests/application/wording.ts';

const words = defineWording({
  hookFails: ({ cause }: { cause: Derived<string> | undefined }) => ({
    because: `the installation fails, since this hook does not succeed: ${cause === undefined ? 'it does not end in time' : wordsOf(cause)}`,
  }),
  rejected: ({ refused, secrets }: { refused: RefusedFile; secrets: readonly KubeObject[] }) => ({
    because: `it is rejected: ${hidingValuesOf(secrets)(refusalText(refused))}`,
  }),
  definedKind: ({ name, isServed }: { name: string; isServed: boolean }) => {
    const title = `CustomResourceDefinition ${name}`;
    return { advice: safe(isServed ? `Install ${title} first. In a chart, it belongs in crds/` : `Use a version that ${title} serves`) };
  },
});

export const rejected = defineCause({
  name: 'rejected',
  verdict: 'finding',
  explain(symptom, run) {
    if (symptom.type === 'stuck' && symptom.isHook) {
      if ([outsideObject, localImage, outsideSimulation].some((cause) => cause.explain(symptom, run))) return undefined;
      const found = broken.explain(symptom, run);
      return { ...found, ...words.hookFails({ cause: found?.because }) };
    }
    if (symptom.type !== 'rejected') return undefined;
    const { object, manifest = object, field, message } = symptom;
    const { release } = run.setup;
    const refused = explainRefusal({ manifest, field, message }, release, definitionsIn(release, run.store.release));
    const secrets = object?.kind === 'Secret' ? [object] : [];
    return { field, place: refused.place, ...words.rejected({ refused, secrets }), ...adviceOnKind(run, message) };
  },
});

function adviceOnKind(run: Run, message: string): Pick<Explanation, 'advice'> | undefined {
  const { version, definition } = missingKind(run, message) ?? {};
  if (definition === undefined) return undefined;
  const isServed = itemsAt(definition, ['spec', 'versions']).some(
    (each) => valueAt(each, ['name']) === version && valueAt(each, ['served']) === true,
  );
  return words.definedKind({ name: definition.metadata.name, isServed });
}
