// Tests the numbers on the page /metrics.
import { expect, test } from 'vitest';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { Metrics } from './metrics.ts';
import { builtInCatalog } from '../../../api/catalog.ts';

const samples = (text: string | undefined, pattern: RegExp): readonly string[] =>
  (text ?? '').split('\n').filter((line) => pattern.test(line));

test('counts requests by verb, scope and code, and the objects and watches that exist', () => {
  const lab = createApiLab();
  const SECRETS = '/api/v1/namespaces/default/secrets';
  for (const name of ['a', 'a', 'b']) lab.post(SECRETS, { metadata: { name } });
  for (const path of [`${SECRETS}/c`, `${SECRETS}/a`, `${SECRETS}/b`, SECRETS, '/api/v1/secrets']) lab.get(path);
  const page = (): string | undefined => lab.get('/metrics').raw?.text;
  const shown = samples(page(), /^apiserver_(request_total|resource_objects).*"secrets"/);
  const request = (code: number, scope: string, verb: string, count: number): string =>
    `apiserver_request_total{code="${code}",component="apiserver",group="",resource="secrets",scope="${scope}",subresource="",verb="${verb}",version="v1"} ${count}`;
  expect(shown).toEqual([
    request(201, 'namespace', 'POST', 2),
    request(409, 'namespace', 'POST', 1),
    request(200, 'resource', 'GET', 2),
    request(404, 'resource', 'GET', 1),
    request(200, 'cluster', 'LIST', 1),
    request(200, 'namespace', 'LIST', 1),
    'apiserver_resource_objects{group="",resource="secrets"} 2',
  ]);
  const [closing] = [lab.watch('/api/v1/pods'), lab.watch('/api/v1/pods')];
  lab.run(100);
  closing.cancel();
  lab.run(100);
  expect(samples(page(), /^apiserver_longrunning|resource_objects.*"tokenreviews"/)).toEqual([
    'apiserver_longrunning_requests{verb="WATCH"} 1',
  ]);
});

test('counts a duration in each bucket whose bound it does not exceed', () => {
  const metrics = new Metrics(7);
  for (const tookUs of [5000, 25_000, 1_000_000, 61_000_000]) metrics.etcdAnswered('get', tookUs);
  const lines = samples(
    metrics.text(builtInCatalog, () => 0),
    /^etcd.*(le="(0.005|0.025|0.8|1|60|\+Inf)"|"get")\} |^process/,
  );
  expect(lines).toEqual([
    ...Object.entries({ '0.005': 1, '0.025': 2, '0.8': 2 }).map(
      ([bound, count]) => `etcd_request_duration_seconds_bucket{operation="get",le="${bound}"} ${count}`,
    ),
    'etcd_request_duration_seconds_bucket{operation="get",le="1"} 3',
    'etcd_request_duration_seconds_bucket{operation="get",le="60"} 3',
    'etcd_request_duration_seconds_bucket{operation="get",le="+Inf"} 4',
    'etcd_request_duration_seconds_sum{operation="get"} 62.03',
    'etcd_request_duration_seconds_count{operation="get"} 4',
    'etcd_requests_total{operation="get"} 4',
    'process_start_time_seconds 7',
  ]);
});

test('gives each family its help and its type', () => {
  const families = samples(
    new Metrics(0).text(builtInCatalog, () => 0),
    /^# TYPE/,
  ).map((line) => line.slice('# TYPE '.length));
  expect(families).toEqual([
    'apiserver_request_total counter',
    'apiserver_request_duration_seconds histogram',
    'apiserver_longrunning_requests gauge',
    'apiserver_resource_objects gauge',
    'etcd_request_duration_seconds histogram',
    'etcd_requests_total counter',
    'kubernetes_build_info gauge',
    'kubernetes_feature_enabled gauge',
    'process_start_time_seconds gauge',
  ]);
});
