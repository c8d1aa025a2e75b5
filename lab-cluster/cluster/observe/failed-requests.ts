// Finds the failed requests to and from each object that are still current at an instant. It reads the log once for all
// objects.
import type { Pod } from '../../api/core/pod/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import { type KubeObject, keyOf } from '../../api/shared/object/object.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import { slot } from '../../base/sim/machine.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { currentFailures, hasFailed, senderOf } from '../../components/network/current-failures.ts';
import type { LoggedRequest, RequestLog } from '../../components/network/request-log.ts';
import { lacksEndpoints } from '../../components/network/walk-words.ts';
import type { FailedRequest } from '../../explain/judge/question.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { openPortsOf } from './observe-containers.ts';
import type { StoreObserver } from './observe-store.ts';
import { RequestEnds, ROUTE_PLURALS } from './requests/request-ends.ts';

interface Parts {
  readonly kernel: Kernel;
  readonly store: StoreObserver;
  readonly requests: RequestLog;
}

/** Simplified: a failure is forgotten after this many later requests in the cluster. */
export const LOOK_BACK_REQUESTS = 10_000;
/** kube-proxy writes its rules at most once a second. */
const PROXY_LAG_US = 2_000_000;
const DNS_SERVICE = 'kube-system/kube-dns';

const kept = new WeakMap<Kernel, { readonly instant: string; readonly index: FailedRequests }>();

/** A screen asks about many objects at one instant, so they share one index. */
export function failedRequestsAt(parts: Parts, timeUs: Micros | undefined): FailedRequests {
  const { kernel, store, requests } = parts;
  const instant = `${kernel.eventCount} ${store.revision} ${requests.count} ${timeUs}`;
  const known = kept.get(kernel);
  const index = known?.instant === instant ? known.index : new FailedRequests(parts, timeUs);
  kept.set(kernel, { instant, index });
  return index;
}

class FailedRequests {
  readonly #parts: Parts;
  readonly #timeUs: Micros | undefined;
  readonly #ends: RequestEnds;
  /** By `Kind/namespace/name`. */
  readonly #byObject: ReadonlyMap<string, readonly FailedRequest[]>;
  readonly #current = new Map<string, readonly FailedRequest[]>();
  readonly #lists = new Map<string, readonly KubeObject[]>();
  #slices: ReadonlyMap<string, readonly EndpointSlice[]> | undefined;

  constructor(parts: Parts, timeUs: Micros | undefined) {
    const { kernel, store, requests } = parts;
    this.#parts = parts;
    this.#timeUs = timeUs;
    this.#ends = new RequestEnds(store, timeUs);
    const failures = currentFailures(requests.endedBy(timeUs ?? kernel.nowUs, LOOK_BACK_REQUESTS));
    const dated = failures.map((failure) => ({
      ...failure,
      dateMs: kernel.calendar.dateUs(failure.request.startUs) / 1000,
    }));
    this.#byObject = grouped(dated, ({ request }) => this.#objectsAtEnds(request));
  }

  /** Newest first. */
  of(object: KubeObject): readonly FailedRequest[] {
    const key = `${object.kind}/${keyOf(object)}`;
    const failures = this.#byObject.get(key);
    if (failures === undefined) return [];
    const isCurrent = ({ request }: FailedRequest): boolean =>
      !this.#hasSenderChanged(request, object) && !this.#isOutdated(request);
    return slot(this.#current, `${key} ${object.metadata.uid}`, () => failures.filter(isCurrent));
  }

  /** A proxy only passes a request on, so its route and its backend stand in its place. */
  #objectsAtEnds(request: LoggedRequest): readonly string[] {
    const { choice, calls, pod, via } = request;
    const sender = `Pod/${senderOf(request)}`;
    if (via !== undefined) return [sender];
    if (choice === undefined) return [...new Set([sender, `Pod/${pod}`, `Service/${this.#ends.serviceOf(request)}`])];
    const route = `${choice.route?.kind}/${choice.route?.key}`;
    return calls === undefined ? [sender, route] : [sender, route, `Service/${this.#ends.backendOf(request)}`];
  }

  /** Whether something on the request's way has changed since, so that the next request may fare differently. */
  #isOutdated(request: LoggedRequest): boolean {
    const { loss, choice, startUs, pod, calls = [] } = request;
    const route = choice?.route;
    const services = [this.#ends.serviceOf(request), this.#ends.backendOf(request), loss?.query && DNS_SERVICE];
    const sinceUs = loss !== undefined && lacksEndpoints(loss) ? Math.max(0, startUs - PROXY_LAG_US) : startUs;
    return (
      (pod !== '' && this.#hasPodChanged(pod, startUs)) ||
      services.some(
        (key) =>
          key !== undefined && (this.#hasChanged(`services/${key}`, startUs) || this.#hasNewEndpoints(key, sinceUs)),
      ) ||
      (route !== undefined && this.#hasChanged(`${ROUTE_PLURALS[route.kind]}/${route.key}`, startUs)) ||
      this.#havePoliciesChanged(request) ||
      this.#hasPortOpened(request) ||
      calls.some((call) => hasFailed(call) && (this.#hasSenderChanged(call) || this.#isOutdated(call)))
    );
  }

  /**
   * A deleted sender still counts if it ran a user's test, or if the question is about that pod, as for a failed Job.
   */
  #hasSenderChanged(request: LoggedRequest, asked?: KubeObject): boolean {
    const sender = senderOf(request);
    if (sender === undefined) return false;
    if (this.#ends.exists(`pods/${sender}`)) return this.#hasPodChanged(sender, request.startUs);
    const former = this.#parts.store.objectAt(`pods/${sender}`, request.startUs);
    return former === undefined || (request.origin !== 'user' && former.metadata.uid !== asked?.metadata.uid);
  }

  #hasChanged(key: string, sinceUs: Micros): boolean {
    const { store } = this.#parts;
    return (
      store.objectAt(key, this.#timeUs)?.metadata.resourceVersion !==
      store.objectAt(key, sinceUs)?.metadata.resourceVersion
    );
  }

  /** The status of a pod changes with each restart, so only its identity and its labels count. */
  #hasPodChanged(key: string, sinceUs: Micros): boolean {
    const [then, now] = [sinceUs, this.#timeUs].map(
      (timeUs) => this.#parts.store.objectAt(`pods/${key}`, timeUs)?.metadata,
    );
    return now === undefined || now.uid !== then?.uid || !deepEqual(now.labels, then.labels);
  }

  #hasNewEndpoints(service: string, sinceUs: Micros): boolean {
    this.#slices ??= grouped(this.#list('endpointslices') as readonly EndpointSlice[], ({ metadata }) => [
      `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`,
    ]);
    const serving = this.#slices
      .get(service)
      ?.filter(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready !== false));
    return this.#hasNewer(serving ?? [], sinceUs);
  }

  /**
   * A new policy beside the dropping ones may admit the connection, and so may a new label of a namespace at either
   * end.
   */
  #havePoliciesChanged(request: LoggedRequest): boolean {
    const { loss, pod, startUs } = request;
    if (loss?.type !== 'policy') return false;
    const [own, ...ends] = [loss.pod, pod, senderOf(request)].map((key) => key?.split('/')[0]);
    const policies = this.#list('networkpolicies').filter(({ metadata }) => metadata.namespace === own);
    const namespaces = this.#list('namespaces').filter(({ metadata }) => ends.includes(metadata.name));
    return (
      loss.policies.some((key) => !this.#ends.exists(`networkpolicies/${key}`)) ||
      this.#hasNewer([...policies, ...namespaces], startUs)
    );
  }

  #hasPortOpened({ loss }: LoggedRequest): boolean {
    if ((loss?.type !== 'podClosed' && loss?.type !== 'loopback') || this.#timeUs !== undefined) return false;
    const pod = this.#parts.store.objectAt(`pods/${loss.pod}`) as Pod | undefined;
    return pod !== undefined && openPortsOf(this.#parts.kernel, pod)?.open.includes(loss.port) === true;
  }

  #hasNewer(objects: readonly KubeObject[], sinceUs: Micros): boolean {
    const revision = this.#parts.store.revisionAt(sinceUs);
    return objects.some(({ metadata }) => Number(metadata.resourceVersion) > revision);
  }

  #list(plural: string): readonly KubeObject[] {
    return slot(this.#lists, plural, () => this.#parts.store.listAt(plural, this.#timeUs));
  }
}
