// Paints real actions and faults in random clusters at random sizes, and checks the promises of the architecture
// diagram.
import { expect, test } from 'vitest';
import { paintArchitecture } from '../../lab-cluster/pictures/architecture/paint-architecture.ts';
import { arrowSpans, flawsOf } from '../../lab-cluster/pictures/architecture/testing.ts';
import { diceOf } from '../../lab-cluster/pictures/layout/testing.ts';
import type { Measure } from '../../lab-cluster/pictures/layout-types.ts';
import { tableMeasure } from '../../lab-cluster/pictures/table-measure.ts';
import { type ClusterPicture, flowOf, runtimeNames } from '../../lab-cluster/index.ts';
import { apply, FLOW_SCENARIOS, playScenario, workload } from '../../lab-cluster/testing/fixtures/flow-scenarios.ts';
import { sampleSeeds } from '../../lab-cluster/testing/slice.ts';
import { applyDelta, emptyPicture } from '../store/picture.ts';
import { tablesAt, untruthsOf } from '../testing/diagram-truth.ts';
import { crashing, nodes, small, unschedulable, webPods } from '../testing/pictures.ts';
import { architectureOf } from '../../lab-cluster/explain/view-model/architecture/architecture-of.ts';

const SEEDS = sampleSeeds('diagrams', Number(process.env['KUBELAB_DIAGRAM_SEEDS'] ?? 4));
const PRESETS = ['managed', 'kubeadm', 'stacked', 'external'];
const ACTIONS = [
  'apply',
  'rollout',
  'delete-deployment',
  'job',
  'drain',
  'daemon-set',
  'bad-image',
  'unschedulable',
  'node-off',
  'webhook-failed',
  'config-map',
];
/** What a panel of 500 × 400 leaves to the diagram. */
const SMALLEST = { width: 500, height: 264 };

const shown = (picture: ClusterPicture) => architectureOf(applyDelta(emptyPicture, { ...picture, reset: true }));

const wideMeasure: Measure = (text, size, face) => tableMeasure(text, size, face) * (face === 'strong' ? 1.2 : 1.06);

function sizesOf(roll: (sides: number) => number) {
  const sizes = [
    SMALLEST,
    { width: 500 + roll(400), height: 264 + roll(400) },
    { width: 960 + roll(900), height: 490 + roll(500) },
  ];
  return sizes.map((size) => ({ ...size, measure: roll(2) === 0 ? tableMeasure : wideMeasure }));
}

test.each(SEEDS)(
  'no text is clipped or overlaps, steps about one subject share their layout, and each arrow has its span (seed %i)',
  (seed) => {
    const roll = diceOf(seed * 7919);
    const pick = <Item>(items: readonly Item[]) => items[roll(items.length)] as Item;
    const action = ACTIONS[(seed * 5) % ACTIONS.length] as string;
    const options = {
      seed,
      preset: PRESETS[seed % PRESETS.length] as string,
      workers: 2 + roll(6),
      runtime: pick(runtimeNames),
    };
    const { cluster, root } = playScenario({ action: '', ...FLOW_SCENARIOS[action], options });
    const flow = flowOf(cluster, root);
    const stills = flow.steps.map(({ atUs }) => shown(cluster.picture(atUs)));
    const traced = new Set(
      [false, true].flatMap((background) => cluster.spans(0, cluster.nowUs, 1_000_000, background)).map(({ id }) => id),
    );
    for (const size of sizesOf(roll)) {
      const where = JSON.stringify({ action, ...options, ...size });
      const places = new Map<string, string>();
      const spans: number[] = [];
      for (const [index, still] of [shown(cluster.picture()), ...stills].entries()) {
        const scene = { ...size, cluster: still, nowUs: cluster.nowUs, flow, step: index, canSkip: true };
        const painted = paintArchitecture(scene);
        expect(flawsOf(scene, painted), `${where}, step ${index}`).toEqual([]);
        const components = painted.parts.filter(({ component, key }) => component && !key.startsWith('instance'));
        const subject = painted.plan.band && flow.steps[index - 1]?.subject;
        // Inside a strip, the acting part takes the room of the others.
        const boxes = subject ? [painted.plan.band, painted.plan.nodes] : components.map(({ box }) => box);
        for (const [key, layout] of [
          ['control plane', painted.plan.planes],
          [index > 0 ? `${subject?.kind} ${subject?.key}` : 'rest', boxes],
        ] as const) {
          expect(JSON.stringify(layout), `${where}, step ${index}`).toBe(places.get(key) ?? JSON.stringify(layout));
          places.set(key, JSON.stringify(layout));
        }
        spans.push(...arrowSpans(painted.parts));
      }
      expect(spans, where).not.toEqual([]);
      expect(
        spans.filter((span) => !traced.has(span)),
        where,
      ).toEqual([]);
    }
  },
);

const LONG_NAME = 'storefront-with-a-rather-long-name';
const OWN_WORKLOADS = `kubectl create deployment ${LONG_NAME} --image=nginx:1.27 --replicas=$REPLICAS
${apply(workload('StatefulSet', 'db', 'image: nginx:1.27', 'replicas: 2'), workload('DaemonSet', 'agent', 'image: nginx:1.27'))}`;
const CHANGES = [
  `set image deployment/${LONG_NAME} '*=nginx:1.28'`,
  "set image statefulset/db '*=nginx:1.28'",
  `scale deployment/${LONG_NAME} --replicas=9`,
  'create job report --image=busybox:1.36 -- sleep 2',
  `set image deployment/${LONG_NAME} '*=nginx:no-such-tag'`,
  'rollout restart daemonset/agent',
  `delete deployment ${LONG_NAME}`,
  'run client --image=busybox:1.36 -- sleep 3600',
  'delete pod db-0',
  'drain node-1 --ignore-daemonsets --timeout=15s || true',
];

test.each(SEEDS.flatMap((seed) => [seed, seed + 5]))(
  'among up to 40 pods, each name, count and state is that of kubectl (seed %i)',
  (seed) => {
    const roll = diceOf(seed * 15_485_863);
    const options = { seed, addons: false, preset: PRESETS[roll(PRESETS.length)] as string, workers: 1 + roll(6) };
    const others = ['nginx', 'nginx', 'redis:7', 'busybox:1.36'].map(
      (image, index) =>
        `kubectl create deployment other${index} --image=${image} --replicas=${roll(index === 3 ? 2 : 8)}`,
    );
    const setup = [`REPLICAS=${1 + roll(5)}`, ...others, OWN_WORKLOADS].join('\n');
    const action = `kubectl ${CHANGES[seed % CHANGES.length]}`;
    const { cluster, root } = playScenario({ options, setup, action });
    const flow = flowOf(cluster, root);
    const sizes = sizesOf(roll);
    for (const [step, atUs] of [cluster.nowUs, ...flow.steps.map((each) => each.atUs)].entries()) {
      const picture = cluster.picture(atUs);
      const tables = tablesAt(cluster, picture.revision);
      for (const size of sizes) {
        const scene = {
          ...size,
          cluster: shown(picture),
          nowUs: atUs,
          flow,
          step,
          isUnfolded: size !== sizes[0] && roll(4) === 0,
        };
        const painted = paintArchitecture(scene);
        const where = JSON.stringify({ action, step, ...options, ...size });
        expect([...flawsOf(scene, painted), ...untruthsOf(painted.parts, tables)], where).toEqual([]);
        if (size === sizes[0]) expect(painted.plan.height, where).toBe(SMALLEST.height);
      }
    }
  },
);

test.each(SEEDS)('each of 0 to 200 nodes is drawn, and an opened node has all its pods (seed %i)', (seed) => {
  const roll = diceOf(seed * 104_729);
  for (const count of [seed % 4, 4 + roll(30), 200 - roll(2) * roll(160)]) {
    const own = webPods(roll(2) === 0 ? roll(12) : 110 - roll(90), 'node-1', roll(3) === 0 ? crashing : {});
    const waiting = webPods(roll(9), '', unschedulable).map((pod) => ({
      ...pod,
      uid: `w${pod.uid}`,
      name: `w${pod.name}`,
    }));
    const cluster = shown({
      ...small,
      ...nodes(count),
      machines: [{ name: 'cloud', role: 'cloud' }],
      pods: [...own, ...waiting],
    });
    for (const size of sizesOf(roll)) {
      const scene = { ...size, cluster, nowUs: 0, opened: count > 0 && roll(2) === 0 ? 'node-1' : undefined };
      const painted = paintArchitecture(scene);
      const objects = painted.stops.map(({ object = '' }) => object);
      expect(flawsOf(scene, painted), JSON.stringify({ count, ...size })).toEqual([]);
      expect(objects.filter((object) => object.startsWith('nodes/'))).toHaveLength(count);
      if (scene.opened) expect(objects.filter((object) => object.startsWith('pods/shop/web'))).toHaveLength(own.length);
    }
  }
});

test('the replay of an election names each acting member of etcd, and ends with a new leader', () => {
  const { cluster, root } = playScenario({
    options: { etcdMembers: 5, workers: 1, addons: false },
    action: 'kubelab fault apply stop-leader',
    seconds: 5,
  });
  const flow = flowOf(cluster, root);
  const stages = flow.steps.filter(({ actors }) => actors[0].part === 'etcd');
  expect(stages).toHaveLength(4);
  for (const size of sizesOf(diceOf(1))) {
    const leaders = stages.map(({ number, atUs, actors }) => {
      const scene = { ...size, cluster: shown(cluster.picture(atUs)), nowUs: atUs, flow, step: number };
      const painted = paintArchitecture(scene);
      expect(flawsOf(scene, painted)).toEqual([]);
      expect(painted.parts.find(({ key }) => key === 'etcd')?.label).toContain(actors[0].name);
      return scene.cluster.etcd.instances.find(({ standing }) => standing === 'leader')?.key;
    });
    expect([leaders[0], leaders.at(-1)]).toEqual([undefined, stages.at(-1)?.actors[0].name]);
  }
});
