// Reads the names of the objects in parsed manifests. Pure.
import type { ManifestNames } from './resources.ts';
import { isMap, stringAt, valueAt } from './values.ts';

/** Leaves out empty documents, and replaces each List by its items. */
export function objectsOf(documents: readonly unknown[]): readonly unknown[] {
  return documents
    .filter(isMap)
    .flatMap((each) => (each['kind'] === 'List' && Array.isArray(each['items']) ? each['items'] : [each]));
}

/** `settings-` for each version of a ConfigMap or Secret `settings` that kustomize generates. Other names stay. */
export function withoutHash(name: string): string {
  return name.replace(/-[2456789bcdfghkmt]{10}$/, '-');
}

export function namesOf(manifest: unknown): ManifestNames {
  const metadata = valueAt(manifest, ['metadata']);
  const text = (from: unknown, field: string): string => stringAt(from, field) ?? '';
  return {
    apiVersion: text(manifest, 'apiVersion'),
    kind: text(manifest, 'kind'),
    namespace: text(metadata, 'namespace'),
    name: text(metadata, 'name'),
  };
}
