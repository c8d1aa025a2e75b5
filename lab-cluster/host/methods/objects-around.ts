// Lists the objects that manifests can refer to, for the warnings in the editor.
import { collectionsAround, isWritten, objectsInList } from '../../manifests/validation/warnings/cluster-objects.ts';
import { withIgnoredPolicies } from '../../manifests/application/hazards/network/ignored-policy.ts';
import { hasNoEnforcingNode } from '../../cluster/wiring/policy-enforcement.ts';
import type { ObjectList } from '../../index.ts';
import { optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';

/** The editor ignores a cluster with more, because each change would send them all again. */
const MAX_OBJECTS = 10_000;
/** These change all the time, and no manifest refers to them. */
const IRRELEVANT: ReadonlySet<string> = new Set([
  'events',
  'leases',
  'nodes',
  'endpoints',
  'endpointslices',
  'ipaddresses',
]);

export const objectsAround = defineMethod({
  name: 'objectsAround',
  /** `since`: the revision of an earlier answer. */
  params: { since: optional(whole) },
  /** `objects` is JSON text, which the extension only compares and passes on. Null if none has changed. */
  run({ cluster }, { since }): { readonly revision: number; readonly objects: string | null } {
    const { revision } = cluster;
    const isKnown = since !== undefined && since <= revision && since >= cluster.parts.store.compactRevision;
    if (
      isKnown &&
      cluster.changesSince(since).every(({ plural, next }) => IRRELEVANT.has(plural) || (next && !isWritten(next)))
    )
      return { revision, objects: null };
    const stored = collectionsAround().flatMap((collection) => {
      const { code, body } = cluster.read({ method: 'GET', path: collection.path });
      return code === 200 ? objectsInList(collection, body as ObjectList) : [];
    });
    const objects = hasNoEnforcingNode(cluster.parts) ? withIgnoredPolicies(stored) : stored;
    return { revision, objects: JSON.stringify(objects.length > MAX_OBJECTS ? [] : objects) };
  },
});
