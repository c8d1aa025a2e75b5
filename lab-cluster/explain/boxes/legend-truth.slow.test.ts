// In random clusters of up to 40 pods, the Application picture and the boxes of workloads and nodes agree with kubectl
// get, and clip no text.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { observeNode } from '../../cluster/observe/observe-machines.ts';
import type { Diagram } from '../../pictures/diagram-types.ts';
import { auditBox } from '../../pictures/inside/kit/testing.ts';
import { paintBox } from '../../pictures/inside/paint-box.ts';
import { layOut } from '../../pictures/layout/lay-out.ts';
import { audit } from '../../pictures/paint/audit.ts';
import { paint } from '../../pictures/paint/paint.ts';
import { tableMeasure as measure } from '../../pictures/table-measure.ts';
import { apply } from '../../testing/fixtures/flow-scenarios.ts';
import { deploymentManifest, workloadManifest } from '../../testing/fixtures/manifests.ts';
import { paintingFaults, type TableRow, WorkloadLab } from '../../testing/fixtures/workload-boxes.ts';
import { sampleSeeds } from '../../testing/slice.ts';

/** The picture in a panel of 500 × 400, and what the tools and the foot leave of it. */
const BOX_ROOM = { width: 500, height: 264, measure };
const APPLICATION_ROOM = { width: 500, height: 218, measure };
const NODES = ['node-1', 'node-2', 'node-3'];
const MOMENTS = 8;
const NAMES = ['web', 'api', 'agent', 'orders', 'release-with-a-rather-long-name-frontend', 'db'];
const patch = (spec: object): string => `patch $IT -p '${JSON.stringify({ spec: { template: { spec } } })}'`;
const MOVES = [
  ...['nginx:1.28', 'nginx:no-such-tag', 'busybox:1.36', 'example.com/unknown:2'].map(
    (image) => `set image $IT '*=${image}'`,
  ),
  ...[0, 2, 6].map((replicas) => `scale $IT --replicas ${replicas}`),
  'set resources $IT --requests cpu=64',
  'delete --wait=false $(kubectl get pods -o name | tail -1)',
  `patch $IT --type json -p '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":81}}}]'`,
  `${patch({ volumes: [{ name: 'absent', configMap: { name: 'absent' } }] })}; kubectl patch $IT --type json -p '[{"op":"add","path":"/spec/template/spec/containers/0/volumeMounts","value":[{"name":"absent","mountPath":"/a"}]}]'`,
];

test.each(sampleSeeds('legend of a cluster', 3))('the pictures of the cluster with seed %i are true', (seed) => {
  const rng = createRng(seed, 'legend');
  const lab = new WorkloadLab('', { seed, workers: NODES.length });
  const workloads = NAMES.slice(rng.below(4)).map((name) => createWorkload(lab, rng, name));
  for (let moment = 0; moment < MOMENTS; moment++) {
    const move = `IT=${workloads[rng.below(workloads.length)]}; kubectl ${MOVES[rng.below(MOVES.length)]} || true`;
    lab.play([move, [0.013, 0.7, 3.1, 11.3, 41.9][rng.below(5)] ?? 0]);
    const pods = lab.table('pods');
    const states = [...applicationStates(lab, pods), ...workloadStates(lab, workloads, pods), ...nodeStates(lab, pods)];
    const untrue = states.filter(
      ([name, state]) => !statesOf(pods.find((pod) => pod['Name'] === name)).includes(state),
    );
    expect(untrue.map((each) => [...each, pods.find((pod) => pod['Name'] === each[0])])).toEqual([]);
  }
});

type ShownState = readonly [pod: string, state: string, picture: string];

/** Returns `plural/name`. */
function createWorkload(lab: WorkloadLab, rng: Rng, name: string): string {
  const kind = (['Deployment', 'StatefulSet', 'DaemonSet'] as const)[rng.below(4)] ?? 'Deployment';
  const replicas = 1 + rng.below(6);
  const manifest =
    kind === 'Deployment'
      ? deploymentManifest(name, replicas)
      : workloadManifest(kind, name, kind === 'DaemonSet' ? {} : { replicas });
  lab.shell(apply(JSON.stringify(manifest)));
  if (kind === 'Deployment') lab.shell(`kubectl expose deployment ${name} --port 80`);
  return `${kind.toLowerCase()}s/${name}`;
}

/** The states that a row of `kubectl get pods` allows. It has several where only events tell them apart. */
function statesOf(pod: TableRow | undefined): readonly string[] {
  const status = pod?.['Status'];
  if (pod === undefined) return [];
  if (status === 'Terminating') return ['stopping'];
  if (status === 'Running')
    return pod['Ready'] === '1/1'
      ? ['ready', ...(pod['Restarts'] === '0' ? [] : ['failing'])]
      : ['starting', 'failing'];
  if (status === 'Pending' || status === 'ContainerCreating') return ['starting', 'waiting'];
  // kubectl goes on printing how the last container ended while its pod is deleted or restarted.
  return status === 'Completed' ? ['failing', 'starting', 'stopping'] : ['failing', 'stopping'];
}

/** Each text with an ellipsis or a pod's random suffix must be a true form of one of the names. */
function untrueNames(texts: readonly { readonly text: string }[], names: readonly string[]): readonly string[] {
  const words = texts.flatMap(({ text }) => text.match(/[a-z0-9…-]*-[bcdf-hj-np-tv-xz2456789]{5}(?![\w…])/g) ?? []);
  return words.filter((word) => !names.some((name) => new RegExp(`^${word.replaceAll('…', '.+')}$`).test(name)));
}

function applicationStates(lab: WorkloadLab, pods: readonly TableRow[]): readonly ShownState[] {
  const { cluster } = lab;
  const diagram: Diagram = cluster.diagrams.at(undefined, cluster.diagrams.basisAt(undefined, cluster.verdicts()));
  const cards = diagram.cards.filter(({ namespace, presence }) => namespace === 'default' && presence === 'exists');
  const counts = ['deployments', 'statefulsets', 'daemonsets'].flatMap((plural) =>
    lab
      .table(plural)
      .map((row) => [row['Name'], plural === 'daemonsets' ? `${row['Ready']}/${row['Desired']}` : row['Ready']]),
  );
  const tiles = cards.flatMap(({ workload }) => workload?.pods ?? []);
  const podNames = pods.map((pod) => pod['Name'] ?? '');
  expect(tiles.map(({ name }) => name).sort()).toEqual(podNames.toSorted());
  expect(cards.flatMap(({ name, workload }) => (workload ? [[name, workload.count]] : [])).sort()).toEqual(
    counts.sort(),
  );
  for (const level of ['fit', 'pods', 'labels'] as const) {
    const layout = layOut(diagram, { ...APPLICATION_ROOM, level, folded: ['kube-system'] });
    const parts = paint({ diagram, layout, measure, currentProblem: diagram.problems[0]?.key });
    expect(audit(parts)).toEqual([]);
    expect(
      untrueNames(
        parts.flatMap(({ texts }) => texts),
        podNames,
      ),
    ).toEqual([]);
    for (const { key, workload } of cards) {
      const painted = parts
        .find(({ object }) => object === key)
        ?.texts.flatMap(({ text }) => text.match(/\d+\/\d+/g) ?? []);
      expect(painted?.filter((count) => count !== workload?.count)).toEqual([]);
    }
  }
  return tiles.map(({ name, state }) => [name, state, 'Application']);
}

/** `workload-truth.slow.test.ts` compares the counts of these boxes. */
function workloadStates(
  lab: WorkloadLab,
  workloads: readonly string[],
  pods: readonly TableRow[],
): readonly ShownState[] {
  const podNames = pods.map((pod) => pod['Name'] ?? '');
  const members = workloads.flatMap((workload) => {
    lab.open = workload;
    const box = lab.box();
    const { body } = box;
    expect(paintingFaults(box)).toEqual([]);
    expect(untrueNames(paintBox(box, BOX_ROOM).texts, podNames)).toEqual([]);
    if (body.form === 'sets') return body.sets.flatMap((set) => set.pods);
    return body.form === 'columns' ? body.columns.flatMap((column) => column.members) : [];
  });
  expect(members.map(({ name }) => name).sort()).toEqual(podNames.toSorted());
  return members.map(({ name, state }) => [name, state, 'workload']);
}

function nodeStates({ cluster }: WorkloadLab, pods: readonly TableRow[]): readonly ShownState[] {
  return NODES.flatMap((name) => {
    const box = observeNode(cluster, { kind: 'node', name });
    if (box === undefined) throw new Error(`${name} has no box`);
    const own = pods.filter((pod) => pod['Node'] === name).map((pod) => pod['Name'] ?? '');
    const system = cluster.picture().pods.filter(({ node, namespace }) => node === name && namespace !== 'default');
    const painted = paintBox(box, BOX_ROOM);
    expect(box.podCount).toBe(own.length + system.length);
    expect(auditBox(painted)).toEqual([]);
    expect(untrueNames(painted.texts, [...own, ...system.map((pod) => pod.name)])).toEqual([]);
    return box.pods
      .filter(({ key }) => key.startsWith('default/'))
      .map((pod): ShownState => [pod.name, pod.state, 'node']);
  });
}
