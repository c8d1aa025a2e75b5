// Traefik's provider kubernetesIngress: reads the Ingresses of its class and their backends, and writes its address
// into their status.
// Simplified: like our ingress-nginx, it asks every 10 s and before it answers, instead of watching.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../bytes.ts';
import type { Process } from '../../program.ts';
import type { Certificate } from '../../sockets/certificate.ts';
import type { IngressRecord } from '../../unsimulated.ts';
import { ApiClient } from '../ingress/api-client.ts';
import { backendsOf, list, SERVICE_LABEL } from '../ingress/backends.ts';
import {
  type Backends,
  type IngressClassObject,
  type IngressObject,
  keyOf,
  type SecretObject,
  type ServiceObject,
  type SliceObject,
} from '../ingress/objects.ts';
import { writeAddresses } from '../ingress/status.ts';
import { logError, skipMessage } from './log.ts';
import { publishedAddresses } from './published.ts';
import { type Router, routersOf } from './routers.ts';
import { ignoredByTraefik } from './rules/annotations.ts';
import { isOfOwnClass } from './rules/classes.ts';
import type { IngressOptions } from './rules/options.ts';

const POLL_MS = 10_000;
/** An answer uses a state that is at most this old. */
const FRESH_US = 1_000_000;
const NETWORKING = '/apis/networking.k8s.io/v1';
const CORE = '/api/v1';
const DISCOVERY = '/apis/discovery.k8s.io/v1';

interface EndpointsObject extends Pick<SliceObject, 'metadata'> {
  readonly subsets?: readonly (Pick<SliceObject, 'ports'> & {
    readonly addresses?: readonly { readonly ip: string }[];
  })[];
}

export class IngressProvider {
  routers: readonly Router[] = [];
  #ingresses: readonly IngressObject[] = [];
  #backends: Backends = backendsOf([], [], []);
  readonly #api: ApiClient;
  readonly #options: IngressOptions;
  /** Before 3.1, Traefik read Endpoints in place of EndpointSlices, and no nodes. */
  readonly #isOld: boolean;
  #isSynced = false;
  #readAtUs = -FRESH_US;
  #logged: ReadonlySet<string> = new Set();

  constructor(process: Process, options: IngressOptions) {
    this.#api = new ApiClient(process, 'traefik');
    this.#options = options;
    this.#isOld = /^(?:[12]\.|3\.0(?:\.|$))/.test(process.environment.get('CONTROLLER_RELEASE') ?? '');
  }

  /**
   * Each serves the hosts that it names, whichever Ingress has brought it. Traefik reads no entry of `tls` after a
   * faulty one.
   */
  get certificates(): readonly Certificate[] {
    return this.#ingresses.flatMap((ingress) => {
      const own = secretsOf(ingress).map((key) => this.#backends.certificates.get(key));
      return own.slice(0, [...own, undefined].indexOf(undefined)).flatMap((each) => each ?? []);
    });
  }

  *keepStatus(process: Process): Task<number> {
    for (;;) {
      yield* this.#publish();
      yield* this.refresh(process);
      yield* process.sleep(POLL_MS);
    }
  }

  *#publish(): Task<void> {
    const { published } = this.#options;
    if (published === undefined || this.#ingresses.length === 0) return;
    const addresses = yield* publishedAddresses(this.#api, published, this.#backends);
    if (addresses !== undefined)
      for (const ingress of this.#ingresses) yield* writeAddresses(this.#api, ingress, addresses);
  }

  /** Keeps the old state while the API server does not answer. */
  *refresh(process: Process): Task<void> {
    const { clock } = process.system;
    if (clock.nowUs - this.#readAtUs < FRESH_US) return;
    const denials = this.#isSynced ? [] : yield* this.#denials();
    if (denials.length > 0) return yield* this.#log(process, denials);
    this.#isSynced = true;
    const ingresses = yield* this.#ownIngresses();
    if (ingresses === undefined) return;
    this.#backends = ingresses.length === 0 ? backendsOf([], [], []) : yield* this.#readBackends(ingresses);
    const known = new Set(this.#ingresses.map(({ metadata }) => metadata.uid));
    this.#ingresses = ingresses;
    this.routers = routersOf(ingresses, this.#backends, this.#options);
    this.#readAtUs = clock.nowUs;
    const read = Object.fromEntries(ingresses.map((ingress) => [keyOf(ingress), recordOf(ingress)]));
    process.record({ type: 'ingresses', read });
    if (ingresses.some(({ metadata }) => !known.has(metadata.uid))) yield* this.#publish();
    const absent = ingresses.flatMap(secretsOf).filter((key) => !this.#backends.secrets.has(key));
    const ofTls = absent.map((key) => `Error configuring TLS error="secret ${key} does not exist"`);
    yield* this.#log(process, [...this.routers.flatMap((router) => skipMessage(router) ?? []), ...ofTls]);
  }

  /** Traefik routes nothing until it may list every kind that it watches. */
  *#denials(): Task<readonly string[]> {
    const { readsClasses, readsClusterObjects } = this.#options;
    const paths = [
      ...this.#pathsOf(NETWORKING, 'ingresses'),
      ...this.#pathsOf(CORE, 'services'),
      ...this.#pathsOf(CORE, 'secrets'),
      ...(this.#isOld ? this.#pathsOf(CORE, 'endpoints') : this.#pathsOf(DISCOVERY, 'endpointslices')),
      ...(readsClasses ? [`${NETWORKING}/ingressclasses`] : []),
      ...(readsClusterObjects && !this.#isOld ? [`${CORE}/nodes`] : []),
    ];
    const denials: string[] = [];
    for (const path of paths) {
      const { status, body } = yield* this.#api.ask('GET', `${path}?limit=1`);
      const { message = 'the API server does not answer' } = (body ?? {}) as { readonly message?: string };
      if (status !== 200) denials.push(`Failed to watch error=${JSON.stringify(toBytes(message))}`);
    }
    return denials;
  }

  *#ownIngresses(): Task<readonly IngressObject[] | undefined> {
    const { labelSelector, readsClasses } = this.#options;
    const query = labelSelector === '' ? '' : `?labelSelector=${encodeURIComponent(labelSelector)}`;
    const all = yield* this.#list<IngressObject>(NETWORKING, `ingresses${query}`);
    if (all === undefined || all.length === 0) return all;
    const classes =
      (readsClasses ? yield* list<IngressClassObject>(this.#api, `${NETWORKING}/ingressclasses`) : undefined) ?? [];
    return all.filter((ingress) => isOfOwnClass(ingress, classes, this.#options));
  }

  *#readBackends(ingresses: readonly IngressObject[]): Task<Backends> {
    const services = (yield* this.#list<ServiceObject>(CORE, 'services')) ?? [];
    const slices = this.#isOld
      ? (yield* this.#list<EndpointsObject>(CORE, 'endpoints'))?.flatMap(asSlices)
      : yield* this.#list<SliceObject>(DISCOVERY, 'endpointslices');
    const named = new Set(ingresses.flatMap(secretsOf));
    const secrets = named.size === 0 ? [] : ((yield* this.#list<SecretObject>(CORE, 'secrets')) ?? []);
    const used = secrets.filter((secret) => named.has(keyOf(secret)));
    return backendsOf(services, slices ?? [], used);
  }

  *#list<T>(group: string, plural: string): Task<readonly T[] | undefined> {
    const items: T[] = [];
    for (const path of this.#pathsOf(group, plural)) {
      const some = yield* list<T>(this.#api, path);
      if (some === undefined) return undefined;
      items.push(...some);
    }
    return items;
  }

  #pathsOf(group: string, plural: string): readonly string[] {
    const { namespaces } = this.#options;
    return namespaces.length === 0
      ? [`${group}/${plural}`]
      : namespaces.map((name) => `${group}/namespaces/${name}/${plural}`);
  }

  /** Prints each error once, until it has gone. */
  *#log(process: Process, errors: readonly string[]): Task<void> {
    const before = this.#logged;
    this.#logged = new Set(errors);
    for (const error of this.#logged) if (!before.has(error)) yield* logError(process, error);
  }
}

function recordOf({ metadata }: IngressObject): IngressRecord {
  return { version: metadata.resourceVersion, others: [], ignored: ignoredByTraefik(metadata.annotations) };
}

function secretsOf({ metadata, spec }: IngressObject): readonly string[] {
  return (spec.tls ?? []).flatMap(({ secretName }) => (secretName ? `${metadata.namespace}/${secretName}` : []));
}

function asSlices({ metadata, subsets = [] }: EndpointsObject): readonly SliceObject[] {
  return subsets.map(({ ports = [], addresses = [] }) => ({
    metadata: { ...metadata, labels: { [SERVICE_LABEL]: metadata.name } },
    ports,
    endpoints: addresses.map(({ ip }) => ({ addresses: [ip] })),
  }));
}
