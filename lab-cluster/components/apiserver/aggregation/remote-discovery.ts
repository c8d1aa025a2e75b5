// Asks an aggregated server which resources it has. Its answers can be anything, so only well-formed entries are kept.
// Models fetchFreshDiscoveryForService of kube-aggregator/pkg/apiserver, and ConvertGroupVersionIntoToDiscovery.
import type { APIService } from '../../../api/apiregistration/api-service/kind.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { utf8Text } from '../../../base/text/utf8.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import { apiVersionOf, type DiscoveredResource, type Remote } from './remotes.ts';
import { type Endpoint, ownRequest, sendTo } from './send.ts';

type Fields = Readonly<Record<string, unknown>>;

const AGGREGATED = ['v2', 'v2beta1'].map(
  (version) => `application/json;g=apidiscovery.k8s.io;v=${version};as=APIGroupDiscoveryList`,
);

export function* discoverRemote(
  server: Server,
  apiService: APIService,
  endpoint: Endpoint,
  ctx: Context,
): Task<Pick<Remote, 'resources' | 'openApi' | 'isNotSimulated'>> {
  const path = `apis/${apiVersionOf(apiService)}`;
  let hasPage = false;
  const read = function* (target: string, accept = 'application/json'): Task<Fields | undefined> {
    const answer = yield* sendTo(server, apiService, endpoint, ownRequest(target, [['Accept', accept]]), ctx);
    if (!answer.ok || answer.code !== 200) return undefined;
    // Simplified: a pod whose program is not simulated answers with a page. It counts as a server without resources.
    const document = jsonObjectOf(utf8Text(answer.body));
    hasPage = document === undefined && endpoint.type === 'pod';
    return hasPage ? {} : document;
  };
  const all = yield* read('/apis', AGGREGATED.join(','));
  const resources =
    all?.['kind'] === 'APIGroupDiscoveryList' ? ofVersion(all, apiService) : ofPlainList(yield* read(`/${path}`));
  const isNotSimulated = resources !== undefined && hasPage;
  if (resources === undefined) return { resources, isNotSimulated, openApi: undefined };
  const address = fieldsOf(fieldsOf((yield* read('/openapi/v3'))?.['paths'])[path])['serverRelativeURL'];
  const query = typeof address === 'string' ? (/\?hash=\w+$/.exec(address)?.[0] ?? '') : undefined;
  return { resources, isNotSimulated, openApi: query === undefined ? undefined : `/openapi/v3/${path}${query}` };
}

export function jsonObjectOf(text: string): Fields | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isPlainObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function ofVersion(document: Fields, { spec }: APIService): readonly DiscoveredResource[] {
  const group = objectsOf(document['items']).find(({ metadata }) => fieldsOf(metadata)['name'] === spec.group);
  const version = objectsOf(group?.['versions']).find((each) => each['version'] === spec.version);
  return objectsOf(version?.['resources']).map((row) => {
    const below = objectsOf(row['subresources']).map((each) =>
      subresourceOf(each['subresource'], fieldsOf(each['responseKind']), each),
    );
    return resourceOf(
      row['resource'],
      fieldsOf(row['responseKind']),
      row['scope'] === 'Namespaced',
      row['singularResource'],
      row,
      below,
    );
  });
}

function ofPlainList(list: Fields | undefined): readonly DiscoveredResource[] | undefined {
  if (list === undefined) return undefined;
  const rows = objectsOf(list['resources']);
  const parents = new Set(rows.map(({ name }) => textOf(name).split('/')[0] ?? ''));
  return [...parents].map((parent) => {
    const children = rows.filter(({ name }) => textOf(name).startsWith(`${parent}/`));
    // A subresource may be listed without its resource.
    const row = rows.find(({ name }) => name === parent) ?? { namespaced: children[0]?.['namespaced'] };
    const below = children.map((each) => subresourceOf(textOf(each['name']).slice(parent.length + 1), each, each));
    return resourceOf(parent, row, row['namespaced'] === true, row['singularName'], row, below);
  });
}

function resourceOf(
  name: unknown,
  kind: Fields,
  isNamespaced: boolean,
  singular: unknown,
  row: Fields,
  subresources: readonly object[],
): DiscoveredResource {
  const lists = { shortNames: textsOf(row['shortNames']), categories: textsOf(row['categories']), subresources };
  return {
    resource: textOf(name),
    responseKind: kindOf(kind),
    scope: isNamespaced ? 'Namespaced' : 'Cluster',
    singularResource: textOf(singular),
    verbs: textsOf(row['verbs']),
    ...Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0)),
  };
}

function subresourceOf(name: unknown, kind: Fields, { verbs }: Fields): object {
  return { subresource: textOf(name), responseKind: kindOf(kind), verbs: textsOf(verbs) };
}

function kindOf({ group, version, kind }: Fields): object {
  return { group: textOf(group), version: textOf(version), kind: textOf(kind) };
}

function fieldsOf(value: unknown): Fields {
  return isPlainObject(value) ? value : {};
}

function objectsOf(value: unknown): readonly Fields[] {
  return Array.isArray(value) ? value.filter(isPlainObject) : [];
}

function textsOf(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}
