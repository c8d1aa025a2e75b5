// Diagrams for the tests of the painter: a shop with two faults and a fixed layout, and random applications.
import type { Card, Diagram, Line, Look, PodState, PodTile, Problem, Traffic } from '../diagram-types.ts';
import { diceOf, randomDiagram } from '../layout/testing.ts';
import type { Layout, PlacedCard, RoutedLine } from '../layout-types.ts';
import { lineKey } from '../line-key.ts';
import { tableMeasure } from '../table-measure.ts';
import type { Scene } from './scene.ts';

export function podOf(name: string, state: PodState = 'ready', more: Partial<PodTile> = {}): PodTile {
  return { key: `pods/shop/${name}`, name, state, isOld: false, note: '', ...more };
}

function cardOf(key: string, role: Card['role'], kind: string, more: Partial<Card> = {}): Card {
  const name = key.replace(/.*\//, '');
  return {
    key,
    role,
    kind,
    namespace: 'shop',
    name,
    presence: 'exists',
    facts: [],
    labels: [],
    tags: [],
    assumed: [],
    ...more,
  };
}

export function workloadOf(
  name: string,
  colour: Look['colour'],
  pods: readonly PodTile[],
  more: Partial<Card> = {},
  status = '',
): Card {
  const count = `${pods.filter(({ state }) => state === 'ready').length}/${pods.length}`;
  const workload = {
    room: pods.length,
    pods,
    podCount: pods.length,
    count,
    status,
    trouble: pods.some(({ state }) => state === 'failing') ? ('failing' as const) : undefined,
  };
  const look = { colour, symbol: name.charAt(0).toUpperCase() };
  return cardOf(`deployments/shop/${name}`, 'workload', 'Deployment', {
    look,
    labels: [`app=${name}`],
    workload,
    ...more,
  });
}

export const KEYS = {
  ingress: 'ingresses/shop/shop',
  webService: 'services/shop/web',
  web: 'deployments/shop/web',
  dbService: 'services/shop/db',
  db: 'deployments/shop/db',
  mailer: 'deployments/shop/mailer',
  secret: 'secrets/shop/smtp',
};

const webPods = [
  podOf('web-6d4cf56db6-x2kqp', 'ready', { note: 'new, 1.5' }),
  podOf('web-6d4cf56db6-tn8vb', 'starting', { note: 'starting' }),
  podOf('web-7f9c8b5d44-lz6rd', 'ready', { note: 'old, 1.4', isOld: true }),
];
const web = workloadOf(
  'web',
  1,
  webPods,
  { tags: [{ key: 'horizontalpodautoscalers/shop/web', role: 'autoscaler', text: 'HPA 3 to 8' }] },
  '2 of 3 updated',
);
const db = workloadOf(
  'db',
  3,
  [podOf('db-0'), podOf('db-1')],
  { tags: [{ key: 'networkpolicies/shop/db', role: 'policy', text: 'only from web' }] },
  'port 5432',
);

const cards = [
  cardOf(KEYS.ingress, 'route', 'Ingress', { facts: ['shop.example.com /'] }),
  cardOf(KEYS.webService, 'service', 'Service', {
    look: web.look,
    facts: ['port 80 → 8080'],
    ports: ['80'],
    labels: ['app=web'],
  }),
  web,
  cardOf(KEYS.dbService, 'service', 'Service', {
    look: db.look,
    facts: ['port 5432'],
    ports: ['5432'],
    labels: ['app=bd'],
  }),
  db,
  workloadOf(
    'mailer',
    4,
    [podOf('mailer-5b8d7c9f66-7bqsw', 'failing')],
    { assumed: ['The image acme/mailer is unknown.'] },
    'CreateContainerConfigError',
  ),
  cardOf(KEYS.secret, 'data', 'Secret'),
];

function lineOf(from: string, to: string, role: Line['role'], more: Partial<Line> = {}): Line {
  return { key: lineKey(from, to), from, to, role, evidence: 'wired', label: '', ...more };
}

const lines = [
  lineOf(KEYS.ingress, KEYS.webService, 'routes'),
  lineOf(KEYS.webService, KEYS.web, 'selects', {
    endpoints: webPods.filter(({ state }) => state === 'ready').map(({ key }) => key),
  }),
  lineOf(KEYS.web, KEYS.dbService, 'calls', { evidence: 'seen' }),
  lineOf(KEYS.dbService, KEYS.db, 'selects', { endpoints: [], isBroken: true, isGuess: true }),
  lineOf(KEYS.mailer, KEYS.secret, 'needs', { isBroken: true }),
  lineOf(KEYS.mailer, KEYS.dbService, 'calls', { evidence: 'named', label: 'DB_HOST=db' }),
];

const problems: readonly Problem[] = [
  {
    key: 'selector',
    object: KEYS.dbService,
    path: ['spec', 'selector'],
    line: lineKey(KEYS.dbService, KEYS.db),
    namespace: 'shop',
    title: 'The selector matches no pod.',
    wrong: { label: 'Selector', value: 'app=bd' },
    near: { label: '2 pods', value: 'app=db' },
    sentence: 'Service db selects no pod.',
    repair: 'Use app=db.',
    place: { file: 'db.yaml', line: 7 },
  },
  {
    key: 'secret',
    object: KEYS.mailer,
    path: ['spec'],
    line: lineKey(KEYS.mailer, KEYS.secret),
    namespace: 'shop',
    title: 'Secret smtp lacks this key.',
    wrong: { label: 'Wants', value: 'password' },
    near: { label: 'Has', value: 'smtp-password' },
    sentence: 'Secret smtp has no key password.',
    repair: 'Use smtp-password.',
  },
];

function placed(key: string, x: number, y: number, width: number, height: number): PlacedCard {
  return { key, form: 'card', x, y, width, height };
}

/** The numbers are x and y of each corner. */
function routed(
  from: string,
  to: string,
  breakAt: readonly [number, number],
  ...numbers: readonly number[]
): RoutedLine {
  const points = numbers.flatMap((x, index) => (index % 2 === 0 ? [{ x, y: numbers[index + 1] ?? 0 }] : []));
  return { key: lineKey(from, to), points, gaps: [], breakAt: { x: breakAt[0], y: breakAt[1] } };
}

const diagram: Diagram = { source: 'cluster', cards, lines, problems, namespaces: [{ name: 'shop', isSystem: false }] };

const layout: Layout = {
  level: 'labels',
  scale: 1,
  width: 1110,
  height: 480,
  frames: [{ namespace: 'shop', isFolded: false, x: 8, y: 8, width: 1094, height: 464 }],
  cards: [
    placed(KEYS.ingress, 24, 92, 156, 56),
    placed(KEYS.webService, 210, 71, 132, 98),
    placed(KEYS.web, 384, 54, 204, 158),
    placed(KEYS.dbService, 684, 71, 132, 98),
    placed(KEYS.db, 876, 54, 204, 130),
    placed(KEYS.mailer, 24, 234, 220, 102),
    placed(KEYS.secret, 24, 396, 104, 42),
  ],
  lines: [
    routed(KEYS.ingress, KEYS.webService, [195, 120], 180, 120, 210, 120),
    routed(KEYS.webService, KEYS.web, [360, 120], 342, 120, 384, 120),
    routed(KEYS.web, KEYS.dbService, [660, 120], 588, 120, 684, 120),
    routed(KEYS.dbService, KEYS.db, [837, 120], 816, 120, 876, 120),
    routed(KEYS.mailer, KEYS.secret, [43, 366], 43, 336, 43, 396),
    routed(KEYS.mailer, KEYS.dbService, [710, 190], 244, 290, 710, 290, 710, 169),
  ],
};

export const shop: Scene = { diagram, layout, measure: tableMeasure };

/** A random application with pods in every state, with assumptions, problems and traffic. */
export function busyDiagram(
  seed: number,
  workloads: number,
  stateSeed = seed + 1,
): { readonly diagram: Diagram; readonly traffic: Traffic } {
  const plain = randomDiagram(seed, workloads);
  const dice = diceOf(stateSeed);
  const states: readonly PodState[] = ['ready', 'ready', 'ready', 'waiting', 'starting', 'failing', 'stopping', 'done'];
  const busy = plain.cards.map((card): Card => {
    const assumed = dice(3) === 0 ? ['The image is unknown.'] : [];
    if (card.workload === undefined) return { ...card, assumed };
    const pods = Array.from({ length: dice(6) === 0 ? dice(40) : dice(card.workload.room + 1) }, (_, index) =>
      podOf(`${card.name}-6d4cf56db6-x2k${10 + index}`, states[dice(states.length)], {
        isOld: dice(5) === 0,
        note: dice(3) === 0 ? 'new, 1.5' : '',
      }),
    );
    const { workload = card.workload, look } = workloadOf(
      card.name,
      ([1, 2, 3, 4, 5, 6] as const)[dice(6)] ?? 1,
      pods,
      {},
      dice(3) === 0 ? 'CrashLoopBackOff' : '',
    );
    return {
      ...card,
      look,
      assumed,
      labels: [`app=${card.name}`],
      workload: { ...workload, room: card.workload.room },
    };
  });
  const broken = plain.lines.flatMap(({ key, from }): readonly Problem[] => {
    const problem = problems[dice(problems.length * 10)];
    return problem ? [{ ...problem, key, object: from, card: from, line: dice(4) === 0 ? undefined : key }] : [];
  });
  const calls = plain.lines.filter(({ role }) => role === 'calls' || role === 'enters');
  const traffic = Object.fromEntries(
    calls.map(({ key }) => [
      key,
      { total: 600, failed: Math.max(0, 300 * dice(6) - 900), perSecond: 10, failure: 'refused' },
    ]),
  );
  return { diagram: { ...plain, cards: busy, problems: broken }, traffic };
}
