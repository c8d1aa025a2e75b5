// Tests the orders in which controllers give up pods and revisions, and the texts that they share.
import { expect, test } from 'vitest';
import type { ControllerRevision } from '../../../api/apps/controller-revision/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import {
  namesOf,
  nowAt,
  type Parts,
  plainObject,
  plainPod,
  readySince,
  timestampAt,
} from '../../../testing/fixtures/plain-objects.ts';
import { byAge } from '../daemonset/daemonset-placement.ts';
import type { JobPass } from '../job/job-pass.ts';
import { unneededPods } from '../job/job-removal.ts';
import { podsToDelete } from './pod-deletion-order.ts';
import { byRevision, patchText, templatePatch } from './template-patch.ts';
import { counted } from '../../../base/text/phrases.ts';
import { listed } from './trace-texts.ts';

const pod = (name: string, parts: Parts = {}): Pod =>
  plainPod(name, { spec: { nodeName: name }, status: readySince(0), ...parts });
const createdAt = (seconds: number) => ({ metadata: { creationTimestamp: timestampAt(seconds) } });

/** Each is less useful than the next. */
const ranked = [
  pod('unscheduled', { spec: {} }),
  pod('pending', { status: { phase: 'Pending' } }),
  pod('lost', { status: { phase: 'Unknown' } }),
  pod('failing', { status: { phase: 'Running' } }),
  pod('just-ready', { status: readySince(990) }),
  pod('restarted', { status: { ...readySince(0), containerStatuses: [{ restartCount: 1 }] } }),
  pod('young', createdAt(990)),
  pod('a-steady'),
];

test('ReplicaSets and Jobs delete their least useful pods first', () => {
  const activePods = ranked.toReversed();
  const pass = { job: plainObject('Job', 'j'), activePods } as unknown as JobPass;
  expect(namesOf(podsToDelete(activePods, activePods, 7, nowAt(1000)))).toEqual(namesOf(ranked.slice(0, 7)));
  expect(namesOf(unneededPods(pass, 7))).toEqual(namesOf(ranked.slice(0, 7)));
});

test('a ReplicaSet deletes cheap pods, then those that share a node, and ignores small differences of age', () => {
  const cheap = pod('z-cheap', { metadata: { annotations: { 'controller.kubernetes.io/pod-deletion-cost': '-1' } } });
  const pods = [pod('c', createdAt(10)), pod('d'), pod('b'), pod('y-crowded'), cheap];
  const related = [...pods, pod('sibling', { spec: { nodeName: 'y-crowded' } })];
  expect(namesOf(podsToDelete(pods, related, 4, nowAt(1000)))).toEqual(['z-cheap', 'y-crowded', 'b', 'c']);
});

test('a DaemonSet prefers pods with a node, then old ones, then the first name', () => {
  const pods = [pod('a', { spec: {} }), pod('b', createdAt(5)), pod('d'), pod('c'), pod('e')];
  expect(namesOf(pods.sort(byAge))).toEqual(['c', 'd', 'e', 'b', 'a']);
});

test('revisions are ordered by number, age and name', () => {
  const revision = (name: string, number: number, second: number) => ({
    ...plainObject<ControllerRevision>('', name, createdAt(second)),
    revision: number,
  });
  const revisions = [
    revision('a', 2, 0),
    revision('b', 1, 5),
    revision('d', 1, 0),
    revision('c', 1, 0),
    revision('e', 1, 0),
  ];
  expect(namesOf(revisions.sort(byRevision))).toEqual(['c', 'd', 'e', 'b', 'a']);
});

test('the patch of a template is printed as Go prints it', () => {
  const template = {
    spec: { containers: [{ name: 'c', args: ['a<b&c'] }], hostname: undefined },
    metadata: { creationTimestamp: null },
  };
  expect(patchText(templatePatch(template as never))).toBe(
    '{"spec":{"template":{"$patch":"replace","metadata":{"creationTimestamp":null},"spec":{"containers":[{"args":["a\\u003cb\\u0026c"],"name":"c"}]}}}}',
  );
});

test('counts and lists read as English', () => {
  expect([counted(0, 'pod'), counted(1, 'address'), counted(2, 'address')]).toEqual([
    '0 pods',
    '1 address',
    '2 addresses',
  ]);
  expect(['', 'a', 'ab', 'abc', 'abcd'].map((names) => listed(names.split('')))).toEqual([
    '',
    'a',
    'a and b',
    'a, b and c',
    'a, b and 2 more',
  ]);
});
