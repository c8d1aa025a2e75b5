// Follows each failed request through the proxies to where it ended, and reads from the store what was there at that
// instant.
import type { Endpoints } from '../../../api/core/endpoints/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { RequestEnds } from '../../../cluster/observe/requests/request-ends.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import { SYNC_MS } from '../variations.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import type { Loss } from './symptom.ts';
import { INVENTED } from '../../../api/shared/object/stand-in.ts';

/** A pod can end so long before the Endpoints say so. */
const WRITE_US = 500_000;

export class LossReader {
  readonly #run: RehearsalRun;
  /** The pods that have had each address. */
  readonly #pods = new Map<string, Map<string | undefined, Pod>>();
  /** When the deletion of each pod began, by its uid. */
  readonly #deletedUs = new Map<string | undefined, Micros>();
  /** The application's objects, also those that a scenario deletes. */
  readonly #objects: ReadonlyMap<string, KubeObject>;
  readonly #sinceUs: Micros;
  #count: number;
  #revision: number;

  constructor(run: RehearsalRun) {
    this.#run = run;
    this.#sinceUs = run.cluster.nowUs;
    this.#count = run.cluster.parts.packets.requests.count;
    this.#revision = run.store.revision;
    this.#objects = new Map(run.objects.map((object) => [run.keyOf(object), object]));
    for (const pod of run.store.listAt<Pod>('pods')) this.#note(pod);
  }

  /** Reports the failed requests that began before the instant. */
  readUntil(untilUs: Micros): void {
    const { store, cluster, report } = this.#run;
    for (const { plural, next } of store.changesSince(this.#revision))
      if (plural === 'pods' && next !== undefined) this.#note(next as Pod);
    this.#revision = store.revision;
    const ends = new RequestEnds(store, undefined);
    for (const request of cluster.parts.packets.requests.after(this.#count)) {
      if (request.startUs > untilUs) break;
      this.#count++;
      const loss = request.service !== '' && hasFailed(request) ? this.#lossOf(request, ends) : undefined;
      if (loss !== undefined) report(loss);
    }
  }

  /**
   * Reports that the Service has lost its last ready pod, whether or not a request has failed. kube-proxy then uses the
   * ending pods. They stop after a fixed time, and no manifest limits how long their replacements take.
   */
  reportRace(service: Service): void {
    const run = this.#run;
    const versions = run.store.versionsOf(`endpoints/${keyOf(service)}`);
    const { timeUs: atUs } =
      versions.find(({ timeUs, value }) => timeUs > this.#sinceUs && readyIn(value).length === 0) ?? {};
    if (atUs === undefined) return;
    const owner = [...this.#pastOf(service, atUs).owners].at(-1) ?? '';
    const object = run.store.objectAt(owner);
    if (object === undefined || run.failed.has(owner)) return;
    const request = { service, atUs, endUs: atUs, pod: undefined, port: 0, failure: 'no ready pod' };
    run.report({ type: 'loss', object, workload: workloadOf(object), ...request, fate: 'no-pods', isRace: true });
  }

  #note(pod: Pod): void {
    const { uid, deletionTimestamp } = pod.metadata;
    const address = pod.status?.podIP;
    if (address !== undefined)
      this.#pods.set(address, (this.#pods.get(address) ?? new Map<string | undefined, Pod>()).set(uid, pod));
    if (deletionTimestamp === undefined || this.#deletedUs.has(uid)) return;
    const versions = this.#run.store.versionsOf(`pods/${keyOf(pod)}`);
    this.#deletedUs.set(
      uid,
      versions.find(({ value }) => value?.metadata.uid === uid && value?.metadata.deletionTimestamp)?.timeUs ?? 0,
    );
  }

  /** Undefined if a stand-in has failed, or a workload that is reported already. */
  #lossOf(first: LoggedRequest, ends: RequestEnds): Loss | undefined {
    const run = this.#run;
    const way = wayOf(first);
    const deepest = way.at(-1) ?? first;
    // A call inside a pod has no Service or endpoint.
    const last = way.findLast(({ via }) => via !== 'localhost') ?? first;
    // The program of an unknown image only waits for a call that the simulation has assumed.
    if (deepest.outcome === 'answered' && deepest.calls?.some((call) => call.origin === 'assumed' && hasFailed(call)))
      return undefined;
    // The stand-in for a Service of another chart has only one pod.
    const reached = [ends.serviceOf(last), ends.backendOf(last)].map((name) => run.store.objectAt(`services/${name}`));
    if (reached.some((each) => each?.metadata.annotations?.[INVENTED] !== undefined)) return undefined;
    const key = way
      .flatMap((request) => [ends.serviceOf(request), ends.backendOf(request)])
      .findLast((name) => run.applied.has(`services/${name}`));
    const service = run.store.objectAt(`services/${key}`) as Service | undefined;
    if (service === undefined) return this.#lossOfStandIn(first);
    const atUs = last.startUs;
    const { owners, wasEmpty, hasLostPod } = this.#pastOf(service, atUs);
    const [address = '', port = 0] = last.endpoint.split(':');
    // Pods with hostNetwork share an address.
    const candidates = [...(this.#pods.get(address)?.values() ?? [])].filter((each) => owners.has(run.ownerOf(each)));
    const pod = candidates.at(-1);
    const owner = pod === undefined ? ([...owners].at(-1) ?? '') : run.ownerOf(pod);
    if (run.failed.has(owner) || run.failed.has(`services/${key}`)) return undefined;
    const object = run.store.objectAt(owner) ?? this.#objects.get(owner) ?? service;
    const failure = last.result?.failure ?? 'timed out';
    const neighbour = failure === 'status 502' && deepest !== last ? deepest.port : undefined;
    const fateOf = (): Loss['fate'] => {
      const isSilent =
        last.outcome === 'unroutable' || ['timed out', 'no answer', 'DNS timed out', 'status 504'].includes(failure);
      if (wasEmpty) return 'no-pods';
      if (run.deadNodes.size > 0 && (isSilent || run.deadNodes.has(pod?.spec.nodeName ?? ''))) return 'dead-machine';
      if (pod === undefined) return hasLostPod ? 'ending' : 'other';
      if ((this.#deletedUs.get(pod.metadata.uid) ?? Infinity) <= (last.result?.endUs ?? atUs)) return 'ending';
      return failure === 'refused' || neighbour !== undefined ? 'closed' : 'other';
    };
    const endUs = first.result?.endUs ?? atUs;
    return {
      type: 'loss',
      object,
      workload: workloadOf(object),
      service,
      atUs,
      endUs,
      fate: fateOf(),
      pod,
      port: neighbour ?? Number(port),
      failure,
      request: first,
    };
  }

  /**
   * A proxy that the rehearsal has supplied may die with its machine. At other times, its failure leaves the routes
   * without a result.
   */
  #lossOfStandIn({ result }: LoggedRequest): undefined {
    const obstacle = { name: 'proxy-fails', error: result?.failure ?? 'timed out' } as const;
    if (this.#run.deadNodes.size === 0) this.#run.report({ type: 'untried', object: undefined, obstacle });
    return undefined;
  }

  /**
   * The workloads that have been behind the Service, and its states that rules and load balancers could still have at
   * the instant.
   */
  #pastOf(
    service: Service,
    atUs: Micros,
  ): { readonly owners: ReadonlySet<string>; readonly wasEmpty: boolean; readonly hasLostPod: boolean } {
    const { rulesLagMs, balancerLagMs } = this.#run.variation.timing;
    const sinceUs =
      atUs - (rulesLagMs + SYNC_MS + (service.spec.externalTrafficPolicy === 'Local' ? balancerLagMs : 0)) * 1000;
    const versions = this.#run.store
      .versionsOf(`endpoints/${keyOf(service)}`)
      .filter(({ timeUs }) => timeUs <= atUs + WRITE_US);
    const ready = versions.map(({ value }) => readyIn(value));
    const recent = ready.slice(
      Math.max(
        0,
        versions.findLastIndex(({ timeUs }) => timeUs <= sinceUs),
      ),
    );
    const pods = ready.flat().flatMap(({ ip, targetRef }) => this.#pods.get(ip)?.get(targetRef?.uid) ?? []);
    return {
      owners: new Set(pods.map((pod) => this.#run.ownerOf(pod))),
      wasEmpty: recent.some(({ length }) => length === 0),
      hasLostPod: recent.flat().some(({ targetRef }) => (this.#deletedUs.get(targetRef?.uid) ?? Infinity) <= atUs),
    };
  }
}

function readyIn(
  endpoints: KubeObject | undefined,
): NonNullable<NonNullable<Endpoints['subsets']>[number]['addresses']> {
  return ((endpoints as Endpoints | undefined)?.subsets ?? []).flatMap(({ addresses = [] }) => addresses);
}

/** The rehearsal does not know which paths exist, so a status from 400 to 499 is an answer. */
function hasFailed({ result }: LoggedRequest): boolean {
  return result === undefined || (result.failure !== '' && !result.failure.startsWith('status 4'));
}

/** The request, and then the failed call of each server on its way. */
function wayOf(request: LoggedRequest): readonly LoggedRequest[] {
  const next = request.calls?.findLast((call) => call.origin !== 'assumed' && hasFailed(call));
  return next === undefined ? [request] : [request, ...wayOf(next)];
}
