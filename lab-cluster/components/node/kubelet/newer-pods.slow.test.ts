// Tests in a whole cluster of the newest release what kubelets have learnt since 1.34, and how `kubelab why` explains
// it.
import { beforeEach, expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

let runner: ScriptRunner;
let transcript = '';

beforeEach(() => {
  runner = new ScriptRunner(bootedCluster({ workers: 1, kubernetes: '1.37' }));
  transcript = '';
});

function type(...commands: readonly string[]): void {
  for (const command of commands) transcript += `$ ${command}\n${runner.run(command).output}`;
}

async function compare(name: string): Promise<void> {
  // These details change with every other pod and component of the cluster.
  const text = transcript.replaceAll(/ +$|, address [\d.]+\d| in \S+ \(\S+ including waiting\)|(?<=\breq-)\w+/gm, '');
  await expect(text).toMatchFileSnapshot(`${import.meta.dirname}/testdata/newer/${name}.txt`);
}

function sh(name: string, script: string, more: object = {}): object {
  return {
    name,
    image: 'busybox:1.37',
    command: ['sh', '-c', script],
    volumeMounts: [{ name: 'v', mountPath: '/v' }],
    ...more,
  };
}

function create(name: string, containers: readonly object[], more: object = {}): void {
  const spec = { containers, volumes: [{ name: 'v', emptyDir: {} }], ...more };
  runner.writeFile('pod.json', JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }));
  expect(runner.run('kubectl create -f pod.json').stderr).toBe('');
}

const PODS = "kubectl get pods --no-headers | awk '{print $1, $2, $3, $4}'";
const whyOf = (names: string): string => `for pod in ${names}; do kubelab why pod/$pod; done`;
const eventsOf = (name: string): string =>
  `kubectl get events --field-selector involvedObject.name=${name} -o custom-columns=:.message --no-headers`;
const rule = (action: string): object => ({
  restartPolicy: 'Never',
  restartPolicyRules: [{ action, exitCodes: { operator: 'In', values: [42] } }],
});

test('an image volume has the files of its image, or placeholders if they are unknown', async () => {
  const mount = (name: string, reference: string, script = '', subPath = ''): void =>
    create(name, [sh('c', `${script} sleep 999`, { volumeMounts: [{ name: 'v', mountPath: '/v', subPath }] })], {
      volumes: [{ name: 'v', image: { reference } }],
    });
  mount(
    'whole',
    'registry.k8s.io/e2e-test-images/kitten:1.8',
    'cat /v/data.json; head -1 /v/etc/os-release; touch /v/new;',
  );
  mount('folder', 'nginx:1.27', 'ls /v;', 'usr/share/nginx/html');
  mount('file', 'nginx:1.27', '', 'etc/passwd');
  mount('no-folder', 'nginx:1.27', '', 'site');
  mount('no-image', 'ngnix:1.27');
  mount('unknown', 'ghcr.io/acme/models:1', 'cat /v/small/model.bin && cd /v/large && /v/bin/tool --version &&');
  type(
    'sleep 45',
    'kubectl logs whole',
    'kubectl logs folder',
    'kubectl logs unknown',
    whyOf('folder file no-folder no-image unknown'),
  );
  await compare('image-volumes');
});

test('a container restarts by its rules, then by its own policy', async () => {
  const once = 'test -f /v/ran || { touch /v/ran; exit 42; }';
  const never = { restartPolicy: 'Never' };
  create('matched', [sh('c', once, rule('Restart'))], never);
  create('unmatched', [sh('c', 'exit 1', rule('Restart'))]);
  create('init-retried', [sh('c', 'true')], {
    ...never,
    initContainers: [sh('i', once, { restartPolicy: 'OnFailure' })],
  });
  create('init-once', [sh('c', 'true')], { initContainers: [sh('i', once, never)] });
  create('one-ends', [sh('a', 'true', never), sh('b', 'sleep 999')]);
  create('all', [sh('a', `sleep 5; ${once}; sleep 999`, rule('RestartAllContainers')), sh('b', 'sleep 999')], {
    ...never,
    initContainers: [sh('i', 'echo init >> /v/log')],
  });
  type('sleep 30', PODS, 'kubectl exec all -c b -- cat /v/log', eventsOf('matched'), whyOf('unmatched one-ends all'));
  await compare('restart-rules');
});

test('a container gets a variable from a file, and the host name of its pod', async () => {
  const read = (name: string, writer: object, optional = false): void => {
    const env = [{ name: 'A', valueFrom: { fileKeyRef: { volumeName: 'v', path: 'app.env', key: 'K', optional } } }];
    const spec = { initContainers: [writer], hostnameOverride: 'till.shop.example' };
    create(name, [sh('c', 'echo "[$A]" `hostname`; sleep 999', { env, volumeMounts: [] })], spec);
  };
  read('quoted', sh('i', `echo "K='blue'" > /v/app.env`));
  read('bare', sh('i', 'echo K=blue > /v/app.env'));
  read('missing', sh('i', 'touch /v/app.env'));
  read('optional', sh('i', 'touch /v/app.env'), true);
  read('assumed', sh('i', '', { image: 'ghcr.io/acme/setup:1', command: ['/setup'] }));
  type(
    'sleep 30',
    'for pod in quoted optional assumed; do kubectl logs $pod -c c; done',
    whyOf('quoted bare missing assumed'),
  );
  await compare('env-files');
});

test('a whole pod and a running init container get new limits', async () => {
  const size = (memory: string): object => ({ resources: { limits: { memory } } });
  const resize = (name: string, spec: object): string =>
    `kubectl patch pod ${name} --subresource resize -p '${JSON.stringify({ spec })}'`;
  create('pod', [sh('c', 'sleep 999')], size('100M'));
  create('init', [sh('main', 'sleep 999')], { initContainers: [sh('c', 'sleep 999', size('100M'))] });
  const limits = 'sleep 10; for pod in pod init; do kubectl exec $pod -c c -- cat /sys/fs/cgroup/memory.max; done';
  type(
    limits,
    resize('pod', size('200M')),
    resize('init', { initContainers: [{ name: 'c', ...size('300M') }] }),
    limits,
  );
  type(
    `${eventsOf('init')} | grep resize`,
    `kubectl get pod pod -o jsonpath='{.status.resources} {.status.allocatedResources}{"\\n"}'`,
  );
  type(`kubectl get node node-1 -o jsonpath='{.status.declaredFeatures}{"\\n"}'`);
  await compare('resize');
});

/** `answer POD TYPE MORE` writes the status of the pod's request, and `issue POD` signs it for a day. */
const SIGNER = `
request() { kubectl get podcertificaterequests --field-selector spec.podName=$1 -o jsonpath="{.items[0].$2}"; }
at() { date -u -d "@$((now + $1))" +%Y-%m-%dT%H:%M:%SZ; }
answer() {
  kubectl patch podcertificaterequest $(request $1 metadata.name) --subresource status --type merge \\
    -p "status: {conditions: [{type: $2, status: 'True', reason: Test, message: by hand, lastTransitionTime: '$(at 0)'}], $3}" >/dev/null
}
issue() {
  printf -- '-----BEGIN CERTIFICATE REQUEST-----\\n%s\\n-----END CERTIFICATE REQUEST-----\\n' $(request $1 spec.stubPKCS10Request) > pod.csr
  now=$(date +%s)
  chain=$(openssl x509 -req -in pod.csr -CA ca.crt -CAkey ca.key -days 1 2>/dev/null | jq -Rs .)
  answer $1 Issued "certificateChain: $chain, notBefore: '$(at 0)', beginRefreshAt: '$(at 600)', notAfter: '$(at 86400)'"
}
bundle() {
  jq -Rs '{apiVersion: "certificates.k8s.io/v1", kind: "ClusterTrustBundle", metadata: {name: "shop"}, spec: {trustBundle: .}}' ca.crt |
    kubectl create -f -
}
`;

test('a pod waits for its trust bundle and its certificate, which the kubelet renews', async () => {
  const project = (name: string, source: object): void =>
    create(name, [sh('c', 'grep -H BEGIN /v/*; sleep 9999')], {
      volumes: [{ name: 'v', projected: { sources: [source] } }],
    });
  const podCertificate = {
    signerName: 'shop.example/pods',
    keyType: 'ECDSAP256',
    credentialBundlePath: 'both',
    keyPath: 'key',
  };
  project('issued', { podCertificate });
  project('denied', { podCertificate });
  project('trusting', { clusterTrustBundle: { name: 'shop', path: 'ca' } });
  project('optional', { clusterTrustBundle: { signerName: 'shop.example/pods', optional: true, path: 'ca' } });
  runner.writeFile('signer.sh', SIGNER);
  runner.run(
    'openssl ecparam -name prime256v1 -genkey -out ca.key; openssl req -x509 -key ca.key -subj /CN=shop -out ca.crt',
  );
  type(
    'sleep 20',
    whyOf('issued trusting optional'),
    '. ./signer.sh; bundle; issue issued; answer denied Denied; sleep 60',
  );
  type('kubectl logs issued; kubectl logs trusting', whyOf('denied'));
  type(
    'sleep 400',
    'sleep 300',
    'kubectl get podcertificaterequests --no-headers -o custom-columns=:.spec.podName,:.status.conditions[0].type | sort',
  );
  await compare('certificates');
});

test('a pod stays ready while its kubelet restarts', () => {
  create('ready', [sh('c', 'sleep 999', { readinessProbe: { exec: { command: ['true'] }, successThreshold: 3 } })]);
  const readiness = (): string =>
    runner.run(`sleep 45; kubectl get pod ready -o jsonpath='{.status.conditions[?(@.type=="Ready")]}'`).stdout;
  const before = readiness();
  expect(runner.run('ssh node-1 sudo systemctl restart kubelet').exitCode).toBe(0);
  expect([before, readiness()]).toEqual([expect.stringContaining('True'), before]);
});

test('a setting of the kubelet limits the time between restarts', () => {
  const configure = (period: string): string => {
    const line = `crashLoopBackOff: {maxContainerRestartPeriod: ${period}}`;
    return runner.run(`ssh node-1 "sudo sed -i 's/^crashLoopBackOff.*/${line}/' /var/lib/kubelet/config.yaml
      sudo systemctl restart kubelet; sleep 5; sudo journalctl -u kubelet -n 9"`).output;
  };
  expect(configure('6m')).toContain('(got: 360 seconds) must be set between 1s and 300s');
  configure('2s');
  create('crash', [sh('c', 'exit 1')]);
  const restarts = runner.run(
    `sleep 90; kubectl get pod crash -o jsonpath='{.status.containerStatuses[0].restartCount}'`,
  ).stdout;
  expect(Number(restarts)).toBeGreaterThan(8);
});
