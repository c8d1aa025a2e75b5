// Keeps a local APIService for each version of a group that CustomResourceDefinitions serve.
// Models pkg/controlplane/controller/crdregistration and kube-aggregator/pkg/controllers/autoregister.
import type { CustomResourceDefinition } from '../../../api/apiextensions/custom-resource-definition/types.ts';
import { type APIService, apiServices } from '../../../api/apiregistration/api-service/kind.ts';
import { pathOf } from '../../../api/kind.ts';
import { ownHeaders } from '../../../api/shared/requests/release.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';

const MANAGED = 'kube-aggregator.kubernetes.io/automanaged';

export function isRegistration({ metadata }: APIService): boolean {
  return metadata.labels?.[MANAGED] === 'true';
}

/** `definitions` are all of the group. Returns false if a request failed. */
export function* register(
  server: Server,
  ctx: Context,
  group: string,
  definitions: readonly CustomResourceDefinition[],
): Task<boolean> {
  const versions = new Set(
    definitions.flatMap(({ spec }) => spec.versions.flatMap(({ name, served }) => (served ? name : []))),
  );
  const cache = server.cache.of(apiServices);
  const codes: number[] = [];
  for (const version of versions) {
    const name = `${version}.${group}`;
    if (cache.get(registryKey(apiServices, undefined, name)) !== undefined) continue;
    const spec = { group, version, groupPriorityMinimum: 1000, versionPriority: 100 };
    const body = {
      apiVersion: apiServices.apiVersion,
      kind: apiServices.kind,
      metadata: { name, labels: { [MANAGED]: 'true' } },
      spec,
    };
    codes.push(
      (yield* server.ask(
        { method: 'POST', path: pathOf(apiServices, undefined), headers: ownHeaders(server.release), body },
        ctx,
      )).code,
    );
  }
  for (const { metadata } of cache.list(
    undefined,
    (one) => one.spec.group === group && isRegistration(one) && !versions.has(one.spec.version ?? ''),
  )) {
    codes.push(
      (yield* server.ask(
        { method: 'DELETE', path: pathOf(apiServices, undefined, metadata.name), headers: ownHeaders(server.release) },
        ctx,
      )).code,
    );
  }
  if (codes.length > 0) yield* server.cache.waitUntilFresh(ctx);
  return codes.every((code) => code < 300 || code === 404 || code === 409);
}
