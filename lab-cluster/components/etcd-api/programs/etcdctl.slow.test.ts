// Tests etcdctl in the shell of the user's computer, against a whole cluster.
import { describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { type ClusterOptions, createCluster, replay } from '../../../index.ts';
import { describeKey, listKeys } from '../../../cluster/observe/etcd-keys.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

function start(options: ClusterOptions = {}) {
  const cluster = bootedCluster({ workers: 1, ...options });
  const runner = new ScriptRunner(cluster);
  return {
    cluster,
    run: (script: string): string => runner.run(script, 300_000).output.replace(/^\{"level".*\n/gm, ''),
  };
}

test('a key ends with its lease, unless the lease is renewed', () => {
  const script = `id=$(etcdctl lease grant 5 | cut -d' ' -f2); etcdctl put /l 1 --lease $id
    timeout 20 etcdctl lease keep-alive $id >/dev/null; etcdctl get /l; sleep 6; etcdctl get /l; etcdctl lease timetolive $id`;
  expect(start().run(script)).toMatch(/^OK\n\/l\n1\nlease [\da-f]{16} already expired\n$/);
});

test('a lock has one holder at a time, also for longer than its lease', () => {
  const hold = (name: string): string => `etcdctl lock m -- sh -c 'echo ${name} in; sleep 15; echo ${name} out'`;
  expect(start().run(`${hold('a')} & sleep 1; ${hold('b')}; wait; etcdctl get m --prefix`)).toBe(
    'a in\na out\nb in\nb out\n',
  );
});

test('the next candidate leads when the leader of an election resigns', () => {
  const script = `timeout 3 etcdctl elect e one >/dev/null & sleep 1; timeout 5 etcdctl elect e two >/dev/null &
    timeout 4 etcdctl elect -l e | grep -v e/; wait`;
  expect(start().run(script)).toBe('one\ntwo\n');
});

test('a machine without a member and a damaged snapshot are named', () => {
  const { run } = start();
  expect(run('etcdctl get a --endpoints node-1:2379')).toContain('context deadline exceeded');
  expect(run('etcdctl snapshot restore f')).toContain('open f: no such file or directory');
  expect(run('echo no > f; etcdutl snapshot status f')).toContain('invalid database');
  expect(run('etcdctl snapshot save s.db; head -c 9000 s.db > f; etcdutl snapshot status f')).toContain(
    'integrity check failed',
  );
  expect(run('(head -c -1 s.db; printf x) > f; etcdutl snapshot restore f')).toContain('expected sha256');
});

describe("Kubernetes' objects", () => {
  const key = '/registry/configmaps/default/c';

  test('are protobuf, and a put of these bytes brings a deleted one back', () => {
    const { run } = start();
    run(`kubectl create configmap c --from-literal=a=ü; etcdctl get ${key} --print-value-only | head -c -1 > c.bin`);
    expect(run('head -c 4 c.bin')).toBe('k8s\0');
    expect(run(`etcdctl del ${key}; kubectl get cm c`)).toContain('NotFound');
    expect(run(`etcdctl put ${key} < c.bin; kubectl get cm c -o jsonpath={.data.a}`)).toBe('OK\nü');
    expect(
      run('etcdctl get /registry/apiregistration.k8s.io/ --prefix --limit 1 --print-value-only | jq -r .kind'),
    ).toBe('APIService\n');
  });

  test('are shown to the editor in folders, and as YAML', () => {
    const { cluster, run } = start();
    run(`kubectl create configmap c --from-literal=a=ü; printf '\\0\\377' | etcdctl put $'/b/\\xff'`);
    const { machines } = cluster.parts;
    expect(listKeys(machines, '', 99).rows.map(({ name }) => name)).toContain('/registry/');
    expect(listKeys(machines, '/registry/configmaps/default/', 1)).toMatchObject({
      rows: [{ path: key, name: 'c' }],
      more: 1,
    });
    expect(describeKey(machines, key)).toMatch(/^version: 1 .*^encoding: protobuf.*a: ü/ms);
    expect(describeKey(machines, '/b/\xff')).toContain('encoding: base64\nvalue: AP8=');
  });

  test('are not disturbed by other values below /registry, which are saved', () => {
    const { cluster, run } = start();
    const noPod = '{"kind":"Pod","apiVersion":"v1","metadata":{"name":"p","namespace":"default"}}';
    run(
      `for name in a b c; do etcdctl put /registry/configmaps/default/$name junk; done; etcdctl put /registry/pods/default/p '${noPod}'`,
    );
    expect(run('kubectl get cm,pods -o name --chunk-size 1')).toBe('configmap/kube-root-ca.crt\n');
    expect(cluster.picture().pods).toEqual([]);
    const again = start({
      resume: JSON.parse(JSON.stringify(cluster.save())) as NonNullable<ClusterOptions['resume']>,
    });
    expect(again.run(`kubectl get cm,pods -o name; etcdctl get ${key}`)).toBe(
      `configmap/kube-root-ca.crt\n${key}\njunk\n`,
    );
  });
});

test('calls replay to the same history', () => {
  const { cluster, run } = start();
  run(
    'etcdctl put a 1; etcdctl lock m -- etcdctl del a; timeout 1 etcdctl watch a --rev 1; etcdctl snapshot save s.db',
  );
  const again = replay(createCluster, { addons: false, workers: 1 }, cluster.inputs, { timeUs: cluster.nowUs });
  cluster.runUntil(cluster.nowUs);
  expect(again.traceHash).toBe(cluster.traceHash);
});

test('a full database rejects writes until it is compacted, defragmented and disarmed', () => {
  const small = start({ etcdQuotaBytes: 1_000_000 });
  const full = 'etcdserver: mvcc: database space exceeded';
  expect(small.run('while head -c 100000 /dev/zero | etcdctl put big >/dev/null; do :; done')).toBe(`Error: ${full}\n`);
  expect(small.run('kubectl create configmap c')).toContain(full);
  expect(small.run('etcdctl alarm list; etcdctl endpoint health')).toMatch(
    /alarm:NOSPACE.*Active Alarm\(s\): NOSPACE/s,
  );
  const isSparse = 'etcdctl endpoint status -w json | jq ".[0].Status | .dbSize > .dbSizeInUse + 300000"';
  expect(
    small.run(
      `etcdctl compact ${small.cluster.revision} >/dev/null; ${isSparse}; etcdctl defrag >/dev/null; ${isSparse}`,
    ),
  ).toBe('true\nfalse\n');
  expect(small.run('etcdctl alarm disarm >/dev/null; kubectl create configmap c')).toBe('configmap/c created\n');
});

test('three members have one hash, hand over the leadership, and take a learner', () => {
  const three = start({ etcdMembers: 3 });
  const idOf = (isLeader: boolean): string =>
    three.run(`etcdctl endpoint status --cluster | awk -F', ' '$9 == "${isLeader}" { print $2; exit }'`).trim();
  expect(
    three.run(`etcdctl endpoint hashkv --cluster --rev ${three.cluster.revision - 1} | cut -d, -f2 | uniq -c`),
  ).toMatch(/^ *3 +\d+\n$/);
  const follower = idOf(false);
  expect(three.run(`etcdctl --endpoints etcd-0:2379,etcd-1:2379,etcd-2:2379 move-leader ${follower}`)).toContain(
    'Leadership transferred',
  );
  expect(idOf(true)).toBe(follower);
  const added = three.run('sleep 6; etcdctl member add absent --learner --peer-urls https://absent:2380');
  const id = /^Member +(\w+) added as learner/.exec(added)?.[1];
  expect(three.run('etcdctl member list -w table')).toMatch(new RegExp(`\\| ${id} \\| unstarted \\|`));
  expect(three.run(`etcdctl member promote ${id}`)).toContain('in sync with leader');
  expect(three.run(`etcdctl member remove ${id}`)).toContain('removed from cluster');
});

test('the advice of `kubelab why etcd` brings back the quorum that an absent second member has cost', () => {
  const single = start();
  single.run('etcdctl put a b; etcdctl member add absent --peer-urls https://absent:2380; sleep 5');
  const advice = /→ (.*)/.exec(single.run('kubelab why etcd'))?.[1];
  single.run(`${advice}; sleep 5`);
  expect(single.run('etcdctl member list | wc -l; etcdctl get a')).toMatch(/^ *1\na\nb\n$/);
});

test('an added member gets a machine, can be promoted, and is part of the saved cluster', () => {
  const grown = start({ etcdMembers: 3 });
  const id = /^Member +(\w+)/.exec(
    grown.run('etcdctl member add etcd-7 --learner --peer-urls https://etcd-7:2380'),
  )?.[1];
  expect(grown.run(`sleep 3; etcdctl member promote ${id}`)).toContain('promoted');
  const members = grown.run('etcdctl member list');
  expect(members).toContain(`${id}, started, etcd-7`);
  const resume = grown.cluster.save();
  const resumed = start({ etcdMembers: 3, ...(resume && { resume }) });
  expect(resumed.run('etcdctl member list')).toBe(members);
  expect(resumed.run('etcdctl --endpoints etcd-7:2379 put a b')).toBe('OK\n');
});
