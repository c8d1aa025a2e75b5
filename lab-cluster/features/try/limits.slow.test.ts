// Tests that a try blames a failure on the user only if a real cluster would have it too.
import { expect, test } from 'vitest';
import { flowManifest as manifest, flowWorkload as workload } from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

const site = (name: string, directives: string): readonly string[] => [
  manifest('ConfigMap', name, `data: { default.conf: "server { listen 80; ${directives} }" }`),
  workload(name, {
    container: 'volumeMounts: [{ name: site, mountPath: /etc/nginx/conf.d }]',
    pod: `volumes: [{ name: site, configMap: { name: ${name} } }]`,
  }),
];

test('a mistake in the configuration of nginx fails, and a directive of an unchecked module is assumed', async () => {
  const { workloads } = await triedFiles({
    'app.yaml': [...site('right', 'gzip on;'), ...site('wrong', 'gzip true;'), ...site('module', 'dav_methods PUT;')],
  });
  expect(Object.fromEntries(workloads.map(({ name, result }) => [name, result]))).toEqual({
    right: 'works',
    wrong: 'broken',
    module: 'assumed',
  });
});

test('a script that calls kubectl through a function or a variable is not judged', async () => {
  const job = (name: string, script: string): string =>
    workload(name, {
      kind: 'Job',
      spec: 'backoffLimit: 0,',
      image: 'bitnamilegacy/kubectl:1.31',
      container: `command: [sh, -c, '${script}']`,
    });
  const role = 'roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }';
  const { workloads } = await triedFiles({
    'app.yaml': [
      manifest(
        'ClusterRoleBinding',
        'reader',
        `${role}\nsubjects: [{ kind: ServiceAccount, name: default, namespace: default }]`,
      ),
      job('function', 'retry() { "$@" || "$@"; }; retry kubectl get cm other'),
      job('variable', 'K=kubectl; $K get cm other'),
    ],
  });
  expect(workloads.map(({ result }) => result)).toEqual(['not-judged', 'not-judged']);
});
