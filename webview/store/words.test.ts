// Tests the names of places, the words for pods, and formats.
import { expect, test } from 'vitest';
import { pod } from '../dev/rows.ts';
import { labClock } from '../protocol.ts';
import { Story } from '../testing/outline.ts';
import { crashing, starting } from '../testing/pictures.ts';
import { begun, forkMeans, percent, sentence, span as duration } from './format.ts';
import { keepEqual, memo } from './memo.ts';
import { partOf, placeOf } from './places.ts';
import { podLook, podWords } from './pods.ts';

test('each component has a place, a title and a part of the diagram', async () => {
  const names =
    `you kube-apiserver kube-apiserver/control-plane-2 kube-scheduler/control-plane kube-scheduler/other api-load-balancer etcd etcd-2
    etcdctl kube-controller-manager kube-controller-manager/ttl-controller cloud-controller-manager service-lb-controller csi-attacher
    attachdetach horizontal-pod-autoscaler-controller kubelet/node-1 crio/node-1 kube-proxy/node-1 network-agent/node-1 coredns/coredns-x2kqp
    webhook/policy.example.com webhook/ operator/db-7d9f8c6b5-x2kqp metallb-controller/controller-x2kqp some-process`.split(
      /\s+/,
    );
  const story = new Story();
  const lines = names.map((name) => {
    const { key, kind, node, title } = placeOf(name);
    return `${name}: ${kind} <${partOf(name) ?? ''}> "${title}" at ${key}${node && ` on ${node}`}`;
  });
  story.add('places', lines);
  await story.matches(import.meta.dirname, 'places');
});

test.each<[Parameters<typeof pod>[2], string, string]>([
  [{}, 'ready', 'ready'],
  [{ ...crashing, terminating: true, status: 'Terminating', healthReason: '' }, 'terminating', 'stopping: Terminating'],
  [{ ...crashing, lost: 'machine' }, 'notReady', 'waiting: its node is off'],
  [crashing, 'broken', 'failing: CrashLoopBackOff'],
  [{ status: 'Pending', dots: ['waiting'], node: '', isBlocked: true }, 'pending', 'waiting: Pending'],
  [starting, 'starting', 'starting: ContainerCreating'],
  [{ status: 'Init:0/1', dots: ['running', 'waiting'] }, 'notReady', 'starting: Init:0/1'],
  [{ dots: ['ready', 'waiting'] }, 'notReady', 'starting: ContainersNotReady'],
  [{ status: 'Succeeded', dots: ['ended'], health: 'ended' }, 'ended', 'done: Succeeded'],
])('a pod with %j looks %s and has the words "%s"', (part, ...expected) => {
  const row = pod('web', 'node-1', part);
  expect([podLook(row), podWords(row)]).toEqual(expected);
});

test.each([
  [999, '999 µs'],
  [1000, '1 ms'],
  [9_940, '9.9 ms'],
  [10_400, '10 ms'],
  [1_000_000, '1 s'],
  [59_990_000, '59.99 s'],
  [60_000_000, '1 m 00 s'],
  [3_599_000_000, '59 m 59 s'],
  [3_600_000_000, '1 h 0 m'],
  [7_500_000_000, '2 h 5 m'],
])('%i µs are %s', (us, text) => {
  expect(duration(us)).toBe(text);
});

test('texts keep names small, and shorten only what has a known form', () => {
  const objects = ['nodes/other', 'pods/shop/web/status', 'pods/status/x'];
  expect(
    ['web runs', 'shop: yes', 'status ok', 'etcd is up', 'pods run', 'web-1 runs'].map((text) => begun(text, objects)),
  ).toEqual(['web runs', 'shop: yes', 'Status ok', 'etcd is up', 'Pods run', 'web-1 runs']);
  expect(['', 'a', 'a?', '“a.”'].map(sentence)).toEqual(['', 'a.', 'a?', '“a.”']);
  expect([percent(1, 0), percent(1, 3), forkMeans(5, 4)]).toEqual([
    0,
    33,
    'The cluster goes back to revision 5 and continues from there. A bookmark keeps the current timeline.',
  ]);
});

test.each([
  [0.1, '01:01:01.500'],
  [1, '01:01:01'],
  [10, '01:01:01'],
  [60, '01:01:01'],
  ['max', '01:01:01'],
] as const)('at the speed %s the clock reads %s', (speed, ...expected) => {
  expect([labClock({ timeUs: 3_661_500_000, paused: false, speed })]).toEqual(expected);
});

test('equal inputs give the identical result, so that nothing renders again', () => {
  const list = memo((...numbers: readonly number[]) => [...numbers]);
  const [first, same, other, longer] = [list(1, 2), list(1, 2), list(1, 3), list(1, 3, 4)];
  expect([same === first, other, longer]).toEqual([true, [1, 3], [1, 3, 4]]);
  const keep = keepEqual<readonly number[]>();
  expect([keep(first) === first, keep([1, 2]) === first, keep(other) === other]).toEqual([true, true, true]);
});
