// In random stories, the box of a workload agrees with the tables of kubectl get, live and later, and clips no text.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { inFull } from '../../pictures/inside/kit/canvas.ts';
import { podsIn } from '../../pictures/inside/lanes/chart-types.ts';
import type { Member, WorkloadBox } from '../../pictures/inside/workload/workload-types.ts';
import { deploymentManifest, jobManifest, workloadManifest } from '../../testing/fixtures/manifests.ts';
import { apply } from '../../testing/fixtures/flow-scenarios.ts';
import { paintingFaults, type TableRow, WorkloadLab } from '../../testing/fixtures/workload-boxes.ts';
import { sampleSeeds } from '../../testing/slice.ts';

const NAME = 'release-with-a-rather-long-name-frontend';
const STEPS = 12;
const patch = (spec: object): string => `patch $IT --type merge -p '${JSON.stringify({ spec })}'`;
const DELETION = 'delete --wait=false $(kubectl get pods -o name | tail -1)';
const SCALINGS = [0, 1, 5, 14].map((replicas) => `scale $IT --replicas ${replicas}`);
const UPDATES = [
  ...['nginx:1.28', 'nginx:no-such-tag', 'busybox:1.36', 'registry.example.com/team/unknown:2.0.1'].map(
    (image) => `set image $IT '*=${image}'`,
  ),
  'set env $IT A_VARIABLE_WITH_A_VERY_LONG_NAME=https://example.com/and/a/long/value/$RANDOM',
  'set resources $IT --requests cpu=3',
  'rollout undo $IT',
  patch({ minReadySeconds: 8 }),
  DELETION,
];
const ON_DELETE = patch({ updateStrategy: { type: 'OnDelete', rollingUpdate: null } });
const SUSPENSIONS = [true, false, false].map((suspend) => patch({ suspend }));
const CLAIM = {
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
const applied = (manifest: unknown): string => apply(JSON.stringify(manifest));
const STORIES = {
  deployments: {
    setup: `${applied(deploymentManifest(NAME, 4))}kubectl expose deployment ${NAME} --port 80`,
    moves: [
      ...UPDATES,
      ...SCALINGS,
      'rollout pause $IT',
      'rollout resume $IT',
      patch({ strategy: { type: 'Recreate', rollingUpdate: null } }),
    ],
  },
  statefulsets: {
    setup: applied(workloadManifest('StatefulSet', NAME, { replicas: 3, volumeClaimTemplates: [CLAIM] })),
    moves: [...UPDATES, ...SCALINGS, ON_DELETE, patch({ updateStrategy: { rollingUpdate: { partition: 2 } } })],
  },
  daemonsets: {
    setup: applied(workloadManifest('DaemonSet', NAME)),
    moves: [
      ...UPDATES,
      ON_DELETE,
      'taint node node-1 example.com/reserved:NoExecute',
      patch({ updateStrategy: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } } }),
    ],
  },
  jobs: {
    setup: applied(jobManifest(NAME, 'sleep 3; exit $((RANDOM % 2))', { completions: 9 })),
    moves: [DELETION, ...SUSPENSIONS, patch({ parallelism: 4 }), patch({ parallelism: 1 })],
  },
  cronjobs: {
    setup: `kubectl create cronjob ${NAME} --image busybox:1.36 --schedule '* * * * *' -- sleep 70; sleep 60`,
    moves: [
      ...SUSPENSIONS,
      'create job by-hand-$RANDOM --from $IT',
      ...['Forbid', 'Replace'].map((concurrencyPolicy) => patch({ concurrencyPolicy })),
    ],
  },
  horizontalpodautoscalers: {
    setup: `${applied(deploymentManifest(NAME, 3))}kubectl autoscale deployment ${NAME} --max 6; kubectl set resources deployment ${NAME} --requests cpu=10m,memory=8Mi`,
    moves: [
      ...[2, 13].map((maxReplicas) => patch({ maxReplicas })),
      ...[20, 90].map((averageUtilization) =>
        patch({
          metrics: [
            { type: 'Resource', resource: { name: 'memory', target: { type: 'Utilization', averageUtilization } } },
          ],
        }),
      ),
      DELETION,
    ],
  },
};

const cases = ['1.34', 'latest'].flatMap((kubernetes) =>
  Object.entries(STORIES).flatMap(([plural, story]) =>
    sampleSeeds(`box of ${plural} ${kubernetes}`, 1).map((seed) => ({ kubernetes, plural, seed, ...story })),
  ),
);

test.each(cases)('$plural on $kubernetes, seed $seed', ({ kubernetes, plural, seed, setup, moves }) => {
  const rng = createRng(seed, 'story');
  const lab = new WorkloadLab(`${plural}/${NAME}`, {
    kubernetes,
    seed,
    addons: plural === 'horizontalpodautoscalers',
  }).play([setup, 20]);
  const moments = Array.from({ length: STEPS }, () => {
    lab.play([
      `IT=${lab.open}; kubectl ${moves[rng.below(moves.length)]} || true`,
      [0.013, 0.7, 3.1, 11.3, 41.9][rng.below(5)] ?? 0,
    ]);
    const tables = Object.fromEntries(
      [plural, 'deployments', 'replicasets', 'pods'].map((each) => [each, lab.table(each)]),
    );
    const { traceHash } = lab.cluster;
    const box = lab.box();
    expect(lab.cluster.traceHash).toBe(traceHash);
    expectCounts(box, plural, tables);
    expect(paintingFaults(box)).toEqual([]);
    return { atUs: box.atUs, tables };
  });
  for (const { atUs, tables } of moments) expectCounts(lab.box(atUs), plural, tables);
});

test('500 pods in a rollout are counted by their state', () => {
  const lab = new WorkloadLab('deployments/web', { workers: 7 });
  const box = lab.play([applied(deploymentManifest('web', 500)), 45, { cardAction: 'Restart' }, 6]).box();
  expectCounts(
    box,
    'deployments',
    Object.fromEntries(['deployments', 'replicasets', 'pods'].map((each) => [each, lab.table(each)])),
  );
  expect(box.lanes.lanes[0]?.chart?.limits.map(({ pods }) => pods)).toEqual([625, 500, 375]);
  expect(paintingFaults(box)).toEqual([]);
});

function expectCounts(
  { status, body, lanes, atUs }: WorkloadBox,
  plural: string,
  tables: Readonly<Record<string, readonly TableRow[]>>,
): void {
  const { pods = [], replicasets = [], deployments = [] } = tables;
  const row = tables[plural]?.[0] ?? {};
  const said = inFull(status.words);
  if (plural === 'cronjobs') return expect(said).toContain(` ${row['Active']} active`);
  if (body.form === 'job') return expect(`${body.successes.count}/${body.successes.slots}`).toBe(row['Completions']);
  const [ready, wanted = row['Desired']] = (deployments[0] ?? row)['Ready']?.split('/') ?? [];
  expect(said).toMatch(new RegExp(`^(${ready} of ${wanted}|${wanted} wanted · ${ready}) ready`));
  if (body.form === 'autoscaler') {
    expect(body.range).toBe(`${row['MinPods']} to ${row['MaxPods']} pods`);
    return expect(row['Targets']).toMatch(
      new RegExp(`: (${body.terms[1]?.value.replace('?', '<unknown>')}|<unknown>)/`),
    );
  }
  const members: readonly Member[] =
    body.form === 'sets' ? body.sets.flatMap((set) => set.pods) : body.columns.flatMap((column) => column.members);
  expect(members.map(({ name }) => name).sort()).toEqual(pods.map((pod) => pod['Name']).sort());
  const readyPods = pods.filter((pod) => pod['Ready'] === '1/1' && pod['Status'] === 'Running').length;
  expect(members.filter((member) => inFull(member.status.words).startsWith('ready'))).toHaveLength(readyPods);
  if (body.form !== 'sets') return;
  const sets = body.sets.filter(({ name }) => name !== '').map((set) => `${set.name} ${set.wanted}`);
  expect(sets.sort()).toEqual(replicasets.map((set) => `${set['Name']} ${set['Desired']}`).sort());
  const step = lanes.lanes[0]?.chart?.steps.findLast((each) => each.atUs <= atUs);
  const counted = members.filter(({ state }) => state !== 'stopping').length;
  expect(step && [podsIn(step), podsIn(step, ['old', 'new', 'early', 'warming'])]).toEqual([counted, readyPods]);
}
