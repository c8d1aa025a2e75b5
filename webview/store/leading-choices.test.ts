// Tests which actions the explanation of a pod or workload leads with.
import { expect, test } from 'vitest';
import * as the from '../testing/pictures.ts';
import { leadingChoices } from './object-choices.ts';
import type { UserActions } from './user-actions.ts';

type PodPart = Parameters<typeof the.webPod>[2];

const noImage: PodPart = { status: 'ImagePullBackOff', dots: ['crashing'] };
const labels = (part: PodPart, object = the.NEW_POD, rest = {}) =>
  leadingChoices(the.stateWith({ pods: [the.webPod('x2kqp', 'node-1', part)] }, rest), object, {} as UserActions).map(
    ({ label }) => label,
  );

test.each<[string, PodPart, string[]]>([
  ['is ready', {}, ['Follow Logs', 'Open Shell (exec)', 'Port Forward']],
  ['crashes', the.crashing, ['Follow Logs', 'Edit web', 'Open YAML']],
  ['never ran', noImage, ['Edit web', 'Open YAML', 'Show Events']],
  ['fails in a rollout', { ...noImage, version: 'new' }, ['Roll Back web', 'Edit web', 'Open YAML']],
  ['has no node', { ...the.unschedulable, node: '' }, ['Edit web', 'Scale web', 'Open YAML']],
  ['starts', the.starting, ['Open YAML', 'Show Events']],
])('a pod that %s leads with the actions that work for it', (_state, part, expected) => {
  expect(labels(part)).toEqual(expected);
});

test('a workload leads with its repair if a pod fails, and the past only with reads', () => {
  expect([labels({}, the.WEB), labels(noImage, the.WEB), labels({}, the.NEW_POD, the.inThePast)]).toEqual([
    ['Scale', 'Restart', 'Follow Logs'],
    ['Edit', 'Open YAML', 'Show Events'],
    ['Open YAML', 'Show History'],
  ]);
});

test('a ready pod offers no port in a browser', () => {
  expect(labels({}, the.NEW_POD, { hasPorts: false })).toEqual(['Follow Logs', 'Open Shell (exec)', 'Open YAML']);
});
