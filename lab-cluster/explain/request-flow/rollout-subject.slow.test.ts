// Plays real actions, and reads the rollout that the architecture diagram draws for them.
import { expect, test } from 'vitest';
import { type ClusterOptions, flowOf, ScriptRunner } from '../../index.ts';
import { paintArchitecture } from '../../pictures/architecture/paint-architecture.ts';
import { flawsOf } from '../../pictures/architecture/testing.ts';
import { tableMeasure } from '../../pictures/table-measure.ts';
import { apply, playLean, workload } from '../../testing/fixtures/flow-scenarios.ts';
import { architectureOf } from '../view-model/architecture/architecture-of.ts';
import { drawnRows } from '../view-model/architecture/drawn-rows.ts';

const WEB = 'kubectl create deployment web --image=nginx:1.27 --replicas=3';
const CROWD = 'kubectl create deployment cart --image=nginx --replicas=30';
const NEW_IMAGE = "kubectl set image deployment/web '*=nginx:1.28'";

/** The steps in which the scheduler acts are left out, because they can have a subject of their own. */
function play(setup: string, action: string, options: ClusterOptions = {}, size = { width: 510, height: 456 }) {
  const { cluster, root } = playLean({ options, setup, action });
  const flow = flowOf(cluster, root);
  const steps = flow.steps.flatMap(({ number, atUs, actors }) => {
    const shown = architectureOf(drawnRows(cluster.picture(atUs)));
    const scene = { ...size, cluster: shown, measure: tableMeasure, nowUs: atUs, flow, step: number };
    const painted = paintArchitecture(scene);
    expect(flawsOf(scene, painted), `step ${number}`).toEqual([]);
    const texts = (start: string) =>
      painted.parts
        .filter(({ key }) => key.startsWith(start))
        .map((part) => part.texts.flatMap(({ text }) => (text.length > 1 ? text : [])));
    return actors[0].part === 'scheduler' ? [] : [{ ...painted, texts }];
  });
  const cards = steps.map(({ texts }) =>
    texts('set ')
      .map((own) =>
        own
          .join(', ')
          .replace(/\s+/g, ' ')
          .replace(/-\w{8,10}\b/, '-HASH')
          .trim(),
      )
      .join(' | '),
  );
  return { cluster, steps, cards: [...new Set(cards)] };
}

test('a rolling update shows both ReplicaSets with what they want, and counts the other pods of each node', () => {
  const { steps, cards } = play(`${WEB}; ${CROWD}`, NEW_IMAGE);
  expect(cards[0]).toBe('ReplicaSet web-HASH, wants 3, nginx:1.27 | ReplicaSet , not created yet');
  expect(cards).toContain(
    'ReplicaSet web-HASH, wants 3 → 2, old: nginx:1.27 | ReplicaSet web-HASH, wants 1, new: nginx:1.28',
  );
  expect(cards.at(-1)).toBe(
    'ReplicaSet web-HASH, wants 0, old: nginx:1.27 | ReplicaSet web-HASH, wants 3, new: nginx:1.28',
  );
  for (const { texts } of steps) {
    expect(texts('node ').map(([, note]) => note)).toEqual(Array(3).fill('10 other pods'));
    expect(texts('pods/default/cart')).toEqual([]);
    expect(
      texts('pods/default/web').filter(([name]) => /^web-…-\w{5}$/.test(name ?? '')).length,
    ).toBeGreaterThanOrEqual(3);
    expect(texts('balancer')).toEqual([]);
  }
});

test('a failing pod of another workload is added to the count of its node', () => {
  const { steps } = play(`${WEB}; ${CROWD}; kubectl run typo --image=nginx:no-such-tag`, NEW_IMAGE, { workers: 1 });
  expect(steps.at(-1)?.texts('node ')).toEqual([['node-1', '31 other pods, 1 failing']]);
});

test('the first Apply of the sample names every component at each step', () => {
  for (const workers of [1, 3]) {
    for (const { texts, plan } of play('', 'kubectl apply -f first-app.yaml', { workers }).steps) {
      expect(plan.band).toBeUndefined();
      expect([...texts('kubelet'), ...texts('runtime'), ...texts('proxy')].map(([name]) => name)).toEqual(
        ['kubelet', 'Container runtime', 'kube-proxy'].flatMap((name) => Array(workers).fill(name)),
      );
    }
  }
});

test.each([
  ['a scaled Deployment', WEB, 'scale deployment web --replicas=5', /^ReplicaSet web-HASH, wants 3 → 5/],
  ['a deleted Deployment', WEB, 'delete deployment web', /^ReplicaSet web-HASH, deleted$/],
  [
    'a StatefulSet',
    apply(workload('StatefulSet', 'db', 'image: nginx:1.27')),
    'scale sts db --replicas=2',
    /^StatefulSet db, wants 1 → 2/,
  ],
  [
    'a DaemonSet',
    apply(workload('DaemonSet', 'agent', 'image: nginx:1.27')),
    'rollout restart ds agent',
    /^DaemonSet agent, wants 3/,
  ],
  ['a Job', '', 'create job report --image=busybox:1.36 -- true', /^Job report, 1 of 1 completed/],
])('among other pods, %s has its card', (_name, setup, action, card) => {
  expect(play(`${CROWD}\n${setup}`, `kubectl ${action}`).cards).toContainEqual(expect.stringMatching(card));
});

test('of 50 nodes, the open ones have its pods, and three control planes keep their place', () => {
  const { steps } = play(WEB, NEW_IMAGE, { preset: 'stacked', workers: 50 }, { width: 1200, height: 640 });
  expect(new Set(steps.map(({ plan }) => JSON.stringify([plan.planes, plan.band]))).size).toBe(1);
  expect(steps[0]?.plan.planes).toHaveLength(3);
  expect(steps[0]?.texts('pods/default/web')).toHaveLength(steps[0]?.plan.nodes.length ?? -1);
  const cellsWithPods = steps[0]?.parts.filter(
    ({ key, markup }) => key.startsWith('node ') && /kf-fill\d/.test(markup),
  );
  expect(cellsWithPods).toHaveLength(3 - (steps[0]?.plan.nodes.length ?? 0));
  expect(steps[0]?.stops.filter(({ key }) => key.startsWith('node '))).toHaveLength(50);
});

test('kubelab flow --picture draws the rollout at a step, and rejects a step that the action does not have', () => {
  const shell = new ScriptRunner(playLean({ setup: WEB, action: NEW_IMAGE }).cluster, {});
  expect(shell.run('kubelab flow --picture a.svg --step 4').output).toContain('Wrote the picture of step 4 to a.svg.');
  expect(shell.readFile('a.svg')).toMatch(/old: nginx:1\.27.*new: nginx:1\.28.*/s);
  expect(shell.run('kubelab flow --picture a.svg').exitCode).toBe(0);
  expect(shell.run('kubelab flow --picture b.svg --step 99').output).toMatch(/^error: this action has no step 99/);
  expect(shell.run('kubelab flow --step 1').output).toContain('add --picture FILE');
});

test.each([510, 580, 940])('at a width of %i, the steps of the first Apply keep their words', (width) => {
  const { steps } = play('', 'kubectl apply -f first-app.yaml', { workers: 3 }, { width, height: 456 });
  const wordsOf = ({ parts }: (typeof steps)[number]) => parts.flatMap(({ texts }) => texts.map(({ text }) => text));
  const titles = steps.flatMap(wordsOf).filter((text) => /^(?:Worker n|N)odes$/.test(text));
  expect(new Set(titles).size).toBe(1);
  for (const { texts } of steps) {
    const names = texts('pods/default/web').flatMap((words) => words.filter((text) => text.includes('web-')));
    expect(new Set(names.map((name) => name.startsWith('Pod '))).size).toBeLessThanOrEqual(1);
  }
});

test('a load balancer is not called created by the cloud controller before the step of that controller', () => {
  const { cluster, root } = playLean({ options: {}, setup: '', action: 'kubectl apply -f first-app.yaml' });
  const flow = flowOf(cluster, root);
  const own = flow.steps.find(({ actors }) => actors[0].part === 'cloud')?.number;
  const first = flow.steps.find(({ number, atUs }) => {
    const shown = architectureOf(drawnRows(cluster.picture(atUs)));
    const scene = { width: 940, height: 456, cluster: shown, measure: tableMeasure, nowUs: atUs, flow, step: number };
    return paintArchitecture(scene).parts.some(({ texts }) => texts.some(({ text }) => text.startsWith('created by')));
  });
  expect(first?.number).toBe(own ?? 0);
});
