// Tests that the box of a pod shows events on time, keeps bounded records, and never shows a Secret.
import { expect, test } from 'vitest';
import { podRecords } from '../../components/node/pod-records.ts';
import { expectEventsAtTheirInstants } from '../../testing/explanations/box-instants.ts';
import { barePod, POD_STATES, PodBoxLab, SECRET_VALUE } from '../../testing/fixtures/pod-boxes.ts';
import { boxFile } from '../../pictures/inside/box-file.ts';

const MIB = 2 ** 20;
const HOUR_US = 3_600_000_000;

test.each(['healthy', 'restarted', 'oom', 'prestop'] as const)(
  'shows each event of the state %s from its instant',
  (name) => {
    const lab = new PodBoxLab();
    expectEventsAtTheirInstants(lab.cluster, lab.play(POD_STATES[name]).address);
  },
);

test('the records do not grow from one hour to ten, and a forgotten moment still has its states', () => {
  const lab = new PodBoxLab({ workers: 1 });
  const containers = `{name: web, image: 'nginx:1.27', readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 60}},
    {name: loop, image: redis, livenessProbe: {tcpSocket: {port: 81}}}`;
  const { uid, atUs, restarts } = lab.play({
    setup: barePod('web', `initContainers: [{name: first, image: busybox}], containers: [${containers}]`),
  });
  const sizeAfter = (hours: number): number => {
    lab.cluster.runUntil(hours * HOUR_US);
    // The newest probe may be in the middle of its failures.
    const records = podRecords(lab.cluster.parts.kernel, uid);
    const newest = records.findLast(({ kind }) => kind === 'probe');
    return records.flatMap((record): unknown[] => (record === newest ? [] : Object.values(record).flat())).length;
  };
  const early = sizeAfter(1);
  expect(sizeAfter(10)).toBe(early);
  const past = lab.box(atUs);
  expect(past).toMatchObject({
    restarts,
    containers: [
      { reason: 'Completed' },
      { memory: { used: 4 * MIB } },
      { state: 'running', memory: { used: 'unknown' } },
    ],
  });
  expect(past.history.forgottenUs).toBeGreaterThan(9 * HOUR_US);
});

test.each([
  "command: ['$(key)']",
  "command: [sh, -c, 'echo error: cannot log in with $key; exit 1']",
  "readinessProbe: {exec: {command: [sh, -c, 'echo $key; exit 1']}}",
  "lifecycle: {postStart: {exec: {command: [sh, -c, 'echo $key; exit 1']}}}",
])('neither the pod nor its node shows a part of a long Secret, also after its deletion: %s', (fields) => {
  const lab = new PodBoxLab();
  const pod = barePod(
    'web',
    `containers: [{name: web, image: 'nginx:1.27', envFrom: [{secretRef: {name: s}}], ${fields}}]`,
  );
  lab.play({ setup: `kubectl create secret generic s --from-literal=key=${SECRET_VALUE.repeat(16)}\n${pod}` });
  for (const script of ['true', 'kubectl delete secret s']) {
    lab.run(script);
    expect(
      `${JSON.stringify(lab.box())}${boxFile(lab.nodeBox())}`.match(new RegExp(`.{0,90}?${SECRET_VALUE}`))?.[0],
      script,
    ).toBeUndefined();
  }
});
