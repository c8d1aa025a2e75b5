// Tests that a try fails for the settings that a known server refuses, and names what is wrong.
import { expect, test } from 'vitest';
import { flowManifest, flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

/** The ConfigMap is a single file, `a.conf` in `folder`. */
function server(name: string, fields: string, folder: string, file: string): readonly string[] {
  const container = `{ name: c, ${fields}, volumeMounts: [{ name: v, mountPath: ${folder} }] }`;
  const spec = `spec: { containers: [${container}], volumes: [{ name: v, configMap: { name: ${name} } }] }`;
  const data = `data: { a.conf: ${JSON.stringify(file).replace('\ufeff', '\\uFEFF')} }`;
  return [flowManifest('ConfigMap', name, data), flowManifest('Pod', name, spec)];
}

function redis(name: string, file: string, fields = ''): readonly string[] {
  return server(name, `image: "redis:7.4", args: [redis-server, /conf/a.conf]${fields}`, '/conf', file);
}

test('fails for a missing folder, a read-only log, a misspelt directive and a byte order mark', async () => {
  const report = await triedFiles({
    'app.yaml': [
      ...redis('right', 'dir /data\nappendonly yes', ', securityContext: { readOnlyRootFilesystem: true }'),
      ...redis('folder', 'dir /var/lib/redis'),
      ...redis('log', 'dir /conf\nappendonly yes'),
      ...redis('typo', 'maxmemroy 1mb'),
      ...redis('mark', '\ufeffport 6379'),
      ...server('site', 'image: nginx', '/etc/nginx/conf.d', '\ufeffserver { listen 80; }'),
    ],
  });
  const broken = report.workloads.filter(({ result }) => result === 'broken').map(({ name }) => name);
  expect(broken.toSorted()).toEqual(['folder', 'log', 'mark', 'site', 'typo']);
  expect(report.causes.filter(({ advice }) => advice?.includes('without a byte order mark'))).toHaveLength(2);
});

test.each([
  ['shops', 'postgres://shop:$(PASSWORD)@db:5432/shops'],
  ['***', 'postgres://shop:$(PASSWORD)@db:5432/$(PASSWORD)'],
  ['***', 'postgres://shop:$(PASSWORD)@db:5432/greenpear7'],
])('calls the missing database %s if the URL is %s', async (shown, url) => {
  const password = 'valueFrom: { secretKeyRef: { name: db, key: password } }';
  const report = await triedFiles({
    'app.yaml': [
      flowManifest('Secret', 'db', 'stringData: { password: greenpear7 }'),
      flowWorkload('db', {
        image: 'postgres:17',
        container: `env: [{ name: POSTGRES_USER, value: shop }, { name: POSTGRES_PASSWORD, ${password} }]`,
      }),
      flowService('db', 'db', 'ports: [{ port: 5432 }]'),
      flowWorkload('api', {
        image: 'ghcr.io/acme/api:1.0.0',
        container: `ports: [{ containerPort: 80 }], env: [{ name: PASSWORD, ${password} }, { name: DATABASE_URL, value: "${url}" }]`,
      }),
      flowService('api', 'api', 'type: NodePort, ports: [{ port: 80 }]'),
    ],
  });
  expect(JSON.stringify(report)).toContain(`has no database ${shown}`);
  expect(JSON.stringify(report)).not.toContain('greenpear7');
});
