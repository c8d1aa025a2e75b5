// Tries changes to an Ingress that only a request below the path of a rule shows.
import { expect, test } from 'vitest';
import { manifest, sidesOf, triedChange, web } from '../../testing.ts';

async function questionsAbout(path: string, pathType: string, annotations = ''): Promise<readonly string[]> {
  const rule = `{path: "${path}", pathType: ${pathType}, backend: {service: {name: web, port: {number: 80}}}}`;
  const spec = `spec: {ingressClassName: nginx, rules: [{host: shop.test, http: {paths: [${rule}]}}]}`;
  const [old, next] = sidesOf(
    web({ image: 'example/web:1', spec: 'replicas: 1', container: 'ports: [{containerPort: 80}]' }) +
      manifest('networking.k8s.io/v1 Ingress', 'shop', spec, `annotations: {${annotations}}`),
  );
  const { effects } = await triedChange({ 'all.yaml': old }, { 'all.yaml': next }, { cluster: {} });
  return effects.filter(({ isQuestion }) => isQuestion).map(({ text }) => text);
}

test('a rule that becomes Exact loses the requests below its path', async () => {
  expect(await questionsAbout('/cart', '«Prefix|Exact»')).toEqual([
    expect.stringContaining('/cart/example reached Service web before, and now reaches no Service'),
  ]);
});

test('a rule that becomes a Prefix loses nothing', async () => {
  expect(await questionsAbout('/cart', '«Exact|Prefix»')).toEqual([]);
});

test('a rewrite to another group gives the pod another path', async () => {
  const rewrite = 'nginx.ingress.kubernetes.io/rewrite-target: /$«2|1»';
  expect(await questionsAbout('/(cart)/?(.*)', 'ImplementationSpecific', rewrite)).toEqual([
    expect.stringContaining('reached the pod as /example before, and now arrives as /cart'),
  ]);
});

test('a rewrite that no longer drops the path is no question', async () => {
  const rewrite = 'nginx.ingress.kubernetes.io/rewrite-target: /«|$2»';
  expect(await questionsAbout('/cart«|/?()(.*)»', 'ImplementationSpecific', rewrite)).toEqual([]);
});

test('a rewrite that keeps the path, but moves it elsewhere, is a question', async () => {
  const rewrite = 'nginx.ingress.kubernetes.io/rewrite-target: /«|typo/$2»';
  expect(await questionsAbout('/cart«|/?()(.*)»', 'ImplementationSpecific', rewrite)).toEqual([
    expect.stringContaining('now arrives as /typo/example'),
  ]);
});
