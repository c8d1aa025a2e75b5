// Tests backup and restore on control-plane nodes, with the commands that administrators of kubeadm use.
import { describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const TLS = `--cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;
const NAMES = 'kubectl get deployments -o name; kubectl get pods -o jsonpath="{.items[*].status.phase}"';

function start(preset: string): (script: string) => string {
  const runner = new ScriptRunner(bootedCluster({ preset, workers: 1 }));
  const run = (script: string): string => runner.run(script, 900_000).output;
  run('kubectl create deployment old --image nginx --replicas 2; kubectl rollout status deployment old');
  return run;
}

const ADDRESSES = ['10.0.0.10', '10.0.0.11', '10.0.0.12'];
const CHANGE = 'kubectl delete deployment old; kubectl create deployment new --image nginx; sleep 40';
const pointAt = (folder: string): string =>
  `"sed -i 's,path: /var/lib/etcd[a-z-]*,path: ${folder},' /etc/kubernetes/manifests/etcd.yaml"`;

describe('on a kubeadm node', () => {
  test('etcdctl needs the certificates of etcd', () => {
    const run = start('kubeadm');
    expect(run('ssh control-plane etcdctl member list')).toContain('context deadline exceeded');
    expect(run(`ssh control-plane etcdctl --cacert ${PKI}/ca.crt member list`)).toContain('certificate required');
    expect(run(`ssh control-plane etcdctl ${TLS.replace('ca.crt', 'peer.crt')} member list`)).toContain(
      'signed by unknown authority',
    );
    expect(run(`ssh control-plane etcdctl ${TLS.replace('server.key', 'peer.key')} member list`)).toContain(
      'does not match',
    );
    expect(
      run(`ssh control-plane sudo ETCDCTL_API=3 etcdctl --endpoints 10.0.0.10:2379 ${TLS} endpoint health`),
    ).toContain('is healthy');
  });

  test('a snapshot of the etcd pod is restored in other folders and in place', () => {
    const run = start('kubeadm');
    const exec = 'kubectl -n kube-system exec etcd-control-plane --';
    expect(run(`${exec} sh -c 'ETCDCTL_API=3 etcdctl ${TLS} snapshot save /var/lib/etcd/backup.db'`)).toContain(
      'Snapshot saved at',
    );
    expect(run(`${exec} etcdutl snapshot status /var/lib/etcd/backup.db -w table`)).toMatch(/TOTAL KEYS.*3\.6\.0/s);
    expect(run('ssh control-plane mv /var/lib/etcd/backup.db /opt/')).toBe('');

    // A restored folder brings the old objects back, and their pods run.
    run(`${CHANGE}; ssh control-plane etcdctl snapshot restore /opt/backup.db --data-dir /var/lib/etcd-restored`);
    run(`ssh control-plane ${pointAt('/var/lib/etcd-restored')}; sleep 120`);
    expect(run(NAMES)).toBe('deployment.apps/old\nRunning Running');
    expect(run('kubectl exec deploy/old -- echo alive; crictl --node node-1 ps -q | wc -l')).toBe('alive\n2\n');

    // The earlier folder still has the newer objects, and an empty one has none.
    run(`ssh control-plane ${pointAt('/var/lib/etcd-typo')}; sleep 60`);
    expect(run('etcdctl get /registry/deployments --prefix')).toBe('');
    run(`ssh control-plane ${pointAt('/var/lib/etcd')}; sleep 180`);
    expect(run(NAMES)).toBe('deployment.apps/new\nRunning');

    // A pod that was starting at the time of the backup gets its present status.
    run('kubectl run late --image redis; sleep 0.2; etcdctl snapshot save early.db; sleep 30');
    run(
      "ssh control-plane 'cat > early.db; etcdutl snapshot restore early.db --data-dir /var/lib/etcd-early' < early.db",
    );
    run(`ssh control-plane ${pointAt('/var/lib/etcd-early')}; sleep 60`);
    expect(run('kubectl get pod late --no-headers')).toMatch(/1\/1 +Running +0/);
    run(`ssh control-plane ${pointAt('/var/lib/etcd')}; sleep 40`);

    // A restore in place works while the manifests are moved away.
    const restore =
      'etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/etcd --bump-revision 1000000 --mark-compacted';
    const manifests = '/etc/kubernetes/manifests';
    run(
      `ssh control-plane 'mv ${manifests}/* /tmp/; sleep 60; rm -r /var/lib/etcd; ${restore}; mv /tmp/*.yaml ${manifests}/'; sleep 180`,
    );
    expect(run(NAMES)).toBe('deployment.apps/old\nRunning Running');
    expect(run('etcdctl endpoint status -w json | jq ".[0].Status.header.revision > 1000000"')).toBe('true\n');

    // A running member keeps a folder that is renamed.
    run("ssh control-plane 'mv /var/lib/etcd /var/lib/etcd.old; sleep 40; mv /var/lib/etcd.old /var/lib/etcd'");
    expect(run(NAMES)).toBe('deployment.apps/old\nRunning Running');

    // A member whose folder is deleted ends, and starts again without data.
    const log = run("ssh control-plane 'rm -r /var/lib/etcd; sleep 60; cat /var/log/pods/*etcd*/etcd/*.log'");
    expect(log).toContain('open /var/lib/etcd/member/snap: no such file or directory');
    expect(run('etcdctl get /registry/deployments --prefix')).toBe('');
  });
});

test('three members that restore one snapshot form a new cluster', () => {
  const run = start('stacked');
  const nodes = ['control-plane', 'control-plane-2', 'control-plane-3'].map((name, at) => ({
    name,
    url: `https://${ADDRESSES[at]}:2380`,
  }));
  run(`etcdctl snapshot save backup.db; ${CHANGE}`);
  for (const { name, url } of nodes) {
    const flags = `--name ${name} --initial-advertise-peer-urls ${url} --initial-cluster ${nodes.map((node) => `${node.name}=${node.url}`).join()}`;
    run(
      `ssh ${name} 'cat > b.db; etcdutl snapshot restore b.db --data-dir /var/lib/etcd-restored ${flags}' < backup.db`,
    );
    run(`ssh ${name} ${pointAt('/var/lib/etcd-restored')}; sleep 25`);
  }
  expect(run(`sleep 120; ${NAMES}`)).toBe('deployment.apps/old\nRunning Running');
  expect(run('etcdctl endpoint health --cluster | grep -c "is healthy"')).toBe('3\n');
});
