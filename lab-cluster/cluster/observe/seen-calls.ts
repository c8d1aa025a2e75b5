// Collects which pods call which Services, from the log of requests. It reads only the new requests, and only when
// asked.
import type { Micros } from '../../base/sim/sim.ts';
import type { SeenCall } from '../../manifests/application/surroundings.ts';
import type { LoggedRequest, RequestLog } from '../../components/network/request-log.ts';
import { objectNameOf } from '../../manifests/application/object-names.ts';
import type { StoreObserver } from './observe-store.ts';
import { RequestEnds } from './requests/request-ends.ts';

const MAX_CALLS = 5_000;
/** The results of a call that are kept for the past. */
const MAX_CHANGES = 8;

interface Call {
  /** `namespace/name` */
  readonly pod: string;
  /** The requests whose result differs from that of the one before, oldest first. */
  readonly changes: LoggedRequest[];
}

export class SeenCalls {
  readonly #requests: RequestLog;
  readonly #store: StoreObserver;
  readonly #calls = new Map<string, Call>();
  #read = 0;
  #version = 0;

  constructor(requests: RequestLog, store: StoreObserver) {
    this.#requests = requests;
    this.#store = store;
  }

  /** Grows when a pod calls another address, or gets another result. */
  get version(): number {
    for (const request of this.#requests.after(this.#read)) this.#add(request);
    this.#read = this.#requests.count;
    return this.#version + this.#requests.faults.version;
  }

  /**
   * The calls of the pods that exist at an instant (undefined: now). A new pod may have other settings than its
   * predecessor.
   */
  at(timeUs: Micros | undefined): readonly SeenCall[] {
    if (this.version === 0) return [];
    const ends = new RequestEnds(this.#store, timeUs);
    const untilUs = timeUs ?? Number.POSITIVE_INFINITY;
    const found: { readonly call: SeenCall; readonly sinceUs: Micros }[] = [];
    for (const [key, { pod, changes }] of this.#calls) {
      const workload = ends.ownersOf(pod).at(-1);
      if (workload === undefined && timeUs === undefined) this.#calls.delete(key);
      const request = changes.findLast(({ startUs }) => startUs <= untilUs);
      if (workload === undefined || request === undefined) continue;
      const [namespace, name] = ends.serviceOf(request)?.split('/') ?? [];
      // A request that reached a Service says nothing once the Service is deleted.
      if (name === undefined || (request.address !== '' && !ends.exists(`services/${namespace}/${name}`))) continue;
      const call = {
        from: objectNameOf(workload),
        to: { kind: 'Service', namespace, name },
        hasFailed: request.outcome !== 'answered',
      };
      // A name that a user has typed says nothing about the pod.
      const needsSetting = request.address === '';
      const isAssumed = request.origin === 'assumed';
      found.push({
        call: { ...call, ...(needsSetting && { needsSetting }), ...(isAssumed && { isAssumed }) },
        sinceUs: request.startUs,
      });
    }
    // The last one counts: the newest, but a real call before any that is only assumed.
    found.sort(
      (a, b) => Number(b.call.isAssumed === true) - Number(a.call.isAssumed === true) || a.sinceUs - b.sinceUs,
    );
    return [...new Map(found.map(({ call }) => [JSON.stringify([call.from, call.to]), call])).values()];
  }

  #add(request: LoggedRequest): void {
    const { from, address, host, origin, outcome } = request;
    const pod = from.kind === 'internet' ? undefined : from.pod;
    // A program may ignore a variable, so a name in one is no mistake when only the simulation has tried it.
    if (pod === undefined || (address === '' && origin === 'assumed')) return;
    const key = `${pod} ${address || request.service || `${origin} ${host}`} ${origin === 'assumed'}`;
    const known = this.#calls.get(key);
    if (known === undefined ? this.#calls.size >= MAX_CALLS : isSame(known, outcome)) return;
    const call = known ?? { pod, changes: [] };
    if (call.changes.push(request) > MAX_CHANGES) call.changes.splice(1, 1);
    this.#calls.set(key, call);
    this.#version++;
  }
}

function isSame({ changes }: Call, outcome: LoggedRequest['outcome']): boolean {
  return (changes.at(-1)?.outcome === 'answered') === (outcome === 'answered');
}
