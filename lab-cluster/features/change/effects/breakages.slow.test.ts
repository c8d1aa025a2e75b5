// Tests the common ways in which a change breaks an application whose images are unknown, and similar changes that do
// no harm.
import { expect, test } from 'vitest';
import { argo, CHART, claim, type Files, flux, jobSpec, manifest, sidesOf, triedChange } from '../testing.ts';

function app({
  name = 'api',
  kind = 'Deployment',
  image = 'ghcr.io/shop/api:1',
  spec = '',
  pod = '',
  main = '',
  labels = '',
} = {}): string {
  const template = `{metadata: {labels: {app: ${name}, ${labels}}}, spec: {containers: [{name: main, image: "${image}", ${main}}], ${pod}}}`;
  return manifest(
    `apps/v1 ${kind}`,
    name,
    `spec: {selector: {matchLabels: {app: ${name}}}, template: ${template}, ${spec}}`,
  );
}
const NEWER = 'ghcr.io/shop/api:«1|2»';
const RECREATE = 'strategy: {type: Recreate}';
const port = (number: string, more = ''): string => `ports: [{name: http, containerPort: ${number}, ${more}}]`;
const service = (ports = '{port: 80}', name = 'api', more = ''): string =>
  manifest('v1 Service', name, `spec: {selector: {app: api}, ports: [${ports}], ${more}}`);
const settings = (data: string, name = 'settings'): string => manifest('v1 ConfigMap', name, `data: {${data}}`);
const reading = (mount = ''): string =>
  app({
    main: `volumeMounts: [{name: a, mountPath: /etc/app, ${mount}}]`,
    pod: 'volumes: [{name: a, configMap: {name: settings}}]',
  });
const CLAIM = 'persistentVolumeClaim: {claimName: data}';
const storing = ({
  mount = 'mountPath: /data',
  source = CLAIM,
  image = 'ghcr.io/shop/api:1',
  main = '',
  pod = '',
  spec = RECREATE,
}): string =>
  claim('data') +
  app({
    image,
    spec,
    main: `volumeMounts: [{name: a, ${mount}}], ${main}`,
    pod: `volumes: [{name: a, ${source}}], ${pod}`,
  });
const secured = (context: string): string => app({ main: `securityContext: {${context}}` });
const memory = (limit: string, more = ''): string => app({ main: `resources: {limits: {memory: ${limit}}}, ${more}` });
const caller = (url: string): string =>
  app({ name: 'shop', image: 'ghcr.io/shop/front:1', main: `env: [{name: API_URL, value: "${url}"}]` });
const ingress = (name = 'api'): string =>
  manifest(
    'networking.k8s.io/v1 Ingress',
    name,
    `spec: {ingressClassName: nginx, rules: [{host: a.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 80}}}}]}}]}`,
  );
const policy = (spec: string): string =>
  manifest('networking.k8s.io/v1 NetworkPolicy', 'rules', `spec: {podSelector: {}, ${spec}}`);
const scaler = manifest(
  'autoscaling/v2 HorizontalPodAutoscaler',
  'api',
  'spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: api}, minReplicas: 2, maxReplicas: 4}',
);
const WEBHOOK = manifest(
  'admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration',
  'guard',
  'webhooks: [{name: a.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: api, namespace: default, port: 80}}, rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]',
);
const agent = (name: string, number = '9100', more = {}): string =>
  app({ name, kind: 'DaemonSet', main: port(number, `hostPort: ${number}`), ...more });
const APART =
  'affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: api}}}]}}';
const KEY = 'env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: a}}}]';
const VOLUME = manifest(
  'v1 PersistentVolume',
  'share',
  'spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], nfs: {server: nas, path: /a}}',
);
const GONE = 'bitnami/redis:7.0.5';

const PASSWORD = app({ main: 'env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: a}}}]' });
const external = (key: string, target = 'login', remote = 'a'): string =>
  manifest(
    'external-secrets.io/v1 ExternalSecret',
    'login',
    `spec: {secretStoreRef: {kind: ClusterSecretStore, name: vault}, target: {name: ${target}}, data: [{secretKey: ${key}, remoteRef: {key: ${remote}}}]}`,
  );
const sealed = (data: string): string =>
  manifest('bitnami.com/v1alpha1 SealedSecret', 'login', `spec: {encryptedData: {${data}}}`);
const annotated = (text: string, annotation: string): string =>
  text.replace(/metadata: \{name: \w+, /, `$&annotations: {${annotation}}`);
const migration = (main: string, annotation: string): string =>
  annotated(manifest('batch/v1 Job', 'migrate', jobSpec(`command: [echo], ${main}`)), annotation);
const viewer = (account: string): string =>
  manifest(
    'rbac.authorization.k8s.io/v1 RoleBinding',
    'a',
    `roleRef: {kind: ClusterRole, name: view}\nsubjects: [{kind: ServiceAccount, name: ${account}}]`,
  );
const TOOLS: Readonly<Record<string, readonly [Files, string]>> = {
  kubectl: [{}, ''],
  Flux: [flux(), 'app/'],
  Argo: [argo(), 'app/'],
};

/** Helm applies them, unless the name begins with another tool. */
const CASES: readonly (readonly [string, string, ...string[]])[] = [
  [
    'a port moves without its probe',
    app({ main: `${port('«80|81»')}, readinessProbe: {httpGet: {port: 80}}` }),
    'may-fail probe-misses-container api',
  ],
  ['a port moves with its probe', app({ main: `${port('«80|81»')}, readinessProbe: {httpGet: {port: http}}` })],
  [
    'Flux gets another encrypted value',
    PASSWORD +
      manifest('v1 Secret', 'login', 'stringData: {a: "ENC[AES256_GCM,data:«a|b»,type:str]"}\nsops: {version: 3.9.0}'),
    'old-configuration read-at-start login',
  ],
  [
    'a probe names no port',
    app({ main: `${port('80')}, readinessProbe: {httpGet: {port: «http|web»}}` }),
    '!fails-now probe-misses-container api',
  ],
  ['a port moves without its Service', app({ main: port('«80|81»') }) + service(), 'may-fail port-not-declared api'],
  [
    'one of two ports moves without its Service',
    app({ main: 'ports: [{containerPort: «80|81»}, {containerPort: 90}]' }) +
      service('{name: a, port: 80}, {name: b, port: 90}'),
    'may-fail worse-answer api',
  ],
  [
    'a port loses its name',
    app({ main: port('80').replace('http', '«http|web»') }) + service('{port: 80, targetPort: http}'),
    '!fails-now missing-port-name api',
  ],
  [
    'a Service moves a port that a client names',
    app() + service('{port: «80|81», targetPort: 80}') + caller('http://api:80'),
    '!fails-now missing-service-port shop',
  ],
  [
    'a Service moves the port of an Ingress',
    app() + service('{port: «80|81», targetPort: 8080}') + ingress(),
    '!fails-now missing-service-port api',
  ],
  [
    'a Service of an Ingress is renamed',
    app() + service(undefined, '«api|backend»') + ingress(),
    '!fails-now missing-service api',
  ],
  [
    'a Service in a variable is renamed',
    app() + service(undefined, '«api|backend»') + caller('http://api'),
    '!fails-now missing-service shop',
  ],
  [
    'a Service in a file is renamed',
    reading() + service(undefined, '«store|backend»') + settings('a.yaml: "peers: [store.default.svc]"'),
    'may-fail reference-lost api',
  ],
  [
    'a Service that a file names with its namespace and port is deleted',
    `${reading()}${settings('a.conf: "upstream x { server store.default:80; }"')}«${service(undefined, 'store')}|»`,
    'may-fail reference-lost api',
  ],
  [
    'a Service that a variable only mentions is deleted',
    `${app({ main: 'env: [{name: UPSTREAM, value: store}]' })}«${service(undefined, 'store')}|»`,
    'may-fail reference-lost api',
  ],
  [
    'a Service of a webhook is renamed',
    app() + service(undefined, '«api|backend»') + WEBHOOK,
    '!fails-now missing-service guard',
  ],
  [
    'a load balancer is renamed',
    app() + service(undefined, '«api|backend»', 'type: LoadBalancer'),
    '!fails-now route-removed api',
  ],
  [
    'a Service with a node port is renamed',
    app() + service('{port: 80, nodePort: 30080}', '«api|backend»', 'type: NodePort'),
    '!rejected invalid backend',
  ],
  [
    'a key is renamed',
    app({ main: KEY }) + settings('«a|b»: c'),
    '!fails-at-restart missing-key api',
    'old-configuration read-at-start settings',
  ],
  [
    'a key of a withdrawn image is renamed',
    app({ main: KEY, image: GONE }) + settings('«a|b»: c'),
    '!fails-at-restart missing-key api',
  ],
  [
    'a withdrawn image loses its Service',
    app({ image: GONE }) + service().replace('app: api', 'app: «api|shop»'),
    '!fails-now selector-matches-nothing api',
  ],
  [
    'the key of a subPath is renamed',
    reading('subPath: a') + settings('«a|b»: c'),
    '!fails-at-restart sub-path-not-a-key api',
    'old-configuration read-at-start settings',
  ],
  [
    'a ConfigMap becomes a hook',
    reading() + manifest('v1 ConfigMap', 'settings', '', '«|annotations: {helm.sh/hook: pre-upgrade}»'),
    '!fails-at-restart missing-config-map api',
  ],
  [
    'a file is no longer JSON',
    reading() + settings(`a.json: '{"a": 1«}|»'`),
    'old-configuration files-updated settings',
    'may-fail file-malformed settings',
  ],
  [
    'a file is no longer YAML',
    reading() + settings(`a.yaml: 'a: [1«]|»'`),
    'old-configuration files-updated settings',
    'may-fail file-malformed settings',
  ],
  ['a YAML file becomes a list', settings(`a.yaml: '«a: 1|[a]»'`)],
  ['a YAML file gets a tag of its program', settings(`a.yaml: 'a: «1|!secret b»'`)],
  ['a YAML list breaks', settings(`a.yaml: '[a«]|»'`), 'may-fail file-malformed settings'],
  [
    'a Service turns to the pods of an operator',
    app() +
      service().replace('app: api', '«app: api|cnpg.io/cluster: db»') +
      manifest('postgresql.cnpg.io/v1 Cluster', 'db', 'spec: {instances: 1}'),
    'may-fail worse-answer api',
  ],
  ['a mount gets a subPath', storing({ mount: 'mountPath: /data, «|subPath: a»' }), 'may-fail starts-empty data'],
  ['a mount moves', storing({ mount: 'mountPath: /«data|srv»' }), 'may-fail starts-empty api'],
  [
    'a shared disk is rejected, and repairs nothing',
    storing({ spec: '' }).replace('Once', '«Once|Many»'),
    '!rejected immutable-field data',
  ],
  [
    'an account with a similar name goes, which repairs nothing',
    `${viewer('vault')}«${manifest('v1 ServiceAccount', 'vault-config')}|»`,
  ],
  ['a mount moves with its setting', storing({ mount: 'mountPath: /«data|srv»', main: 'args: [--dir=/«data|srv»]' })],
  ['a claim becomes an emptyDir', storing({ source: `«${CLAIM}|emptyDir: {}»` }), '!data-deleted starts-empty data'],
  ['an emptyDir becomes a claim', storing({ source: `«emptyDir: {}|${CLAIM}»` })],
  [
    'a host path becomes a claim',
    storing({ source: `«hostPath: {path: /mnt/a}|${CLAIM}»` }).replace(claim('data'), '«|$&»'),
    'may-fail starts-empty api',
    'new-need outside-object',
  ],
  [
    'a claim spells out its class',
    claim('a', '«|storageClassName: longhorn»'),
    'may-fail immutable-field a',
    'new-need outside-object longhorn',
  ],
  [
    'a withdrawn image needs its disk twice',
    storing({ spec: '', image: GONE, main: '«|args: [a]»' }),
    'may-fail disk-blocks-update api',
  ],
  ['an NFS path moves', storing({ source: 'nfs: {server: nas, path: /«a|b»}' }), 'new-need outside-object nas:/b'],
  [
    'a claim of a retained volume is renamed',
    VOLUME + claim('«a|b»', 'volumeName: share, storageClassName: ""'),
    'may-fail missing-volume b',
  ],
  ['a program without a volume is replaced', app({ image: NEWER })],
  [
    'MongoDB skips a major version',
    storing({ image: 'percona/percona-server-mongodb:«5.0|7.0»' }),
    'may-fail data-version api',
  ],
  ['a second replica needs the disk', storing({ spec: `${RECREATE}, replicas: «1|2»` }), '!fails-now broken api'],
  [
    'a second database needs the disk and its data folder',
    storing({ image: 'neo4j:5', spec: `${RECREATE}, replicas: «1|2»` }),
    '!fails-now broken api',
    '!fails-now data-folder-shared api',
  ],
  [
    'a rolling update gets another disk',
    claim('b') + storing({ spec: '', source: CLAIM.replace('data', '«data|b»') }),
    'may-fail starts-empty data',
  ],
  ['runAsNonRoot comes without a user', secured('«|runAsNonRoot: true»'), 'may-fail privilege-lost api'],
  ['runAsNonRoot comes with a user', secured('runAsUser: 1000, «|runAsNonRoot: true»')],
  ['the root becomes read-only', secured('«|readOnlyRootFilesystem: true»'), 'may-fail privilege-lost api'],
  ['all capabilities are dropped', secured('«|capabilities: {drop: [ALL]}»'), 'may-fail privilege-lost api'],
  ['a user without capabilities drops them', secured('runAsUser: 1000, «|capabilities: {drop: [ALL]}»')],
  ['an added capability is removed', secured('«capabilities: {add: [NET_ADMIN]}|»'), 'may-fail privilege-lost api'],
  [
    'kubectl enforces Pod Security',
    app() + manifest('v1 Namespace', 'default', '', '«|labels: {pod-security.kubernetes.io/enforce: restricted}»'),
    '!fails-at-restart pod-security-violated api',
  ],
  [
    'kubectl forbids a host path',
    storing({ source: 'hostPath: {path: /mnt/a}' }) +
      manifest('v1 Namespace', 'default', '', '«|labels: {pod-security.kubernetes.io/enforce: baseline}»'),
    'may-fail pod-security-violated api',
  ],
  [
    'a quota needs limits',
    `${app()}«|${manifest('v1 ResourceQuota', 'a', 'spec: {hard: {limits.cpu: "1"}}')}»`,
    '!fails-at-restart quota-needs-resources api',
  ],
  [
    'a quota blocks the surge',
    app({ image: NEWER }) + manifest('v1 ResourceQuota', 'a', 'spec: {hard: {pods: "1"}}'),
    'may-fail broken api',
  ],
  [
    'a LimitRange is too low',
    `${memory('1Gi')}«|${manifest('v1 LimitRange', 'a', 'spec: {limits: [{type: Container, max: {memory: 512Mi}}]}')}»`,
    '!fails-at-restart limit-range-violated api',
  ],
  ['the memory limit of an unknown program falls', memory('«1Gi|256Mi»'), 'may-fail memory-limit-too-small api'],
  [
    'the heap outgrows the limit',
    memory('1Gi', 'env: [{name: JAVA_OPTS, value: -Xmx«512m|2g»}]'),
    'may-fail memory-limit-too-small api',
  ],
  [
    'an anti-affinity blocks the surge',
    app({ spec: 'replicas: 3', pod: `«|${APART}»` }),
    'may-fail no-room-for-update api',
  ],
  ['a second DaemonSet takes another host port', `${agent('api')}«|${agent('other', '9200')}»`],
  [
    'a pod with a disk moves to another node',
    storing({ pod: 'nodeSelector: {kubernetes.io/hostname: «a|b»}' }),
    'new-need outside-object kubernetes.io/hostname=b',
  ],
  ['a pod needs a second node label', app({ pod: 'nodeSelector: {a: b, «|c: d»}' }), 'new-need outside-object c=d'],
  [
    'a budget allows no eviction',
    `${app()}«|${manifest('policy/v1 PodDisruptionBudget', 'a', 'spec: {minAvailable: 1, selector: {matchLabels: {app: api}}}')}»`,
    'may-fail budget-allows-no-eviction a',
  ],
  [
    'an account is renamed',
    app({ pod: 'serviceAccountName: a' }) + manifest('v1 ServiceAccount', '«a|b»'),
    '!fails-at-restart missing-service-account api',
  ],
  [
    'an account with a role loses its token',
    app({ pod: '«|automountServiceAccountToken: false»' }) + viewer('default'),
    'may-fail permission-lost api',
  ],
  ['an account without a role loses its token', app({ pod: '«|automountServiceAccountToken: false»' })],
  [
    'a policy forgets DNS',
    `${app()}«|${policy('policyTypes: [Egress], egress: [{ports: [{port: 443}]}]')}»`,
    'may-fail egress-blocks-dns rules',
  ],
  [
    'a port moves without its policy',
    app({ main: port('«80|81»') }) +
      service('{port: 80, targetPort: http}') +
      policy('ingress: [{ports: [{port: 80}]}]'),
    '!fails-now policy-has-service-port rules',
  ],
  [
    'the host network has no cluster DNS',
    app({ spec: RECREATE, pod: '«|hostNetwork: true»', main: 'env: [{name: URL, value: "grpc://api.default.svc"}]' }) +
      service(),
    '!fails-now node-resolver api',
  ],
  [
    'an autoscaler loses the request',
    app({ main: '«resources: {requests: {cpu: 100m}}|»' }) + scaler,
    '!fails-now autoscaler-needs-request api',
  ],
  [
    'a Service sets a variable of the program',
    `${app({ image: 'ghcr.io/paperless-ngx/paperless-ngx:2' })}«|${service(undefined, 'paperless')}»`,
    'may-fail service-variable-clash api',
  ],
  ['a DaemonSet is renamed', app({ name: '«api|agent»', kind: 'DaemonSet' })],
  [
    'an invalid Secret gets another type',
    manifest('v1 Secret', 'a', 'type: «kubernetes.io/basic-auth|Opaque»'),
    'may-fail immutable-field a',
  ],
  ['kubectl gets an object that stays invalid', app().replace('containers', '«pods|container»')],
  [
    'an ExternalSecret renames a key',
    PASSWORD + external('«a|b»'),
    'old-configuration read-at-start login',
    'may-fail missing-key api',
  ],
  ['an ExternalSecret renames its Secret', PASSWORD + external('a', '«login|other»'), 'new-need outside-object login'],
  [
    'an ExternalSecret reads another value',
    PASSWORD + external('a', 'login', '«a|b»'),
    'old-configuration read-at-start login',
  ],
  ['a SealedSecret renames a key', PASSWORD + sealed('«a|b»: AgAA'), 'may-fail missing-key api'],
  ['a SealedSecret gets another value', PASSWORD + sealed('a: «AgAA|AgBB»'), 'old-configuration read-at-start login'],
  [
    'a pod needs a key that its ExternalSecret lacks',
    PASSWORD.replace('key: a', 'key: «a|b»') + external('a'),
    '!fails-now missing-key api',
  ],
  [
    'a hook needs a new ConfigMap',
    migration(`«|${KEY}»`, 'helm.sh/hook: pre-upgrade') + `«|${settings('a: b')}»`,
    '!fails-now missing-config-map migrate',
  ],
  [
    'a hook becomes an ordinary object',
    annotated(settings(''), '«helm.sh/hook: pre-install|»'),
    '!rejected other-owner settings',
  ],
  [
    'an account is a hook',
    app({ pod: 'serviceAccountName: a', spec: 'replicas: «1|2»' }) +
      viewer('a') +
      annotated(manifest('v1 ServiceAccount', 'a'), 'helm.sh/hook: "pre-install,pre-upgrade"'),
    'may-fail permission-lost a',
  ],
  [
    'a running Job changes before its TTL',
    manifest('batch/v1 Job', 'a', jobSpec('command: [echo, «a|b»]').replace('{', '{ttlSecondsAfterFinished: 300, ')),
    'may-fail immutable-field a',
  ],
  [
    'Reloader starts a rollout with a disk',
    annotated(
      app({ main: `${KEY}, volumeMounts: [{name: a, mountPath: /a}]`, pod: `volumes: [{name: a, ${CLAIM}}]` }),
      'reloader.stakater.com/auto: "true"',
    ) +
      claim('data') +
      settings('a: «b|c»'),
    'may-fail disk-blocks-update api',
  ],
  [
    'a Deployment with an autoscaler is renamed',
    app({ name: '«api|shop»', main: 'resources: {requests: {cpu: 10m}}' }) + scaler,
    'may-fail missing-scale-target api',
  ],
  [
    'a mount is removed',
    claim('data') +
      app({
        spec: RECREATE,
        main: '«volumeMounts: [{name: a, mountPath: /data}]|»',
        pod: `volumes: [{name: a, ${CLAIM}}]`,
      }),
    'may-fail starts-empty api',
  ],
  [
    'a bound volume is renamed',
    VOLUME.replace('share', '«share|files»') + storing({}).replace('1Gi}},', '$& storageClassName: ""'),
    'may-fail reference-lost share',
  ],
  [
    'kubectl adds UDP on the same port',
    app() + service('{name: a, port: 53}, «|{name: b, port: 53, protocol: UDP}»'),
    'may-fail lost-in-merge api',
    'may-fail worse-answer api',
  ],
  [
    'kubectl removes a repeated variable',
    app({ main: 'env: [{name: A, value: a}, «{name: A, value: a}, |»{name: B, value: b}]' }),
    'may-fail lost-in-merge api',
  ],
  [
    'kubectl changes a hook of Argo CD',
    migration('args: [«a|b»]', 'argocd.argoproj.io/hook: PostSync'),
    'may-fail immutable-field migrate',
  ],
  [
    'Argo CD gets a ConfigMap in a later wave',
    `${app({ main: `«|${KEY}»` })}«|${annotated(settings('a: b'), 'argocd.argoproj.io/sync-wave: "1"')}»`,
    '!fails-now missing-config-map api',
  ],
  [
    'Argo CD replaces a claim',
    annotated(storing({}), '«|argocd.argoproj.io/sync-options: Replace=true»'),
    '!rejected immutable-field data',
  ],
  [
    'Flux gets a repeated variable',
    app({ main: 'env: [{name: A, value: a}, «|{name: A, value: b}»]' }),
    '!rejected invalid api',
    'may-fail doubtful',
  ],
  [
    'Flux forces another volume',
    annotated(VOLUME.replace('nas', '«nas|filer»'), 'kustomize.toolkit.fluxcd.io/force: enabled') +
      claim('a', 'volumeName: share, storageClassName: ""'),
    '!rejected refused-by-tool share',
    '!fails-now still-in-files share',
  ],
];

test.each(CASES.map(([name, text, ...harms]) => ({ name, text, harms })))('$name', async ({ name, text, harms }) => {
  const [files, folder] = TOOLS[name.replace(/ .*/, '')] ?? [CHART, 'templates/'];
  const [file, [old, next]] = [`${folder}all.yaml`, sidesOf(text)];
  const { lines } = await triedChange({ ...files, [file]: old }, { [file]: next });
  expect(lines.filter((line) => /^(?:!|may-fail|old-configuration|new-need|repaired)/.test(line))).toEqual(harms);
});

test.each([
  {
    name: 'says that a renamed DaemonSet runs twice',
    text: app({ name: '«api|agent»', kind: 'DaemonSet' }),
    words: 'gets two pods',
  },
  {
    name: 'does not take a word in a variable for a Service',
    text: `${app({ main: 'env: [{name: HTTP_SERVER, value: gunicorn}]' })}«|${policy('egress: [{ports: [{port: 53, protocol: UDP}]}]')}»`,
    words: 'If that is a Service',
  },
])('$name', async ({ text, words }) => {
  const [old, next] = sidesOf(text);
  expect((await triedChange({ 'all.yaml': old }, { 'all.yaml': next })).effects[0]?.text).toContain(words);
});

test('passes a rejection that depends on the cluster only once the user accepts it', async () => {
  const job = manifest(
    'batch/v1 Job',
    'b',
    jobSpec('command: [echo, «a|b»]').replace('{', '{ttlSecondsAfterFinished: 86400, '),
  );
  const claims = ['a', 'known'].map((name) => claim(name, '«|storageClassName: longhorn»')).join('');
  const [old, next] = sidesOf(
    claims +
      job +
      manifest('v1 Secret', 'c', 'type: «kubernetes.io/basic-auth|Opaque»') +
      app().replace('containers', '«pods|container»'),
  );
  const { outcome, effects } = await triedChange(
    { 'all.yaml': old },
    { 'all.yaml': next },
    { accepted: ['may-fail:known'] },
  );
  expect(outcome).toBe('not-judged');
  const questions = effects.filter(({ isQuestion }) => isQuestion);
  expect(new Set(questions.map(({ object }) => object?.name))).toEqual(new Set(['a', 'b', 'c', 'api']));
});

test('does not pass a DaemonSet whose host port is taken', async () => {
  const { outcome } = await triedChange({ 'a.yaml': agent('api') }, { 'b.yaml': agent('other') });
  expect(outcome).not.toBe('passed');
});
