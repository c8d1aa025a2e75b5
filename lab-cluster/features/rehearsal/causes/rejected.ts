// The API server or helm rejects a manifest, for example because an upgrade changes an immutable field.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { itemsAt } from '../release/release.ts';
import { missingKind } from '../run/custom-kinds.ts';
import type { Run } from '../run/run.ts';
import { defineCause } from './cause.ts';

export const rejected = defineCause({
  name: 'rejected',
  verdict: 'finding',
  explain(symptom, run) {
    if (symptom.type !== 'rejected') return undefined;
    return { field: symptom.field, because: `it is rejected: ${symptom.message}`, advice: adviceOnKind(run, symptom.message) };
  },
});

function adviceOnKind(run: Run, message: string): string | undefined {
  const { version, definition } = missingKind(run, message) ?? {};
  if (definition === undefined) return undefined;
  const name = `CustomResourceDefinition ${definition.metadata.name}`;
  const isServed = itemsAt(definition, ['spec', 'versions']).some(
    (each) => valueAt(each, ['name']) === version && valueAt(each, ['served']) === true,
  );
  return isServed ? `Install ${name} first. In a chart, it belongs in crds/` : `Use a version that ${name} serves`;
}
