// Tests that the frames of Home's small cluster follow from its simulation.
import { beforeAll, expect, test } from 'vitest';
import { SmallCluster, type SmallClusterFrame } from './small-cluster.ts';

const cluster = new SmallCluster();
let opening: readonly SmallClusterFrame[];

function untilSettled(): readonly SmallClusterFrame[] {
  const frames = [cluster.advance(200)];
  while (frames.at(-1)?.isSettled !== true && frames.length < 300) frames.push(cluster.advance(200));
  return frames;
}

const readyIn = (frame: SmallClusterFrame | undefined) =>
  frame?.pods.filter(({ state }) => state === 'ready').map(({ name }) => name) ?? [];

beforeAll(() => void (opening = untilSettled()), 60_000);

test('three commands lead to five pods on three nodes, and requests reach each pod', () => {
  expect([...new Set(opening.map(({ command }) => command.split(' ', 3).join(' ')))]).toEqual([
    '',
    'kubectl create deployment',
    'kubectl create service',
    'kubectl scale deployment',
  ]);
  expect(readyIn(opening.find(({ command }) => command !== ''))).toHaveLength(1);
  const last = opening.at(-1);
  expect(last).toMatchObject({ isSettled: true, replicas: 5, service: 'web', hasVisitors: true });
  expect(new Set(last?.pods.map(({ node }) => node)).size).toBe(3);
  const answers = Array.from({ length: 30 }, () => cluster.advance(1000).answers).flat();
  expect(new Set(answers)).toEqual(new Set(readyIn(cluster.advance(0))));
});

test('the user sees a deleted pod end, and a new one start', () => {
  const [name = ''] = readyIn(cluster.advance(0));
  const deleted = cluster.deletePod(name);
  expect(deleted).toMatchObject({ command: `kubectl delete pod ${name}`, hasDeleted: true, isSettled: false });
  expect(deleted.pods.find((pod) => pod.name === name)?.state).toBe('stopping');
  const frames = untilSettled();
  expect(frames.filter(({ pods }) => pods.some(({ state }) => state === 'starting')).length).toBeGreaterThan(7);
  expect(readyIn(frames.at(-1))).toHaveLength(5);
  expect(readyIn(frames.at(-1))).not.toContain(name);
});

test('all pods come back after the user has deleted them at once', () => {
  const frames = readyIn(cluster.advance(0)).map((name) => cluster.deletePod(name));
  expect(readyIn(frames.at(-1))).toEqual([]);
  expect(readyIn(untilSettled().at(-1))).toHaveLength(5);
});

test('a name of no pod runs no command', () => {
  const { command } = cluster.advance(0);
  expect(cluster.deletePod('--all')).toMatchObject({ command, isSettled: true });
});
