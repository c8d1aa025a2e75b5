// Breaks and repairs the files of nodes in one cluster, as the tasks of an exam do, and installs add-ons from their
// URLs.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const FLANNEL = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml';
const CALICO = 'https://raw.githubusercontent.com/projectcalico/calico/v3.29.1/manifests/calico.yaml';
const METRICS = 'https://github.com/kubernetes-sigs/metrics-server/releases/download/v0.7.2/components.yaml';

function lab(): { run: (script: string) => string; why: (object: string) => string } {
  const cluster = bootedCluster({ preset: 'kubeadm', addons: true, workers: 1 });
  const runner = new ScriptRunner(cluster);
  return { run: (script) => runner.run(script).output.trim(), why: (object) => cluster.why(object)?.text ?? '' };
}

test('the kubelet follows its configuration, its kubeconfig and its manifests', () => {
  const { run, why } = lab();
  const change = (command: string): string => run(`ssh node-1 '${command}; systemctl restart kubelet'; sleep 15`);
  const ask = (url: string): string => run(`ssh node-1 curl -sk ${url}`);
  expect([ask('localhost:10248/healthz'), ask('https://localhost:10250/healthz')]).toEqual(['ok', 'Unauthorized']);

  change('sed -i s/ca.crt/lost.crt/ /var/lib/kubelet/config.yaml');
  expect(why('nodes/node-1')).toContain(
    'does not start: failed to construct kubelet dependencies: unable to load client CA file',
  );
  change(
    'sed -i "s/lost.crt/ca.crt/; s/enabled: false/enabled: true/; s/mode: Webhook/mode: AlwaysAllow/" /var/lib/kubelet/config.yaml',
  );
  expect(ask('https://localhost:10250/healthz')).toBe('ok');

  change('sed -i s/6443/6553/ /etc/kubernetes/kubelet.conf');
  expect(why('nodes/node-1')).toContain(
    'cannot use the API server: Get "https://10.0.0.10:6553": dial tcp 10.0.0.10:6553',
  );

  run('ssh control-plane cat /etc/kubernetes/admin.conf | ssh node-1 tee /etc/kubernetes/bootstrap-kubelet.conf');
  change('rm /etc/kubernetes/kubelet.conf /var/lib/kubelet/pki/kubelet-client-*');
  expect(run('kubectl get csr --no-headers')).toMatch(
    /^csr-\w+ .*kube-apiserver-client-kubelet +kubernetes-admin .*Approved,Issued$/,
  );
  expect(run('ssh node-1 kubectl --kubeconfig /etc/kubernetes/kubelet.conf auth whoami')).toMatch(
    /Username +system:node:node-1/,
  );
  expect(why('nodes/node-1')).not.toContain('NotReady');

  run(
    `ssh control-plane 'cd /etc/kubernetes/manifests; echo " a: [" >> kube-scheduler.yaml; sed -i s/200m/64/ kube-controller-manager.yaml'`,
  );
  expect(run('sleep 60; ssh control-plane crictl ps -q --name kube-scheduler')).toBe('');
  const journal = run('ssh control-plane journalctl -u kubelet');
  expect(journal).toContain(`kube-scheduler.yaml: couldn't parse as pod(yaml: `);
  expect(journal).toContain(
    '"Pod admission denied" pod="kube-system/kube-controller-manager-control-plane" reason="OutOfcpu"',
  );
});

test('a node needs a network plugin, of which only Calico enforces policies, and metrics need a flag', () => {
  const { run, why } = lab();
  run(
    `ssh node-1 'rm /etc/cni/net.d/*'; sleep 15; kubectl run web --image=nginx --overrides='{"spec":{"nodeName":"node-1"}}'; sleep 10`,
  );
  expect(why('nodes/node-1')).toContain('is NotReady: it has no network for pods');
  expect(run('kubectl get pod web -o jsonpath={.status.podIP}')).toBe('');

  run(`curl -sL ${FLANNEL} | sed s/10.244/10.99/ | kubectl apply -f -; sleep 30`);
  expect(run('kubectl logs -n kube-flannel -l app=flannel -c kube-flannel')).toContain(
    'subnet "10.99.0.0/16" specified in the flannel net',
  );
  expect(run('kubectl events --for pod/web')).toContain("failed to load flannel 'subnet.env' file");

  const policy =
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny}, spec: {podSelector: {}}}';
  run(
    `kubectl apply -f ${FLANNEL}; kubectl delete pods -n kube-flannel --all; echo '${policy}' | kubectl apply -f -; sleep 40`,
  );
  const visit =
    'ssh control-plane curl -sm 2 -o /dev/null -w %{http_code} $(kubectl get pod web -o jsonpath={.status.podIP})';
  expect(run(visit)).toBe('200');
  expect(run(`kubectl apply -f ${CALICO} > /dev/null; sleep 30; ${visit}`)).toBe('000');

  expect(run(`kubectl apply -f ${METRICS} > /dev/null; sleep 45; kubectl top nodes`)).toBe(
    'error: Metrics API not available',
  );
  expect(run('kubectl logs -n kube-system deploy/metrics-server')).toContain("doesn't contain any IP SANs");
  const flag = '[{"op":"add","path":"/spec/template/spec/containers/0/args/-","value":"--kubelet-insecure-tls"}]';
  run(`kubectl patch deploy metrics-server -n kube-system --type=json -p '${flag}'; sleep 70`);
  expect(run('kubectl top nodes')).toMatch(/^node-1 +\d+m/m);
  expect(run('kubectl apply -f https://example.com/app.yaml')).toContain('never download from the real internet');
});
