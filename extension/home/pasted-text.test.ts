// Tests which pasted texts open in the playground, and what the user reads about the others.
import { expect, test } from 'vitest';
import { pasteProblem } from './pasted-text.ts';

const pod = 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n';

test.each([
  ['a manifest', pod],
  ['a manifest after another document', `a: 1\n---\n${pod}`],
  ['an indented manifest', pod.replaceAll(/^/gm, '    ')],
  ['JSON', '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"}}'],
  ['the output of kubectl get', 'apiVersion: v1\nitems: []\nkind: List\n'],
  ['a custom resource', 'apiVersion: example.com/v1\nkind: Cake\nmetadata:\n  name: lemon\n'],
  ['a manifest with a misspelt kind', pod.replace('Pod', 'Pdo')],
  ['a manifest with broken YAML', `${pod} labels: [`],
])('opens %s', (_, text) => {
  expect(pasteProblem(text)).toBeUndefined();
});

test.each([
  ['nothing', ' \n', 'nothing to draw yet'],
  ['a command', 'kubectl get pods', 'doesn’t look like a Kubernetes manifest'],
  ['other YAML', 'replicaCount: 3\n', 'doesn’t look like a Kubernetes manifest'],
  ['broken text', '{[: @', 'doesn’t look like a Kubernetes manifest'],
  ['a Compose file', 'services:\n  web:\n    image: nginx\n', 'Create Manifests from Compose'],
  ['a kubeconfig', 'apiVersion: v1\nkind: Config\nclusters: []\n', 'the settings of a tool'],
  ['a huge manifest', pod.padEnd(1_000_001, '#'), 'more than a million characters'],
])('explains why it doesn’t open %s', (_, text, message) => {
  expect(pasteProblem(text)).toContain(message);
});
