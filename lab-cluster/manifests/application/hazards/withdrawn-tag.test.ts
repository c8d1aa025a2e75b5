// Tests the warning about images and tags that have left their registry.
import { expect, test } from 'vitest';
import { mistakeLines } from '../testing.ts';

const linesFor = (image: string): readonly string[] =>
  mistakeLines(`{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: "${image}"}]}}`);

test('a version tag below docker.io/bitnami gets its new name', () => {
  expect(linesFor('docker.io/bitnami/kafka:3.7')).toEqual([
    'image-tag-withdrawn Pod/a spec.containers[0].image: Bitnami moved its version tags, such as 3.7, from docker.io/bitnami to docker.io/bitnamilegacy in 2025. Write docker.io/bitnamilegacy/kafka:3.7, which gets no updates, or choose another image',
  ]);
});

test('an image that has left its registry gets the advice of its file', () => {
  expect(linesFor('tutum/curl')).toEqual([
    'image-tag-withdrawn Pod/a spec.containers[0].image: tutum/curl has been removed from its registry. Use curlimages/curl instead',
  ]);
});

test.each([
  'bitnami/kubectl',
  'bitnamilegacy/kafka:3.7',
  'ghcr.io/bitnami/kafka:3.7',
  'bitnami/sealed-secrets-controller:0.32.2',
])('%s still exists', (image) => {
  expect(linesFor(image)).toEqual([]);
});

test('a repository without the tag latest needs a version', () => {
  expect(['elasticsearch', 'elasticsearch:8.1.0'].flatMap(linesFor)).toEqual([
    'image-tag-withdrawn Pod/a spec.containers[0].image: docker.io/library/elasticsearch has no latest tag, which is also the default. Add a version tag to the image',
  ]);
});
