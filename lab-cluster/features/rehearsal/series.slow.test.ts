// Tests runs that share a cluster, races, and the names that `check` has for a finding.
import { expect, test } from 'vitest';
import { reportOf, weakApplication } from '../../testing/rehearsals/weak-applications.ts';
import { playerFor } from './rehearse.ts';
import { ordersOf } from './rounds.ts';
import type { Played, Player } from './run/play.ts';
import { scenarios } from './scenarios/registry.ts';
import { variationsFrom } from './variations.ts';

const solo = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: c, image: 'nginx:1.27', readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 }, lifecycle: { preStop: { sleep: { seconds: 8 } } } }
---
{ apiVersion: v1, kind: Service, metadata: { name: web }, spec: { selector: { app: web }, ports: [{ port: 80 }] } }
`;
const pair = solo.replace('replicas: 1', 'replicas: 2').replace('seconds: 8', 'seconds: 25');

/** With the variation that drains all nodes at once. */
async function playAll(text: string, ...names: readonly string[]): Promise<readonly Played[]> {
  const play = playerFor({ sources: [{ path: 'app.yaml', text }] }) as Player;
  const chosen = scenarios.filter(({ name }) => names.includes(name));
  const results: Played[] = [];
  for (const order of ordersOf(chosen, variationsFrom(1).slice(1, 2), { round: 0, changes: [] }))
    results.push(await play(order));
  return results;
}

const causesOf = ({ observations }: Played): string =>
  observations
    .map(({ cause, isRace, isIgnored }) => `${cause}${isRace ? ' race' : ''}${isIgnored ? ' ignored' : ''}`)
    .join();
const hasEvicted = ({ timeline }: Played): boolean => JSON.stringify(timeline.inputs).includes('/eviction');

test('one replica does not pass a drain because its preStop sleep outlasts the image pull', async () => {
  const finding = {
    cause: 'single-replica',
    because: expect.stringContaining('nothing limits how long'),
    place: { line: 5 },
  };
  const report = await reportOf(solo, { only: ['drain'] });
  expect(report.findings).toMatchObject([{ ...finding, repair: { proof: 'Proven by a second run.' } }]);
});

test('each scenario of a shared cluster reports only its own races', async () => {
  const text = pair.replace('spec:', 'spec:\n  strategy: { rollingUpdate: { maxUnavailable: 100% } }');
  const results = await playAll(text, 'rollout', 'drain', 'restart');
  expect(results.map(causesOf)).toEqual(['all-pods-replaced race', 'no-budget race', '']);
  expect(results.map(hasEvicted)).toEqual([false, true, true]);
});

test('the comment for a warning accepts a blocked drain, and the next scenario gets a new cluster', async () => {
  const text = `# kubelab-ignore-file: budget-allows-no-eviction -- drained by hand\n${weakApplication('strict-budget').weak}`;
  const results = await playAll(text, 'drain', 'restart');
  expect(results.map((each) => [causesOf(each), hasEvicted(each), each.pods > 0])).toEqual([
    ['strict-budget ignored', true, false],
    ['', false, true],
  ]);
});

test('an application that does not start is started only once for all series', async () => {
  const [first, second] = await playAll(
    `# kubelab-ignore-file: flag-as-command\n${solo.replace('name: c,', 'name: c, command: [--verbose],')}`,
    'start',
    'drain',
  );
  expect([first, second].map((each) => each && causesOf(each))).toEqual(['broken ignored', 'broken ignored,not-tried']);
  expect(second?.timeline.options).toBe(first?.timeline.options);
  expect(second).toMatchObject({ seconds: 0, events: first?.events });
});

test.each([
  [1, 'single-replica', expect.anything()],
  [2, 'all-pods-replaced', { text: 'Set maxUnavailable to 1', proof: 'Proven by a second run.' }],
])('a StatefulSet whose replicas and maxUnavailable are both %i has the finding %s', async (count, cause, repair) => {
  const limit = `replicas: ${count}\n  updateStrategy: { rollingUpdate: { maxUnavailable: ${count} } }`;
  const text = solo.replace('Deployment', 'StatefulSet').replace('replicas: 1', limit);
  const report = await reportOf(text, { only: ['rollout'], choice: { kubernetes: '1.37' } });
  expect(report.findings).toMatchObject([{ cause, repair }]);
});
