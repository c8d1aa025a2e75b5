// Finds the objects at the ends of logged requests, at one instant: the Service that was called, and the owners of a
// pod.
import type { Service } from '../../../api/core/service/types.ts';
import { GATEWAY_GROUP, type HttpRoute } from '../../../api/gateway/types.ts';
import { findKind } from '../../../api/registry.ts';
import { controllerOf, keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { POD_PATHS } from '../../../manifests/application/workload.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import type { StoreObserver } from '../observe-store.ts';

export const ROUTE_PLURALS = { Ingress: 'ingresses', HTTPRoute: `httproutes.${GATEWAY_GROUP}` } as const;

const MAX_OWNERS = 4;
/** Up to three labels, with or without the domain of Services. */
const SERVICE_HOST = /^([a-z0-9-]+(?:\.[a-z0-9-]+){0,2}?)(\.svc(?:\.cluster\.local)?)?\.?$/;

export class RequestEnds {
  readonly #store: StoreObserver;
  readonly #timeUs: Micros | undefined;
  /** Services by their addresses, and by `:port` for node ports. */
  #services: ReadonlyMap<string, string> | undefined;

  constructor(store: StoreObserver, timeUs: Micros | undefined) {
    this.#store = store;
    this.#timeUs = timeUs;
  }

  /** `namespace/name`. The Service need not exist. Undefined if the request was for none. */
  serviceOf(request: LoggedRequest): string | undefined {
    const { service, address, port, endpoint, pod } = request;
    if (service !== '') return service;
    const services = (this.#services ??= this.#listServices());
    const isDirect = pod !== '' && endpoint === `${address}:${port}`;
    return services.get(address) ?? (isDirect ? undefined : services.get(`:${port}`)) ?? this.#namedService(request);
  }

  /** `namespace/name` of the Service that a proxy chose. The route is read as it was then. */
  backendOf({ choice: { route, backend } = {}, startUs }: LoggedRequest): string | undefined {
    if (typeof backend !== 'object') return backend;
    const key = `${ROUTE_PLURALS.HTTPRoute}/${route?.key}`;
    const found = (this.#store.objectAt(key, startUs) ?? this.#store.objectAt(key, this.#timeUs)) as
      | HttpRoute
      | undefined;
    const reference = found?.spec.rules?.[backend.rule]?.backendRefs?.[backend.index];
    return reference && `${reference.namespace ?? found?.metadata.namespace}/${reference.name}`;
  }

  exists(key: string): boolean {
    return this.#store.objectAt(key, this.#timeUs) !== undefined;
  }

  /** The pod and its controllers, the pod first. A pod that is gone is read as it was at `seenUs`. */
  ownersOf(pod: string, seenUs?: Micros): readonly KubeObject[] {
    const read = (key: string): KubeObject | undefined =>
      this.#store.objectAt(key, this.#timeUs) ?? (seenUs === undefined ? undefined : this.#store.objectAt(key, seenUs));
    const owners: KubeObject[] = [];
    for (let next = read(`pods/${pod}`); next !== undefined && owners.length <= MAX_OWNERS;) {
      owners.push(next);
      const { kind = '', name } = controllerOf(next) ?? {};
      next = POD_PATHS.has(kind) ? read(`${findKind(kind)?.plural}/${next.metadata.namespace}/${name}`) : undefined;
    }
    return owners;
  }

  #listServices(): ReadonlyMap<string, string> {
    const services = new Map<string, string>();
    for (const service of this.#store.listAt<Service>('services', this.#timeUs)) {
      const { clusterIP, externalIPs = [], ports = [] } = service.spec;
      const balancers = (service.status?.loadBalancer?.ingress ?? []).map(({ ip }) => ip);
      const nodePorts = ports.map(({ nodePort }) => nodePort && `:${nodePort}`);
      for (const way of [clusterIP, ...externalIPs, ...balancers, ...nodePorts])
        if (way) services.set(way, keyOf(service));
    }
    return services;
  }

  #namedService({ host, address, from }: LoggedRequest): string | undefined {
    const [, front, domain] = SERVICE_HOST.exec(host) ?? [];
    if (front === undefined || from.kind === 'internet' || (domain === undefined && address !== '')) return undefined;
    const [own] = from.pod?.split('/') ?? [];
    const [last, before] = front.split('.').toReversed();
    if (before === undefined) return domain === undefined ? `${own}/${last}` : undefined;
    if (domain !== undefined || this.exists(`namespaces/${last}`)) return `${last}/${before}`;
    // `db-0.db` names a pod behind a headless Service.
    return this.exists(`services/${own}/${last}`) ? `${own}/${last}` : undefined;
  }
}
