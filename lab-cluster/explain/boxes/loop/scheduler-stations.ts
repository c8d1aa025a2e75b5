// Fills the stations of the scheduler from the decision that is shown, and from the copy of the cluster that it used.
import { counted } from '../../../base/text/phrases.ts';
import type { StationRow, Stations } from '../../../pictures/inside/loop/loop-types.ts';
import { capacityText, periodText } from '../../../pictures/inside/amounts.ts';
import { obstacleOf } from '../../request-flow/placement/obstacles.ts';
import type { Scheduling } from './loop-source.ts';
import type { Story } from './story.ts';
import { watchRows } from './watch-rows.ts';
import { writeWords } from './write-rows.ts';

type Judged = Scheduling['table']['nodes'][number];

const MAX_NODES = 3;

export function schedulerStations(story: Story, scheduling: Scheduling | undefined): Stations {
  const { rows: written, request, reply } = writeWords(story);
  const resource = scheduling && lacks(scheduling, 'memory') && !lacks(scheduling, 'cpu') ? 'memory' : 'cpu';
  const word = resource === 'cpu' ? 'CPU' : resource;
  const stations = {
    watch: { job: ['hears of pods and nodes', 'hears of pods, nodes'], rows: watchRows(story) },
    cache: { job: [`${word} not yet requested`, `unrequested ${word}`], rows: [] },
    compare: { job: 'filters, then scores', rows: [] },
    write: { job: 'binds, or says why not', rows: written },
    request,
    reply,
  };
  if (scheduling === undefined) return stations;
  const { pod, table } = scheduling;
  const rank = (node: Judged): number =>
    node.node === table.chosen
      ? 0
      : node.feasible
        ? 1
        : obstacle(scheduling, node)?.isUsual === true
          ? 3
          : node.verdicts.length > 0
            ? 2
            : 4;
  const nodes = table.nodes
    .toSorted((one, other) => rank(one) - rank(other) || other.total - one.total || (one.node < other.node ? -1 : 1))
    .slice(0, MAX_NODES);
  const freeRow = ({ node }: Judged): StationRow => {
    const {
      allocatableMilliCpu = 0,
      milliCpu = 0,
      allocatableMemoryBytes = 0,
      memoryBytes = 0,
    } = scheduling.node(node) ?? {};
    const free = capacityText(
      resource,
      resource === 'cpu' ? allocatableMilliCpu - milliCpu : allocatableMemoryBytes - memoryBytes,
    );
    return { words: node, value: { words: [`${free} free`, free] } };
  };
  const asked =
    resource === 'cpu'
      ? `${pod.milliCpu === 0 ? 'no' : capacityText(resource, pod.milliCpu)} CPU`
      : capacityText(resource, pod.memoryBytes);
  const isNew = story.event?.verb === 'added' && story.event.object === story.object;
  const newPod = [
    { words: ['New pod', 'Pod'], value: { words: story.name } },
    { words: 'requests', value: { words: asked } },
  ];
  const fitting = table.nodes.filter(({ feasible }) => feasible).length;
  const examined = table.chosen === '' ? table.nodes : table.nodes.filter(({ verdicts }) => verdicts.length > 0);
  const fit = `${fitting} of ${counted(examined.length, 'node')} ${fitting === 1 ? 'fits' : 'fit'}`;
  const result: readonly StationRow[] =
    table.chosen === ''
      ? [
          { words: 'No binding', isStrong: true },
          { words: fit, tone: 'bad' },
        ]
      : [{ words: `Bind to ${table.chosen}`, isStrong: true }, { words: fit }];
  // The copy is that of the decision, so it lacks this pod and all later ones.
  const ago = `${periodText(story.source.atUs - (story.shown?.span.startUs ?? 0))} ago`;
  return {
    ...stations,
    watch: isNew ? { ...stations.watch, rows: newPod } : stations.watch,
    cache: { job: [`unrequested ${word}, ${ago}`, `${word}, ${ago}`, ago], rows: nodes.map(freeRow) },
    compare: { ...stations.compare, rows: nodes.map((node) => verdictRow(scheduling, node)) },
    write: story.shown?.failed ? stations.write : { ...stations.write, rows: result },
  };
}

/** Whether an empty node like the others would take the pod. */
export function needsRoom(scheduling: Scheduling): boolean {
  const { milliCpu, memoryBytes, others } = scheduling.pod;
  return scheduling.table.nodes.some((judged) => {
    const { allocatableMilliCpu = 0, allocatableMemoryBytes = 0 } = scheduling.node(judged.node) ?? {};
    const isFull = judged.verdicts.some(
      ({ cause }) => cause?.name === 'insufficient' || cause?.name === 'own-anti-affinity',
    );
    return isFull && others === undefined && milliCpu <= allocatableMilliCpu && memoryBytes <= allocatableMemoryBytes;
  });
}

function lacks({ table }: Scheduling, resource: string): boolean {
  return table.nodes.some(({ verdicts }) =>
    verdicts.some(({ cause }) => cause?.name === 'insufficient' && cause.resources.includes(resource)),
  );
}

function obstacle(scheduling: Scheduling, { node, verdicts }: Judged): ReturnType<typeof obstacleOf> | undefined {
  const refusal = verdicts.find(({ phase, passed }) => phase === 'Filter' && passed === false);
  return refusal && obstacleOf(refusal, scheduling.pod, scheduling.node(node)?.node);
}

const SHORTEST: Readonly<Record<string, readonly string[]>> = {
  TaintToleration: ['has a taint', 'taint'],
  NodeAffinity: ['labels'],
  NodePorts: ['hostPort'],
  PodTopologySpread: ['spread'],
  VolumeBinding: ['volume'],
};

function verdictRow(scheduling: Scheduling, judged: Judged): StationRow {
  const { node, feasible, total, verdicts } = judged;
  const isChosen = node === scheduling.table.chosen;
  if (feasible) {
    const words = verdicts.some(({ phase }) => phase === 'Score') ? [`score ${total}`, String(total)] : 'fits';
    return { words: node, isStrong: isChosen, value: { words, tone: isChosen ? 'good' : 'idle' } };
  }
  const short = obstacle(scheduling, judged)?.short;
  if (short === undefined) return { words: node, value: { words: 'skipped', tone: 'idle' } };
  const { plugin = '', cause } = verdicts.find(({ passed }) => passed === false) ?? {};
  const [scarce] = cause?.name === 'insufficient' ? cause.resources.map((name) => (name === 'cpu' ? 'CPU' : name)) : [];
  const shorter =
    scarce === undefined ? (SHORTEST[plugin] ?? []) : scarce === 'pods' ? ['full'] : [`too little ${scarce}`, scarce];
  return { words: node, value: { words: [short, ...shorter], tone: 'bad' } };
}
