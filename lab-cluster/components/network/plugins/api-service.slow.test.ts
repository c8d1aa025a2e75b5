// Tests that a network plugin needs kube-proxy, because it calls the API server at the Service `kubernetes`.
import { describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const FLANNEL = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';
const CALICO = 'https://raw.githubusercontent.com/projectcalico/calico/v3.30.3/manifests/calico.yaml';
const RANGE = '--pod-network-cidr=10.244.0.0/16';
const READY_DNS = 'kubectl get deployment coredns -n kube-system -o jsonpath={.status.readyReplicas}';

function withoutKubeProxy(): (script: string) => string {
  const shell = new ScriptRunner(bootedCluster({ preset: 'bare', workers: 1, addons: true }), {});
  shell.run(`ssh control-plane 'modprobe br_netfilter; sysctl -w net.ipv4.ip_forward=1'
    ssh control-plane kubeadm init ${RANGE} --skip-phases=addon/kube-proxy`);
  return (script) => shell.run(script).output;
}

test.each([
  [
    'Flannel',
    FLANNEL,
    '-n kube-flannel ds/kube-flannel-ds',
    'Failed to create SubnetManager: error retrieving pod spec',
  ],
  ['Calico', CALICO, '-n kube-system ds/calico-node -c install-cni', 'Unable to create token for CNI kubeconfig'],
])('%s times out without kube-proxy, and starts once that runs', (_, url, container, error) => {
  const type = withoutKubeProxy();
  type(`kubectl apply -f ${url}; sleep 60`);
  expect(type(`kubectl logs --previous ${container}`)).toMatch(
    new RegExp(`${error}.* dial tcp 10.96.0.1:443: i/o timeout`),
  );
  expect(type(READY_DNS)).toBe('');
  type(`ssh control-plane kubeadm init phase addon kube-proxy ${RANGE}; sleep 120`);
  expect(type(READY_DNS)).toBe('2');
});

test('Flannel starts without kube-proxy if it is given the address of the API server', () => {
  const type = withoutKubeProxy();
  type(`kubectl apply -f ${FLANNEL}
    kubectl set env -n kube-flannel ds/kube-flannel-ds KUBERNETES_SERVICE_HOST=10.0.0.10 KUBERNETES_SERVICE_PORT=6443; sleep 60`);
  expect(type('kubectl logs -n kube-flannel ds/kube-flannel-ds')).toContain('Wrote subnet file');
});

describe("if the API server's certificate lacks the address of the Service", () => {
  const RANGES = `${RANGE} --service-cidr=10.100.0.0/16`;
  const X509 = 'tls: failed to verify certificate: x509: certificate is valid for 10.96.0.1, 10.0.0.10, not 10.100.0.1';

  function withFlannel(): (script: string) => string {
    const shell = new ScriptRunner(bootedCluster({ preset: 'bare', workers: 1, addons: true }), {});
    shell.run(`ssh control-plane 'modprobe br_netfilter; sysctl -w net.ipv4.ip_forward=1; kubeadm init phase certs all'
      ssh control-plane kubeadm init ${RANGES} --skip-phases=certs; kubectl apply -f ${FLANNEL}; sleep 60`);
    return (script) => shell.run(script).output;
  }

  test('Flannel exits and CoreDNS is not ready, until the server has a new certificate', () => {
    const type = withFlannel();
    expect(type('kubectl logs --previous -n kube-flannel ds/kube-flannel-ds')).toContain(X509);

    type(
      'kubectl set env -n kube-flannel ds/kube-flannel-ds KUBERNETES_SERVICE_HOST=10.0.0.10 KUBERNETES_SERVICE_PORT=6443; sleep 120',
    );
    expect(type(READY_DNS)).toBe('');
    expect(type('kubectl logs -n kube-system deployment/coredns')).toContain(X509);
    expect(type('kubelab why deployment/coredns -n kube-system')).toContain(
      'CoreDNS has not been able to load the Services',
    );

    type(`ssh control-plane 'rm /etc/kubernetes/pki/apiserver.*; kubeadm init phase certs apiserver --service-cidr=10.100.0.0/16
      crictl stop $(crictl ps -q --name kube-apiserver)'; sleep 120`);
    expect(type(READY_DNS)).toBe('2');
  });

  test('the controller of MetalLB exits', () => {
    const type = withFlannel();
    type(`kubectl set env -n kube-flannel ds/kube-flannel-ds KUBERNETES_SERVICE_HOST=10.0.0.10 KUBERNETES_SERVICE_PORT=6443
      kubectl taint nodes control-plane node-role.kubernetes.io/control-plane-
      kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml; sleep 120`);
    expect(type('kubectl logs --previous -n metallb-system deployment/controller')).toContain(X509);
  });
});
