// Tests the links from a workload to the Services that its settings name.
import { expect, test } from 'vitest';
import { brokenLines, editLines, linkLines, linksOf, manifest, service, workload } from './testing.ts';

const cluster = { scope: 'cluster' } as const;
const told = (name: string, value: string, own = 'web', pod = ''): string =>
  workload(own, `image: example/web, env: [{name: ${name}, value: "${value}"}]`, { pod });
const db = service('orders', '{port: 5432}');

test.each([
  ['DB_HOST', 'orders', 'whole Service/orders'],
  ['DB', 'orders:5432', 'whole Service/orders:5432'],
  ['DB', 'jdbc:postgresql://orders.default.svc.cluster.local/shop', 'whole Service/orders:5432'],
  ['DB', 'Host=orders;Database=shop', 'whole Service/orders'],
  ['DB_HOST', 'orders-0.orders', 'whole Service/orders'],
  ['POSTGRES', 'orders', 'whole Service/orders'],
  ['IMAGE_SVC', 'http://orders:5432', 'whole Service/orders:5432'],
  ['IMAGE_PROVIDER_HOST', 'orders', 'whole Service/orders'],
  ['DB_HOST', 'payments', 'unknown: Service payments does not exist'],
])('%s=%s makes a link', (name, value, line) => {
  expect(linkLines([told(name, value), db], cluster)).toEqual([line]);
});

test.each([
  ['API_ADDR', 'orders.io:443'],
  ['MODE', 'orders'],
  ['IMAGE', 'orders:16'],
  ['IMAGE_URL', 'orders:16'],
  ['REDIS', 'enabled'],
  ['DB_HOST', 'orders-$(ID)'],
  ['API_URL', 'http://localhost:5432'],
])('%s=%s makes no link', (name, value) => {
  expect(linkLines([told(name, value), db])).toEqual([]);
});

test.each([
  ['DB_HOST', 'ordrs', 'missing-service', 'ordrs in the variable DB_HOST is not a Service; orders exists', 'orders'],
  [
    'DB',
    'postgres://orders:5433/a',
    'missing-service-port',
    'the variable DB has port 5433, which Service orders does not have; it has 5432',
    'postgres://orders:5432/a',
  ],
  [
    'API',
    'http://orders/a',
    'missing-service-port',
    'the variable API implies port 80, which Service orders does not have; it has 5432',
    'http://orders:5432/a',
  ],
  [
    'DB_HOST',
    'localhost',
    'localhost-for-service',
    'localhost in the variable DB_HOST is the pod itself, but the server runs behind Service orders',
    'orders',
  ],
])('%s=%s is a mistake with a quick fix', (name, value, mistake, because, right) => {
  expect(linkLines([told(name, value), db])).toEqual([`${mistake} may-fail env[0].value: ${because}`]);
  expect(editLines([told(name, value), db])).toEqual([`set env[0].value "${right}"`]);
});

test.each([
  ['orders', 'orders.data'],
  ['orders.default.svc.cluster.local', 'orders.data.svc.cluster.local'],
  ['orders.data.cluster.local', 'orders.data.svc.cluster.local'],
])('%s does not reach a Service of another namespace, and %s does', (wrong, right) => {
  const other = service('data/orders');
  expect(editLines([told('DB_HOST', wrong, 'shop/web'), other])).toEqual([`set env[0].value "${right}"`]);
  expect(linkLines([told('DB_HOST', right, 'shop/web'), other])).toEqual(['whole Service/orders']);
});

test.each([
  ['host', ['whole Service/orders']],
  ['database', []],
])('a mounted key %s with the name of a Service makes the links %j', (key, lines) => {
  const reader = workload('web', 'image: example/web, volumeMounts: [{name: c, mountPath: /bindings/db}]', {
    pod: 'volumes: [{name: c, secret: {secretName: c}}]',
  });
  const all = linkLines([reader, manifest('Secret', 'c', `stringData: {${key}: orders}`), db], cluster);
  expect(all.filter((line) => line.includes('Service'))).toEqual(lines);
});

test('a headless Service does not translate ports', () => {
  const headless = service('orders', '{port: 80, targetPort: 8080}', 'clusterIP: None');
  expect(editLines([told('API', 'http://orders:80'), headless])).toEqual(['set env[0].value "http://orders:8080"']);
  expect(brokenLines([told('API', 'http://orders:8080'), headless])).toEqual([]);
});

test.each(['orders', 'orders-0.orders'])('%s, of a headless Service, has only the ports of its pods', (host) => {
  const files = (port: number, image: string): string[] => [
    told('DB', `postgres://${host}:${port}/a`),
    service('orders', '{port: 5432}', 'clusterIP: None, selector: {app: orders}'),
    workload('orders', `image: ${image}`),
  ];
  expect(brokenLines(files(5433, 'postgres:17'))).toEqual([
    'missing-service-port may-fail env[0].value: the variable DB has port 5433, but the pods of the headless Service orders listen on 5432',
  ]);
  expect(editLines(files(5433, 'postgres:17'))).toEqual([`set env[0].value "postgres://${host}:5432/a"`]);
  const secret = (name: string): string =>
    `postgres:17, env: [{name: ${name}, valueFrom: {secretKeyRef: {name: absent, key: a}}}]`;
  expect(brokenLines(files(5433, secret('POSTGRES_PASSWORD')))).toHaveLength(1);
  expect(brokenLines(files(5433, secret('PGPORT')))).toEqual([]);
  const right = [files(5432, 'postgres:17'), files(5433, 'postgres:17, args: [-p, "5433"]'), files(5433, 'example/db')];
  expect(right.flatMap((each) => brokenLines(each))).toEqual([]);
});

test('an init container that waits for a name without the release cannot start', () => {
  const pod =
    'initContainers: [{name: wait, image: busybox, command: [sh, -c, "until nc -z -w 2 orders 5432; do sleep 1; done"]}]';
  expect(linkLines([workload('web', 'image: nginx', { pod }), service('shop-orders', '{port: 5432}')])).toEqual([
    'missing-service fails initContainers[0].command[2]: orders in the command of the container wait is not a Service; shop-orders exists',
  ]);
});

test('nginx needs its upstream hosts in the cluster', () => {
  const files = (text: string): string[] => [
    workload('web', 'image: nginx, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]', {
      pod: 'volumes: [{name: c, configMap: {name: c}}]',
    }),
    manifest('ConfigMap', 'c', `data: {default.conf: "${text}"}`),
  ];
  const proxy = 'server { location / { proxy_pass http://backend; } }';
  expect(brokenLines(files(proxy))).toEqual([]);
  expect(brokenLines(files(proxy), cluster)).toEqual([
    'missing-service fails volumeMounts[0]: backend in the configuration of nginx (from ConfigMap c) is not a Service in the namespace default',
  ]);
  expect(linkLines([...files(`upstream backend { server orders:5432; } ${proxy}`), db], cluster).at(-1)).toBe(
    'whole Service/orders:5432',
  );
});

test.each(['postgres://me:hunter2@ordrs/a', 'postgres://me:hunter2@orders:5433/a', 'postgres://me:hunter2@hidden/a'])(
  'no part of the secret address %s appears in a link',
  (url) => {
    const reader = workload('web', 'image: example/web, envFrom: [{secretRef: {name: db}}]');
    const links = linksOf([reader, manifest('Secret', 'db', `stringData: {DB_URL: "${url}"}`), db], cluster);
    const shown = JSON.stringify(links, (key, value: unknown) =>
      ['from', 'targets', 'object'].includes(key) ? undefined : value,
    );
    expect(links.filter(({ state }) => state === 'broken')).toHaveLength(url.includes('hidden') ? 0 : 1);
    expect(shown).not.toMatch(/hunter2|ordrs|5433|hidden/);
  },
);

test('a missing Service that a variable names becomes a mistake when a call fails', () => {
  const call = {
    from: { kind: 'Deployment', namespace: 'default', name: 'web' },
    to: { kind: 'Service', namespace: 'default', name: 'payments' },
  };
  expect(linkLines([told('PAY_HOST', 'payments')], { ...cluster, calls: [{ ...call, hasFailed: true }] })).toEqual([
    'missing-service fails env[0].value: it calls Service payments, which does not exist',
  ]);
  const [seen] = linksOf([workload('web'), service('payments')], {
    ...cluster,
    calls: [{ ...call, hasFailed: false }],
  });
  expect(seen).toMatchObject({ state: 'whole', role: 'calls', isSeen: true });
});

test('the short name of the API server resolves only in the namespace default', () => {
  const calling = (name: string, host: string): string[] => [
    workload(name, `image: curlimages/curl, command: [curl, "https://${host}/version"]`),
  ];
  expect(editLines(calling('shop/web', 'kubernetes'))).toEqual([
    expect.stringMatching(/^set command\[1\] "https:\/\/kubernetes\.default\/version"$/),
  ]);
  const right = [
    calling('default/web', 'kubernetes'),
    calling('web', 'kubernetes'),
    calling('shop/web', 'kubernetes.default'),
  ];
  expect(right.flatMap((files) => brokenLines(files))).toEqual([]);
});
