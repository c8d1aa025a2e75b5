// Sends a request from the API server to a URL, or to a server behind a Service. Webhooks and aggregated servers are
// called this way.
// Models apiserver/pkg/util/webhook/client.go, and ResolveEndpoint of apiserver/pkg/util/proxy.
// Simplified: the API server always picks an endpoint itself, as with --enable-aggregator-routing. It never uses the
// cluster IP.
import { services } from '../../../api/core/service/kind.ts';
import { endpointSlices } from '../../../api/discovery/endpoint-slice/kind.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import { type DialAnswer, type DialRequest, isComputer } from './dial.ts';

export interface ServiceTarget {
  readonly namespace: string;
  readonly name: string;
  readonly port: number;
}

export interface OutRequest extends Omit<DialRequest, 'host' | 'port' | 'serverName'> {
  /** A Service, or the host of a URL with or without its port: `localhost:8443`. */
  readonly to: ServiceTarget | string;
}

/** Where a request went. `service`: nowhere, because the Service has no server. */
export type OutPlace =
  | { readonly type: 'computer' | 'address'; readonly host: string; readonly port: number }
  /** `pod` is `namespace/name`. */
  | { readonly type: 'pod'; readonly host: string; readonly port: number; readonly pod: string }
  | { readonly type: 'service' };

export type OutAnswer = DialAnswer & { readonly place: OutPlace };

const HTTPS_PORT = 443;
const LAST_PORT = 65_535;

/** The headers of `request` have no `Host`. */
export function* callOut(server: Server, { to, ...request }: OutRequest, ctx: Context): Task<OutAnswer> {
  const place = typeof to === 'string' ? placeOfHost(to) : placeOfService(server, to);
  if (typeof place === 'string') return { ok: false, problem: place, tookMs: 0, place: { type: 'service' } };
  const { host, port } = place;
  if (port > LAST_PORT) return { ok: false, problem: `dial tcp: address ${port}: invalid port`, tookMs: 0, place };
  const serverName = typeof to === 'string' ? host : `${to.name}.${to.namespace}.svc`;
  const headers = [['Host', hostOf(to)] as const, ...request.headers];
  return { ...(yield* server.dial({ ...request, headers, host, port, serverName }, ctx)), place };
}

/** As in the URL of the request: `hook.default.svc:443`. */
export function hostOf(to: OutRequest['to']): string {
  return typeof to === 'string' ? to : `${to.name}.${to.namespace}.svc:${to.port}`;
}

type Found = Exclude<OutPlace, { type: 'service' }>;

export function placeOfHost(text: string): Found {
  const [, host = '', port = ''] = /^(.*?)(?::(\d*))?$/s.exec(text) ?? [];
  return placeAt(host.replace(/^\[(.*)\]$/, '$1'), port === '' ? HTTPS_PORT : Number(port));
}

function placeAt(host: string, port: number): Found {
  return { type: isComputer(host) ? 'computer' : 'address', host, port };
}

/** Returns Go's error if the Service has no ready endpoint. */
export function placeOfService({ cache, sim }: Server, { namespace, name, port }: ServiceTarget): Found | string {
  const service = cache.get(services, registryKey(services, namespace, name));
  if (service === undefined) return `service ${goQuote(name)} not found`;
  const { type, externalName = '', ports = [] } = service.spec;
  if (type === 'ExternalName') return placeAt(externalName, port);
  const declared = ports.find((each) => each.port === port);
  if (declared === undefined) return `no service port ${port} found for service ${goQuote(name)}`;
  const slices = cache
    .of(endpointSlices)
    .list(namespace, ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name);
  const places = slices.flatMap(({ ports: slicePorts, endpoints }) => {
    const target = slicePorts?.find((each) => (each.name ?? '') === (declared.name ?? ''))?.port;
    return (endpoints ?? []).flatMap(({ addresses: [host], conditions, targetRef }): Found[] => {
      if (typeof target !== 'number' || host === undefined || conditions?.ready === false) return [];
      if (targetRef?.kind !== 'Pod') return [placeAt(host, target)];
      return [{ type: 'pod', host, port: target, pod: `${targetRef.namespace ?? namespace}/${targetRef.name ?? ''}` }];
    });
  });
  return (
    places[places.length < 2 ? 0 : sim.rng.below(places.length)] ??
    `no endpoints available for service ${goQuote(name)}`
  );
}
