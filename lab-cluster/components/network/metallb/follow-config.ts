// Follows MetalLB's configuration: its ConfigMap, and its custom resources if the cluster has them and the pod may list
// them.
import { type ConfigMap, configMaps } from '../../../api/core/config-map/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { discoverKinds } from '../../client/discover-kinds.ts';
import type { Informer } from '../../client/informer-types.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { type MetalLbConfig, type Parsed, parseConfig } from './config.ts';
import type { MetalLbTools } from './program.ts';
import {
  configOfResources,
  type Listed,
  type Resource,
  RESOURCE_KINDS,
  type ResourceKind,
  type Restrictions,
} from './resources.ts';

export interface ConfigReader {
  readonly namespace: string;
  /** The kinds that the program needs besides IPAddressPool. */
  readonly kinds: readonly ResourceKind[];
  readonly restrictions?: Restrictions;
  /** Gets each valid configuration. An invalid one changes nothing. */
  readonly take: (config: MetalLbConfig, ctx: Context, source: 'configMap' | 'resources') => void;
}

const CONFIG_NAME = 'config';
const RETRY_MS = 2_000;

/** Returns when all informers of the program have their first list. The result lists their present objects. */
export function* followConfig(
  tools: MetalLbTools,
  { namespace, kinds, restrictions, take }: ConfigReader,
): Task<Listed> {
  const { sim, informers } = tools;
  const resources = new Map<ResourceKind, Informer<Resource>>();
  for (const name of ['IPAddressPool', ...kinds] as const) {
    const kind = yield* patiently(tools, (ctx) => listableKind(tools, ctx, name, namespace));
    if (kind !== undefined) resources.set(name, informers.informer(kind, { namespace }));
    else if (resources.size === 0) break;
  }
  const hasMap = resources.size === 0 || (yield* patiently(tools, (ctx) => mayList(tools, ctx, configMaps, namespace)));
  const maps = hasMap
    ? informers.informer(configMaps, { namespace, fieldSelector: `metadata.name=${CONFIG_NAME}` })
    : undefined;
  informers.startAll();
  yield* informers.waitForSync();
  const listed: Listed = (name) => [...(resources.get(name)?.list() ?? [])];
  let last: Parsed<MetalLbConfig> | undefined;
  const read = (ctx: Context): void => {
    const map: ConfigMap | undefined = maps?.get(`${namespace}/${CONFIG_NAME}`);
    if (map === undefined && resources.size === 0) return;
    const usesMap = map !== undefined && (resources.get('IPAddressPool')?.size ?? 0) === 0;
    const parsed = usesMap ? parseConfig(map.data?.['config'] ?? '') : configOfResources(listed, restrictions);
    // Most changes of nodes do not concern the configuration.
    if (!usesMap && deepEqual(parsed, last)) return;
    last = parsed;
    if (parsed.ok) return take(parsed.value, ctx, usesMap ? 'configMap' : 'resources');
    const source = usesMap ? { configmap: `${namespace}/${CONFIG_NAME}` } : {};
    tools.log('error', {
      ...source,
      error: parsed.problem,
      event: 'configStale',
      msg: 'config (re)load failed, config marked stale',
    });
  };
  const handlers = {
    add: (_: unknown, ctx: Context) => read(ctx),
    update: (_: unknown, __: unknown, ctx: Context) => read(ctx),
    delete: (_: unknown, ctx: Context) => read(ctx),
  };
  for (const informer of [maps, ...resources.values()]) informer?.handle(handlers);
  if (last === undefined) read(sim.startedBy);
  return listed;
}

function* patiently<T>({ sim }: MetalLbTools, attempt: (ctx: Context) => Task<Result<T>>): Task<T> {
  for (let ctx = sim.startedBy; ; ctx = { span: ctx.span, background: true }) {
    const result = yield* attempt(ctx);
    if (result.ok) return result.value;
    yield* sleep(sim, RETRY_MS, true);
  }
}

function* listableKind(
  tools: MetalLbTools,
  ctx: Context,
  name: ResourceKind,
  namespace: string,
): Task<Result<Kind<Resource> | undefined>> {
  const served = yield* discoverKinds(tools.client, ctx, RESOURCE_KINDS[name]);
  if (!served.ok) return served;
  const kind = served.value.find((one) => one.kind === name);
  const allowed = kind === undefined ? undefined : yield* mayList(tools, ctx, kind, namespace);
  return allowed?.ok === false ? allowed : { ok: true, value: allowed?.value === true ? kind : undefined };
}

function* mayList({ client }: MetalLbTools, ctx: Context, kind: Kind, namespace: string): Task<Result<boolean>> {
  const listed = yield* client.list(ctx, kind, { namespace, resourceVersion: '0' });
  return listed.ok || listed.status.code === 403 ? { ok: true, value: listed.ok } : listed;
}
