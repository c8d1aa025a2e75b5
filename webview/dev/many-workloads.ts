// An application of 100 workloads with 2,000 pods and steady traffic, in which pods start all the time. It measures the
// frame rate.
import { deltaOf } from '../../lab-cluster/pictures/diagram-delta.ts';
import type { Card, Diagram, Line, PodTile, Traffic } from '../../lab-cluster/pictures/diagram-types.ts';
import { lineKey } from '../../lab-cluster/pictures/line-key.ts';
import type { ToView } from '../protocol.ts';
import type { Scene } from './scene.ts';

const workloads = 100;
const replicas = 20;
const tickMs = 100;
const colours = [1, 2, 3, 4, 5, 6] as const;

export function manyWorkloads(scene: Scene): Scene {
  return { ...scene, application: applicationAt(0) };
}

/** Ten workloads change ten times a second, and so does the traffic. */
export function runWorkloads(editor: { send(message: ToView): void }): void {
  let turn = 0;
  let before = applicationAt(turn).diagram;
  setInterval(() => {
    const { diagram, traffic } = applicationAt(++turn);
    const delta = deltaOf(before, diagram, (a, b) => JSON.stringify(a) === JSON.stringify(b));
    before = diagram;
    editor.send({ type: 'application', delta: delta ?? diagram, traffic, cursor: { at: 'live' } });
  }, tickMs);
}

function applicationAt(turn: number): { readonly diagram: Diagram; readonly traffic: Traffic } {
  const numbers = Array.from({ length: workloads }, (_, number) => number);
  const lines = numbers.flatMap(linesOf);
  const cards = numbers.flatMap((number) => cardsOf(number, number % 10 === 0 ? turn % replicas : -1));
  const counts = { total: 600 + turn, failed: 0, perSecond: 10, failure: '' };
  return {
    diagram: { source: 'cluster', cards, lines, problems: [], namespaces: [{ name: 'default', isSystem: false }] },
    traffic: Object.fromEntries(lines.map(({ key }) => [key, counts])),
  };
}

const workloadKey = (number: number) => `deployments/default/part-${number}`;
const serviceKey = (number: number) => `services/default/part-${number}`;

/** Each workload calls three others. */
function linesOf(number: number): readonly Line[] {
  const line = (from: string, to: string, role: Line['role']): Line => ({
    key: lineKey(from, to),
    from,
    to,
    role,
    evidence: 'seen',
    label: '',
  });
  const selects = line(serviceKey(number), workloadKey(number), 'selects');
  return number === 0
    ? [selects]
    : [selects, line(workloadKey(Math.floor((number - 1) / 3)), serviceKey(number), 'calls')];
}

function cardsOf(number: number, starting: number): readonly Card[] {
  const name = `part-${number}`;
  const look = { colour: colours[number % colours.length] ?? 1, symbol: 'P' };
  const shared = {
    namespace: 'default',
    name,
    presence: 'exists',
    look,
    facts: [],
    labels: [`app=${name}`],
    tags: [],
    assumed: [],
  } as const;
  const pods = Array.from({ length: replicas }, (_, index): PodTile => {
    const state = index === starting ? 'starting' : 'ready';
    return { key: `pods/default/${name}-${index}`, name: `${name}-${index}`, state, isOld: false, note: '' };
  });
  const count = `${replicas - Number(starting >= 0)}/${replicas}`;
  const workload = { room: replicas, pods, podCount: replicas, count, status: '' };
  return [
    { ...shared, key: serviceKey(number), role: 'service', kind: 'Service', ports: ['80'] },
    { ...shared, key: workloadKey(number), role: 'workload', kind: 'Deployment', workload },
  ];
}
