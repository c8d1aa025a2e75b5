// Writes the controller's address into the status of its Ingresses, and an event for each new one.
import type { Now, Task } from '../../../base/sim/sim.ts';
import type { ApiClient } from './api-client.ts';
import { type Address, type IngressObject, type IngressState, keyOf, type ServiceObject } from './objects.ts';
import { isIpv4 } from '../../../base/text/ip.ts';

const COMPONENT = 'nginx-ingress-controller';

export class StatusWriter {
  readonly #api: ApiClient;
  /** --publish-service: the Service whose address clients use. */
  readonly #service: string;
  /** --publish-status-address: these take the place of the Service's address. */
  readonly #fixed: readonly Address[] | undefined;
  readonly #clock: Now;
  /** The Ingresses that have an event, by uid. */
  readonly #known = new Set<string>();

  constructor(api: ApiClient, service: string, clock: Now, fixed: string | undefined) {
    this.#fixed = fixed?.split(',').map((each) => (isIpv4(each) ? { ip: each } : { hostname: each }));
    this.#api = api;
    this.#service = service;
    this.#clock = clock;
  }

  *write({ ingresses, services }: IngressState): Task<void> {
    const addresses = this.#fixed ?? addressesOf(services.get(this.#service));
    for (const ingress of ingresses) {
      yield* this.#announce(ingress);
      yield* writeAddresses(this.#api, ingress, addresses);
    }
  }

  *#announce({ metadata }: IngressObject): Task<void> {
    const { uid = '', name, namespace, resourceVersion = '' } = metadata;
    if (this.#known.has(uid)) return;
    this.#known.add(uid);
    const nowUs = this.#clock.calendar.dateUs(this.#clock.nowUs);
    const time = new Date(nowUs / 1000).toISOString().replace(/\.\d+/, '');
    const involvedObject = {
      kind: 'Ingress',
      apiVersion: 'networking.k8s.io/v1',
      namespace,
      name,
      uid,
      resourceVersion,
    };
    yield* this.#api.ask('POST', `/api/v1/namespaces/${namespace}/events`, {
      metadata: { name: `${name}.${nowUs.toString(16)}`, namespace },
      involvedObject,
      reason: 'Sync',
      message: 'Scheduled for sync',
      source: { component: COMPONENT },
      firstTimestamp: time,
      lastTimestamp: time,
      count: 1,
      type: 'Normal',
    });
  }
}

export function* writeAddresses(api: ApiClient, ingress: IngressObject, addresses: readonly Address[]): Task<void> {
  if (JSON.stringify(ingress.status?.loadBalancer?.ingress ?? []) === JSON.stringify(addresses)) return;
  const { namespace, name } = ingress.metadata;
  const status = { loadBalancer: { ingress: addresses } };
  yield* api.ask('PUT', `/apis/networking.k8s.io/v1/namespaces/${namespace}/ingresses/${name}/status`, {
    ...ingress,
    status,
  });
}

/** The address of the load balancer. Without one, that of the Service in the cluster. */
function addressesOf(service: ServiceObject | undefined): readonly Address[] {
  if (service === undefined) return [];
  if (service.spec.type !== 'LoadBalancer')
    return service.spec.clusterIP === undefined ? [] : [{ ip: service.spec.clusterIP }];
  return balancerAddresses(service);
}

export function balancerAddresses(service: ServiceObject): readonly Address[] {
  return (service.status?.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ({
    ...(ip === undefined ? {} : { ip }),
    ...(hostname === undefined ? {} : { hostname }),
  }));
}

/** For the log: the Services that Ingresses name and that do not exist. */
export function missingServices({ ingresses, services }: IngressState): readonly string[] {
  const named = ingresses.flatMap((ingress) => {
    const paths = (ingress.spec.rules ?? []).flatMap((rule) => rule.http?.paths ?? []);
    return paths.flatMap(({ backend }) =>
      backend.service === undefined ? [] : [`${ingress.metadata.namespace}/${backend.service.name}`],
    );
  });
  return [...new Set(named)].filter((key) => !services.has(key)).sort();
}

export function describeIngresses({ ingresses }: IngressState): string {
  return ingresses.map((ingress) => `${keyOf(ingress)}@${JSON.stringify(ingress.spec)}`).join(' ');
}
