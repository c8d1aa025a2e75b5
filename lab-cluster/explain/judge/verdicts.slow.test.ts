// Tests the verdicts of common mistakes in one whole cluster, without a failed request. Each case has a namespace.
import { beforeAll, expect, test } from 'vitest';
import { STAND_IN } from '../../api/shared/object/stand-in.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Cluster, Why } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const deployment = (spec: string): string =>
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {${spec}}}}}`;
const web = (container: string, spec = ''): string => deployment(`containers: [{name: web, ${container}}], ${spec}`);
const object = (kind: string, name: string, fields: string, apiVersion = 'v1'): string =>
  `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${fields}}`;
const service = (port: number): string =>
  object('Service', 'web', `spec: {selector: {app: web}, ports: [{port: 80, targetPort: ${port}}]}`);
const standIn = (kind: string, name: string): string =>
  `{apiVersion: v1, kind: ${kind}, metadata: {name: ${name}, annotations: {${STAND_IN}: a stand-in}}}`;
const mounted = (path: string): string => `volumeMounts: [{name: files, mountPath: ${path}}]`;
const policy = (from: string): string =>
  object(
    'NetworkPolicy',
    'web',
    `spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{namespaceSelector: {matchLabels: {name: ${from}}}}]}]}`,
    'networking.k8s.io/v1',
  );
const FILES = 'volumes: [{name: files, configMap: {name: files}}]';
const POSTGRES = 'image: "postgres:16", env: [{name: POSTGRES_PASSWORD, value: demo}]';
const RBAC = 'rbac.authorization.k8s.io/v1';
const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

/** Sends requests to the API server with the pod's account. */
function caller(namespace: string, userAgent: string, requests: readonly string[], spec = ''): string {
  const curl = `curl -sk -o /dev/null -A ${userAgent} -H "Authorization: Bearer $(cat ${ACCOUNT}/token)"`;
  const lines = requests.map(
    (request) => `${curl} https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/${namespace}/${request}`,
  );
  return web(`image: curlimages/curl, command: [sh, -c, '${lines.join('; ')}; sleep 1d']`, spec);
}

const manifests: Readonly<Record<string, readonly string[]>> = {
  sound: [web('image: nginx'), service(80)],
  root: [web('image: nginx', 'securityContext: {runAsNonRoot: true}')],
  hook: [web('image: nginx, lifecycle: {postStart: {exec: {command: [sleep, infinity]}}}')],
  late: [
    object(
      'Job',
      'task',
      'spec: {activeDeadlineSeconds: 10, template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [sleep, "20"]}]}}}',
      'batch/v1',
    ),
  ],
  scheduler: [
    web('image: nginx', 'schedulerName: picky'),
    object('Pod', 'picky', 'spec: {containers: [{name: s, image: "registry.k8s.io/kube-scheduler:v1.34.1"}]}'),
  ],
  supplied: [
    standIn('Namespace', 'supplied'),
    standIn('ServiceAccount', 'robot'),
    web('image: nginx', 'serviceAccountName: robot'),
  ],
  invented: [standIn('ConfigMap', 'files'), web(`image: nginx, ${mounted('/files')}`, FILES)],
  unknown: [web('image: ghcr.io/acme/shop, ports: [{containerPort: 8080}]'), service(8080)],
  placeholder: [web('image: eclipse-temurin, command: [java, -jar, /app.jar]')],
  loopback: [web('image: python, command: [python3, -m, http.server, "5000", --bind, 127.0.0.1]'), service(5000)],
  port: [
    web('image: nginx'),
    service(8111),
    object(
      'Pod',
      'client',
      'spec: {containers: [{name: c, image: busybox, args: [sh, -c, "wget -q web 2>/dev/null; sleep 1d"]}]}',
    ),
  ],
  closed: [web('image: python, command: [sh, -c, "P=5001; python3 -m http.server $P"]'), service(5000)],
  upstream: [
    object(
      'ConfigMap',
      'files',
      'data: {default.conf: "server { listen 80; location / { proxy_pass http://backend; } }"}',
    ),
    web(`image: nginx, ${mounted('/etc/nginx/conf.d')}`, FILES),
  ],
  probe: [
    web(`image: "postgres:16", readinessProbe: {exec: {command: [pg_isready, --host, $(POD_IP)]}},
    env: [{name: POSTGRES_PASSWORD, value: demo}]`),
  ],
  disk: [
    object(
      'PersistentVolumeClaim',
      'data',
      'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
    ),
    web(`image: nginx, ${mounted('/data')}`, 'volumes: [{name: files, persistentVolumeClaim: {claimName: data}}]'),
  ],
  script: [
    object('ConfigMap', 'files', 'data: {run.sh: "#!/bin/bash\\necho prepared\\n"}'),
    object(
      'Job',
      'task',
      `spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, ${FILES},
      containers: [{name: task, image: debian, command: [/task/run.sh], ${mounted('/task')}}]}}}`,
      'batch/v1',
    ),
  ],
  role: [
    object('Role', 'reader', 'rules: [{apiGroups: [""], resources: [deployments], verbs: [get]}]', RBAC),
    object(
      'RoleBinding',
      'reader',
      'roleRef: {kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: default}]',
      RBAC,
    ),
    web(`image: curlimages/curl, command: [sh, -c, 'curl -sS --fail-with-body -k -H "Authorization: Bearer $(cat ${ACCOUNT}/token)"
    https://$KUBERNETES_SERVICE_HOST/apis/apps/v1/namespaces/role/deployments/web']`),
  ],
  unnamed: [
    web('image: ghcr.io/acme/shop, livenessProbe: {httpGet: {port: http}}, readinessProbe: {httpGet: {port: http}}'),
  ],
  tiny: [web('image: ghcr.io/acme/shop, resources: {limits: {memory: 512m}}')],
  user: [web('image: nginx', 'securityContext: {runAsUser: 1000}')],
  labelled: [
    web('image: longhornio/longhorn-manager'),
    object('Service', 'hook', 'spec: {selector: {longhorn.io/admission-webhook: hook}, ports: [{port: 80}]}'),
  ],
  written: [
    deployment(`volumes: [{name: files, emptyDir: {}}], containers: [{name: writer, image: ghcr.io/acme/writer, ${mounted('/out')}},
    {name: web, image: nginx, ${mounted('/usr/share/nginx/html')}, readinessProbe: {httpGet: {port: 80, path: /quote}}}]`),
    service(80),
  ],
  ash: [web(`image: ghcr.io/acme/tools, command: [sh, -c, '[ a == a ] && sleep 1d']`)],
  dash: [web(`image: debian, command: [sh, -c, '[ a == a ] && sleep 1d']`)],
  events: [caller('events', 'shop/1', ['events -d {}'])],
  operator: [
    object('Role', 'reader', 'rules: [{apiGroups: [""], resources: [services], verbs: [get]}]', RBAC),
    object(
      'RoleBinding',
      'reader',
      'roleRef: {kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: default}]',
      RBAC,
    ),
    caller('operator', 'shop/simulated', ['events -d {}', 'services', 'services/web']),
  ],
  sibling: [
    object('ServiceAccount', 'shop-reader', ''),
    object('ServiceAccount', 'shop-leader', ''),
    object(
      'RoleBinding',
      'view',
      'roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: shop-reader}]',
      RBAC,
    ),
    caller('sibling', 'shop/simulated', ['services'], 'serviceAccountName: shop-leader'),
  ],
  probed: [
    web(
      'image: ghcr.io/acme/shop, command: [gunicorn, --bind, "127.0.0.1:5000", app], readinessProbe: {httpGet: {port: 5000}}',
    ),
  ],
  sidecar: [
    object(
      'Job',
      'task',
      `spec: {template: {spec: {restartPolicy: Never, containers: [{name: task, image: busybox, command: ["true"]},
      {name: proxy, image: "gcr.io/cloud-sql-connectors/cloud-sql-proxy:2.14.1"}]}}}`,
      'batch/v1',
    ),
  ],
  quiet: [web('image: nginx'), service(80), policy('port')],
  guarded: [
    web('image: nginx'),
    service(80),
    policy('guarded'),
    object(
      'Pod',
      'client',
      'spec: {containers: [{name: c, image: busybox, args: [sh, -c, "sleep 180; wget -qT 2 web; sleep 1d"]}]}',
    ),
  ],
  omitted: [
    web('image: nginx'),
    service(80),
    object(
      'NetworkPolicy',
      'web',
      'spec: {podSelector: {matchLabels: {app: web}}, ingress: [{ports: [{port: 8090}]}]}',
      'networking.k8s.io/v1',
    ),
    object(
      'Pod',
      'client',
      'spec: {containers: [{name: c, image: busybox, args: [sh, -c, "sleep 180; wget -qT 2 web; sleep 1d"]}]}',
    ),
  ],
  scratch: [
    web(`${POSTGRES}, ${mounted('/var/lib/postgresql/data')}`, 'volumes: [{name: files, emptyDir: {}}]'),
    object('Pod', 'second, labels: {app: web}', `spec: {containers: [{name: c, ${POSTGRES}}]}`),
    service(5432),
  ],
  unanswered: [
    object('Service', 'store', 'spec: {ports: [{port: 80}]}'),
    object('Endpoints', 'store', 'subsets: [{addresses: [{ip: 10.244.1.250}], ports: [{port: 80}]}]'),
    web('image: busybox, command: [sh, -c, "nc -zvw 2 store 80 && sleep 1d"]'),
    object(
      'Pod',
      'client',
      'spec: {containers: [{name: c, image: busybox, args: [sh, -c, "while sleep 9; do nc -zvw 2 store 80; done"]}]}',
    ),
  ],
  undeclared: [web('image: ghcr.io/acme/shop, ports: [{containerPort: 8080}]'), service(9090)],
  unbound: [
    object('ServiceAccount', 'watcher', ''),
    object(
      'RoleBinding',
      'view',
      'roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: watcher, namespace: bots}]',
      RBAC,
    ),
    web('image: ghcr.io/acme/bot', 'serviceAccountName: watcher'),
  ],
  stale: [
    object('ConfigMap', 'files', 'data: {LEVEL: info}'),
    web('image: nginx, envFrom: [{configMapRef: {name: files}}]'),
  ],
};

let cluster: Cluster;

function why(path: string): Why {
  const found = cluster.why(path);
  if (found === undefined) throw new Error(`there is no ${path}`);
  return found;
}

beforeAll(() => {
  cluster = bootedCluster({ addons: true });
  const files = Object.fromEntries(
    Object.entries(manifests).map(([name, texts]) => [name, `---\n${texts.join('\n---\n')}`]),
  );
  const { stderr } = new ScriptRunner(cluster, { files }).run(`
    for name in *; do kubectl create namespace $name; kubectl apply -n $name -f $name 2>&1 | grep -i error >&2; done
    sleep 40
    kubectl delete pod -n port client --now; kubectl apply -n port -f port
    kubectl patch configmap -n stale files -p '{"data":{"LEVEL":"debug"}}'
    sleep 10
    kubectl cordon $(kubectl get pod -n disk -o jsonpath='{.items[0].spec.nodeName}')
    kubectl set env -n disk deploy/web RELEASE=two
    sleep 150`);
  if (stderr !== '') throw new Error(stderr);
});

test.each([
  ['deployments/sound/web', 'works', /^Deployment web has (\d) of \1 pods? ready\.$/, /^$/],
  ['services/sound/web', 'works', /^Service web selects \d ready pods?\.$/, /^$/],
  ['deployments/kube-system/coredns', 'works', /has 2 of 2 pods ready/, /^$/],
  ['services/kube-system/kube-dns', 'works', /selects 2 ready pods/, /^$/],
  [
    'deployments/unknown/web',
    'assumed',
    /does not know the image ghcr\.io\/acme\/shop.*listens on port 8080/,
    /--images DIR/,
  ],
  ['services/unknown/web', 'assumed', /does not know the image ghcr\.io\/acme\/shop/, /--images DIR/],
  ['deployments/placeholder/web', 'assumed', /and assumes that it/, /--images DIR/],
  ['services/labelled/hook', 'assumed', /does not run the operator that may set it/, /^$/],
  [
    'deployments/written/web',
    'assumed',
    /ghcr\.io\/acme\/writer, and assumes that it writes this file to volume files/,
    /--images DIR/,
  ],
  ['services/written/web', 'assumed', /ghcr\.io\/acme\/writer/, /--images DIR/],
  ['deployments/ash/web', 'assumed', /only assumed to work/, /--images DIR/],
  ['deployments/dash/web', 'broken', /unexpected operator/, /./],
  ['serviceaccounts/events/default', 'broken', /may not create events/, /rolebinding/],
  ['serviceaccounts/operator/default', 'works', /is used by Deployment web/, /^$/],
  ['serviceaccounts/sibling/shop-leader', 'broken', /may not list services in the namespace sibling\.$/, /rolebinding/],
  ['deployments/scheduler/web', 'assumed', /does not simulate the scheduler picky/, /^$/],
  ['deployments/supplied/web', 'works', /has 1 of 1 pod ready/, /^$/],
  ['deployments/invented/web', 'assumed', /a stand-in/, /^$/],
  ['services/loopback/web', 'broken', /127\.0\.0\.1/, /0\.0\.0\.0/],
  ['services/port/web', 'broken', /(?=.*8111).*\b80\b/, /targetPort to 80/],
  ['deployments/upstream/web', 'broken', /host not found in upstream.*That happens because .*Service/, /Service/],
  ['deployments/probe/web', 'broken', /That happens because .*\$\(POD_IP\)/, /sh\b/],
  ['deployments/disk/web', 'broken', /holds the disk/, /Recreate/],
  ['jobs/script/task', 'broken', /exec: "\/task\/run\.sh": permission denied/, /defaultMode/],
  ['deployments/role/web', 'broken', /may not get deployments\.apps.*Role reader has apiGroups \[""\]/, /"apps"/],
  ['deployments/unnamed/web', 'broken', /That happens because .*has no port named http/, /port/],
  ['deployments/tiny/web', 'broken', /OOM-killed.*That happens because m means thousandths/, /512Mi/],
  ['deployments/user/web', 'broken', /\/var\/cache\/nginx.*user 1000/, /emptyDir|unprivileged/],
  [
    'deployments/probed/web',
    'broken',
    /connection refused. That happens because the program listens on 127\.0\.0\.1:5000/,
    /0\.0\.0\.0/,
  ],
  ['jobs/sidecar/task', 'broken', /has not finished: container proxy .* keeps running/, /initContainers/],
  [
    'services/quiet/web',
    'assumed',
    /may fail: in NetworkPolicy web, namespace port has no label name/,
    /metadata\.name: port/,
  ],
  [
    'services/guarded/web',
    'broken',
    /dropped the connection: it admits name=guarded, but the namespace guarded has no label name/,
    /metadata\.name: guarded/,
  ],
  [
    'services/omitted/web',
    'broken',
    /dropped .* admits port TCP 8090, but the connection uses TCP 80/,
    /an ingress rule for TCP port 80/,
  ],
  [
    'deployments/unanswered/web',
    'broken',
    /keeps restarting: .*That happens because no pod on \S+ has 10\.244\.1\.250/,
    /./,
  ],
  ['services/unanswered/store', 'waiting', /did not answer the last request/, /./],
  ['pods/unanswered/client', 'waiting', /request/, /./],
  [
    'deployments/scratch/web',
    'works',
    /loses its data with its pod: .* volume files, an emptyDir/,
    /PersistentVolumeClaim/,
  ],
  ['services/scratch/web', 'works', /separate databases: it selects 2 pods of postgres/, /one pod/],
  [
    'deployments/unbound/web',
    'assumed',
    /may fail: in RoleBinding view, the namespace bots has no ServiceAccount/,
    /subject to unbound/,
  ],
  ['deployments/stale/web', 'works', /runs with old values: LEVEL changed in ConfigMap files/, /rollout restart/],
])('%s has the verdict %s, with its cause and repair', (path, verdict, text, next) => {
  expect(why(path)).toMatchObject({
    verdict,
    isProblem: verdict === 'broken',
    text: expect.stringMatching(text),
    next: expect.stringMatching(next),
  });
});

test('a Service that reaches no server is not said to work', () => {
  const { verdict, text, assumed } = why('services/undeclared/web');
  expect([verdict, text]).toEqual(['assumed', expect.stringContaining('reaches no server')]);
  expect(assumed.join()).not.toContain('assumes that it works');
});

test('the model has the Services that pods were seen to call', () => {
  const calls = cluster.parts.application.at().around.calls.filter(({ from }) => from.namespace === 'port');
  expect(calls).toEqual([
    {
      from: { kind: 'Pod', namespace: 'port', name: 'client' },
      to: { kind: 'Service', namespace: 'port', name: 'web' },
      hasFailed: true,
    },
  ]);
});

test('the model stays the same value until something changes, and asking leaves the history as it is', () => {
  const [model, hash] = [cluster.parts.application.at(), cluster.traceHash];
  why('deployments/role/web');
  expect([cluster.parts.application.at() === model, cluster.traceHash]).toEqual([true, hash]);
});

test('the command quotes a rejected write until a later one succeeds', () => {
  const run = (script: string): string => {
    const { stdout, stderr } = new ScriptRunner(cluster, { files: {} }).run(script);
    return stdout + stderr;
  };
  run('kubectl create namespace rejected; kubectl create deployment -n rejected web --image nginx --replicas 0');
  run(`kubectl patch deployment -n rejected web -p '{"spec":{"selector":{"matchLabels":{"a":"b"}}}}'`);
  expect(run('kubelab why deploy/rejected/web')).toMatch(
    /rejected the last request to change it: .*field is immutable.*\n {2}→ Keep the old value.* causes downtime/,
  );
  run('kubectl label deployment -n rejected web a=b');
  expect(run('kubelab why deploy/rejected/web')).not.toContain('rejected');
  run('kubectl create job -n rejected once --image busybox; kubectl set image -n rejected job/once once=alpine');
  expect(run('kubelab why job/rejected/once')).toContain('spec.template: Invalid value: {…}: field is immutable');
  run('kubectl create cronjob -n rejected sync --image busybox --schedule never');
  expect(run('kubelab why cronjob/rejected/sync')).toMatch(
    /does not exist\. The API server rejected the last request to create it: .*spec\.schedule/,
  );
});

test('a CronJob has not failed while the pod of its newest Job starts', () => {
  const { stdout } = new ScriptRunner(cluster, { files: {} }).run(`
    kubectl create cronjob -n sound tick --image busybox --schedule '* * * * *' -- true >/dev/null
    until kubectl get pods -n sound | grep -q 'tick.*ContainerCreating'; do sleep 0.2; done
    kubelab why cronjob/sound/tick`);
  expect(stdout).toMatch(/^CronJob tick is only assumed to work: no run of it has finished yet/);
});

test('the screens mark a Service whose port only the sockets of its ready pod show to be closed', () => {
  expect(cluster.verdicts().problems.filter(({ object: key }) => key.includes('/closed/'))).toMatchObject([
    {
      object: 'services/closed/web',
      mistake: 'observed',
      state: 'reaches no server',
      repair: 'Set targetPort to 5001.',
      isNew: false,
    },
  ]);
});

test('a container that ends on a gap of the simulation is not blamed on a ConfigMap that was deleted afterwards', () => {
  const container = `{name: c, image: node, command: [node, -e, 'require("tls")'], envFrom: [{configMapRef: {name: hook}}]}`;
  new ScriptRunner(cluster, {
    files: { 'hook.yaml': object('Pod', 'hook', `spec: {containers: [${container}]}`) },
  }).run(`
    kubectl create configmap -n sound hook; kubectl apply -n sound -f hook.yaml
    until kubectl get pod -n sound hook | grep -q CrashLoop; do sleep 1; done; kubectl delete configmap -n sound hook`);
  expect(why('pods/sound/hook')).toMatchObject({ verdict: 'assumed', cause: { origin: 'gap', mistake: undefined } });
});

test('an answer has its place and a sentence without the pod, and no edits, which could hold a secret', () => {
  const { place, short, repair } = why('deployments/tiny/web');
  expect([place?.object.kind, place?.path.slice(-2)]).toEqual(['Deployment', ['limits', 'memory']]);
  expect(short?.text).toMatch(/^Deployment web does not start: /);
  expect(repair).toEqual({ harm: 'none', text: 'Write 512Mi' });
});

test.each([
  ['deployments/root/web', 'root-with-run-as-non-root'],
  ['deployments/hook/web', 'container-never-ends'],
  ['jobs/late/task', 'deadline-too-short'],
])('%s has the mistake %s as its cause, and no remark repeats it', (path, name) => {
  const { cause, standing, remarked } = why(path);
  expect([cause?.mistake?.name, standing, remarked]).toEqual([name, 'lasting', undefined]);
});

test('a first restart looks like a crash loop only in a young container, and until it has run longer than before', () => {
  const verdictAfter = (script: string): string => {
    new ScriptRunner(cluster, { files: {} }).run(script);
    return why('deployments/sound/once').verdict;
  };
  const kill = 'kubectl exec -n sound deploy/once -- sh -c "kill 1"; sleep 5';
  expect(verdictAfter(`kubectl create deployment -n sound once --image nginx; sleep 10; ${kill}`)).toBe('broken');
  expect(verdictAfter('sleep 20')).toBe('works');
  expect(verdictAfter(`kubectl rollout restart -n sound deploy/once; sleep 70; ${kill}`)).toBe('assumed');
  expect(verdictAfter('sleep 90')).toBe('works');
});

test('a sidecar that keeps ending is a problem between its ends too', () => {
  const sidecar = '{name: side, image: busybox, restartPolicy: Always, command: [sleep, "20"]}';
  const pod = `{apiVersion: v1, kind: Pod, metadata: {name: sided}, spec: {initContainers: [${sidecar}], containers: [{name: web, image: nginx}]}}`;
  new ScriptRunner(cluster, { files: {} }).run(`printf '%s\\n' --- '${pod}' | kubectl apply -n sound -f -; sleep 32`);
  expect(why('pods/sound/sided')).toMatchObject({ verdict: 'broken', cause: { container: 'side' } });
});

test('a workload only waits once its missing ConfigMap or key is there', () => {
  const verdictAfter = (script: string): string => {
    new ScriptRunner(cluster, { files: {} }).run(script);
    return why('deployments/supplied/web').verdict;
  };
  const apply = (text: string): string => `printf '%s\\n' --- '${text}' | kubectl apply -n supplied -f -`;
  const user = web('image: nginx, env: [{name: A, valueFrom: {configMapKeyRef: {name: paint, key: a}}}]');
  expect(verdictAfter(`kubectl create ns supplied; ${apply(user)}; sleep 20`)).toBe('broken');
  expect(verdictAfter(`${apply(object('ConfigMap', 'paint', 'data: {b: x}'))}; sleep 20`)).toBe('broken');
  expect(verdictAfter(apply(object('ConfigMap', 'paint', 'data: {a: x}')))).toBe('waiting');
  expect(verdictAfter('sleep 20')).toBe('works');
});

test('a pod whose disk is attached to another node is broken also without an event', () => {
  const claim = object(
    'PersistentVolumeClaim',
    'data',
    'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}',
  );
  const spec = `containers: [{name: c, image: nginx, ${mounted('/data')}}], volumes: [{name: files, persistentVolumeClaim: {claimName: data}}]`;
  const pods = ['node-1', 'node-2'].map((node) =>
    object('Pod', node, `spec: {nodeSelector: {kubernetes.io/hostname: ${node}}, ${spec}}`),
  );
  const applies = [claim, ...pods].map((text) => `printf '%s\\n' --- '${text}' | kubectl apply -n held -f -; sleep 20`);
  new ScriptRunner(cluster, { files: {} }).run(
    `kubectl create ns held; ${applies.join('; ')}; kubectl delete events -n held --all`,
  );
  expect(why('pods/held/node-2')).toMatchObject({ verdict: 'broken', cause: { name: 'volume-not-mounted' } });
});
