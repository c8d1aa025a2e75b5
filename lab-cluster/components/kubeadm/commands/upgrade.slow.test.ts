// Tests minor upgrades as a user types them.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { NEWEST_RELEASE, RELEASES } from '../../../api/shared/releases/release.ts';
import type { Cluster, ClusterOptions } from '../../../cluster/cluster-types.ts';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { presentRelease } from '../../../cluster/observe/versions.ts';
import type { SavedState } from '../../../cluster/saved/saved-state.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { WatchedRun } from '../../../testing/soak/watched-run.ts';
import { lossText } from '../../network/request-log.ts';

const KUBELETS = 'kubectl get nodes -o jsonpath={..kubeletVersion}';
const INSTALL = 'apt-get install -y --allow-change-held-packages --allow-downgrades';
const APPLICATION = `
{ apiVersion: apps/v1, kind: Deployment, metadata: { name: web }, spec: { replicas: 2, selector: { matchLabels: { app: web } },
  template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: "nginx:1.27",
    readinessProbe: { httpGet: { port: 80 } }, lifecycle: { preStop: { sleep: { seconds: 5 } } } }] } } } }
---
{ apiVersion: apps/v1, kind: StatefulSet, metadata: { name: db }, spec: { selector: { matchLabels: { app: db } },
  template: { metadata: { labels: { app: db } }, spec: { containers: [{ name: db, image: "nginx:1.27" }] } } } }
---
{ apiVersion: apps/v1, kind: DaemonSet, metadata: { name: agent }, spec: { selector: { matchLabels: { app: agent } },
  template: { metadata: { labels: { app: agent } }, spec: { containers: [{ name: agent, image: "nginx:1.27" }] } } } }
---
{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: sloppy },
  spec: { podSelector: { matchLabels: { app: db } }, ingress: [{ from: [{ ipBlock: { cidr: 192.168.1.5/24 } }] }] } }`;
const NEWER = `
{ apiVersion: v1, kind: Pod, metadata: { name: reader }, spec: { volumes: [{ name: site, image: { reference: "nginx:1.27" } }],
  containers: [{ name: app, image: "busybox:1.37", command: [sleep, "3600"], volumeMounts: [{ name: site, mountPath: /site }] }] } }
---
{ apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicy, metadata: { name: team }, spec: { reinvocationPolicy: Never,
  matchConstraints: { resourceRules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps] }] },
  mutations: [{ patchType: ApplyConfiguration,
    applyConfiguration: { expression: 'Object{metadata: Object.metadata{labels: {"team": "shop"}}}' } }] } }
---
{ apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, metadata: { name: team }, spec: { policyName: team } }`;

interface Shell {
  readonly cluster: Cluster;
  readonly watched: WatchedRun;
  /** Fails the test if a command fails. */
  readonly run: (script: string) => string;
}

/** All invariants are checked. With `earlier`, it saves that cluster and continues it. */
function start(options: ClusterOptions, earlier?: Shell): Shell {
  const resume = earlier && (JSON.parse(JSON.stringify(earlier.cluster.save(undefined, 'all'))) as SavedState);
  const cluster = createCluster({ ...options, ...(resume && { resume }) });
  const watched = new WatchedRun(cluster, earlier?.watched);
  watched.runUntil(cluster.nowUs + (resume ? 40_000_000 : 10_000_000));
  const files = { 'application.yaml': `---${APPLICATION}`, 'newer.yaml': `---${NEWER}` };
  const runner = new ScriptRunner(cluster, { files, afterStep: () => watched.checkStep() });
  const run = (script: string): string => {
    const { output, exitCode } = runner.run(`set -e; ${script}`);
    expect(exitCode, output).toBe(0);
    return output.trimEnd();
  };
  return { cluster, watched, run };
}

function install(node: string, minor: string, name: string): string {
  const repository = `sed -i 's/v1[.][0-9]*/v${minor}/' /etc/apt/sources.list.d/kubernetes.list`;
  return `ssh -n ${node} "${repository} && apt-get update && ${INSTALL} ${name}='${minor}.*'" >/dev/null`;
}

function upgradeNode(node: string, minor: string): string {
  return `${install(node, minor, 'kubeadm')}
    ssh -n ${node} kubeadm upgrade ${node === 'control-plane' ? 'apply -y stable' : 'node'}
    kubectl drain ${node} --ignore-daemonsets
    ${install(node, minor, 'kubelet')}
    ssh -n ${node} systemctl restart kubelet; sleep 5; kubectl uncordon ${node}`;
}

test('a cluster goes through all minors under traffic, is saved half-way, and loses no object', () => {
  const options = { preset: 'kubeadm', workers: 2 };
  let shell = start(options);
  shell.run(`kubectl apply -f application.yaml; kubectl expose deployment web --port 80 --type NodePort
    kubectl create pdb web --selector app=web --min-available 1; kubectl create secret generic key --from-literal a=b; sleep 25`);
  const revisions = (): string =>
    shell.run('kubectl get replicasets,controllerrevisions -o name; kubectl get pods -l app=agent -o name');
  const [before, revisionsBefore] = [shell.watched.objects, revisions()];
  const failures: string[] = [];
  const send = (): string => shell.run('kubelab traffic start service/web --rate 2');
  const stop = (): void => {
    shell.run('kubelab traffic stop; sleep 3');
    for (const { result, loss } of shell.cluster.parts.packets.requests.after(0))
      failures.push(result?.failure ?? lossText(loss));
  };
  send();
  for (const { minor } of RELEASES.slice(1)) {
    for (const node of ['control-plane', 'node-1', 'node-2']) {
      shell.run(upgradeNode(node, minor));
      if (minor !== '1.36' || node !== 'node-1') continue;
      // A restored cluster starts all its containers again.
      stop();
      shell = start({ ...options, kubernetes: 'latest' }, shell);
      expect([presentRelease(shell.cluster.parts).version, shell.run(KUBELETS)]).toEqual([
        'v1.36.4',
        'v1.36.4 v1.36.4 v1.35.8',
      ]);
      send();
    }
  }
  stop();
  const { run, watched } = shell;
  watched.converge(300_000_000);
  const after = watched.objects;
  // Drains replace pods, and events expire.
  const lasting = [...before].filter(([name]) => !/^(?:pods|events)\//.test(name));
  expect(
    lasting.filter(([name, { metadata }]) => after.get(name)?.metadata.uid !== metadata.uid).map(([name]) => name),
  ).toEqual([]);
  expect(failures.filter((failure) => failure !== '')).toEqual([]);
  expect(Math.min(lasting.length, failures.length)).toBeGreaterThan(200);
  expect(revisions()).toBe(revisionsBefore);
  const { minor, newestPatch, images } = NEWEST_RELEASE.table;
  const tags = run(
    `${KUBELETS}; echo; kubectl -n kube-system get pods -o jsonpath='{.items[*].spec.containers[*].image}'`,
  );
  expect(new Set(tags.replace(/\S+:/g, '').split(/\s/))).toEqual(
    new Set([`v${minor}.${newestPatch}`, images.coredns, images.etcd]),
  );
  expect(run('kubectl -n kube-system get configmap kube-proxy -o yaml')).toContain('mode: iptables');
  expect(run('ssh -n control-plane cat /etc/kubernetes/manifests/kube-controller-manager.yaml')).not.toContain(
    'flexvolume',
  );
  run(
    'kubectl label networkpolicy sloppy still=valid; kubectl apply -f newer.yaml; kubectl wait pod/reader --for condition=Ready',
  );
  expect(run('kubectl exec reader -- ls /site/etc/nginx')).toContain('nginx.conf');
  expect(run('kubectl create configmap new -o jsonpath={.metadata.labels.team}')).toBe('shop');
});

test('kubeadm refuses to skip a minor, and a kubelet that is upgraded too early does not start', () => {
  const { run } = start({ preset: 'kubeadm', workers: 1, featureGates: { ImageVolume: true } });
  expect(
    run('ssh -n control-plane "grep -l ImageVolume /etc/kubernetes/manifests/* /var/lib/kubelet/config.yaml" | wc -l'),
  ).toBe('4');
  const plan = (minor: string): string =>
    run(`${install('control-plane', minor, 'kubeadm')}; ssh -n control-plane kubeadm upgrade plan || true`);
  expect(plan('1.36')).toContain('control plane version >= 1.35.0. Current version: v1.34.9');
  expect(plan('1.35')).toMatch(
    /apply v1\.34\.11.*latest stable version.*v1\.12\.1 +v1\.13\.1.*3\.6\.5-0 +3\.6\.6-0.*apply v1\.35\.8/s,
  );
  const why = (script: string): string => run(`${script}; sleep 15; kubelab why node/node-1 || true`);
  expect(why(`${install('node-1', '1.35', 'kubelet')}; ssh -n node-1 systemctl restart kubelet`)).toMatch(
    /unknown flag: --pod-infra-container-image.*Kubernetes 1\.35 removed this flag\. Run "kubeadm upgrade"/s,
  );
  expect(why(`${install('node-1', '1.35', 'kubeadm')}; ssh -n node-1 kubeadm upgrade node`)).toContain(
    'version skew policy forbids',
  );
  run(`ssh -n node-1 "printf 'apiVersion: kubeadm.k8s.io/v1beta3\\nkind: InitConfiguration' > old.yaml"`);
  const validate = (minor: string, flags = ''): string =>
    run(
      `${install('node-1', minor, 'kubeadm')}; ssh -n node-1 kubeadm config validate --config old.yaml ${flags} || true`,
    );
  expect(validate('1.35', '--allow-deprecated-api')).toContain('unknown flag');
  expect(validate('1.36')).toMatch(/deprecated API spec.*\nok$/);
  expect(validate('1.36', '--allow-deprecated-api')).toBe('ok');
  expect(validate('1.37')).toContain('Please use kubeadm v1.36 instead');
});

test('the add-ons wait for the last control-plane node, and a later worker has the new release', () => {
  const options = { preset: 'stacked', workers: 0, kubernetes: '1.36' };
  const shell = start(options);
  // Otherwise each manifest waits for 20 seconds.
  shell.run(`for node in control-plane{,-2,-3}; do
    ssh -n $node 'echo KUBELET_EXTRA_ARGS=--file-check-frequency=1s > /etc/default/kubelet; systemctl restart kubelet'; done`);
  const upgrade = (node: string, how: string): string =>
    shell.run(`${install(node, '1.37', 'kubeadm')}; ssh -n ${node} kubeadm upgrade ${how}`);
  expect(upgrade('control-plane', 'apply -y v1.37.3')).toContain(
    '[control-plane-2 control-plane-3] have not been upgraded',
  );
  expect(shell.run('etcdctl endpoint status --cluster | cut -d, -f3 | sort | xargs')).toBe('3.6.8 3.6.8 3.7.0');
  upgrade('control-plane-2', 'node');
  expect(presentRelease(shell.cluster.parts).minor).toBe('1.36');
  expect(upgrade('control-plane-3', 'node')).toContain('Applied essential addon: CoreDNS');
  shell.run('kubelab worker add; sleep 5');
  expect(start(options, shell).run(KUBELETS)).toBe('v1.36.3 v1.36.3 v1.36.3 v1.37.3');
});

test.each([
  'lessons/44-upgrades/lesson',
  'exam-tasks/upgrade-control-plane',
  'exam-tasks/upgrade-worker',
  'exam-tasks/install-packages',
])('%s installs the newest minor', (name) => {
  const text = readFileSync(new URL(`../../../../walkthroughs/${name}.yaml`, import.meta.url), 'utf8');
  expect(text).toContain(`kubeadm=${NEWEST_RELEASE.minor}.`);
});
