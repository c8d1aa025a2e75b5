// Compares a plan with the cluster, and returns the writes that are missing.
import { deployments } from '../../../api/apps/deployment/kind.ts';
import { services } from '../../../api/core/service/kind.ts';
import { type Gateway, PROXY_OF } from '../../../api/gateway/types.ts';
import type { Kind } from '../../../api/kind.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { type Condition, type KubeObject, keyOf } from '../../../api/shared/object/object.ts';
import type { Client } from '../../client/client.ts';
import { done, type Outcome, retry } from '../../client/reconcile-loop.ts';
import { nameOf } from '../../client/rest-client.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { gatewayClasses, gateways, httpRoutes, type Known } from './kinds.ts';
import type { Plan } from './plan.ts';
import type { Product } from './products.ts';
import { CONTROLLER, hasFields, type Wanted } from './proxy-objects.ts';
import { type GatewayWrite, gatewayWords, gatewayWritten } from './decisions.ts';

/** By the object that the step changes, as the trace names it. */
export type Steps = Map<string, (ctx: Context) => Task<Outcome>>;

export interface Writer {
  readonly client: Client;
  readonly known: Known;
  readonly product: Product;
  readonly log: (level: 'INFO' | 'ERROR', message: string) => void;
}

type WithStatus = KubeObject & { readonly status?: unknown };

export function missingSteps(writer: Writer, plan: Plan): Steps {
  const { known } = writer;
  const steps: Steps = new Map();
  const wantStatus = (
    kind: Kind,
    next: WithStatus,
    present: WithStatus | undefined,
    conditions: readonly Condition[] = [],
  ): void => {
    if (deepEqual(present?.status, next.status)) return;
    const { namespace, name } = next.metadata;
    const report: GatewayWrite = { type: 'status', kind: kind.kind, key: keyOf(next), conditions };
    steps.set(nameOf(kind, namespace, name), (ctx) =>
      finish(writer, writer.client.updateStatus(ctx, kind, next), report),
    );
  };
  for (const each of plan.classes)
    wantStatus(gatewayClasses, each, known.classes.get(keyOf(each)), each.status?.conditions);
  for (const each of plan.gateways)
    wantStatus(gateways, each, known.gateways.get(keyOf(each)), each.status?.conditions);
  for (const each of plan.routes) {
    const own = (each.status?.parents ?? []).filter(
      ({ controllerName }) => controllerName === writer.product.controllerName,
    );
    wantStatus(
      httpRoutes,
      each,
      known.routes.get(keyOf(each)),
      own.flatMap(({ conditions }) => conditions),
    );
  }
  if (known.deployments === undefined) return steps;
  wantObjects(
    writer,
    steps,
    deployments,
    known.deployments,
    plan.proxies.map(({ gateway, deployment }) => [gateway, deployment]),
  );
  wantObjects(
    writer,
    steps,
    services,
    known.services,
    plan.proxies.map(({ gateway, service }) => [gateway, service]),
  );
  return steps;
}

/** Creates, corrects and deletes the Deployments or Services of proxies. */
function wantObjects(
  writer: Writer,
  steps: Steps,
  kind: Kind,
  objects: { get(key: string): KubeObject | undefined; list(): Iterable<KubeObject> },
  wanted: readonly (readonly [Gateway, Wanted])[],
): void {
  const { client, product } = writer;
  const keys = new Set(wanted.map(([, object]) => keyOf(object)));
  for (const { metadata } of objects.list()) {
    const { namespace, name, uid, annotations, deletionTimestamp } = metadata;
    if (
      annotations?.[CONTROLLER] !== product.controllerName ||
      deletionTimestamp !== undefined ||
      keys.has(keyOf({ metadata }))
    )
      continue;
    const report: GatewayWrite = {
      type: 'deleted',
      kind: kind.kind,
      key: keyOf({ metadata }),
      gateway: annotations[PROXY_OF] ?? '',
    };
    const options = { preconditions: { uid }, propagationPolicy: 'Background' } as const;
    steps.set(nameOf(kind, namespace, name), (ctx) =>
      finish(writer, client.delete(ctx, kind, namespace, name, options), report),
    );
  }
  for (const [gateway, object] of wanted) {
    const { namespace, name } = object.metadata;
    const present = objects.get(keyOf(object));
    if (
      present !== undefined &&
      (present.metadata.annotations?.[PROXY_OF] !== keyOf(gateway) || hasFields(present, object))
    )
      continue;
    const report: GatewayWrite = {
      type: present ? 'changed' : 'created',
      kind: kind.kind,
      key: keyOf(object),
      gateway: keyOf(gateway),
    };
    steps.set(nameOf(kind, namespace, name), (ctx) =>
      finish(writer, write(writer, ctx, kind, object, present), report),
    );
  }
}

function write(
  { client, product }: Writer,
  ctx: Context,
  kind: Kind,
  wanted: Wanted,
  present?: KubeObject,
): Task<Result<KubeObject>> {
  const { metadata, spec } = wanted;
  if (present === undefined)
    return client.create(ctx, kind, { apiVersion: kind.apiVersion, kind: kind.kind, ...wanted });
  if (product.proxies.are === 'created' && product.proxies.changesBy === 'patch')
    return client.patch(ctx, kind, metadata.namespace, metadata.name, wanted, 'merge');
  const { labels, annotations } = present.metadata;
  const marks = { labels: { ...labels, ...metadata.labels }, annotations: { ...annotations, ...metadata.annotations } };
  const next = {
    ...present,
    metadata: { ...present.metadata, ...metadata, ...marks },
    spec: { ...(present as { readonly spec?: object }).spec, ...spec },
  };
  return client.update(ctx, kind, next);
}

function* finish({ log }: Writer, request: Task<Result<KubeObject>>, report: GatewayWrite): Task<Outcome> {
  const result = yield* request;
  if (result.ok) {
    log('INFO', gatewayWords(report).did);
    return done(gatewayWritten({ write: report, result: 'stored' }));
  }
  // The informer reports the change that caused the conflict, and that starts another pass.
  if (result.status.reason === 'Conflict') return done(gatewayWritten({ write: report, result: 'conflict' }));
  log('ERROR', result.status.message ?? `code ${result.status.code}`);
  return retry(result.status, gatewayWritten({ write: report, result: 'refused' }));
}
