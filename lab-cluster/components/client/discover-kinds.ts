// Asks the API server which kinds an API version has, for clients that use kinds which are not built in.
// Models ServerResourcesForGroupVersion of staging/src/k8s.io/client-go/discovery.
import { builtInCatalog } from '../../api/catalog.ts';
import { defineKind, type Kind } from '../../api/kind.ts';
import type { Result } from '../../api/shared/errors/status.ts';
import type { Context, Task } from '../../base/sim/sim.ts';
import type { Client } from './client.ts';
import { resultOf } from './rest-client.ts';

interface ResourceList {
  readonly resources?: readonly { readonly name: string; readonly kind: string; readonly namespaced: boolean }[];
}

/**
 * The kinds have only what a client needs: names, scope and subresources. An API version that does not exist has none.
 */
export function* discoverKinds(client: Client, ctx: Context, apiVersion: string): Task<Result<readonly Kind[]>> {
  const [, group = '', version] = /^(?:([a-z0-9][a-z0-9.-]*)\/)?([a-z0-9-]+)$/.exec(apiVersion) ?? [];
  if (version === undefined) return { ok: true, value: [] };
  const path = group === '' ? `/api/${version}` : `/apis/${apiVersion}`;
  const answer = resultOf<ResourceList>(yield* client.transport.send({ method: 'GET', path }, ctx));
  if (!answer.ok) return answer.status.code === 404 ? { ok: true, value: [] } : answer;
  const { resources = [] } = answer.value;
  const origin = group === '' || builtInCatalog.isServedGroup(group) ? {} : ({ isCustom: true } as const);
  const kinds = resources
    .filter(({ name }) => !name.includes('/'))
    .map(({ name: plural, kind, namespaced }) => {
      const subresources = resources.flatMap(({ name }) =>
        name.startsWith(`${plural}/`) ? [name.slice(plural.length + 1)] : [],
      );
      const names = { kind, plural, singular: kind.toLowerCase(), shortNames: [], categories: [] };
      return defineKind({ group, version, ...names, ...origin, namespaced, subresources, columns: [] });
    });
  return { ok: true, value: kinds };
}
