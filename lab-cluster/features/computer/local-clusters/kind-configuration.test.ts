// Tests the reader of kind's configuration. `testing/tutorials/cases/kind.sh` runs a cluster with one.
import { expect, test } from 'vitest';
import { readKindConfiguration } from './kind-configuration.ts';

const read = (text: string) => readKindConfiguration(`kind: Cluster\napiVersion: kind.x-k8s.io/v1alpha4\n${text}`);

test('takes node labels from a kubeadm patch, and names all that has no effect', () => {
  const patch = 'kind: InitConfiguration\nnodeRegistration:\n  kubeletExtraArgs:\n    node-labels: "a=1,b=2"\n';
  const node = {
    kubeadmConfigPatches: [patch, `${patch}    max-pods: "9"`],
    extraPortMappings: [{ containerPort: 53, hostPort: 53, protocol: 'udp' }],
  };
  expect(read(`nodes: ${JSON.stringify([node])}`)).toEqual({
    controlPlanes: [{ labels: { a: '1', b: '2' }, ports: [] }],
    workers: [],
    ignored: ['nodes[0].kubeadmConfigPatches[1] (except node-labels)', 'nodes[0].extraPortMappings[0] (udp)'],
  });
});

test.each([
  ['nodes: [', 'not valid YAML'],
  ['nodez: []', 'nodez is not a field of kind. Did you mean nodes?'],
  ['nodes: 3', 'nodes must be a list'],
  ['nodes: [{role: master}]', 'nodes[0].role must be control-plane or worker'],
  ['nodes: [{role: worker}]', 'must have 1 to 7 entries with the role control-plane'],
  [`nodes: [${'{},'.repeat(21)}]`, 'at most 20'],
  ['nodes: [{labels: {node-role.kubernetes.io/a: ""}}]', 'a kubelet may not set'],
  ['nodes: [{extraPortMappings: [{hostPort: 80}]}]', 'containerPort must be a number'],
  [
    'nodes: [{extraPortMappings: [{hostPort: 1, containerPort: 1}, {hostPort: 1, containerPort: 2}]}]',
    'hostPort 1 twice',
  ],
])('rejects %s', (text, problem) => {
  expect(() => read(text)).toThrow(problem);
});
