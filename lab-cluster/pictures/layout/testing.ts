// Makes diagrams for the tests and the benchmark of the layout: from a short text, or at random.
import type { Card, CardRole, Diagram, Line, LineRole, Tag } from '../diagram-types.ts';
import type { LayoutWish } from '../layout-types.ts';
import { lineKey } from '../line-key.ts';
import { tableMeasure } from '../table-measure.ts';

const KINDS: Readonly<Record<string, readonly [CardRole, string]>> = {
  deployments: ['workload', 'Deployment'],
  pods: ['workload', 'Pod'],
  services: ['service', 'Service'],
  ingresses: ['route', 'Ingress'],
  configmaps: ['data', 'ConfigMap'],
  widgets: ['custom', 'Widget'],
};

/** The room of the picture in panels of 530 × 400, 510 × 640, 1000 × 700 and 1400 × 900. */
export const ROOMS = [wishFor(530, 240), wishFor(510, 480), wishFor(1000, 540), wishFor(1080, 740)] as const;

export function wishFor(width: number, height: number): LayoutWish {
  return { width, height, level: 'fit', folded: [], measure: tableMeasure };
}

const calls = (caller: string, targets: string): string[] =>
  targets.split(' ').map((target) => `${caller} > :${target}`);
/** The calls of a shop with twelve workloads, which just fits the smallest room. */
export const BOUTIQUE = [
  'outside > services/frontend-external > frontend',
  'loadgenerator > :frontend',
  ...calls(
    'frontend',
    'adservice recommendationservice checkoutservice productcatalogservice currencyservice shippingservice cartservice',
  ),
  ...calls(
    'checkoutservice',
    'productcatalogservice currencyservice shippingservice cartservice paymentservice emailservice',
  ),
  'recommendationservice > :productcatalogservice',
  'cartservice > :redis-cart',
];

/** `web` is a Deployment in the namespace `default`. Other forms: `services/web`, `services/shop/web` and `outside`. */
export function keyOf(short: string): string {
  const parts = short.split('/');
  if (short === 'outside' || parts.length === 3) return short;
  return parts.length === 2 ? parts.join('/default/') : `deployments/default/${short}`;
}

function cardFor(short: string): Card {
  const key = keyOf(short);
  const [plural = '', namespace = '', name = 'Outside'] = key.split('/');
  const [role, kind] = KINDS[plural] ?? ['outside', 'Outside'];
  const workload = { room: 2, pods: [], podCount: 0, count: '0/1', status: '' };
  const card = {
    key,
    role,
    kind,
    namespace,
    name,
    presence: 'exists',
    facts: [],
    labels: [],
    tags: [],
    assumed: [],
  } as const;
  return { ...card, ...(role === 'workload' && { workload }), ...(role === 'service' && { ports: ['8080'] }) };
}

/** Each chain is like `outside > services/web > web`. `:web` is short for `services/web > web`. */
export function diagramFor(chains: readonly string[]): Diagram {
  const cards = new Map<string, Card>();
  const lines = new Map<string, Line>();
  for (const chain of chains) {
    let before: Card | undefined;
    for (const short of chain.replaceAll(/:(\S+)/g, 'services/$1 > $1').split(' > ')) {
      const card = cardFor(short);
      cards.set(card.key, card);
      const key = lineKey(before?.key ?? '', card.key);
      if (before)
        lines.set(key, {
          key,
          from: before.key,
          to: card.key,
          role: roleOf(before, card),
          evidence: 'named',
          label: '',
        });
      before = card;
    }
  }
  return { source: 'cluster', cards: [...cards.values()], lines: [...lines.values()], problems: [], namespaces: [] };
}

function roleOf(from: Card, to: Card): LineRole {
  if (to.role === 'data') return 'needs';
  if (from.role === 'workload') return to.role === 'route' ? 'routes' : 'calls';
  return ({ outside: 'enters', route: 'routes', service: 'selects', custom: 'owns', data: 'needs' } as const)[
    from.role
  ];
}

/** Gives whole numbers below its argument. */
export function diceOf(seed: number): (sides: number) => number {
  let state = seed;
  return (sides) => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor(((Math.imul(state ^ (state >>> 15), 0x85eb_ca6b) >>> 0) / 2 ** 32) * sides);
  };
}

const WORDS = [
  'web',
  'db',
  'cart',
  'checkout',
  'recommendations',
  'queue-worker',
  'a-very-long-name-of-a-workload',
  'api',
];
const TAGS: readonly Tag[] = [
  { key: 'hpa', role: 'autoscaler', text: 'HPA 2 to 8' },
  { key: 'policy', role: 'policy', text: 'only from web' },
];

/** It has cycles, shared data, shared Services, routes, owners and up to three namespaces for each 40 workloads. */
export function randomDiagram(seed: number, workloads: number): Diagram {
  const dice = diceOf(seed);
  const spaces = dice(3) === 0 ? (2 + dice(2)) * Math.ceil(workloads / 40) : 1;
  const names = Array.from(
    { length: workloads },
    (_, index) => `team-${Math.floor((index * spaces) / workloads)}/${WORDS[dice(WORDS.length)]}-${index}`,
  );
  const served = (name: string): string => `services/${name} > deployments/${name}`;
  const chains = names.flatMap((name, index) => {
    const own = `deployments/${name}`;
    const near = (): string => names[Math.max(0, index - 1 - dice(8))] ?? name;
    const options: readonly (readonly [number, string])[] = [
      [100, own],
      [index > 0 ? 75 : 0, `deployments/${near()} > ${served(name)}`],
      [index > 0 ? 25 : 0, `deployments/${near()} > ${served(name)}`],
      [6, `${own} > ${served(near())}`],
      [
        index === 0 ? 60 : 2,
        dice(2) === 0 ? `outside > ${served(name)}` : `outside > ingresses/${name} > ${served(name)}`,
      ],
      [10, `services/${name}-headless > ${own}`],
      [5, `services/${name} > ${own}-canary`],
      [40, `${own} > configmaps/${name}`],
      [15, `${own} > configmaps/${name}-more`],
      [8, `${own} > configmaps/${name.split('/')[0]}/shared-${Math.floor(index / 12)}`],
      [4, `widgets/${name} > ${own}`],
      [4, `${own} > services/${name}-elsewhere`],
    ];
    return options.flatMap(([percent, chain]) => (dice(100) < percent ? [chain] : []));
  });
  const diagram = diagramFor(chains);
  const cards = diagram.cards.map((card) =>
    card.workload
      ? { ...card, workload: { ...card.workload, room: 1 + dice(6) }, tags: TAGS.filter(() => dice(8) === 0) }
      : card,
  );
  return { ...diagram, cards };
}
