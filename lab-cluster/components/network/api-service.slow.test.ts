// Tests what CoreDNS and MetalLB do while the Service `kubernetes` has no rules on their node.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { ClusterOptions } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const METALLB = 'https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml';
const TIMED_OUT = 'dial tcp 10.96.0.1:443: i/o timeout';
const DNS_PODS = '-n kube-system -l k8s-app=kube-dns';
const RESTORE_PROXY = 'ssh control-plane kubeadm init phase addon kube-proxy';
/** The rules of kube-proxy outlast it, until a machine reboots. */
const LOSE_RULES = `sleep 10; kubectl delete daemonset kube-proxy -n kube-system; sleep 5
  for machine in control-plane node-1; do kubelab machine $machine off; kubelab machine $machine on; done; sleep 70`;

function shellAfter(script: string, options: ClusterOptions = {}) {
  const runner = new ScriptRunner(bootedCluster({ preset: 'kubeadm', workers: 1, addons: true, ...options }), {});
  const { exitCode, output } = runner.run(script);
  expect(exitCode, output).toBe(0);
  return (command: string): string => runner.run(command).output;
}

const readiness = (pods: string): string => `kubectl get pods ${pods} -o 'jsonpath={..containerStatuses[0].ready}'`;

test.each([
  ['1.34', 'Still waiting on'],
  ['1.35', 'Plugins not ready'],
])('the CoreDNS of %s runs without kube-proxy, but is ready only once that is back', (kubernetes, waiting) => {
  const run = shellAfter(LOSE_RULES, { kubernetes });
  expect(run(readiness(DNS_PODS))).toBe('false false');
  expect(run('kubectl events -n kube-system')).toContain(
    'Readiness probe failed: HTTP probe failed with statuscode: 503',
  );
  const log = run('kubectl logs -n kube-system deployment/coredns');
  expect(log).toContain(`[INFO] plugin/ready: ${waiting}: "kubernetes"`);
  expect(log).toContain(TIMED_OUT);
  const why = run('kubelab why deployment/coredns -n kube-system');
  expect(why).toContain('CoreDNS cannot reach the API server, because kube-proxy does not run on');
  expect(why).not.toContain('readinessProbe');
  const address = `$(kubectl get pods ${DNS_PODS} -o 'jsonpath={.items[0].status.podIP}')`;
  const lookUp = `ssh node-1 nslookup kubernetes.default.svc.cluster.local ${address}`;
  expect(run(lookUp)).toContain('SERVFAIL');

  run(`${RESTORE_PROXY}; sleep 30`);
  expect(run(readiness(DNS_PODS))).toBe('true true');
  expect(run(lookUp)).toContain('Address: 10.96.0.1');
});

test('CoreDNS logs that it may not list EndpointSlices, and `why` names that permission', () => {
  const run = shellAfter(`kubectl patch clusterrole system:coredns --type=json -p '[{"op":"remove","path":"/rules/1"}]'
    kubectl delete pods ${DNS_PODS}; sleep 90`);
  expect(run(readiness(DNS_PODS))).toBe('false false');
  expect(run('kubectl logs -n kube-system deployment/coredns')).toContain(
    'failed to list *v1.EndpointSlice: endpointslices.discovery.k8s.io is forbidden: User "system:serviceaccount:kube-system:coredns" cannot list',
  );
  const why = run('kubelab why deployment/coredns -n kube-system');
  expect(why).toContain('ServiceAccount coredns may not list endpointslices.discovery.k8s.io in the whole cluster');
  expect(why).not.toContain('readinessProbe');
});

test.each(['managed', 'kubeadm'] as const)(
  'in a new cluster of the preset %s, CoreDNS passes its first probe',
  (preset) => {
    const run = shellAfter('sleep 15', { preset });
    expect(run(readiness(DNS_PODS))).toBe('true true');
    expect(run('kubectl events -n kube-system')).not.toContain('statuscode: 503');
  },
);

test('a new CoreDNS is never ready while kube-proxy runs with a wrong API server', () => {
  const run = shellAfter(`sleep 10
    kubectl get configmap kube-proxy -n kube-system -o yaml | sed 's,server: https:.*,server: https://10.0.0.99:6443,' | kubectl replace -f -
    for machine in control-plane node-1; do kubelab machine $machine off; kubelab machine $machine on; done; sleep 70
    kubectl delete pods ${DNS_PODS}; sleep 10`);
  expect(run(readiness('-n kube-system -l k8s-app=kube-proxy'))).toBe('true true');
  expect(run(readiness(DNS_PODS))).toBe('false false');
});

test("without kube-proxy, MetalLB's controller exits and its speakers wait for their key, until kube-proxy is back", () => {
  const run = shellAfter(`${LOSE_RULES}; kubectl apply -f ${METALLB}; sleep 45`);
  expect(run(readiness('-n metallb-system'))).toBe('false false false');
  expect(run('kubectl logs -n metallb-system deployment/controller --previous')).toContain(TIMED_OUT);
  expect(run('kubectl events -n metallb-system')).toContain('secret "memberlist" not found');

  run(`${RESTORE_PROXY}; sleep 60`);
  expect(run(readiness('-n metallb-system'))).toBe('true true true');
});

test("MetalLB's webhook rejects a pool with an impossible address, a reversed range or no range", () => {
  const run = shellAfter(`kubectl apply -f ${METALLB}; sleep 45`);
  const create = (addresses: string): string =>
    run(`echo '{ apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: { name: pool }, spec: { addresses: [${addresses}] } }' |
      kubectl create -n metallb-system --dry-run=server -f -`);
  for (const wrong of [
    '999.0.0.0/24',
    '10.0.250.0/33',
    '10.0.250.1-10.0.250.256',
    '10.0.250.1',
    '10.0.250.1-10.0.250.2-10.0.250.3',
  ])
    expect(create(wrong)).toContain('invalid CIDR');
  for (const noIpv6 of ['"10.0.250.1:80"', '"10.0.250.1:10.0.250.9"', '"fc00::1"'])
    expect(create(noIpv6)).toContain('invalid CIDR');
  expect(create('10.0.250.20-10.0.250.3')).toContain('start IP is after the end IP');
  expect(create('')).toContain('pool has no prefixes defined');
  for (const right of [
    '10.0.250.5/28',
    '10.0.250.9 - 10.0.251.1',
    '10.0.250.9-10.0.250.9',
    '"fc00::/124"',
    '"fc00::1-fc00::9"',
  ])
    expect(create(right)).toContain('pool created');
});

test("each way to MetalLB's manifest finds its webhook configuration", () => {
  const run = shellAfter('sleep 10');
  const apply = `kubectl apply --dry-run=client -f ${METALLB}`;
  const ways = [
    apply,
    `ssh control-plane ${apply}`,
    `curl -sL ${METALLB}`,
    'kubectl kustomize github.com/metallb/metallb/config/native',
  ];
  const counts = ways.map((way) => run(`${way} | grep -c metallb-webhook-configuration`).trim());
  expect(counts).toEqual(ways.map(() => '1'));
});
