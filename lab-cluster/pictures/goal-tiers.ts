// Reduces the diagram of an application to what the small picture of a goal shows: its workloads, in the order in which
// a request passes them.
import type { Card, Diagram, LineRole } from './diagram-types.ts';

export interface GoalTier {
  readonly workload: Card;
  readonly services: readonly Card[];
  /** Its ConfigMaps, Secrets and claims. */
  readonly data: readonly Card[];
  readonly callsNext: boolean;
}

export interface GoalGroup {
  readonly namespace: string;
  /** Customers outside the cluster reach the first tier. */
  readonly isOpen: boolean;
  /** The Gateways, routes and Ingresses before the first tier, the outermost first. */
  readonly routes: readonly Card[];
  readonly tiers: readonly GoalTier[];
}

/** Returns one group for each namespace that has a workload. */
export function goalGroups({ cards, lines }: Diagram): readonly GoalGroup[] {
  const existing = cards.filter(({ presence }) => presence === 'planned' || presence === 'exists');
  const has = (from: Card, role: LineRole, to: Card): boolean =>
    lines.some((line) => line.from === from.key && line.role === role && line.to === to.key);
  const before = (card: Card, role: LineRole): readonly Card[] => existing.filter((other) => has(other, role, card));
  const calls = (from: Card, to: Card): boolean => before(to, 'selects').some((service) => has(from, 'calls', service));
  const routesTo = (card: Card): readonly Card[] =>
    before(card, 'routes').flatMap((route) => [...before(route, 'routes'), route]);
  const workloads = existing.filter(({ role }) => role === 'workload');
  return [...new Set(workloads.map(({ namespace }) => namespace))].map((namespace) => {
    const left = workloads.filter((card) => card.namespace === namespace);
    const ordered: Card[] = [];
    while (left.length > 0) {
      const uncalled = left.findIndex((card) => !left.some((other) => other !== card && calls(other, card)));
      ordered.push(...left.splice(Math.max(0, uncalled), 1));
    }
    const tiers = ordered.map((workload, index) => ({
      workload,
      services: before(workload, 'selects'),
      data: existing.filter((card) => has(workload, 'needs', card)),
      callsNext: ordered.slice(index + 1, index + 2).some((next) => calls(workload, next)),
    }));
    const front = tiers[0]?.services ?? [];
    const routes = [...new Set(front.flatMap(routesTo))];
    const isOpen =
      routes.length > 0 || front.some(({ key }) => lines.some(({ role, to }) => role === 'enters' && to === key));
    return { namespace, isOpen, routes, tiers };
  });
}
