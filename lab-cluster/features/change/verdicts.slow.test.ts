// Tests that each workload has one verdict, and that a pass says what it has not shown.
import { expect, test } from 'vitest';
import { changeScreen } from './report/screen.ts';
import { claim, type Files, manifest, triedChange, web } from './testing.ts';

const plain = (text: string): Files => ({ 'app/all.yaml': text });
/** A local folder has no lost+found, so PostgreSQL starts on its root. */
const postgres = (version: number, folder: string, storage = 'storageClassName: local-path'): string =>
  claim('data', storage) +
  manifest(
    'apps/v1 Deployment',
    'db',
    `spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
      containers:
        - {name: db, image: "postgres:${version}", env: [{name: POSTGRES_PASSWORD, value: example}], volumeMounts: [{name: data, mountPath: ${folder}}]}`,
  ) +
  manifest('v1 Service', 'db', 'spec: {selector: {app: db}, ports: [{port: 5432}]}');
const UPGRADE = [plain(postgres(16, '/var/lib/postgresql/data')), plain(postgres(18, '/var/lib/postgresql'))] as const;

test('a database that cannot start is neither repaired, nor without its data, nor unjudged', async () => {
  const { lines, environments } = await triedChange(...UPGRADE);
  expect(lines).toEqual(['!fails-now broken db', 'pods-replaced template-changed db']);
  expect(environments).toMatchObject([
    { notJudged: [], workloads: [{ object: { name: 'db' }, verdict: 'fails-now' }] },
  ]);
});

test('an accepted failure does not hide a loss of data', async () => {
  const { lines, outcome } = await triedChange(...UPGRADE, { accepted: ['fails-now:db'] });
  expect([outcome, lines[0]]).toEqual(['failed', '!data-deleted starts-empty data']);
});

test.each([
  ['a new major version', postgres(17, '/var/lib/postgresql/data', '')],
  ['another data folder', postgres(18, '/var/lib/postgresql', '')],
])('%s fails on the old data, even if the old database starts only in a plain folder', async (_, next) => {
  const { lines } = await triedChange(plain(postgres(16, '/var/lib/postgresql/data', '')), plain(next));
  expect(lines).toContain('!fails-now broken db');
});

test.each([
  ['works', web(), web({ image: 'nginx:1.28' })],
  ['assumed', web({ image: 'example.com/shop:1' }), web({ image: 'example.com/shop:2' })],
  ['rejected', web(), web().replaceAll('app: web', 'app: shop')],
  ['repaired', web({ container: 'command: [ngnix]' }), web()],
])('a workload gets the verdict %s', async (verdict, old, next) => {
  const { environments } = await triedChange(plain(old), plain(next));
  expect(environments[0]?.workloads).toMatchObject([{ verdict }]);
});

const ROUTE = manifest(
  'networking.k8s.io/v1 Ingress',
  'shop',
  'spec: {rules: [{host: shop.example, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}',
);
const settings = (mode: string): string => manifest('v1 ConfigMap', 'settings', `data: {mode: ${mode}}`);
const unknown = web({ image: 'example.com/shop:1' });
const rejected = web({ container: 'ports: [{containerPort: 99999}]' }) + ROUTE;

async function screenOf(old: string, next: string): Promise<string> {
  const report = { ...(await triedChange(plain(old), plain(next))), from: { type: 'folder', name: 'old' } } as const;
  const lines = changeScreen(report, { columns: 300, showsAll: true });
  return lines.map(({ lead, body }) => [...lead, ...body].map(({ text }) => text).join('')).join('\n');
}

test.each([
  ['a Service needs IPv6', web(), web().replace('ports: [', 'ipFamilyPolicy: RequireDualStack, $&'), '≈ Service web: '],
  ['an unknown image changes', unknown, unknown.replace('shop:1', 'shop:2'), "didn't run the code of Deployment web"],
  [
    'the change does not reach an unknown image',
    unknown + settings('a'),
    unknown + settings('b'),
    "didn't run the code of Deployment web",
  ],
  [
    'both versions of a workload are rejected',
    rejected + settings('a'),
    rejected + settings('b'),
    'Deployment web did not start',
  ],
  [
    'a route leads nowhere in both versions',
    rejected + settings('a'),
    rejected + settings('b'),
    'not try all routes of Ingress shop',
  ],
])('a pass has no tick, and says why, if %s', async (_, old, next, gap) => {
  const screen = await screenOf(old, next);
  expect(screen).toMatch(/^≈ The wiring holds/m);
  expect(screen).toContain(gap);
});

test.each([
  ['a known image behind a route changes', web() + ROUTE, web({ image: 'nginx:1.28' }) + ROUTE],
  ['a new route answers', web() + ROUTE, web() + ROUTE + ROUTE.replaceAll('shop', 'store')],
])('a pass has a tick if %s', async (_, old, next) => {
  expect(await screenOf(old, next)).toMatch(/^✓ It runs: /m);
});

test('a repair that can destroy data gives way to the previous value of the field', async () => {
  const { effects } = await triedChange(
    plain(postgres(16, '/var/lib/postgresql/data')),
    plain(postgres(16, '/var/lib/postgresql/old')),
  );
  const advice = effects.filter(({ fails }) => fails).map((effect) => effect.advice);
  expect(advice.map(({ harm }) => harm)).toEqual(['none']);
});

test('only a workload that would fail at its restart loses the advice to restart it', async () => {
  const reader = (name: string, key: string, value: string): string =>
    manifest('v1 ConfigMap', name, `data: {${key}: "${value}"}`) +
    web({ name, container: `env: [{name: MODE, valueFrom: {configMapKeyRef: {name: ${name}, key: mode}}}]` }).replace(
      /---\napiVersion: v1.*/s,
      '',
    );
  const [old, next] = [
    reader('api', 'mode', '1') + reader('site', 'mode', '1'),
    reader('api', 'style', '1') + reader('site', 'mode', '2'),
  ];
  const { effects } = await triedChange(plain(old), plain(next));
  const restarted = effects
    .filter(({ advice }) => advice.text.includes('rollout restart'))
    .map(({ object }) => object?.name);
  expect(restarted).toEqual(['site']);
});
