// Tests that a try blames a rejected configuration file on the user only if the real server rejects it too.
import { expect, test } from 'vitest';
import { flowManifest as manifest, flowWorkload as workload } from '../../clients/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

const site = (name: string, directives: string): readonly string[] => [
  manifest('ConfigMap', name, `data: { default.conf: "server { listen 80; ${directives} }" }`),
  workload(name, {
    container: 'volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }]',
    pod: `volumes: [{ name: site, configMap: { name: ${name} } }]`,
  }),
];

test('a mistake in the configuration of nginx fails, and a directive of another module is assumed', async () => {
  const { workloads } = await triedFiles({
    'app.yaml': [...site('right', 'gzip on;'), ...site('wrong', 'gzip true;'), ...site('module', 'brotli on;')],
  });
  expect(Object.fromEntries(workloads.map(({ name, result }) => [name, result]))).toEqual({
    right: 'works',
    wrong: 'broken',
    module: 'assumed',
  });
});
