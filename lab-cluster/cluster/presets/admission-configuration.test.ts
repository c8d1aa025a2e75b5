// Tests pod security for a whole cluster, which an administrator sets in the static pod of the API server.
import { beforeEach, expect, test } from 'vitest';
import { PodLab } from '../../testing/fixtures/pod-lab.ts';

let lab: PodLab;
const container = { image: 'busybox', command: ['sleep', '1d'], volumeMounts: [{ name: 'etc', mountPath: '/k' }] };

beforeEach(() => {
  lab = new PodLab({ preset: 'kubeadm', workers: 1 });
  lab.startPod('admin', container, { nodeName: 'control-plane', volumes: [{ name: 'etc', hostPath: { path: '/etc/kubernetes' } }] });
});

function configure(file: string, configuration: object): void {
  const content = JSON.stringify({ kind: 'AdmissionConfiguration', plugins: [{ name: 'PodSecurity', configuration }] });
  const flag = `    - --admission-control-config-file=/etc/kubernetes/pki/${file}`;
  const edit = `sed -i '/admission-control-config-file/d; s,^    - kube-apiserver$,&\\n${flag},' /k/manifests/kube-apiserver.yaml`;
  lab.shell('admin', `echo '${content}' > /k/pki/${file}; ${edit}`);
  lab.wait(120);
}

function createPrivileged(namespace: string): string {
  const spec = { containers: [{ name: 'c', image: 'nginx', securityContext: { privileged: true } }] };
  const answer = lab.ask('POST', `/api/v1/namespaces/${namespace}/pods`, {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { generateName: 'p' },
    spec,
  });
  const { kind, message } = answer as { readonly kind: string; readonly message?: string };
  return message ?? kind;
}

test('the default level applies to namespaces without labels, except to exempt ones', () => {
  configure('a.yaml', { defaults: { enforce: 'baseline' }, exemptions: { namespaces: ['kube-system'] } });
  expect(createPrivileged('default')).toContain('violates PodSecurity "baseline:latest": privileged');
  expect(createPrivileged('kube-system')).toBe('Pod');
  const metadata = { name: 'open', labels: { 'pod-security.kubernetes.io/enforce': 'privileged' } };
  lab.ask('POST', '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata });
  expect(createPrivileged('open')).toBe('Pod');
});

test('the log of the API server names a mistake in the file', () => {
  configure('b.yaml', { defaults: { enforce: 'strict' } });
  expect(lab.ask('GET', '/api/v1/namespaces/kube-system/pods/kube-apiserver-control-plane/log')).toContain(
    'defaults.enforce: must be one of privileged, baseline, restricted',
  );
  expect(createPrivileged('default')).toBe('Pod');
});
