// Finds the lines of a diagram that a logged request took.
import { findKind } from '../../../api/registry.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { CardKey, Diagram, Line } from '../../../pictures/diagram-types.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import { type RequestEnds, ROUTE_PLURALS } from './request-ends.ts';

/**
 * The keys of the lines for each part of the way. A part is empty if the request did not get there, or the diagram has
 * no line for it.
 */
export interface TakenLines {
  readonly toService: readonly string[];
  readonly toPod: readonly string[];
  /** From the proxy to its Ingress or route. */
  readonly toRoute: readonly string[];
  /** From the route through its Service to the workload. */
  readonly toBackend: readonly string[];
}

interface DiagramIndex {
  /** The card that shows an object. */
  readonly cards: ReadonlyMap<string, CardKey>;
  readonly linesFrom: ReadonlyMap<CardKey, readonly Line[]>;
}

const indexes = new WeakMap<Diagram, DiagramIndex>();

export class RequestLines {
  readonly #index: DiagramIndex;
  readonly #ends: RequestEnds;
  readonly #cardsOfPods = new Map<string, CardKey | undefined>();

  constructor(diagram: Diagram, ends: RequestEnds) {
    this.#index = indexes.get(diagram) ?? indexOf(diagram);
    indexes.set(diagram, this.#index);
    this.#ends = ends;
  }

  of(request: LoggedRequest): TakenLines {
    const { from, pod, choice, startUs } = request;
    const sender = from.kind === 'internet' ? 'outside' : this.#cardOfPod(from.pod, startUs);
    const service = this.#cardOfService(this.#ends.serviceOf(request));
    const server = this.#cardOfPod(pod, startUs);
    const route = choice?.route && this.#index.cards.get(`${ROUTE_PLURALS[choice.route.kind]}/${choice.route.key}`);
    const backend = this.#cardOfService(this.#ends.backendOf(request));
    const last = choice?.backend === undefined ? undefined : request.calls?.at(-1);
    // Many programs have variables for optional Services. So an assumed call to a missing one counts only if the link
    // is known to be broken.
    const isDoubtful =
      request.origin === 'assumed' && request.address === '' && this.#line(sender, service)?.isBroken !== true;
    return {
      toService: isDoubtful ? [] : this.#direct(sender, service ?? server),
      toPod: this.#direct(service, server),
      toRoute: this.#toRoute(server, route),
      toBackend: [...this.#direct(route, backend), ...this.#direct(backend, this.#cardOfPod(last?.pod, last?.startUs))],
    };
  }

  #direct(from: CardKey | undefined, to: CardKey | undefined): readonly string[] {
    const line = this.#line(from, to);
    return line === undefined ? [] : [line.key];
  }

  #line(from: CardKey | undefined, to: CardKey | undefined): Line | undefined {
    return this.#index.linesFrom.get(from ?? '')?.find((each) => each.to === to);
  }

  /** A Gateway lies in between if its proxy has a card of its own. */
  #toRoute(proxy: CardKey | undefined, route: CardKey | undefined): readonly string[] {
    const direct = this.#direct(proxy, route);
    if (direct.length > 0) return direct;
    const first = this.#index.linesFrom.get(proxy ?? '')?.find(({ to }) => this.#direct(to, route).length > 0);
    return first === undefined ? [] : [first.key, ...this.#direct(first.to, route)];
  }

  #cardOfService(service: string | undefined): CardKey | undefined {
    return this.#index.cards.get(`services/${service}`);
  }

  #cardOfPod(pod: string | undefined, seenUs: Micros | undefined): CardKey | undefined {
    if (pod === undefined || pod === '') return undefined;
    if (!this.#cardsOfPods.has(pod)) {
      const keys = this.#ends.ownersOf(pod, seenUs).map((owner) => `${findKind(owner.kind)?.plural}/${keyOf(owner)}`);
      this.#cardsOfPods.set(pod, keys.map((key) => this.#index.cards.get(key)).find(Boolean));
    }
    return this.#cardsOfPods.get(pod);
  }
}

function indexOf({ cards, lines }: Diagram): DiagramIndex {
  const shown = new Map<string, CardKey>();
  for (const { key, standsFor = [], workload } of cards)
    for (const object of [key, ...standsFor, ...(workload?.pods.map((pod) => pod.key) ?? [])]) shown.set(object, key);
  const linesFrom = new Map<CardKey, Line[]>();
  for (const line of lines) {
    const others = linesFrom.get(line.from);
    if (others === undefined) linesFrom.set(line.from, [line]);
    else others.push(line);
  }
  return { cards: shown, linesFrom };
}
