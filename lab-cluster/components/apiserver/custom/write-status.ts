// How the API server's own controllers read a CustomResourceDefinition and write its status.
import { customResourceDefinitions } from '../../../api/apiextensions/custom-resource-definition/kind.ts';
import type { CustomResourceDefinition } from '../../../api/apiextensions/custom-resource-definition/types.ts';
import { withCondition } from '../../../api/custom/conditions.ts';
import { pathOf } from '../../../api/kind.ts';
import { ownHeaders } from '../../../api/shared/requests/release.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { StatusChange } from './names.ts';

export function definitionNamed({ cache }: Server, name: string): CustomResourceDefinition | undefined {
  return cache.get(customResourceDefinitions, registryKey(customResourceDefinitions, undefined, name));
}

/**
 * Returns the code of the answer, once the cache has the write. Simplified: sends a patch, because a spec can have a
 * megabyte. Upstream sends the whole object.
 */
export function* writeStatus(
  server: Server,
  ctx: Context,
  { metadata, status }: CustomResourceDefinition,
  { findings, acceptedNames, finalizers }: StatusChange & { readonly finalizers?: readonly string[] },
): Task<number> {
  let { conditions } = status;
  for (const finding of findings) conditions = withCondition(conditions, finding, server.sim.clock.timestamp);
  const { shortNames = null, categories = null } = acceptedNames ?? {};
  const body = {
    metadata: { resourceVersion: metadata.resourceVersion, ...(finalizers === undefined ? {} : { finalizers }) },
    status: {
      conditions,
      ...(acceptedNames === undefined ? {} : { acceptedNames: { ...acceptedNames, shortNames, categories } }),
    },
  };
  const path = pathOf(customResourceDefinitions, undefined, metadata.name, 'status');
  const headers = { ...ownHeaders(server.release), 'content-type': 'application/merge-patch+json' };
  const { code } = yield* server.ask({ method: 'PATCH', path, headers, body }, ctx);
  yield* server.cache.waitUntilFresh(ctx);
  return code;
}
