// Tests which chart or overlay a file belongs to.
import { expect, test } from 'vitest';
import { overlaysOf, releaseNameOf, sourceOf, valueFilesOf } from './source-of.ts';
import { ShopFiles } from '../../testing/fixtures/shop-files.ts';

const shop = new ShopFiles();
const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';
for (const [path, text] of Object.entries({
  '/shop/ci/small.yaml': 'replicaCount: 1\n',
  '/shop/staging.yaml': 'debug: true\n',
  '/shop/linter.yaml': 'rules: []\n',
  '/shop/issuer.yaml': manifest,
  '/values-eu.yaml': 'debug: true\n',
  '/app/base/forgotten.yaml': manifest,
  '/plain/a.yaml': manifest,
}))
  shop.texts.set(path, text);
const { files } = shop;

test.each([
  ['/shop', []],
  ['/shop/Chart.yaml', []],
  ['/shop/values.yaml', []],
  ['/shop/templates', []],
  ['/shop/templates/_names.tpl', []],
  ['/shop/charts/cache/Chart.yaml', []],
  ['/shop/charts/cache/templates/pod.yaml', []],
  ['/shop/values-prod.yaml', ['/shop/values-prod.yaml']],
  ['/shop/ci/small.yaml', ['/shop/ci/small.yaml']],
  ['/shop/staging.yaml', ['/shop/staging.yaml']],
  ['/values-eu.yaml', ['/values-eu.yaml']],
])('%s belongs to the chart, with the values %j', (path, valueFiles) => {
  expect(sourceOf(path, files)).toEqual({ type: 'chart', path: '/shop', valueFiles });
});

test.each([
  ['/app/prod', '/app/prod'],
  ['/app/prod/kustomization.yaml', '/app/prod'],
  ['/app/prod/more.yaml', '/app/prod'],
  ['/app/base/web.yaml', '/app/base'],
  ['/app/limits/kustomization.yaml', '/app/prod'],
])('%s belongs to the overlay %s', (path, overlay) => {
  expect(sourceOf(path, files)).toEqual({ type: 'overlay', path: overlay });
});

test.each(['/plain/a.yaml', '/plain', '/app', '/app/base/forgotten.yaml', '/shop/issuer.yaml', '/shop/linter.yaml'])(
  '%s has no source',
  (path) => {
    expect(sourceOf(path, files)).toBeUndefined();
  },
);

test('lists the overlays of a base, and the values files of a chart', () => {
  expect(overlaysOf({ type: 'overlay', path: '/app/base' }, files).map(({ path }) => path)).toEqual([
    '/app/dev',
    '/app/prod',
  ]);
  expect(valueFilesOf('/shop', files)).toEqual(['/shop/staging.yaml', '/shop/values-prod.yaml', '/shop/ci/small.yaml']);
});

test('the name of a release is a valid name for a Service', () => {
  const names = ['/a/My_Shop', '/a/shop-1.2.3-rc.1.tgz', '/a/01-shop', '/a/…'].map((path) =>
    releaseNameOf({ type: 'chart', path, valueFiles: [] }),
  );
  expect(names).toEqual(['my-shop', 'shop', 'shop', 'release']);
});
