// Tests which files the editor treats as Kubernetes objects, and which it ignores because they belong to tools.
import { expect, test } from 'vitest';
import { checkManifest } from '../../index.ts';
import { finished, ManifestReader } from './manifest-reader.ts';
import type { Reading } from './manifest-types.ts';

const read = (text: string): Reading => finished(new ManifestReader(checkManifest).read('f', text));

test.each([
  ['a Helm chart', 'apiVersion: v2\nname: shop\nversion: 0.1.0\n'],
  ['values of a Helm chart', 'kind: DaemonSet\nimage:\n  repository: fluent/fluent-bit\n'],
  ['a configuration of kind', 'kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\nnodes:\n  - role: control-plane\n'],
  [
    'a configuration of kubeadm',
    'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.34.0\n',
  ],
  [
    'a configuration of the kubelet',
    'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmetadata: {}\n',
  ],
  ['a kubeconfig', 'apiVersion: v1\nkind: Config\nclusters: []\ncontexts: []\nusers: []\n'],
  ['a kustomization', 'apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nmetadata:\n  name: x\n'],
  ['a configuration of Skaffold', 'apiVersion: skaffold/v4beta11\nkind: Config\nmetadata:\n  name: x\nbuild: {}\n'],
  ['docker-compose', 'services:\n  web:\n    image: nginx\n'],
  ['a GitHub workflow', 'name: ci\non: push\njobs:\n  build:\n    runs-on: ubuntu-latest\n'],
  ['an OpenAPI document', 'openapi: 3.0.0\ninfo: {title: kind, version: v1}\npaths: {}\n'],
  ['an Ansible playbook', '- hosts: all\n  tasks:\n    - k8s: {definition: {apiVersion: v1, kind: Pod}}\n'],
])('ignores %s, also while it is incomplete', (_what, text) => {
  expect(read(text)).toEqual({ documents: [], problems: [] });
  expect(read(`${text}x: [\n`)).toEqual({ documents: [], problems: [] });
});

test('reports a custom resource as information, even if a built-in kind has the same name', () => {
  for (const [apiVersion, kind] of [
    ['serving.knative.dev/v1', 'Service'],
    ['batch.volcano.sh/v1alpha1', 'Job'],
    ['example.com/v1', 'Widget'],
  ]) {
    const { documents, problems } = read(`apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: a\nspec: {}\n`);
    expect(documents).toHaveLength(1);
    expect(problems.map(({ severity }) => severity)).toEqual(['information']);
  }
});

test('reports an error for a built-in kind with a removed or misspelt version', () => {
  for (const [apiVersion, kind] of [
    ['extensions/v1beta1', 'Deployment'],
    ['app/v1', 'Deployment'],
    ['policy/v1beta1', 'PodSecurityPolicy'],
    ['v1', 'Confg'],
  ]) {
    const { problems } = read(`apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata:\n  name: a\n`);
    expect(problems[0]?.severity).toBe('error');
    expect(problems[0]?.message).toContain(`no matches for kind "${kind}" in version "${apiVersion}"`);
  }
});

test('offers the correct word for a misspelt `apiVersion` or `kind`', () => {
  for (const [wrong, right] of [
    ['apiversion', 'apiVersion'],
    ['Kind', 'kind'],
  ] as const) {
    const text = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n'.replace(right, wrong);
    const [problem, ...others] = read(text).problems;
    expect(others).toEqual([]);
    expect(problem?.message).toContain(`${right} not set. Did you mean "${right}"`);
    expect(text.slice(problem?.start, problem?.end)).toBe(wrong);
    expect(problem?.fixes[0]?.changes[0]?.text).toBe(right);
  }
});

test('treats quoted braces as text, but as a template where the server requires a name', () => {
  const alerts =
    'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: alerts\ndata:\n  title: "{{ .CommonLabels.alertname }}"\n';
  expect(read(alerts)).toMatchObject({ documents: [{ isTemplate: false, isReadable: true }], problems: [] });
  const named = read(alerts.replace('name: alerts', 'name: "{{ .Release.Name }}"'));
  expect(named).toMatchObject({ documents: [{ isTemplate: true, isReadable: false }], problems: [] });
});

test('does not require fields that the server allocates or admission plugins add', () => {
  const token = 'projected: {sources: [{serviceAccountToken: {path: token}}]}';
  const pod = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers: [{name: a, image: b}]\n';
  expect(read(`${pod}  volumes:\n    - name: t\n      ${token}\n`).problems).toEqual([]);
  const service =
    'apiVersion: v1\nkind: Service\nmetadata:\n  name: edge\nspec:\n  type: LoadBalancer\n  externalTrafficPolicy: Local\n';
  expect(read(`${service}  ports:\n    - port: 80\n`).problems).toEqual([]);
});
