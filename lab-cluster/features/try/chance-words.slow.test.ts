// Tests that a try judges what happens, whatever words the user's names, paths and logs contain.
import { expect, test } from 'vitest';
import {
  flowManifest as manifest,
  flowWorkload as workload,
  type PodFields,
} from '../../manifests/project/needs/testing.ts';
import { triedFiles } from './testing.ts';

const script = (text: string): PodFields => ({ image: 'busybox:1.36', container: `command: [sh, -c, "${text}"]` });

function faultyWorkloads(word: string, log: string): readonly string[] {
  return [
    workload(`init-${word}`, {
      pod: `initContainers: [{ name: ${word}, image: "busybox:1.36", command: [/setup-${word}.sh] }]`,
    }),
    workload(`crash-${word}`, script(`echo '${log}'; sleep 8; exit 1`)),
    workload(`program-${word}`, { image: 'busybox:1.36', container: `command: [/bin/${word}]` }),
    workload(`file-${word}`, script(`cat /etc/${word}/mode`)),
    workload(`ends-${word}`, script(`echo '${log}'`)),
  ];
}

test('renaming objects and paths, or adding log lines, changes no verdict', async () => {
  const words = {
    worker: 'first request',
    metrics: 'the last request',
    git: 'backoff limit of the controller, see https://example.com',
    'webhook-name': 'the program fails at line 3: liveness probe, load balancer',
    'a-stand-in': 'Insufficient seccomp provisioner',
  };
  const all = Object.entries(words).flatMap(([word, log]) => faultyWorkloads(word, log));
  const { workloads, causes } = await triedFiles({ 'app.yaml': all });
  expect(workloads).toHaveLength(all.length);
  expect(workloads.filter(({ result }) => result !== 'broken')).toEqual([]);
  expect(causes.filter(({ type }) => type !== 'mistake')).toEqual([]);
});

test('counts a denied request once for a Job and its ServiceAccount', async () => {
  const job = workload('list', {
    kind: 'Job',
    image: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.4.4',
    container: 'args: [create, --namespace=default, --secret-name=ca, --host=web]',
    pod: 'serviceAccountName: robot',
    spec: 'backoffLimit: 0,',
  });
  const { causes } = await triedFiles({ 'app.yaml': [manifest('ServiceAccount', 'robot'), job] });
  expect(causes).toMatchObject([{ type: 'mistake', objects: [{ kind: 'ServiceAccount' }, { kind: 'Job' }] }]);
});

test('judges a Job that patches a webhook, but not a script that uses the internet', async () => {
  const patch = (name: string, webhook: string): string =>
    workload(name, {
      kind: 'Job',
      spec: 'backoffLimit: 0,',
      image: 'registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.4.4',
      container: `args: [patch, --namespace=default, --secret-name=ca, --patch-mutating=false, --webhook-name=${webhook}]`,
    });
  const role = 'roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin }';
  const { workloads } = await triedFiles({
    'app.yaml': [
      manifest('Secret', 'ca', 'stringData: { ca: certificate }'),
      manifest(
        'ClusterRoleBinding',
        'patch',
        `${role}\nsubjects: [{ kind: ServiceAccount, name: default, namespace: default }]`,
      ),
      manifest('ValidatingWebhookConfiguration', 'guard'),
      patch('right', 'guard'),
      patch('wrong', 'gaurd'),
      workload('outside', script('wget -q https://files.acme.example/a 2>/dev/null || exit 1; sleep 900')),
    ],
  });
  expect(Object.fromEntries(workloads.map(({ name, result }) => [name, result]))).toEqual({
    right: 'works',
    wrong: 'broken',
    outside: 'not-judged',
  });
});
