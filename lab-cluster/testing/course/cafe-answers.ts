// Right and wrong solutions of the café's milestones, each as a small difference from the reference files.
// The answers are model-labelled: no real cluster has confirmed which of them are right.

/** Replaces a text in a file. With an empty text, it appends. */
export type Edit = readonly [path: string, from: string | RegExp, to: string];

export interface CafeAnswer {
  readonly milestone: number;
  readonly name: string;
  readonly edits: readonly Edit[];
  /** A part of a failure's text. Undefined for a right answer. */
  readonly says?: string;
}

const [WEB, API, STORE, SETTINGS] = ['k8s/web.yaml', 'k8s/api.yaml', 'k8s/store.yaml', 'k8s/settings.yaml'] as const;
const [ROUTE, POLICY, BUDGETS] = ['k8s/route.yaml', 'k8s/policy.yaml', 'k8s/budgets.yaml'] as const;
const [STAGING, PRODUCTION] = [
  'overlays/staging/kustomization.yaml',
  'overlays/production/kustomization.yaml',
] as const;
const ALL = /^.*$/s;
const PAGE = '{ containers: [{ name: page, image: "registry.lab.example/public/cafe-web:1" }] }';
const CLAIM = /persistentVolumeClaim:\s+claimName: orders/;
const CLAIM_OBJECT = /---\napiVersion: v1\nkind: PersistentVolumeClaim.*/s;
const PASSWORD = /valueFrom:.*key: password/s;
const HOOK = /sleep:\s+seconds: 5/;
const NO_HOOK = / +lifecycle:.*seconds: 5\n/s;
const HTTP_PROBE = /httpGet:\s+path: \/healthz/;
const NO_READINESS = /readinessProbe:.*(?=livenessProbe)/s;
const LIVENESS = /livenessProbe:.*initialDelaySeconds: 10/s;
const CLIENT = '        - podSelector:';
const AS_STATEFUL_SET: readonly Edit[] = [
  [STORE, 'Deployment', 'StatefulSet'],
  [STORE, /strategy:\s+type: Recreate/, 'serviceName: store'],
  [STORE, CLAIM_OBJECT, ''],
  [
    STORE,
    / {4}volumes:.*claimName: orders/s,
    'volumeClaimTemplates: [{ metadata: { name: orders }, spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } } }]',
  ],
];

const object = (apiVersion: string, kind: string, name: string, spec: string): string =>
  `---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: ${name} }\nspec: ${spec}\n`;
const pages = (kind: string): string =>
  object(
    'apps/v1',
    kind,
    'front',
    `{ selector: { matchLabels: { a: b } }, template: { metadata: { labels: { a: b } }, spec: ${PAGE} } }`,
  );
const liveness = (action: string, delaySeconds = 10): string =>
  `livenessProbe: { ${action}, initialDelaySeconds: ${delaySeconds} }`;
const right = (milestone: number, name: string, ...edits: readonly Edit[]): CafeAnswer => ({ milestone, name, edits });
const wrong = (milestone: number, name: string, says: string, ...edits: readonly Edit[]): CafeAnswer => ({
  milestone,
  name,
  says,
  edits,
});
const policy = (name: string, spec: string): Edit => [
  POLICY,
  '',
  object('networking.k8s.io/v1', 'NetworkPolicy', name, spec),
];

/** The reference files are one more right answer of each milestone. */
export const cafeAnswers: readonly CafeAnswer[] = [
  right(1, 'another file and name', [WEB, ALL, ''], ['k8s/front/page.yml', '', object('v1', 'Pod', 'front', PAGE)]),
  right(1, 'a Deployment', [WEB, ALL, pages('Deployment')]),
  wrong(1, 'an empty file', 'The manifests are still empty', [WEB, ALL, '']),
  wrong(
    1,
    'an image without its registry',
    'has no registry in its name, so the node looks for it on Docker Hub. Use the full name, registry.lab.example/public/cafe-web:1',
    [WEB, 'registry.lab.example/public/', ''],
  ),
  wrong(1, 'an image without its project', 'Use the full name, registry.lab.example/public/cafe-web:1', [
    WEB,
    'public/',
    '',
  ]),
  wrong(1, 'an image without its tag', 'cafe-web:latest: not found', [WEB, 'web:1', 'web']),
  wrong(1, 'another version', 'needs version 1', [WEB, 'web:1', 'web:2']),
  wrong(1, 'a misspelt field', 'unknown field', [WEB, 'ports:', 'port:']),
  wrong(1, 'another web server', 'keeps the image', [WEB, /registry.*/, 'nginx']),
  wrong(1, 'a command that only sleeps', 'listens on no port', [WEB, '', '      command: [sleep, "9999"]\n']),

  right(2, 'a ReplicaSet with other labels', [WEB, 'Deployment', 'ReplicaSet'], [WEB, /app: web/g, 'tier: front']),
  right(2, 'a DaemonSet', [WEB, ALL, pages('DaemonSet')]),
  wrong(2, 'one replica', 'needs at least 2', [WEB, 'replicas: 2', 'replicas: 1']),
  wrong(2, 'two bare pods', 'Use a Deployment', [
    WEB,
    ALL,
    object('v1', 'Pod', 'a', PAGE) + object('v1', 'Pod', 'b', PAGE),
  ]),
  wrong(2, 'the old pod beside the Deployment', 'Pod old', [WEB, '', object('v1', 'Pod', 'old', PAGE)]),
  wrong(2, 'a selector that misses the template', 'does not match template', [WEB, 'app: web', 'app: page']),
  wrong(2, 'the API version of a Pod', 'Write `apps/v1`', [WEB, 'apps/v1', 'v1']),

  right(
    3,
    'other names and ports',
    [API, /: api/g, ': kitchen'],
    [API, 'port: 8000', 'port: 80'],
    [WEB, 'api:8000', 'kitchen.default.svc'],
  ),
  right(
    3,
    'a headless StatefulSet and a node port',
    [STORE, 'Deployment', 'StatefulSet'],
    [STORE, '', '  clusterIP: None\n'],
    [WEB, 'LoadBalancer', 'NodePort'],
  ),
  wrong(3, 'a wrong targetPort', 'Set targetPort to 8080', [WEB, 'targetPort: 8080', 'targetPort: 80']),
  wrong(3, 'a misspelt host', 'No Service has the name redis', [API, 'store:6379', 'redis:6379']),
  wrong(3, 'no API_URL', 'API_URL must be set', [WEB, 'API_URL', 'API']),
  wrong(3, 'a URL for the store', 'STORE_ADDRESS must be', [API, 'store:6379', 'redis://store:6379']),
  wrong(3, 'an internal entrance', 'works only inside the cluster', [WEB, 'LoadBalancer', 'ClusterIP']),
  wrong(3, 'another name for the entrance', 'There is no Service default/cafe', [WEB, 'name: cafe', 'name: web']),
  wrong(3, 'one label for two tiers', 'a label of its own', [API, /app: api/g, 'app: web']),
  wrong(3, 'an open store', 'has the type NodePort', [STORE, '', '  type: NodePort\n']),

  right(
    4,
    'envFrom with a prefix',
    [SETTINGS, 'password:', 'PASSWORD:'],
    [STORE, 'key: password', 'key: PASSWORD'],
    [API, / {2}- name: STORE_PASSWORD.*key: password/s, 'envFrom: [{ prefix: STORE_, secretRef: { name: store } }]'],
  ),
  right(4, 'a shell that passes the password', [
    STORE,
    /args: .*/,
    `command: [sh, -c, 'exec redis-server --requirepass "$STORE_PASSWORD"']`,
  ]),
  right(
    4,
    'a configuration file in the Secret',
    [SETTINGS, '', '  redis.conf: requirepass only-for-practice\n'],
    [
      STORE,
      /args: .*key: password/s,
      'args: [/etc/redis/redis.conf]\n          volumeMounts: [{ name: conf, mountPath: /etc/redis }]\n      volumes: [{ name: conf, secret: { secretName: store } }]',
    ],
  ),
  wrong(4, 'only a variable for Redis', 'needs the argument --requirepass', [STORE, /args: .*/, '']),
  wrong(4, "a shell's variable in args", '$(NAME) in place of', [STORE, '$(STORE_PASSWORD)', '$STORE_PASSWORD']),
  wrong(4, 'the password in args', 'in plain text', [STORE, '$(STORE_PASSWORD)', 'only-for-practice']),
  wrong(4, 'the password in a variable', 'and not from a Secret', [API, PASSWORD, 'value: only-for-practice']),
  wrong(4, 'a wrong key', 'needs the key pass', [API, 'key: password', 'key: pass']),

  right(5, 'a StatefulSet', ...AS_STATEFUL_SET),
  right(5, 'a shell with exec', [
    STORE,
    /args: .*/,
    `command: [sh, -c, 'exec redis-server --requirepass "$STORE_PASSWORD"']`,
  ]),
  right(5, 'another data folder', [STORE, '/data', '/orders'], [STORE, 'args: [', 'args: [--dir, /orders, ']),
  wrong(5, 'an emptyDir', 'is deleted with the pod', [STORE, CLAIM, 'emptyDir: {}'], [STORE, CLAIM_OBJECT, '']),
  wrong(5, 'a shell without exec', 'needs exec before', [
    STORE,
    /args: .*/,
    `command: [sh, -c, 'redis-server --requirepass "$STORE_PASSWORD"']`,
  ]),
  wrong(5, 'a hostPath', 'stays on its node', [STORE, CLAIM, 'hostPath: { path: /orders }'], [STORE, CLAIM_OBJECT, '']),
  wrong(5, 'a wrong mountPath', 'outside the volume', [STORE, '/data', '/var/lib/redis']),
  wrong(5, 'a missing claim', 'orders does not exist', [STORE, CLAIM_OBJECT, '']),
  wrong(5, 'a disk for many nodes', 'ReadWriteMany is not supported', [STORE, 'ReadWriteOnce', 'ReadWriteMany']),

  right(
    6,
    'the host on the listener',
    [ROUTE, /hostnames.*/, ''],
    [ROUTE, 'protocol: HTTP', 'protocol: HTTP\n      hostname: cafe.example'],
  ),
  right(6, 'a policy without ports and types', [POLICY, / +ports:.*/s, ''], [POLICY, /policyTypes.*/, '']),
  right(
    6,
    'a default denial with exceptions',
    policy('deny', '{ podSelector: {} }'),
    policy(
      'others',
      '{ podSelector: { matchExpressions: [{ key: app, operator: NotIn, values: [store] }] }, ingress: [{}] }',
    ),
  ),
  wrong(6, "the container's port in the route", 'Use the Service port', [ROUTE, /port: 80\n$/, 'port: 8080\n']),
  wrong(6, 'another host', 'No route has the host name', [ROUTE, 'cafe.example', 'cafe.example.com']),
  wrong(6, 'another class', 'no GatewayClass nginx', [ROUTE, 'kubelab', 'nginx']),
  wrong(
    6,
    'a default denial that covers the proxy',
    'default/deny lets it reach port 80 of pod default/public-proxy',
    policy('deny', '{ podSelector: {} }'),
  ),
  wrong(
    6,
    'a renamed Service',
    'no Service named cafe',
    [WEB, 'name: cafe', 'name: web'],
    [ROUTE, '- name: cafe', '- name: web'],
  ),
  wrong(6, 'no policy', 'No NetworkPolicy', [POLICY, ALL, '']),
  wrong(6, 'a policy that admits the wrong tier', 'A NetworkPolicy dropped', [POLICY, 'app: api', 'app: web']),
  wrong(6, 'a policy for all namespaces', 'in another namespace', [
    POLICY,
    CLIENT,
    '        - namespaceSelector: {}\n          podSelector:',
  ]),

  right(7, 'a probe of the port', [WEB, HTTP_PROBE, 'tcpSocket:']),
  right(7, 'limits alone', [API, /requests:.*limits:/s, 'limits:\n              cpu: 200m']),
  wrong(7, 'no readiness probe', 'has no readiness probe', [API, NO_READINESS, '']),
  wrong(7, 'a probe of a wrong path', 'has no page /health', [API, '/healthz', '/health']),
  wrong(7, 'an impatient liveness probe', 'its liveness probe failed', [
    WEB,
    'initialDelaySeconds: 10',
    'periodSeconds: 1',
  ]),
  wrong(7, 'a liveness probe of a wrong port', 'Set the port to 8000', [
    API,
    LIVENESS,
    liveness('tcpSocket: { port: 8080 }'),
  ]),
  wrong(7, 'no liveness probe', 'It has no liveness probe', [API, LIVENESS, '']),
  wrong(7, 'a liveness probe that runs true', 'liveness probe runs a command', [
    WEB,
    LIVENESS,
    liveness('exec: { command: ["true"] }'),
  ]),
  wrong(7, 'a liveness probe of the port', 'only opens a connection', [
    API,
    LIVENESS,
    liveness('tcpSocket: { port: 8000 }'),
  ]),
  wrong(7, 'a liveness probe that starts after hours', 'until 10000 s', [
    WEB,
    LIVENESS,
    liveness('httpGet: { path: /healthz, port: 8080 }', 10_000),
  ]),
  wrong(7, 'a slow liveness probe', '100 s apart', [
    WEB,
    LIVENESS,
    liveness('httpGet: { path: /healthz, port: 8080 }, periodSeconds: 100'),
  ]),
  wrong(7, 'a request for thousandths of a byte', 'at least 16Mi', [WEB, 'memory: 64Mi', 'memory: 64m']),
  wrong(7, 'too much CPU', 'request 1300m CPU', [WEB, '100m', '500m']),
  wrong(7, 'a late liveness probe of a wrong port', 'the probe checks port 8080', [
    API,
    /periodSeconds: 5.*initialDelaySeconds: 10/s,
    'periodSeconds: 10\n          livenessProbe: { httpGet: { path: /healthz, port: 8080 }, initialDelaySeconds: 60 }',
  ]),

  right(
    8,
    'a command that sleeps 3 s',
    [WEB, HOOK, 'exec: { command: [sleep, "3"] }'],
    [API, HOOK, 'exec: { command: [sleep, "3"] }'],
  ),
  right(8, 'no surge', [
    WEB,
    'replicas: 2',
    'replicas: 2\n  strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }',
  ]),
  wrong(8, 'no hook for the page', 'web has no preStop hook', [WEB, NO_HOOK, '']),
  wrong(8, 'no hook for the API', 'api has no preStop hook', [API, NO_HOOK, '']),
  wrong(8, 'a short hook', 'sleeps 2 s', [WEB, 'seconds: 5', 'seconds: 2']),
  wrong(8, 'the strategy Recreate', 'Recreate stops all pods', [
    WEB,
    'replicas: 2',
    'replicas: 2\n  strategy: { type: Recreate }',
  ]),
  wrong(8, 'a probe of the port', 'became ready with the broken version', [WEB, HTTP_PROBE, 'tcpSocket:']),

  right(9, 'a smaller staging', [STAGING, '', 'replicas: [{ name: web, count: 1 }, { name: api, count: 1 }]\n']),
  right(9, 'a generated name for the sign', [
    STAGING,
    '',
    'configMapGenerator: [{ name: settings, behavior: merge, literals: [CAFE_NAME=Test] }]\n',
  ]),
  wrong(9, 'no Namespace', '"production" not found', [PRODUCTION, '  - namespace.yaml\n', '']),
  wrong(9, 'a wrong path to the base', 'kustomize fails: ../k8s does not exist', [STAGING, '../../k8s', '../k8s']),
  wrong(9, 'the same host twice', 'host name staging.cafe.example', [STAGING, /patches:.*/s, '']),
  wrong(9, 'the short name of the image', 'matches only the whole name', [STAGING, 'registry.lab.example/public/', '']),
  wrong(9, "production's store for both", 'to store.production', [API, 'store:6379', 'store.production:6379']),
  wrong(
    9,
    'a workload outside the base',
    'does not reach all workloads',
    [STAGING, '  - ../../k8s', '  - page.yaml'],
    ['overlays/staging/page.yaml', '', pages('Deployment')],
  ),

  right(10, 'minAvailable', [BUDGETS, /maxUnavailable/g, 'minAvailable']),
  right(10, 'percentages', [BUDGETS, /maxUnavailable: 1/g, 'maxUnavailable: 50%']),
  right(10, 'a StatefulSet with a shell and a probe', ...AS_STATEFUL_SET, [
    STORE,
    /args: .*/,
    `command: [sh, -c, 'redis-server --appendonly yes --requirepass "$STORE_PASSWORD"']\n          readinessProbe: { exec: { command: [sh, -c, 'redis-cli -a "$STORE_PASSWORD" ping'] } }`,
  ]),
  right(
    10,
    'an autoscaler and spread pods',
    [
      WEB,
      '',
      object(
        'autoscaling/v2',
        'HorizontalPodAutoscaler',
        'web',
        '{ scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: web }, minReplicas: 2, maxReplicas: 4 }',
      ),
    ],
    [
      API,
      '      containers:',
      '      affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: api } } }] } }\n      containers:',
    ],
  ),
  wrong(10, 'a file that the base does not list', 'no PodDisruptionBudget selects', [
    'k8s/kustomization.yaml',
    '  - budgets.yaml\n',
    '',
  ]),
  wrong(10, 'a budget that allows nothing', 'allows no eviction', [BUDGETS, 'maxUnavailable: 1', 'minAvailable: 2']),
  wrong(10, 'a budget that allows everything', 'lets drains evict all', [
    BUDGETS,
    'maxUnavailable: 1',
    'maxUnavailable: 2',
  ]),
  wrong(10, 'a budget for the store', 'Deployment store blocks the drain', [
    BUDGETS,
    '',
    object(
      'policy/v1',
      'PodDisruptionBudget',
      'store',
      '{ minAvailable: 1, selector: { matchLabels: { app: store } } }',
    ),
  ]),
  wrong(10, 'no append-only file', 'when the power failed', [STORE, ', "--appendonly", "yes"', '']),
];
