// Tests what a user sees after changing the static pods of the control plane over ssh. All tests share a cluster, and
// restore its manifests.
import { afterEach, expect, test } from 'vitest';
import { invariant } from '../../base/sim/invariant.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const PKI = '/etc/kubernetes/pki';
const ETCDCTL = `ssh control-plane etcdctl --cacert ${PKI}/etcd/ca.crt --cert ${PKI}/etcd/server.crt --key ${PKI}/etcd/server.key`;
const OPTIONS = { preset: 'kubeadm', workers: 1 };
const cluster = bootedCluster(OPTIONS);
const runner = new ScriptRunner(cluster);
const run = (script: string): string => runner.run(script).output.trim();
const onNode = (script: string): string => run(`ssh control-plane <<'END'\n${script}\nEND`);
onNode(`cp -r ${MANIFESTS} /root/installed`);

/** Starts from the installed manifest. A later flag replaces an earlier one, or adds to its list. */
function restart(program: string, flags: readonly string[], edit = ''): void {
  const lines = flags.map((flag) => `    - ${flag}\\n`).join('');
  onNode(
    `sed -e 's|^    image:|${lines}&|' -e '${edit}' /root/installed/${program}.yaml > ${MANIFESTS}/${program}.yaml; sleep 30`,
  );
}

const lastLog = (program: string): string => onNode(`crictl logs $(crictl ps -a -q --name ${program} | head -1) 2>&1`);
const problemOf = (process: string): string | undefined =>
  cluster.picture().components.find(({ name }) => name === process)?.problem;

afterEach(() => void onNode(`cp /root/installed/* ${MANIFESTS}; sleep 45`));

test('an unknown flag or command stops the API server, and the log, the picture and why name it', () => {
  restart('kube-apiserver', ['--colour=blue']);
  expect(run('kubectl get nodes')).toContain('was refused');
  expect(lastLog('kube-apiserver')).toBe('Error: unknown flag: --colour');
  expect(problemOf('kube-apiserver')).toBe('does not start: unknown flag: --colour');
  expect(run('kubelab why node/node-1')).toContain(
    'kube-apiserver on control-plane does not start: unknown flag: --colour.',
  );
  restart('kube-apiserver', [], 's/- kube-apiserver$/- kube-api/');
  expect(problemOf('kube-apiserver')).toContain('"kube-api": executable file not found');
  restart('kube-apiserver', [], 's/:v1.34.*/:v1.34.99/');
  expect(problemOf('kube-apiserver')).toBe(
    'has no container: the kubelet cannot pull its image or create its container',
  );
  restart('kube-apiserver', []);
  expect([run('kubectl get --raw /readyz'), problemOf('kube-apiserver')]).toEqual(['ok', undefined]);
});

test('the API server follows its flags for admission, node ports, audit and anonymous requests', () => {
  onNode(`mkdir -p /srv/audit; cat > /srv/audit/policy.yaml <<FILE
{ apiVersion: audit.k8s.io/v1, kind: Policy, omitStages: [RequestReceived], rules: [
  { level: Request, verbs: [create], namespaces: [blue], resources: [{ resources: [services] }] }] }
FILE`);
  const flags = [
    '--enable-admission-plugins=NamespaceAutoProvision',
    '--disable-admission-plugins=ServiceAccount',
    '--service-node-port-range=31000-31010',
  ];
  const mount =
    's|^    volumeMounts:|&\\n    - { name: a, mountPath: /a }|; s|^  volumes:|&\\n  - { name: a, hostPath: { path: /srv/audit } }|';
  restart(
    'kube-apiserver',
    [
      ...flags,
      '--audit-policy-file=/a/policy.yaml',
      '--audit-log-path=/a/log',
      '--anonymous-auth=false',
      '--event-ttl=2h',
    ],
    mount,
  );
  expect(run('kubectl -n blue create service nodeport web --tcp=80 --node-port=30080')).toContain(
    'The range of valid ports is 31000-31010',
  );
  expect(run('kubectl -n blue run bare --image=nginx --dry-run=server -o jsonpath={.spec.serviceAccountName}')).toBe(
    '',
  );
  const [event, ...others] = onNode('cat /srv/audit/log').split('\n');
  expect(JSON.parse(event ?? '')).toMatchObject({
    level: 'Request',
    stage: 'ResponseComplete',
    requestObject: { metadata: { name: 'web' } },
  });
  expect([others, event?.includes('responseObject')]).toEqual([[], false]);
  expect(run('kubectl get events -n kube-system')).toContain(
    'Startup probe failed: HTTP probe failed with statuscode: 401',
  );
  expect(lastLog('kube-apiserver')).toContain('kubelab: known but not simulated, so without effect here: --event-ttl');
  expect(run('kubelab why node/control-plane')).toContain(
    'kube-apiserver has settings that kubelab does not simulate: --event-ttl',
  );
});

test('Secrets are encrypted with the first key, also in a saved cluster, and are unreadable without theirs', () => {
  const key = (name: string): string => `{ name: ${name}, secret: ${btoa(name.repeat(32))} }`;
  const configure = (keys: readonly string[]): void => {
    const providers = `[{ aescbc: { keys: [${keys.map(key).join()}] } }, { identity: {} }]`;
    const path = `${PKI}/${keys.join('')}.yaml`;
    onNode(
      `echo '{ apiVersion: apiserver.config.k8s.io/v1, kind: EncryptionConfiguration, resources: [{ resources: [secrets], providers: ${providers} }] }' > ${path}`,
    );
    restart('kube-apiserver', [`--encryption-provider-config=${path}`]);
  };
  const stored = (name: string): string =>
    `${ETCDCTL} get /registry/secrets/default/${name} | grep -ao 'k8s:enc:aescbc:v1:.\\|quince'`;
  run('for name in one two; do kubectl create secret generic $name --from-literal=word=quince; done');
  configure(['a']);
  expect(run(stored('one'))).toBe('quince');
  expect(run('kubectl create secret generic new; kubelab flow; kubectl delete secret new')).toContain(
    'encrypted it first',
  );
  run('kubectl get secrets -o json | kubectl replace -f -');
  configure(['b', 'a']);
  run('kubectl get secret two -o json | kubectl replace -f -');
  expect([run(stored('one')), run(stored('two'))]).toEqual(['k8s:enc:aescbc:v1:a', 'k8s:enc:aescbc:v1:b']);
  configure(['b']);
  const resume = JSON.parse(JSON.stringify(cluster.save())) as ReturnType<typeof cluster.save>;
  invariant(resume !== undefined, () => 'nothing was saved');
  const again = new ScriptRunner(bootedCluster({ ...OPTIONS, resume }));
  expect(again.run('kubectl get secret two -o name; kubectl get secret one').output).toBe(
    'secret/two\nError from server (InternalError): Internal error occurred: no matching key was found for the provided AES transformer\n',
  );
});

test('the controller manager runs only the chosen controllers, and the scheduler needs the server of its kubeconfig', () => {
  restart('kube-controller-manager', ['--controllers=-job']);
  onNode('cp /etc/kubernetes/scheduler.conf /root/; sed -i s/:6443/:6444/ /root/scheduler.conf');
  restart('kube-scheduler', [], 's|^      path: /etc/kubernetes/scheduler.conf|      path: /root/scheduler.conf|');
  run('kubectl create job idle --image=busybox; kubectl create deployment web --image=nginx; sleep 5');
  expect(run("kubectl get pods -o jsonpath='{.items[*].metadata.labels.app} {.items[*].status.phase}'")).toBe(
    'web Pending',
  );
  expect(run('kubelab why deployment/web')).toContain(
    'the scheduler cannot reach the API server (dial tcp 10.0.0.10:6444: connect: connection refused)',
  );
  expect(run('kubelab why job/idle')).toContain(
    'the --controllers flag of the controller manager leaves out job-controller',
  );
  expect(run('kubectl -n kube-system exec kube-scheduler-control-plane -- kube-scheduler --version')).toBe(
    'Kubernetes v1.34.9',
  );
});

test('why names the controller that a Deployment lacks', () => {
  restart('kube-controller-manager', ['--controllers=-replicaset']);
  run('kubectl create namespace lonely; kubectl -n lonely create deployment lonely --image=nginx; sleep 20');
  expect(run('kubelab why deployment/lonely -n lonely')).toContain(
    'leaves out replicaset-controller, so nothing creates or deletes its pods',
  );
});

test('the default level of PodSecurity applies to namespaces without labels, except to exempt ones', () => {
  onNode(`cat > ${PKI}/levels.yaml <<FILE
{ apiVersion: pod-security.admission.config.k8s.io/v1, kind: PodSecurityConfiguration,
  defaults: { enforce: baseline }, exemptions: { namespaces: [kube-system] } }
FILE
echo '{ apiVersion: apiserver.config.k8s.io/v1, kind: AdmissionConfiguration, plugins: [{ name: PodSecurity, path: levels.yaml }] }' > ${PKI}/admission.yaml`);
  restart('kube-apiserver', [`--admission-control-config-file=${PKI}/admission.yaml`]);
  run(
    'kubectl create namespace open; kubectl label namespace open pod-security.kubernetes.io/enforce=privileged; sleep 1',
  );
  const create = (namespace: string): string =>
    run(`kubectl -n ${namespace} run p --image=nginx --privileged --dry-run=server -o name`);
  expect(create('default')).toContain('violates PodSecurity "baseline:latest": privileged');
  expect([create('kube-system'), create('open')]).toEqual(['pod/p', 'pod/p']);
});

test('a new API server leaves the other servers of its machine alone', () => {
  const restarts = (): string => onNode("crictl ps -a -q --name '^etcd$'");
  const version = 'curl -sk -o /dev/null -w %{http_code} https://10.0.0.10:6443/version';
  run('kubectl -n kube-system exec etcd-control-plane -- etcdctl version');
  const before = [restarts(), onNode(version)];
  restart('kube-apiserver', ['--v=1']);
  expect([restarts(), onNode(version), before[1]]).toEqual([...before, '200']);
  run(`kubectl -n kube-public run near --image=nginx --overrides='{"spec":{"nodeName":"control-plane"}}'`);
  expect(run('kubectl -n kube-public wait pod near --for=condition=Ready --timeout=90s')).toBe(
    'pod/near condition met',
  );
  expect(run('ssh control-plane curl -s $(kubectl -n kube-public get pod near -o jsonpath={.status.podIP})')).toContain(
    'Welcome to nginx',
  );
});

test('etcd that wants certificates of its clients accepts none without an authority', () => {
  restart('etcd', [], '/- --trusted-ca-file/d');
  run('sleep 30');
  expect(problemOf('kube-apiserver')).toContain('cannot reach etcd: error reading server preface: remote error: tls:');
});

test('why names the mistake in the flags of etcd, except during a drill', () => {
  restart('etcd', ['--colour=blue']);
  cluster.faults.hidesCauses = true;
  const hidden = run('kubelab why etcd');
  cluster.faults.hidesCauses = false;
  expect(hidden).toContain('A drill hides the causes');
  expect(run('kubelab why etcd')).toContain('flag provided but not defined: -colour');
});

test('certificates that expire while the programs run end their connections', () => {
  const own = bootedCluster(OPTIONS);
  own.parts.kernel.calendar.setForward(own.nowUs, 366 * 86_400);
  new ScriptRunner(own).run('sleep 30');
  const problems = own
    .picture()
    .components.flatMap(({ name, problem }) => (problem?.includes('certificate has expired') === true ? [name] : []));
  expect(problems.sort()).toEqual(['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']);
});
