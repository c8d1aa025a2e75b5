// Turns the values that the reader has made up into needs. The user is then asked about them, and their objects count
// as assumed.
import { kindsWithPods } from '../../manifests/application/workload.ts';
import { resourceByKind } from '../../clients/kubectl/resources.ts';
import type { Need } from '../../manifests/project/needs/need-types.ts';
import { isNamed, type Release } from '../../manifests/project/release.ts';
import { grouped } from '../../manifests/application/surroundings.ts';

/**
 * Simplified: a value counts for all workloads of its file, chart or overlay. Without a workload, it counts for all
 * objects there.
 */
export function madeUpValues({ parts, namespace: usual }: Release): readonly Need[] {
  const uses = parts.flatMap(({ source: { leftOut = [] }, manifests }) => {
    const names = new Set(
      leftOut.flatMap(({ type, name }) => (type === 'value' || type === 'placeholder' ? [name] : [])),
    );
    const objects = manifests.filter(isNamed);
    const workloads = objects.filter(({ kind }) => kindsWithPods.includes(kind));
    const users = (workloads.length > 0 ? workloads : objects).map(({ apiVersion, kind, metadata }) => {
      const isNamespaced = resourceByKind(apiVersion, kind)?.namespaced !== false;
      return {
        apiVersion,
        kind,
        metadata: { ...metadata, ...(isNamespaced && { namespace: metadata.namespace || usual }) },
      };
    });
    return [...names].flatMap((name) => users.map((object) => ({ name, object, path: [], edits: [] })));
  });
  return [...grouped(uses, ({ name }) => [name])].map(([name, neededBy]) => ({
    kind: 'value of',
    name,
    neededBy,
    standIn: {},
  }));
}
