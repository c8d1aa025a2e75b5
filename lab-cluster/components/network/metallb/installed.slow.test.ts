// Tests MetalLB as a user installs it, from the URL of its manifest.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import type { ClusterOptions } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const INSTALL = `kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml
  kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80 --type=LoadBalancer; sleep 30`;

function installed(options: ClusterOptions = {}): (command: string) => string {
  const runner = new ScriptRunner(bootedCluster({ preset: 'kubeadm', workers: 2, addons: true, ...options }), {});
  const { exitCode, output } = runner.run(INSTALL);
  expect(exitCode, output).toBe(0);
  return (command) => runner.run(command).output;
}

/** Returns the command that applies one of MetalLB's resources. */
function apply(kind: string, name: string, spec: string, namespace = 'metallb-system'): string {
  const version = kind === 'BGPPeer' ? 'v1beta2' : 'v1beta1';
  return `printf '%s\\n' 'apiVersion: metallb.io/${version}' 'kind: ${kind}' 'metadata: {name: ${name}}' 'spec: ${spec}' | kubectl apply -n ${namespace} -f -`;
}

const POOL = apply('IPAddressPool', 'first', '{addresses: [10.0.250.20-10.0.250.30]}');
const EXCLUDE = 'node.kubernetes.io/exclude-from-external-load-balancers';
const ROUTER = 'sleep 10; kubelab packet service/web | grep Router';
const VISIT = 'sleep 10; curl -s -m 3 -o /dev/null -w "%{http_code}" 10.0.250.20 2>/dev/null';

test('the speakers start with their key, so none runs with old values', () => {
  const run = installed();
  expect(run('kubectl rollout status daemonset/speaker -n metallb-system --timeout=1s')).toContain(
    'successfully rolled out',
  );
  expect(run('kubelab why; kubelab why daemonset/speaker -n metallb-system')).not.toContain('old values');
});

test('the schemas reject misspelt fields and wrong types', () => {
  const run = installed();
  expect(run(apply('L2Advertisement', 'a', '{ipAdressPools: [first]}'))).toContain(
    'unknown field "spec.ipAdressPools"',
  );
  expect(run(apply('IPAddressPool', 'a', '{addresses: [10.0.250.0/28], autoAssign: "no"}'))).toContain(
    'spec.autoAssign in body must be of type boolean: "string"',
  );
  expect(run(apply('IPAddressPool', 'a', '{autoAssign: false}'))).toContain('spec.addresses: Required value');
  expect(run(apply('BGPPeer', 'a', '{myASN: 64500, peerAsn: 64501}'))).toContain('unknown field "spec.peerAsn"');
});

test('kubectl get shows the columns of pools and advertisements', () => {
  const run = installed();
  run(`${POOL}; ${apply('L2Advertisement', 'all', '{ipAddressPools: [first]}')}`);
  const table = (kind: string): readonly string[] =>
    run(`kubectl get ${kind} -n metallb-system`).trim().replace(/ {2,}/g, ' | ').split('\n');
  expect(table('ipaddresspool')).toEqual([
    'NAME | AUTO ASSIGN | AVOID BUGGY IPS | ADDRESSES',
    'first | true | false | ["10.0.250.20-10.0.250.30"]',
  ]);
  expect(table('l2advertisement')).toEqual([
    'NAME | IPADDRESSPOOLS | IPADDRESSPOOL SELECTORS | INTERFACES',
    'all | ["first"]',
  ]);
});

test('a speaker runs on the control plane, but nodes with the label that excludes them announce nothing', () => {
  const run = installed();
  expect(run('kubectl get pods -n metallb-system -l component=speaker -o wide')).toContain('control-plane');
  expect(run(`${POOL} >/dev/null; ${apply('L2Advertisement', 'all', '{}')} >/dev/null; ${VISIT}`)).toBe('200');
  run(`kubectl label nodes node-1 node-2 ${EXCLUDE}=`);
  expect(run(VISIT)).toBe('000');
  run(`kubectl label node control-plane ${EXCLUDE}-`);
  expect(run(ROUTER)).toContain('control-plane answers');
});

test('with BGP, the control plane announces a route only if the speakers ignore its label', () => {
  const run = installed();
  const peer = apply('BGPPeer', 'router', '{myASN: 64500, peerASN: 64501, peerAddress: 10.0.0.1}');
  expect(run(`${POOL}; ${peer}; ${apply('BGPAdvertisement', 'all', '{}')}; ${ROUTER}`)).toContain('has 2 equal routes');
  const flag = '[{"op": "add", "path": "/spec/template/spec/containers/0/args/-", "value": "--ignore-exclude-lb"}]';
  expect(
    run(`kubectl patch daemonset speaker -n metallb-system --type=json -p '${flag}'; sleep 90; ${ROUTER}`),
  ).toContain('has 3 equal routes');
});

test('the only node of a kind cluster announces addresses, because kind removes that label', () => {
  const run = installed({
    local: { tool: 'kind', name: 'kind', runtime: 'containerd', controlPlanes: [{}], workers: [] },
  });
  expect(run(`${POOL}; ${apply('L2Advertisement', 'all', '{}')}; ${ROUTER}`)).toContain('kind-control-plane answers');
});

test('the webhook denies a pool that overlaps with another, is empty, or is in another namespace', () => {
  const run = installed();
  const pool = (name: string, range: string, namespace?: string): string =>
    apply('IPAddressPool', name, `{addresses: [${range}]}`, namespace);
  expect(run(`${POOL}; ${pool('a', '10.0.250.25-10.0.250.40')}`)).toContain(
    'denied the request: CIDR "10.0.250.25/32" in pool "a" overlaps with already defined CIDR "10.0.250.24/30"',
  );
  expect(run(pool('a', ''))).toContain('denied the request: parsing address pool a: pool has no prefixes defined');
  expect(run(pool('a', '10.0.251.0/24', 'default'))).toContain(
    'denied the request: resource must be created in metallb-system namespace',
  );
  expect(run(pool('a', '10.0.250.31-10.0.250.40'))).toBe('ipaddresspool.metallb.io/a created\n');
  expect(run(pool('first', '10.0.250.10-10.0.250.30'))).toBe('ipaddresspool.metallb.io/first configured\n');
});

test('the webhook denies the second of two equal pools in one file', () => {
  const run = installed();
  const copy = "sed 's/name: first/name: second/' first.yaml";
  run(`${POOL} --dry-run=client -o yaml > first.yaml; { cat first.yaml; echo ---; ${copy}; } > both.yaml`);
  expect(run('kubectl create -f both.yaml')).toMatch(/first created\n.*in pool "second" overlaps/);
});

test('an advertisement for an interface that the node lacks fails, and an address that was announced answers until the speakers restart', () => {
  const run = installed();
  const visitWith = (interfaces: string): string =>
    run(`${apply('L2Advertisement', 'all', `{interfaces: [${interfaces}]}`)} >/dev/null; ${VISIT}`);
  run(POOL);
  expect(visitWith('eth9')).toBe('000');
  expect(run('kubectl events --for service/web')).toMatch(
    /Warning +announceFailed .* LB IP "10.0.250.20" doesn't exist in assigned node "node-\d"/,
  );
  expect(visitWith('eth9, eth0')).toBe('200');
  expect(visitWith('eth9')).toBe('200');
  run('kubectl delete pods -n metallb-system -l component=speaker; sleep 20');
  expect(run(VISIT)).toBe('000');
});

test('kubectl warns of the fields that kubelab ignores, and only of those', () => {
  const run = installed();
  const peer = 'myASN: 64500, peerASN: 64501, peerAddress: 10.0.0.1';
  const reserved = 'addresses: [10.0.251.0/24], serviceAllocation: {namespaceSelectors: [{matchLabels: {team: a}}]}';
  expect(run(`${POOL}; ${apply('BGPPeer', 'a', `{${peer}}`)}; ${apply('BGPAdvertisement', 'a', '{}')}`)).toMatch(
    /^(\S+ created\n){3}$/,
  );
  expect(run(apply('BGPPeer', 'a', `{${peer}, password: word}`))).toContain('Warning: kubelab reads only myASN');
  expect(run(apply('BGPAdvertisement', 'a', '{peers: [other]}'))).toContain('Warning: kubelab ignores peers');
  expect(run(apply('IPAddressPool', 'a', `{${reserved}}`))).toContain('Warning: kubelab ignores namespaceSelectors');
  expect(run(apply('IPAddressPool', 'b', '{addresses: ["fc00::/124"]}'))).toContain(
    'Warning: kubelab ignores the IPv6 addresses',
  );
});
