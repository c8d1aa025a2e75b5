// Cards that always stand together: a workload, its Services and its data. Lines connect the groups to flows.
import type { Card, CardKey, Line } from '../../diagram-types.ts';
import { connectedSets, listsBy } from '../lists.ts';
import type { Shown } from '../shown.ts';
import { isData } from './card-forms.ts';

export interface Group {
  /** One card of any role, or the workloads that share a Service. */
  readonly heads: readonly Card[];
  readonly services: readonly Card[];
  /** By the key of the head above it. */
  readonly data: Map<CardKey, Card[]>;
  /** The namespace of its frame, or empty. */
  readonly zone: string;
  /** Its lines to and from other groups of its flow. */
  readonly out: Link[];
  readonly in: Link[];
  /** Lines that the columns do not plan for: to shared data, to another frame, or back to its own Service. */
  readonly loose: Line[];
}

export interface Link {
  readonly from: Group;
  readonly to: Group;
  readonly line: Line;
}

export function zoneOf(card: Card, framed: readonly string[]): string {
  return framed.includes(card.namespace) ? card.namespace : '';
}

/** Each flow is a set of connected groups in one zone. */
export function flowsOf(shown: Shown): Group[][] {
  const groupOf = new Map<CardKey, Group>();
  const groups: Group[] = [];
  const add = (cards: readonly Card[], first: Card): void => {
    const heads = cards.filter((card) => cards.length === 1 || card.role !== 'service');
    const services = cards.filter((card) => cards.length > 1 && card.role === 'service');
    const group = { heads, services, data: new Map(), zone: zoneOf(first, shown.framed), out: [], in: [], loose: [] };
    groups.push(group);
    for (const card of cards) groupOf.set(card.key, group);
  };
  const main = shown.cards.filter((card) => !isData(card, shown));
  for (const cards of connectedSets(main, servicePairs(shown))) if (cards[0]) add(cards, cards[0]);
  const hung = new Set<Line>();
  for (const card of shown.cards.filter((each) => isData(each, shown))) {
    const users = shown.to(card.key).filter(({ from }) => {
      const group = groupOf.get(from);
      const isNear = group?.zone === zoneOf(card, shown.framed) || zoneOf(card, shown.framed) === '';
      return isNear && group?.heads.some((head) => head.key === from && !isData(head, shown));
    });
    const group = groupOf.get(users[0]?.from ?? '');
    if (!users[0] || !group || shown.common.has(card.key)) {
      add([card], card);
      continue;
    }
    group.data.set(users[0].from, [...(group.data.get(users[0].from) ?? []), card]);
    groupOf.set(card.key, group);
    hung.add(users[0]);
  }
  const pairs: [Group, Group][] = [];
  for (const line of shown.lines) {
    const [from, to, target] = [groupOf.get(line.from), groupOf.get(line.to), shown.byKey.get(line.to)];
    if (!from || !to || !target || hung.has(line) || shown.isQuiet(line) || (from === to && line.role === 'selects'))
      continue;
    if (from === to || from.zone !== to.zone || isData(target, shown)) {
      from.loose.push(line);
      if (from !== to) to.loose.push(line);
      continue;
    }
    const link = { from, to, line };
    from.out.push(link);
    to.in.push(link);
    pairs.push([from, to]);
  }
  return connectedSets(groups, pairs);
}

/** A Service that selects nothing stands before the workload of its name, where it will belong after its repair. */
function servicePairs(shown: Shown): [Card, Card][] {
  const workloads = listsBy(
    shown.cards.filter((card) => card.role === 'workload' && shown.to(card.key).length === 0),
    (card) => `${card.namespace}/${card.name}`,
  );
  return shown.cards.flatMap((service) => {
    if (service.role !== 'service') return [];
    const selected = shown
      .from(service.key)
      .flatMap((line) => (line.role === 'selects' ? (shown.byKey.get(line.to) ?? []) : []));
    const mates =
      selected.length > 0 ? selected : (workloads.get(`${service.namespace}/${service.name}`) ?? []).slice(0, 1);
    return mates
      .filter((mate) => mate.role === 'workload' && mate.namespace === service.namespace)
      .map((mate): [Card, Card] => [service, mate]);
  });
}
