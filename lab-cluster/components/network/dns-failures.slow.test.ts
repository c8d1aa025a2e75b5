// Tests how DNS fails in a whole cluster.
import { describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { ClusterOptions } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

function shellAfter(script: string, options: ClusterOptions = {}): (command: string) => string {
  const runner = new ScriptRunner(bootedCluster({ preset: 'kubeadm', workers: 1, addons: true, ...options }), {});
  const { exitCode, output } = runner.run(`sleep 10; ${script}`);
  expect(exitCode, output).toBe(0);
  return (command) => runner.run(command).output;
}

describe('a query without an answer', () => {
  const CLIENT = 'kubectl run client --image=busybox:1.36 -- sleep 999';
  const NO_PODS = `${CLIENT}; kubectl scale deployment coredns -n kube-system --replicas=0; sleep 20`;
  const DIG = 'ssh node-1 dig +short +tries=1 @10.96.0.10 web';
  const failure = (reason: string): string =>
    `;; communications error to 10.96.0.10#53: ${reason}\n;; no servers could be reached\n`;

  test('is refused if CoreDNS has no pods', () => {
    const run = shellAfter(NO_PODS);
    expect(run(DIG)).toBe(failure('connection refused'));
    expect(run('ssh node-1 nslookup web 10.96.0.10')).toContain(failure('connection refused'));
    expect(run('kubectl exec client -- nslookup web')).toContain(
      "nslookup: write to '10.96.0.10': Connection refused\n",
    );
  });

  test('times out if it is dropped', () => {
    const run = shellAfter(`${CLIENT}; sleep 20; kubelab fault apply stop-dns`);
    expect(run(DIG)).toBe(failure('timed out'));
    expect(run('kubectl exec client -- nslookup web')).not.toContain('refused');
  });
});

describe("a node's resolv.conf", () => {
  const DNS_PODS = '-n kube-system -l k8s-app=kube-dns';
  const READY = `kubectl get pods ${DNS_PODS} -o 'jsonpath={..containerStatuses[0].ready}'`;
  const LOG = 'kubectl logs -n kube-system deployment/coredns';
  const onAllNodes = (command: string): string =>
    `for node in control-plane node-1; do ssh $node '${command}'; done; sleep 20; kubectl delete pods ${DNS_PODS}; sleep 30`;
  const LOOP = onAllNodes('echo nameserver 127.0.0.53 > /etc/resolv.conf');
  const useFile = (path: string): string =>
    onAllNodes(`echo resolvConf: ${path} >> /var/lib/kubelet/config.yaml; systemctl restart kubelet`);

  test('with a loopback address ends CoreDNS, until the kubelet reads the file of systemd-resolved', () => {
    const run = shellAfter(LOOP);
    expect(run(READY)).toBe('false false');
    expect(run(LOG)).toContain('[FATAL] plugin/loop: Loop (127.0.0.1:53000 -> :53) detected for zone "."');
    run(useFile('/run/systemd/resolve/resolv.conf'));
    expect(run(READY)).toBe('true true');
  });

  test('without a server ends CoreDNS', () => {
    expect(shellAfter(onAllNodes('echo > /etc/resolv.conf'))(LOG)).toContain('plugin/forward: no nameservers found');
  });

  const lookUpWith = (text: string): string =>
    `kubectl run client --image=busybox:1.36 -- sleep 999; ${onAllNodes(`printf "${text}" > /etc/resolv.conf`)}
    kubectl exec client -- nslookup -type=a github.com. > answer || true`;

  test("with the cluster's own DNS address makes a query fail instead of looping forever", () => {
    expect(shellAfter(lookUpWith('nameserver 10.96.0.10\\n'))('cat answer')).toContain(
      "can't find github.com: REFUSED",
    );
  });

  test('with a dead first server lets CoreDNS use the second', () => {
    expect(shellAfter(lookUpWith('nameserver 10.9.9.9\\nnameserver 192.0.2.53\\n'))('cat answer')).toContain(
      'Name:\tgithub.com',
    );
  });

  test('must exist before a pod gets a sandbox', () => {
    const run = shellAfter(`${useFile('/etc/nope')}; kubectl run web --image=nginx:1.27; sleep 10`);
    expect(run('kubectl events')).toContain('Failed to create pod sandbox: open /etc/nope: no such file or directory');
  });
});
