// Tests that marks, hovers and completion follow the chosen version of Kubernetes, in plain files and in overlays.
import { expect, test } from 'vitest';
import { checkManifest } from '../../../api/check-manifest.ts';
import { onlyBuiltInOf } from '../../../api/custom/catalog-for.ts';
import { NEWEST_RELEASE, RELEASES } from '../../../api/shared/releases/release.ts';
import { ShopFiles } from '../../../testing/fixtures/shop-files.ts';
import { completionsAt } from '../assist/completion.ts';
import { helpAt } from '../assist/hover.ts';
import { noSurroundings } from '../assist/surroundings.ts';
import { manifest, marked, pod } from '../assist/testing.ts';
import { Definitions } from '../definitions.ts';
import { finished, ManifestReader } from '../manifest-reader.ts';

const OVERRIDE = pod('  hostnameOverride: a.example\n');

test('a warning becomes a note when the version changes', () => {
  const definitions = new Definitions();
  const reader = new ManifestReader(checkManifest, definitions);
  const read = () =>
    finished(reader.read('a', OVERRIDE)).problems.map(({ severity, rule, start, end, original }) => [
      severity,
      rule,
      OVERRIDE.slice(start, end),
      original,
    ]);
  expect(read()).toEqual([['warning', 'dropped-field', 'hostnameOverride', undefined]]);
  definitions.release = NEWEST_RELEASE;
  expect(read()).toEqual([['information', 'other-version', 'a.example', undefined]]);
});

test('an error keeps its advice, and gains a hint', () => {
  const { problems } = finished(
    new ManifestReader(checkManifest).read('a', manifest('Service', '1st', 'spec: {ports: [{port: 80}]}')),
  );
  expect(problems.map(({ explanation }) => explanation)).toEqual([
    expect.stringMatching(/.\. As written, it works from Kubernetes 1\.36\.$/),
  ]);
});

test('the beta version of a recent kind is off, and not removed', () => {
  const { problems } = finished(
    new ManifestReader(checkManifest).read('a', manifest('DeviceClass', 'a', '', 'resource.k8s.io/v1beta2')),
  );
  expect(problems).toMatchObject([
    { explanation: 'This beta version is not served by default. Write `resource.k8s.io/v1`.' },
  ]);
});

test.each([
  ['/chart/templates/pod.yaml', '/chart/Chart.yaml', 'apiVersion: v2\nname: a\nversion: 1.0.0\n'],
  ['/base/pod.yaml', '/base/kustomization.yaml', 'resources: [pod.yaml]\n'],
])('marks a dropped field in %s', (file, entry, text) => {
  const shop = new ShopFiles();
  shop.texts.set(file, OVERRIDE).set(entry, text);
  expect(shop.problems(entry).map((problem) => [problem.rule, shop.lineOf(problem)])).toEqual([
    ['dropped-field', `${file}:9`],
  ]);
});

test('offers a field only in the versions that have it', () => {
  const offering = RELEASES.filter((release) => {
    const { offers } = completionsAt(...marked(pod('  ‸')), { ...noSurroundings, catalogFor: onlyBuiltInOf(release) });
    return offers.some(({ name }) => name === 'workloadRef');
  });
  expect(offering.map(({ minor }) => minor)).toEqual(['1.35']);
});

test('describes a field of a later version, and names that version', () => {
  expect(helpAt(...marked(pod('  sche‸dulingGroup: {}')))?.markdown).toContain(
    'This field exists from Kubernetes 1.36.\n\nSchedulingGroup',
  );
});
