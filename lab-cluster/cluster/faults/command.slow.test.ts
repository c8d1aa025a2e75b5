// Tests `kubelab fault` in the shell of the user's computer, and what faults do to kubectl and to the traffic of pods.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Verdict, World } from '../../features/course/check.ts';
import { testCheck } from '../../features/course/checks/registry.ts';
import { FaultLab } from '../../testing/fixtures/fault-lab.ts';

function shellOf({ cluster }: FaultLab): (script: string) => string {
  const runner = new ScriptRunner(cluster);
  return (script) => runner.run(`(${script}) 2>&1`).output;
}

/** A test that uses this cluster repairs its faults. */
const lab = new FaultLab({ addons: true });
const sh = shellOf(lab);

sh(`kubectl run server --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}' && kubectl expose pod server --port=80
  kubectl run client --image=busybox:1.36 --overrides='{"spec":{"nodeName":"node-2"}}' -- sleep 100000
  kubectl wait --for=condition=Ready pod/server pod/client --timeout=60s`);
const address = sh('kubectl get pod server -o jsonpath={.status.podIP}');
const get = (host: string): string => sh(`kubectl exec client -- wget -q -T 20 -O- http://${host}`);

test('forecasts without a change, applies, lists, reports and repairs', () => {
  const run = shellOf(new FaultLab());
  expect(run('kubelab fault forecast switch-off node/node-3')).toMatch(
    /^If node-3 is switched off:\n.*\n {2}- The heartbeats of node-3 stop/,
  );
  expect(run('kubelab fault list')).toContain('No fault is active.');
  expect(run('kubelab fault apply pause kubelet/node-3')).toContain('Repair it with: kubelab fault repair 1');
  expect(run('sleep 60; kubelab fault')).toContain('1  kubelet/node-3 is paused, for 60 s');
  expect(run('kubelab fault report')).toMatch(
    /s {2}node-3 became NotReady \(forecast: \d+ s\)[^]*Not yet: After about/,
  );
  expect(run('kubelab why node/node-3')).toContain(
    'Fault 1 is active: kubelet/node-3 is paused.\n  → Resume kubelet/node-3',
  );
  expect(run('kubelab fault repair pause; sleep 20')).toContain('Fault 1 was repaired after 60 s');
  expect(run('kubelab fault repair all')).toBe('No fault is active.\n');
});

test.each([
  ['apply swich-off node-1', 'no fault is named "swich-off". Did you mean switch-off?'],
  ['apply switch-off', 'switch-off needs a target: control-plane, node-1, node-2 and node-3'],
  ['apply pause scheduler', '"scheduler" is not a target of pause. Did you mean kube-scheduler?'],
  [
    'apply slow-link node-1 --delay 200',
    '"delay" of slow-link must be a duration from 20ms to 5s, such as 200ms, not "200"',
  ],
  [
    'apply cut-link node-1 --to node-1',
    '"to" of cut-link must be one of all, control-plane, node-2 and node-3, not "node-1"',
  ],
  ['apply unplug node-1 --share 5', 'unplug has no parameter "share". It has for'],
  ['repair 99', 'the cluster has had no fault 99. No fault is active'],
  ['mend', 'the word after "fault" is one of list, forecast, apply, repair, report'],
  ['apply restore-backup', 'restore-backup has no target: the cluster has no backup'],
  ['backup a/b', 'a backup name can have up to 63 letters'],
])('rejects "%s"', (words, message) => {
  expect(sh(`kubelab fault ${words}; echo $?`)).toMatch(
    new RegExp(`^error: ${message.replace(/[.?]/g, '\\$&')}[^]*\n1\n$`),
  );
});

test('a cut link stops the traffic of pods, also in an open connection, until the repair', () => {
  const late = `kubectl exec client -- sh -c '(sleep 3; printf "GET / HTTP/1.0\\r\\n\\r\\n") | nc ${address} 80 | head -1'`;
  const cut = 'kubelab fault apply cut-link node-1 --to node-2 --direction out';
  expect(sh(`${late} & sleep 1; ${cut} --for 40s >/dev/null; sleep 30; echo waits; wait`)).toMatch(
    /^waits\nHTTP\/1.1 200 OK/,
  );
  sh(cut);
  expect(get(address)).toContain('timed out');
  expect(sh('kubelab fault repair all')).toContain('The link between node-2 and node-1 is cut');
  expect(get(address)).toContain('Welcome to nginx');
});

test('a slow link delays the handshake, the request and the response', () => {
  sh('kubelab fault apply slow-link node-1 --to node-2 --delay 1s');
  const startUs = lab.cluster.nowUs;
  expect(get(address)).toContain('Welcome to nginx');
  expect(lab.cluster.nowUs - startUs).toBeGreaterThan(4_000_000);
  sh('kubelab fault repair all');
});

test('without DNS, names fail and addresses work', () => {
  sh('kubelab fault apply stop-dns');
  expect(get('server')).toContain('bad address');
  expect(get(address)).toContain('Welcome to nginx');
  expect(sh('kubelab fault repair all')).toMatch(/DNS lookups? failed \(default\/client\)/);
  expect(get('server')).toContain('Welcome to nginx');
});

test('kubectl prints the errors of TLS, of an expired client certificate and of full queues', () => {
  const under = (order: string): string =>
    sh(`kubelab fault apply ${order} >/dev/null; kubectl get pods; kubelab fault repair all >/dev/null`);
  expect(under('expire-certificate kube-apiserver')).toMatch(
    /^Unable to connect to the server: tls: failed to verify certificate: x509: /,
  );
  expect(under('expire-certificate admin')).toContain('You must be logged in to the server (Unauthorized)');
  expect(under('overload --reject 100')).toContain('Error from server (TooManyRequests)');
  expect(under('overload --reject 30')).toContain('client');
});

test('a container prints the time of its machine', () => {
  const year = 'kubectl exec client -- date +%Y';
  expect(
    sh(
      `kubelab fault apply shift-clock node-2 --by -30d >/dev/null; ${year}; kubelab fault repair all >/dev/null; ${year}`,
    ),
  ).toBe('2025\n2026\n');
});

test('a goal of a lesson tells whether a fault is active or repaired', () => {
  const own = new FaultLab();
  const run = shellOf(own);
  const verdict = (name: string, target: string | undefined, state: string): Verdict =>
    testCheck({ key: 'fault', fields: { name, target, state } }, { cluster: own.cluster, marks: new Map() } as World);
  expect(verdict('unplug', 'node-3', 'repaired')).toMatchObject({
    holds: false,
    text: 'The cluster has had no fault unplug on node-3.',
  });
  run('kubelab machine node-3 unplug');
  expect(verdict('unplug', 'node-3', 'active')).toMatchObject({ holds: true, text: 'Active: node-3 is unplugged.' });
  expect([verdict('unplug', 'node-1', 'active').holds, verdict('any', undefined, 'repaired').holds]).toEqual([
    false,
    false,
  ]);
  run('kubelab fault repair unplug node-3');
  expect([verdict('unplug', 'node-3', 'repaired').holds, verdict('any', undefined, 'repaired').holds]).toEqual([
    true,
    true,
  ]);
});

test('a short form prints its own line, then the forecast, and has a report', () => {
  const run = shellOf(new FaultLab());
  expect(run('kubelab machine node-3 unplug')).toMatch(
    /^node-3 is unplugged\. Its .*\nFault \d+: .*What will happen:\n[^]*node-3 is NotReady/,
  );
  expect(run('sleep 60; kubelab machine node-3 plug-in; kubelab fault report')).toMatch(
    /^node-3 is plugged in[^]*became NotReady/,
  );
  expect(run('kubelab component kube-scheduler stop')).toMatch(
    /^kube-scheduler is stopped\. .*\nFault \d+: kube-scheduler is killed/,
  );
  expect(run('kubelab component kube-scheduler stop')).toBe('kube-scheduler is already stopped.\n');
  expect(run('kubelab component kube-scheduler start')).toBe('kube-scheduler is started.\n');
});

test('"repair all" leaves a restored backup', () => {
  const run = shellOf(new FaultLab());
  run(
    'kubelab fault backup old; kubectl create configmap newer; kubelab fault apply restore-backup old; kubelab fault apply stop-registry',
  );
  expect(run('sleep 20; kubelab fault repair all')).toMatch(/was repaired[^]*\nThe restored backup old stays\./);
  expect(run('sleep 20; kubectl get configmap newer')).toContain('NotFound');
});
