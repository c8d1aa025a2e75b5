// Tests the comparison of two pod specs, and which changes can explain a failure.
import { expect, test } from 'vitest';
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import { fromYaml } from '../../../testing/fixtures/from-yaml.ts';
import type { Facts } from '../question.ts';
import { type SpecField, specChanges, touchesCause } from './spec-changes.ts';

test.each([
  ['containers: [{name: a, image: x}]', 'containers: [{name: a, image: z}]', [{ container: 'a', field: 'image' }]],
  ['containers: [{name: a}, {name: b}]', 'containers: [{name: b}, {name: a}]', []],
  ['containers: [{name: a}]', 'containers: [{name: a}], initContainers: [{name: b}]', [{ container: 'b', field: '' }]],
  ['containers: []', 'containers: [], serviceAccount: a, serviceAccountName: a', [{ field: 'serviceAccountName' }]],
])('from "%s" to "%s", the changes are %j', (before, after, changes) => {
  expect(specChanges(fromYaml<PodSpec>(before), fromYaml<PodSpec>(after))).toEqual(changes);
});

const pull: Facts = { symptom: { kind: 'pull', container: 'a' }, field: ['image'] };
const probe: Facts = { symptom: { kind: 'probe', container: 'a' }, field: ['readinessProbe'] };
const pending: Facts = { symptom: { kind: 'pending' }, field: ['nodeSelector'] };

test.each<[SpecField, Facts, boolean]>([
  [{ container: 'a', field: 'image' }, pull, true],
  [{ container: 'a', field: '' }, pull, true],
  [{ field: 'imagePullSecrets' }, pull, true],
  [{ container: 'a', field: 'env' }, pull, false],
  [{ container: 'b', field: 'image' }, pull, false],
  [{ container: 'a', field: 'env' }, probe, true],
  [{ container: 'a', field: 'env' }, { cause: 'start-condition', container: 'a', field: ['image'] }, true],
  [{ field: 'volumes' }, probe, true],
  [{ container: 'b', field: 'env' }, probe, false],
  [{ container: 'a', field: 'resources' }, pending, true],
  [{ container: 'a', field: 'image' }, pending, false],
])('the change %j touches the cause %j: %s', (change, facts, expected) => {
  expect(touchesCause(change, facts)).toBe(expected);
});
