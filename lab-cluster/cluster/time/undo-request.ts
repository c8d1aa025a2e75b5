// Builds the request that gives an object the content of an earlier version, or creates it again.
import type { Catalog } from '../../api/catalog.ts';
import { pathOf } from '../../api/kind.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import { asManifest } from '../../api/as-manifest.ts';

const HEADERS = { 'content-type': 'application/json' };

/** The status stays, because it describes the present. `now` is undefined if the object was deleted. */
export function undoRequest(old: KubeObject, now: KubeObject | undefined, catalog: Catalog): ApiRequest {
  const kind = catalog.kindOf(old.apiVersion, old.kind);
  if (kind === undefined) throw new Error(`${old.kind} of ${old.apiVersion} cannot be written`);
  const { namespace, name, labels, annotations } = old.metadata;
  const query = { fieldManager: 'kubelab-undo' };
  if (now === undefined)
    return {
      method: 'POST',
      path: pathOf(kind, namespace),
      query,
      headers: HEADERS,
      body: JSON.stringify(asManifest(old)),
    };
  // Controllers write the status all the time. Without a resourceVersion, their writes cause no conflict.
  const { managedFields: _, resourceVersion, ...kept } = now.metadata;
  const metadata = { ...kept, labels, annotations, ...(kind.unconditionalUpdate === false && { resourceVersion }) };
  // A version from before the object was deleted has addresses and a node that the present object does not have.
  const content = old.metadata.uid === now.metadata.uid ? withAssigned(old, now) : withAssigned(asManifest(old), now);
  return {
    method: 'PUT',
    path: pathOf(kind, namespace, name),
    query,
    headers: HEADERS,
    body: JSON.stringify({ ...content, metadata }),
  };
}

/** Components set these fields once, and no update may remove them. */
const ASSIGNED = ['nodeName', 'volumeName', 'podCIDR', 'podCIDRs', 'providerID'];

function withAssigned(
  old: { readonly kind: string; readonly spec?: unknown },
  now: KubeObject & { readonly spec?: object },
): object {
  const assigned = Object.entries(now.spec ?? {}).filter(([field]) => ASSIGNED.includes(field));
  return assigned.length === 0 ? old : { ...old, spec: { ...(old.spec as object), ...Object.fromEntries(assigned) } };
}
