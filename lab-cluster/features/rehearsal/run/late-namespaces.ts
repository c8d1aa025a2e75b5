// Finds the Namespaces that kubectl would create after an object in them.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isNamed, type Release, type ReleasePart } from '../../../manifests/project/release.ts';
import { lateNamespacesIn } from '../../runner/order.ts';
import type { RehearsalRun } from './rehearsal-run.ts';

/** The run creates them first, so that one finding does not hide all others. */
export function reportLateNamespaces(run: RehearsalRun, { parts, namespace }: Release): void {
  const namespaceOf = ({ apiVersion, kind, metadata }: KubeObject): string | undefined =>
    run.store.catalog.kindOf(apiVersion, kind)?.namespaced === true ? metadata.namespace || namespace : undefined;
  for (const objects of applyOrders(parts))
    for (const late of lateNamespacesIn(objects, namespaceOf)) run.report({ type: 'late-namespace', ...late });
}

/**
 * The objects of one `kubectl apply -f` for all plain files, and of one `kubectl apply -k` for each overlay. helm sorts
 * its objects.
 */
function applyOrders(parts: readonly ReleasePart[]): readonly (readonly KubeObject[])[] {
  const plain = parts.flatMap(({ source, manifests }) => ('text' in source ? manifests : []));
  const overlays = parts.filter(({ source }) => 'rendered' in source && source.rendered.source.type === 'overlay');
  return [plain, ...overlays.map(({ manifests }) => manifests)].map((manifests) => manifests.filter(isNamed));
}
