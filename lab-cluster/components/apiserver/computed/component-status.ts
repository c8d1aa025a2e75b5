// componentstatuses: each request asks etcd, the scheduler and the controller manager whether they are healthy.
// Models pkg/registry/core/componentstatus.
import { notFoundStatus } from '../../../api/shared/errors/status-errors.ts';
import { type ComponentStatus, componentStatuses } from '../../../api/core/component-status/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { healthAddress, HEALTH_PORTS } from '../../../api/core/component-status/health-port.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { createMatcher } from '../storage/matcher.ts';
import { parseListQuery } from '../rest/options.ts';
import type { ResourceCall } from '../call.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import { negotiate, representList, representObject } from '../rest/tables.ts';
import { defineComputed } from './computed.ts';
import { objectsListed, serveEnd } from '../decisions.ts';

const ETCD_PORT = 2379;
const COMPONENTS = [
  ['scheduler', 'kube-scheduler'],
  ['controller-manager', 'kube-controller-manager'],
] as const;

export const componentStatus = defineComputed({ kind: componentStatuses, operations: { get, list } });

function* get(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, name = '' } = call.route;
  const form = negotiate(call.request, { kind, shape: 'object' });
  if (!form.ok) return refusal(call, form.status);
  const found = (yield* allOf(server, call.ctx)).find(({ metadata }) => metadata.name === name);
  if (found === undefined) return refusal(call, notFoundStatus(kind, name));
  const body = representObject(kind, found, form.value, server.sim.clock, server.release);
  return { response: { code: 200, body }, end: { code: 200, detail: call.detail } };
}

function* list(call: ResourceCall, server: Server): Task<Answer> {
  const { kind } = call.route;
  const form = negotiate(call.request, { kind, shape: 'list' });
  if (!form.ok) return refusal(call, form.status);
  const query = parseListQuery(kind, call.request.query, false);
  if (!query.ok) return refusal(call, query.status);
  const matches = createMatcher(kind, { namespace: undefined, labels: query.value.labels, fields: query.value.fields });
  const items = (yield* allOf(server, call.ctx)).filter((object) => matches(object));
  const plain = { kind: `${kind.kind}List`, apiVersion: kind.apiVersion, metadata: { resourceVersion: '' }, items };
  const body = representList(kind, plain, form.value, server.sim.clock, server.release);
  return {
    response: { code: 200, body },
    end: serveEnd(
      call,
      objectsListed({ count: items.length, plural: kind.plural, areDeleted: false, selector: undefined }),
      200,
    ),
  };
}

function* allOf({ sim, cache, etcd }: Server, ctx: Context): Task<readonly KubeObject[]> {
  const found: KubeObject[] = [];
  for (const [name, component] of COMPONENTS) {
    const answer = yield* sim.net.call(healthAddress(component, sim.name), { method: 'GET', path: '/healthz' }, ctx);
    found.push(statusOf(name, HEALTH_PORTS[component], answer.ok));
  }
  for (const [index, address] of etcd.addresses.toSorted().entries())
    found.push(
      statusOf(`etcd-${index}`, ETCD_PORT, etcd.isReplicated ? yield* etcd.isHealthy(ctx, address) : cache.connected),
    );
  return found;
}

function statusOf(name: string, port: number, isHealthy: boolean): KubeObject {
  const refused = `Get "https://127.0.0.1:${port}/healthz": dial tcp 127.0.0.1:${port}: connect: connection refused`;
  const healthy = {
    type: 'Healthy',
    status: isHealthy ? 'True' : 'False',
    message: isHealthy ? 'ok' : refused,
  } as const;
  const status = { apiVersion: 'v1', kind: 'ComponentStatus', metadata: { name }, conditions: [healthy] } as const;
  return status as unknown as ComponentStatus;
}
