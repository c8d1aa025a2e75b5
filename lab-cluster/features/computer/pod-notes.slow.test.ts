// Tests what pods do at the gaps of the simulation, and that the terminal says so once.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { yamlOf } from '../../testing/fixtures/rule-pairs.ts';
import { triedFiles } from '../try/testing.ts';
import { ScriptRunner } from './script-runner.ts';

const cluster = bootedCluster({ preset: 'kubeadm', workers: 1, addons: true });
const own = new ScriptRunner(cluster, { clusterOptions: {} });
const NON_ROOT = 'securityContext: {runAsNonRoot: true}';
const notes = (): string => own.run('kubectl get pods').stderr;

function start(runner: ScriptRunner, ...manifests: readonly string[]): void {
  runner.writeFile('app.yaml', yamlOf(manifests));
  expect(runner.run('kubectl apply -f app.yaml; sleep 30').stderr).toBe('');
}

test.each([
  [`user image: acme/a:1, ${NON_ROOT}`, 'runAsNonRoot is only assumed to pass for acme/a:1'],
  ['root image: acme/b:1, securityContext: {readOnlyRootFilesystem: true}', 'only assumed to work for acme/b:1'],
  [
    'picky image: registry.k8s.io/kube-scheduler:v1.34.1, command: [kube-scheduler]',
    'further kube-scheduler is not simulated',
  ],
  ['built image: acme/c:1, command: [/usr/local/bin/kube-scheduler]', 'second scheduler is not simulated'],
  [`hook image: node:22, command: [node, -e, "require('https').request('https://db')"]`, 'https'],
])('gives one note for the Deployment %s', (manifest, text) => {
  start(own, `Deployment ${manifest}, replicas: 2`);
  const lines = notes().split('\n');
  expect(lines.filter((line) => !line.includes('a placeholder runs for'))).toEqual([expect.stringContaining(text), '']);
  own.run('sleep 30');
  expect(notes()).toBe('');
});

test('says that the configuration of an image without a simulated server has no effect', () => {
  start(
    own,
    'ConfigMap balancer data: {haproxy.cfg: "listen web"}',
    'Pod balancer image: haproxy:1, mount: /usr/local/etc/haproxy, volume: {configMap: {name: balancer}}',
  );
  expect(notes()).toMatch(/^kubelab: the configuration in \/usr\/local\/etc\/haproxy has no effect.* haproxy:1\.\n$/);
});

test('names a placeholder whose pod is deleted by the same command', () => {
  const { stderr } = own.run('timeout 60 kubectl run once --rm -i --restart=Never --image=acme/once:1 -- --version');
  expect(stderr).toContain('a placeholder runs for acme/once:1');
});

test('says that nginx has no cache if its configuration asks for one', () => {
  start(
    own,
    "ConfigMap cache data: {default.conf: 'proxy_cache_path /tmp/cache keys_zone=pages:10m; server { listen 80; }'}",
    'Pod cache mount: /etc/nginx/conf.d, volume: {configMap: {name: cache}}',
  );
  expect(notes()).toContain('nginx has no cache here');
});

test('gives no note for ordinary pods', () => {
  start(
    own,
    'Pod web',
    'Pod hello image: kiamol/ch02-hello-kiamol',
    'Pod versioned image: kiamol/ch09-vweb:v1',
    'Pod script image: acme/d:1, sh: sleep 900',
    'Pod sure image: acme/d:1, sh: sleep 900, securityContext: {runAsNonRoot: true, runAsUser: 7}',
  );
  expect(notes()).toBe('');
});

test('says once for each image that a placeholder runs, and how to describe the image', () => {
  const { stdout, stderr } = own.run(
    'kubectl create deployment demo --image=teacher/demo:v3; kubectl rollout status deployment demo; kubectl get pods',
  );
  expect(stdout).not.toContain('placeholder');
  expect(stderr).toMatch(/^kubelab: a placeholder runs for teacher\/demo:v3\..*\.kubelab\/images\/.*\n$/);
  start(own, 'Pod again image: teacher/demo:v3', 'Pod newer image: teacher/demo:v4');
  expect(notes()).toContain('a placeholder runs for teacher/demo:v4.');
});

test.each(['managed', 'kubeadm', 'cka'])('the pods of the preset %s cause no note', (preset) => {
  const runner = new ScriptRunner(bootedCluster({ preset, workers: 1, addons: true }), { clusterOptions: {} });
  expect(runner.run('sleep 30; kubectl get pods -A').stderr).toBe('');
});

test('keeps a note out of pipes, files and lessons, and sends no request for it', () => {
  start(own, `Pod piped image: acme/e:1, ${NON_ROOT}`);
  expect(own.run('kubectl get pods 2>&1 | cat; kubectl get pods 2>/dev/null').output).not.toContain('kubelab');
  expect(new ScriptRunner(cluster).run('kubectl get pods').stderr).toBe('');
  const before = cluster.inputs.length;
  expect(notes()).toContain('acme/e:1');
  expect(cluster.inputs.slice(before)).toHaveLength(1);
});

test('gives the note when helm has waited for a hook in vain', () => {
  const hook = `Job token annotations: {helm.sh/hook: pre-install}, image: acme/kibana:8, command: [node, /s/a.js], mount: /s, volume: {configMap: {name: s}}`;
  start(own, `ConfigMap s data: {a.js: "require('https').request('https://db')"}`);
  own.writeFile('c/Chart.yaml', '{apiVersion: v2, name: c, version: 1.0.0}');
  own.writeFile('c/templates/hook.yaml', yamlOf([hook]));
  expect(own.run('helm install c ./c --timeout 40s').stderr).toMatch(
    /\nkubelab: pod token-.* limit of the simulation.*https/,
  );
});

test.each([
  {
    title: 'an unknown image with runAsNonRoot does not run as root',
    manifests: [`Pod shop image: acme/shop:1, ${NON_ROOT}`],
    script: 'kubectl exec shop -- id',
    shown: 'uid=65532',
  },
  {
    title: 'a placeholder reports a refused port only if it has no unknown sibling',
    manifests: [
      'Pod pair image: acme/app:1, ports: [{containerPort: 80}], env: {URL: "http://localhost:7311"}, second: {image: acme/audit:1}',
      'Pod lone image: acme/app:1, ports: [{containerPort: 80}], env: {URL: "http://localhost:7311"}, second: {image: redis}',
    ],
    script: 'for pod in lone pair; do kubectl exec $pod -c main -- wget -qO- localhost | grep 7311; done',
    shown: 'refused\nlocalhost:7311 not known',
  },
  {
    title: 'the image zookeeper has java',
    manifests: [
      'Pod keeper image: zookeeper:3.9, sh: exec java org.apache.zookeeper.server.ZooKeeperServerMain 2181 /data',
    ],
    script: 'kubectl get pod keeper; kubectl logs keeper',
    shown: '1/1',
  },
  {
    title: 'a template of nginx gets the local resolvers',
    manifests: [
      `ConfigMap t data: {default.conf.template: 'server { listen 80; set $a "\${NGINX_LOCAL_RESOLVERS}"; return 200 "at $a"; }'}`,
      'Pod proxy env: {NGINX_ENTRYPOINT_LOCAL_RESOLVERS: 1}, mount: /etc/nginx/templates, volume: {configMap: {name: t}}',
    ],
    script: 'kubectl exec proxy -- curl -s localhost || kubectl logs proxy',
    shown: 'at 10.96.0.10',
  },
])('$title', ({ manifests, script, shown }) => {
  start(own, ...manifests);
  expect(own.run(script).stdout).toContain(shown);
});

test('a try does not blame a workload for what only the assumed user may not write', async () => {
  const { workloads } = await triedFiles({
    'app.yaml': [yamlOf([`Deployment shop image: acme/shop:1, ${NON_ROOT}, sh: mkdir -p /app/cache && sleep 900`])],
  });
  expect(workloads).toMatchObject([{ result: expect.stringMatching(/assumed|not-judged/) }]);
});
