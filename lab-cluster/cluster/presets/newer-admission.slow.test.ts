// Tests from the terminal what the API server and its controllers gain in later releases.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { minimalObject } from '../../testing/fixtures/minimal-objects.ts';

const MANIFEST = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const cluster = bootedCluster({ preset: 'kubeadm', workers: 1, kubernetes: '1.37' });
const runner = new ScriptRunner(cluster);
const run = (script: string): string => runner.run(script).output.trim();
const onNode = (script: string): string => run(`ssh control-plane <<'END'\n${script}\nEND`);
const apply = (text: string): string => run(`kubectl apply -f - <<'END'\n${text}\nEND`);
const teamOfNewMap = (): string =>
  run('kubectl create configmap a --dry-run=server -o jsonpath={.metadata.labels.team}');

const policy = (name: string, team: string): string => `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: { name: ${name} }
spec:
  reinvocationPolicy: Never
  matchConstraints: { resourceRules: [{ apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [configmaps] }] }
  mutations:
    - patchType: ApplyConfiguration
      applyConfiguration: { expression: 'Object{metadata: Object.metadata{labels: {"team": "${team}"}}}' }
---
{ apiVersion: admissionregistration.k8s.io/v1, kind: MutatingAdmissionPolicyBinding, metadata: { name: ${name} }, spec: { policyName: ${name} } }`;

test('a mutating policy labels new ConfigMaps while it has a binding', () => {
  apply(policy('add-team', 'shop'));
  expect(teamOfNewMap()).toBe('shop');
  run('kubectl delete mutatingadmissionpolicybinding add-team');
  expect(teamOfNewMap()).toBe('');
});

test('the trust bundle of the API server comes back, and service accounts can read it', () => {
  run('kubectl delete clustertrustbundles --all --wait=false; sleep 2');
  expect(run('kubectl get clustertrustbundles --no-headers --as system:serviceaccount:default:default')).toMatch(
    /^kubernetes.io:kube-apiserver-serving:[0-9a-f]{24} +kubernetes.io\/kube-apiserver-serving$/,
  );
});

test('a migration stores custom objects in the new version, and fails for an unknown resource', () => {
  const define = (stored: string): string => {
    const versions = ['v1', 'v2'].map(
      (name) =>
        `{ name: ${name}, served: true, storage: ${name === stored}, schema: { openAPIV3Schema: { type: object } } }`,
    );
    return apply(`--- \n{ apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: { name: boats.example.com },
      spec: { group: example.com, scope: Cluster, names: { kind: Boat, plural: boats }, versions: [${versions.join()}] } }`);
  };
  const migrate = (resource: string): string =>
    apply(
      `apiVersion: storagemigration.k8s.io/v1\nkind: StorageVersionMigration\nmetadata: { name: ${resource} }\nspec: { resource: { group: example.com, resource: ${resource} } }`,
    );
  const version = (): number => Number(run('kubectl get boat a -o jsonpath={.metadata.resourceVersion}'));
  define('v1');
  run('sleep 6');
  apply('apiVersion: example.com/v1\nkind: Boat\nmetadata: { name: a }');
  define('v2');
  const before = version();
  migrate('boats');
  migrate('ships');
  expect(run('sleep 70; kubectl get storageversionmigrations --no-headers')).toBe(
    'boats   boats.example.com   Succeeded\nships   ships.example.com   Failed',
  );
  expect(version()).toBeGreaterThan(before);
  expect(run('kubectl get crd boats.example.com -o jsonpath={.status.storedVersions}')).toBe('["v2"]');
});

test('a request for a pod certificate is deleted after 15 minutes, and the cluster is idle meanwhile', () => {
  apply(JSON.stringify(minimalObject('certificates.k8s.io', 'v1', 'PodCertificateRequest')));
  expect(run('sleep 880; kubectl get podcertificaterequests')).toContain('Pending');
  expect(cluster.parts.kernel.idle).toBe(true);
  expect(run('sleep 30; kubectl get podcertificaterequests')).toBe('No resources found in default namespace.');
});

test('the status pages show the version and the flags', () => {
  expect(run('kubectl get --raw /statusz')).toContain('\nEmulation version: 1.37\n');
  expect(run('kubectl get --raw /flagz')).toContain('\nenable-admission-plugins=NodeRestriction\n');
});

test('the API server follows the policies in a folder, and does not start with an invalid one', () => {
  const write = (name: string, team: string): string =>
    onNode(`mkdir -p /srv/a/rules; cat > /srv/a/rules/team.yaml <<'FILE'${policy(name, team)}\nFILE`);
  write('team', 'one');
  onNode(`cat > /srv/a/config.yaml <<FILE
{ apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{ name: MutatingAdmissionPolicy, configuration:
  { apiVersion: apiserver.config.k8s.io/v1, kind: MutatingAdmissionPolicyConfiguration, staticManifestsDir: /a/rules } }] }
FILE
sed -i -e 's|^    image:|    - --admission-control-config-file=/a/config.yaml\\n&|; s|^    volumeMounts:|&\\n    - { name: a, mountPath: /a }|' \\
  -e 's|^  volumes:|&\\n  - { name: a, hostPath: { path: /srv/a } }|' ${MANIFEST}; sleep 30`);
  expect(onNode('crictl logs $(crictl ps -a -q --name kube-apiserver | head -1) 2>&1')).toContain(
    'must have a name ending with',
  );
  write('team.static.k8s.io', 'one');
  run('sleep 90');
  expect(teamOfNewMap()).toBe('one');
  write('team.static.k8s.io', 'two');
  expect(teamOfNewMap()).toBe('two');
  write('team.static.k8s.io', '"');
  expect(teamOfNewMap()).toBe('two');
});

test('a newer API server adds its rules to the default roles', () => {
  const old = new ScriptRunner(bootedCluster({ preset: 'kubeadm', workers: 0 }));
  old.run('kubectl create rolebinding ann --clusterrole view --user ann; sleep 5');
  const ask = (): string => old.run('kubectl auth can-i list events.events.k8s.io --as ann').output.trim();
  expect(ask()).toBe('no');
  old.run(`ssh control-plane "sed -i 's/:v1.34.*/:v1.35.6/' ${MANIFEST}"; sleep 120`);
  expect(ask()).toBe('yes');
});

test('1.37 serves the metrics in both versions, also after a user adds an APIService for v1', () => {
  const managed = new ScriptRunner(bootedCluster({ kubernetes: '1.37', workers: 1, addons: true }));
  const versions = managed.run(
    'sleep 90; kubectl get nodes.v1.metrics.k8s.io,nodes.v1beta1.metrics.k8s.io node-1 -o jsonpath={..apiVersion}',
  );
  expect(versions.output).toBe('v1 metrics.k8s.io/v1 metrics.k8s.io/v1beta1');
  managed.run(
    'kubectl get apiservice v1beta1.metrics.k8s.io -o yaml | sed s/v1beta1/v1/ | kubectl create -f -; sleep 10',
  );
  expect(managed.run('kubectl get apiservice v1.metrics.k8s.io').output).toContain('True');
  expect(managed.run('kubectl get --raw /apis/metrics.k8s.io/v1/nodes/node-1').output).toContain(
    '"kind":"NodeMetrics"',
  );
});
