// The contents of a namespace that aggregated API servers hold. The namespace controller learns of them only by
// discovery.
// Models pkg/controller/namespace/deletion/namespaced_resources_deleter.go.
import { isServed } from '../../../api/registry.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Tools } from '../define-controller.ts';
import type { Content } from './namespace-conditions.ts';

interface Discovered {
  readonly items: readonly {
    readonly metadata: { readonly name: string };
    readonly versions: readonly {
      readonly version: string;
      readonly freshness: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly scope: string;
        readonly verbs: readonly string[];
      }[];
    }[];
  }[];
}

type Reply = { readonly body: unknown } | { readonly failure: Status };

const AGGREGATED = { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' };
const IN_BACKGROUND = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background' };

/** Deletes what the servers have in the namespace, and adds to `content` what remains and which servers are away. */
export function* deleteAggregated(tools: Tools, ctx: Context, namespace: string, content: Content): Task<Content> {
  const found = yield* send(tools, ctx, { method: 'GET', path: '/apis', headers: AGGREGATED });
  if ('failure' in found) return { ...content, failures: [...content.failures, found.failure] };
  const [remaining, failures, undiscovered] = [[...content.remaining], [...content.failures], [] as string[]];
  for (const { metadata, versions } of (found.body as Discovered).items) {
    const done = new Set<string>();
    for (const { version, freshness, resources = [] } of versions) {
      const apiVersion = `${metadata.name}/${version}`;
      if (freshness === 'Stale') undiscovered.push(apiVersion);
      if (isServed(apiVersion) || tools.custom.catalog.isServed(apiVersion)) continue;
      for (const { resource, scope, verbs } of resources) {
        if (scope !== 'Namespaced' || !verbs.includes('delete') || done.has(resource)) continue;
        done.add(resource);
        const left = yield* deleteAll(tools, ctx, `/apis/${apiVersion}/namespaces/${namespace}/${resource}`, verbs);
        if ('code' in left) failures.push(left);
        else if (left.length > 0) remaining.push({ resource: `${resource}.${metadata.name}`, count: left.length });
      }
    }
  }
  return { ...content, remaining, failures, undiscovered };
}

/** Returns the names that remain. */
function* deleteAll(
  tools: Tools,
  ctx: Context,
  path: string,
  verbs: readonly string[],
): Task<readonly string[] | Status> {
  const names = verbs.includes('deletecollection') ? undefined : yield* namesAt(tools, ctx, path);
  if (names !== undefined && 'code' in names) return names;
  for (const target of names?.map((name) => `${path}/${encodeURIComponent(name)}`) ?? [path]) {
    const deleted = yield* send(tools, ctx, { method: 'DELETE', path: target, body: IN_BACKGROUND });
    if ('failure' in deleted && !isAbsent(deleted.failure)) return deleted.failure;
  }
  return yield* namesAt(tools, ctx, path);
}

function* namesAt(tools: Tools, ctx: Context, path: string): Task<readonly string[] | Status> {
  const listed = yield* send(tools, ctx, { method: 'GET', path });
  if ('failure' in listed) return isAbsent(listed.failure) ? [] : listed.failure;
  const items: unknown = isPlainObject(listed.body) ? listed.body['items'] : undefined;
  return (Array.isArray(items) ? items : []).flatMap(
    (item: { readonly metadata?: { readonly name?: unknown } } | null) =>
      typeof item?.metadata?.name === 'string' ? item.metadata.name : [],
  );
}

function isAbsent({ code }: Status): boolean {
  return code === 404 || code === 405;
}

function* send({ client }: Tools, ctx: Context, request: ApiRequest): Task<Reply> {
  const sent = yield* client.transport.send(request, ctx);
  if (sent.ok && sent.value.code < 400) return { body: sent.value.body };
  const said: unknown = sent.ok ? (sent.value.body as Status | undefined)?.message : undefined;
  const message = typeof said === 'string' ? said : 'the server is currently unable to handle the request';
  return {
    failure: {
      apiVersion: 'v1',
      kind: 'Status',
      metadata: {},
      status: 'Failure',
      message,
      code: sent.ok ? sent.value.code : 0,
    },
  };
}
