// Records the footage of a film for any application. It only reads the store's history and the log of requests, so it
// changes nothing.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { coversPod } from '../../../api/policy/pod-disruption-budget/covers-pod.ts';
import type { PodDisruptionBudget } from '../../../api/policy/pod-disruption-budget/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import { lookWishOf } from '../../../manifests/application/diagram/look-wishes.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import type { FilmEntrance, FilmRequest, FilmWorkload, Footage } from '../../../pictures/film/film-types.ts';
import { lookKey, type Looks, newLooks } from '../../../pictures/legend/looks.ts';
import type { ClusterParts } from '../../cluster-types.ts';
import { RequestEnds } from '../requests/request-ends.ts';
import { nodeFootage, seatedPods, seenPods, type Stretch, workloadNameOf } from './pod-footage.ts';

/** A customer's request, with what the caller knows about its answer. */
export interface SeenRequest extends Pick<FilmRequest, 'isServed' | 'text' | 'page' | 'answeredUs'> {
  readonly request: LoggedRequest;
  /** The request whose way the dot takes, if that's an earlier one, such as the form before a redirect. */
  readonly first?: LoggedRequest | undefined;
}

export class FilmRecorder {
  readonly #parts: Pick<ClusterParts, 'store' | 'machines'>;
  readonly #looks: Map<string, FilmWorkload['look']>;
  readonly #seats = new Map<string, number>();
  /** By `lookKey`. */
  readonly #callers = new Map<string, Set<string>>();
  readonly #entrances = new Map<string, FilmEntrance>();

  /** `looks` are those that the workloads have in other pictures. */
  constructor(parts: Pick<ClusterParts, 'store' | 'machines'>, looks: Looks = new Map()) {
    this.#parts = parts;
    this.#looks = new Map(looks);
  }

  /** `rank` orders the columns, and leaves out a pod with -1. By default they follow the requests. */
  record(stretch: Stretch, seen: readonly SeenRequest[], rank?: (pod: Pod) => number): Footage {
    const { store, machines } = this.#parts;
    const { namespace, fromUs, toUs } = stretch;
    const pods = seenPods(store, stretch).filter(({ object }) => rank?.(object) !== -1);
    const objects = pods.map(({ object }) => object);
    const samples = [...grouped(objects, (pod) => [workloadNameOf(pod)])].map(([name, own]) => ({
      name,
      own,
      pod: own.at(-1) as Pod,
    }));
    const inNamespace = <T extends KubeObject>(plural: string): readonly T[] =>
      store.listAt<T>(plural).filter(({ metadata }) => metadata.namespace === namespace);
    const [services, budgets] = [
      inNamespace<Service>('services'),
      inNamespace<PodDisruptionBudget>('poddisruptionbudgets'),
    ];
    const ends = new RequestEnds(store, undefined);
    const lookUp = {
      pod: (key: string) => objects.find(({ metadata }) => key === `${namespace}/${metadata.name}`),
      missed(request: LoggedRequest): string | undefined {
        const key = request.pod === '' ? ends.serviceOf(request) : ends.backendOf(request);
        const service = services.find(({ metadata }) => key === `${namespace}/${metadata.name}`);
        return samples.find(({ pod }) => service !== undefined && selects(service, pod))?.name;
      },
    };
    const requests = seen.map((each) => requestFootage(each, toUs, lookUp)).sort((a, b) => a.endUs - b.endUs);
    for (const { request } of seen) this.#noteEntrance(namespace, request);
    const chains = requests.map(({ way, missed }) => [
      ...way.map(({ workload }) => workload),
      ...(missed ? [missed] : []),
    ]);
    for (const chain of chains)
      for (const [index, name] of chain.entries()) this.#callersOf(namespace, name).add(chain[index - 1] ?? '');
    const wishes = samples.map(({ name, pod }) => ({ ...lookWishOf(pod), name }));
    for (const [key, look] of newLooks(wishes, this.#looks)) this.#looks.set(key, look);
    const depthOf = (name: string): number => Math.max(...chains.map((chain) => chain.indexOf(name)), -1);
    const ranked = samples.map((sample) => ({ ...sample, place: rank?.(sample.pod) ?? depthOf(sample.name) }));
    const shown = ranked.filter(({ place }) => place >= 0).sort((a, b) => a.place - b.place);
    const workloads = shown.map(({ name, own, pod }): FilmWorkload => {
      const claims = own
        .flatMap(({ spec }) => spec.volumes ?? [])
        .flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []);
      const selecting = services.filter((service) => selects(service, pod));
      return {
        name,
        look: this.#looks.get(lookKey(namespace, name)) ?? { colour: 1, symbol: '' },
        service: (selecting.find(({ spec }) => spec.clusterIP !== 'None') ?? selecting[0])?.metadata.name,
        hasBudget: budgets.some((budget) => coversPod(budget, pod)),
        claims: [...new Set(claims)],
        callers: [...this.#callersOf(namespace, name)],
      };
    });
    const seated = seatedPods(pods, this.#seats).filter(({ workload }) => shown.some(({ name }) => name === workload));
    const hosts = new Set(seated.flatMap(({ states }) => states.map(({ node }) => node)));
    const rows = new Set([...machines.controlPlanes.filter(({ name }) => hosts.has(name)), ...machines.workers]);
    const nodes = [...rows].map((machine) => nodeFootage(store, machine, stretch));
    return { fromUs, toUs, nodes, workloads, entrance: this.#entrances.get(namespace), pods: seated, requests };
  }

  #callersOf(namespace: string, name: string): Set<string> {
    return slot(this.#callers, lookKey(namespace, name), () => new Set<string>());
  }

  #noteEntrance(namespace: string, { choice: { route, asked } = {} }: LoggedRequest): void {
    if (route !== undefined)
      this.#entrances.set(namespace, {
        kind: route.kind,
        name: route.key.replace(/^.*\//, ''),
        host: asked?.host ?? '',
      });
  }
}

interface LookUp {
  pod(key: string): Pod | undefined;
  /** The workload behind the Service that a call was meant for. */
  missed(request: LoggedRequest): string | undefined;
}

function requestFootage(
  { request, first = request, ...answer }: SeenRequest,
  toUs: number,
  lookUp: LookUp,
): FilmRequest {
  const chain = answer.isServed ? longestChain(first) : failedChain(request);
  const pods = chain.flatMap(({ pod }) => lookUp.pod(pod) ?? []);
  const last = chain.at(-1) ?? request;
  const hasMissed = !answer.isServed && lookUp.pod(last.pod) === undefined;
  const { startUs, result } = request;
  return {
    ...answer,
    startUs,
    endUs: result?.endUs ?? answer.answeredUs ?? toUs,
    way: pods.map((pod) => ({ pod: pod.metadata.name, workload: workloadNameOf(pod) })),
    missed: hasMissed ? lookUp.missed(last) : undefined,
    status: result?.status || result?.failure || (answer.isServed ? 'connected' : 'no answer'),
  };
}

function longestChain(request: LoggedRequest): readonly LoggedRequest[] {
  const chains = (request.calls ?? []).filter(({ result }) => result?.failure === '').map(longestChain);
  return [request, ...(chains.sort((a, b) => b.length - a.length)[0] ?? [])];
}

/** A call that has no result yet is one that its caller gave up on. */
function failedChain(request: LoggedRequest): readonly LoggedRequest[] {
  const failed = request.calls?.findLast(({ result }) => result?.failure !== '');
  return [request, ...(failed === undefined ? [] : failedChain(failed))];
}

function selects({ spec: { selector = {} } }: Service, pod: Pod): boolean {
  return Object.keys(selector).length > 0 && matchesLabels(selector, pod.metadata.labels);
}
