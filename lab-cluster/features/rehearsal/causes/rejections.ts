// Explains why the API server or a tool does not install a manifest.
import { isServedGroup } from '../../../api/registry.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { titleOf } from '../../../manifests/application/object-names.ts';
import { wordsOf } from '../../../manifests/application/wording.ts';
import {
  definitionsIn,
  explainRefusal,
  type RefusedFile,
  refusalText,
} from '../../../manifests/project/refused-file.ts';
import { itemsAt } from '../../../manifests/project/release.ts';
import { missingKind } from '../run/custom-kinds.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { SymptomOf } from '../run/symptom.ts';
import { defineWording, type Explanation } from './cause.ts';
import { ADD_OPERATOR } from './gaps.ts';

const words = defineWording({
  unknownGroup: (group: string) => ({
    because: `the cluster does not know the kinds of ${group}`,
    advice: ADD_OPERATOR,
  }),
  rejected: (refused: RefusedFile) => ({ because: `it is rejected: ${refusalText(refused)}` }),
  definedKind: ({ definition, version }: { definition: KubeObject; version: string | undefined }) => {
    const title = titleOf(definition);
    const listed = itemsAt(definition, ['spec', 'versions']).find((each) => valueAt(each, ['name']) === version);
    const isServed = valueAt(listed, ['served']) === true;
    return {
      advice: safe(
        isServed ? `Install ${title} first. In a chart, it belongs in crds/` : `Use a version that ${title} serves`,
      ),
    };
  },
  hookFails: (found: Explanation | undefined) => ({
    because: `the installation fails, since this hook does not succeed: ${found ? wordsOf(found.because) : 'it does not end in time'}`,
  }),
  comesLater: (first: KubeObject) => ({
    because: `the first kubectl apply rejects ${titleOf(first)}, which is in this namespace and comes earlier in the files`,
    advice: safe(
      'Put the Namespace first: in its file, in the resources of a kustomization, or by a file name such as 00-namespace.yaml. If your tool creates it first, ignore late-namespace',
    ),
  }),
});

export function whyRejected(
  { object, manifest = object, field, message }: SymptomOf<'rejected'>,
  run: RehearsalRun,
): Explanation {
  const { group = '', version, definition } = missingKind(run, message) ?? {};
  const needsOperator = group.includes('.') && !isServedGroup(group) && definition === undefined;
  if (needsOperator) return { cause: 'unknown-kind', facts: [group], ...words.unknownGroup(group) };
  const { release } = run.setup;
  const refused = explainRefusal({ manifest, field, message }, release, definitionsIn(release, run.store.release));
  const advice = definition && words.definedKind({ definition, version });
  return { cause: 'rejected', field, place: refused.place, ...words.rejected(refused), ...advice };
}

/** `found` says why the hook's pod fails. */
export function failedHook(found: Explanation | undefined): Explanation {
  return { ...found, cause: 'rejected', ...words.hookFails(found) };
}

export function lateNamespace({ first }: SymptomOf<'late-namespace'>): Explanation {
  return { cause: 'late-namespace', ...words.comesLater(first) };
}
