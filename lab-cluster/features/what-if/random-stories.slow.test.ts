// Holds What if against the user's cluster, and against a new cluster with the edited file. KUBELAB_STORIES=40 draws
// more stories.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { workloadSource } from '../../cluster/observe/workload-source.ts';
import { podChart } from '../../explain/boxes/workload/pod-chart.ts';
import { podLives } from '../../explain/boxes/workload/pod-lives.ts';
import { replay } from '../../cluster/time/replay.ts';
import { changedText } from '../../manifests/validation/warnings/changed-text.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type { Lanes } from '../../pictures/inside/lane-types.ts';
import { webManifest, WhatIfLab } from '../../testing/fixtures/what-if-lab.ts';

const STORIES = Number(process.env['KUBELAB_STORIES'] ?? 2);
const GAP_US = 25_000_000;
/** The requests of a typed command follow each other's answers, so their times differ by some milliseconds. */
const LASTING_US = 300_000;
const COMMANDS = [
  'kubectl set env $WEB STEP=$STEP',
  'kubectl rollout restart $WEB',
  'kubectl set env $WEB STEP=$STEP; sleep 3; kubectl rollout undo $WEB',
  'kubectl delete pod $POD --wait=false',
  'kubectl exec $POD -- true || true; kubectl label pod $POD step=$STEP --overwrite',
  'sed s/1.27/1.28/ web.yaml | kubectl apply -f -',
  'sed s/1.27/1.26/ web.yaml | kubectl apply --server-side --force-conflicts -f -',
  'kubectl get $WEB -o yaml | sed s/nginx:1.2./nginx:1.25/ | kubectl replace -f -',
  'KUBE_EDITOR="sed -i s/nginx:1.2./nginx:1.24/" kubectl edit $WEB',
  'kubectl scale $WEB --replicas=5 || true',
];

/** What if suggests no values for these unless something is broken. */
const OTHER_VALUES: Readonly<Record<string, string>> = {
  readinessProbe: 'every 2 s',
  'limits.memory': '128Mi',
  'requests.memory': '128Mi',
  'limits.cpu': '100m',
  'requests.cpu': '100m',
  'grace period': '10 s',
};

interface Story {
  readonly options: ClusterOptions;
  readonly kind: string;
  readonly commands: readonly string[];
}

const pick = <T>(rng: Rng, items: readonly T[]): T => items[rng.below(items.length)] as T;

function play({ options, kind, commands }: Story, manifest: string): WhatIfLab {
  const lab = new WhatIfLab(options, { 'web.yaml': manifest });
  for (const [step, command] of ['kubectl apply -f web.yaml', ...commands, 'true'].entries()) {
    lab.cluster.runUntil((step + 1) * GAP_US);
    const pods = lab.pods();
    const onFirstNode = pods.find((name) =>
      JSON.stringify(lab.cluster.objectAt(`pods/default/${name}`)).includes('node-1'),
    );
    const pod = { StatefulSet: 'web-0', DaemonSet: onFirstNode }[kind] ?? pods[0];
    lab.run(`WEB=${kind}/web STEP=${step} POD=${pod}\n${command}`);
  }
  return lab;
}

function compared(answer: ReturnType<WhatIfLab['ask']>) {
  if (typeof answer === 'string') throw new Error(answer);
  const { state, pairs } = answer;
  if (!('comparison' in state) || pairs[0] === undefined) throw new Error(state.stage);
  return { changes: state.comparison.changes, before: pairs[0][0], after: pairs[0][1] };
}

const stepsOf = ({ lanes }: Lanes) => lanes.flatMap(({ chart }) => chart?.steps ?? []);

function stepsIn(cluster: Cluster, { name }: BoxAddress, window: Lanes) {
  const source = workloadSource(cluster, name);
  return source === undefined ? [] : podChart(source, podLives(source), [], window).steps;
}

const cases = ['1.34', 'latest'].flatMap((release) =>
  Array.from({ length: STORIES }, (_, index) => [index + 1, release] as const),
);

test.each(cases)(
  'story %i on %s repeats exactly, equals its edited file, and leaves the cluster alone',
  async (seed, kubernetes) => {
    const rng = createRng(seed, kubernetes);
    const kind = pick(rng, ['Deployment', 'Deployment', 'StatefulSet', 'DaemonSet']);
    const story = { options: { seed, kubernetes }, kind, commands: [1, 2, 3].map(() => pick(rng, COMMANDS)) };
    const container = pick(rng, [
      '',
      'readinessProbe: {httpGet: {port: 80}, periodSeconds: 3}',
      'lifecycle: {preStop: {sleep: {seconds: 2}}}',
    ]);
    const manifest = webManifest({
      kind,
      container,
      spec: kind === 'DaemonSet' ? '' : `replicas: ${2 + rng.below(2)}`,
    });
    const lab = play(story, manifest);
    const { cluster } = lab;
    const address: BoxAddress = { kind: 'workload', name: `${kind.toLowerCase()}s/default/web` };
    const untouched = [cluster.traceHash, cluster.eventCount, JSON.stringify(cluster.inputs)];
    // After kubectl scale, What if changes the number in that command, and not the one in the file.
    const isScaled = story.commands.some((command) => command.includes('scale'));
    const offered = (await lab.offer(address)).fields.filter(
      ({ name }) => name !== 'image' && (name !== 'replicas' || !isScaled),
    );
    const fields = offered
      .map((field) => ({ ...field, suggested: OTHER_VALUES[field.name] ?? field.suggested }))
      .filter((field) => field.suggested !== field.present);
    const { name, present, suggested } = pick(rng, fields.slice(0, 4 + rng.below(fields.length)));
    const told = `${kind} ${name}=${suggested}: ${story.commands.join(' / ')}`;

    const { before, after } = compared(lab.ask(address, name, present));
    const { traceHash } = replay(createCluster, lab.options, cluster.inputs, { timeUs: before.lanes.toUs });
    expect([before.hash, after.hash], told).toEqual([traceHash, traceHash]);
    expect(stepsOf(after.lanes), told).toEqual(stepsIn(cluster, address, before.lanes));

    const changed = compared(lab.ask(address, name, suggested, 'checking'));
    const [change] = changed.changes;
    const { start = 0, end = 0, text = '' } = (change && changedText(manifest, change)) ?? {};
    const edited = manifest.slice(0, start) + text + manifest.slice(end);
    expect([edited === manifest, edited.includes('# the server')], told).toEqual([false, true]);
    const { lanes } = changed.after;
    const fresh = play(story, edited).cluster;
    fresh.runUntil(Math.max(fresh.nowUs, lanes.toUs));
    const [copied, wanted] = [stepsOf(lanes), stepsIn(fresh, address, lanes)];
    const times = [...copied, ...wanted].map(({ atUs }) => atUs).sort((a, b) => a - b);
    const lasting = times.filter((atUs, index) => (times[index + 1] ?? Infinity) - atUs > LASTING_US);
    const countsIn = (steps: typeof wanted) =>
      lasting.map((timeUs) => JSON.stringify(steps.findLast(({ atUs }) => atUs <= timeUs)?.counts));
    expect(lasting, told).not.toEqual([]);
    expect(countsIn(copied), told).toEqual(countsIn(wanted));

    expect([cluster.traceHash, cluster.eventCount, JSON.stringify(cluster.inputs)]).toEqual(untouched);
    cluster.runUntil(cluster.nowUs + GAP_US);
    expect(replay(createCluster, lab.options, cluster.inputs, { timeUs: cluster.nowUs }).traceHash).toBe(
      cluster.traceHash,
    );
  },
);
