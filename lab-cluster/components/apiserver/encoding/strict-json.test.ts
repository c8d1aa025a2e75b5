// Tests of strict errors for JSON texts with repeated keys.
import { expect, it } from 'vitest';
import { pods } from '../../../api/core/pod/kind.ts';
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { strictProblems } from './strict-json.ts';

it('reports unknown and repeated fields in the order of the text, also in values that a later key replaces', () => {
  const text = `{ "metadata": {"name": "a", "labels": {"x": "1", "x": "2"}, "own": {"y": 1, "y": 2}},
    "spec": {"x": 1, "containers": [ {"name": "a", "zz": [ ], "name": "b"} , {"name": "a"} ]},
    "spec": {"y": "}", "hostNetwork": true, "containers": [{"q": null, "name": "\\"b"}]}}`;
  expect(strictProblems(pods, text, BASE_RELEASE)).toEqual([
    'duplicate field "metadata.labels.x"',
    'unknown field "metadata.own"',
    'unknown field "spec.x"',
    'unknown field "spec.containers[0].zz"',
    'duplicate field "spec.containers[0].name"',
    'duplicate field "spec"',
    'unknown field "spec.y"',
    'unknown field "spec.containers[0].q"',
  ]);
});
