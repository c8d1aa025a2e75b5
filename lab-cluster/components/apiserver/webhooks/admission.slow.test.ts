// Tests admission webhooks in a whole cluster. `npm run tool -- oracle --only crd/webhooks` compares them with a real
// API server.
import { beforeEach, describe, expect, it } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type AuditEvent, createCluster, type DialAnswer, replay } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import {
  ALLOW,
  CONFIG_MAPS,
  configMap,
  messageOf,
  patching,
  registration,
  rulesFor,
  WebhookLab,
} from '../../../testing/fixtures/webhook-lab.ts';

const PODS = '/api/v1/namespaces/default/pods';
const OPTIONS = { addons: false, workers: 1 };
const lab = new WebhookLab(bootedCluster(OPTIONS));
const names = (): readonly string[] => lab.calls.map(({ name }) => name);
const pod = (metadata: object): object => ({ metadata, spec: { containers: [{ name: 'main', image: 'nginx' }] } });
const http = (code: number, body: string, ...headers: (readonly [string, string])[]): DialAnswer => ({
  ok: true,
  code,
  headers,
  body,
  tookMs: 1,
});

beforeEach(() => {
  lab.reset();
  lab.responders.clear();
});

it('accepts a rule that lists a resource before `*`, and rejects the other order', () => {
  const codeFor = (...resources: string[]): number =>
    lab.ask(registration('Validating', 'all', { rules: rulesFor(...resources) })).code;
  expect([codeFor('*', 'pods'), codeFor('pods', '*')]).toEqual([422, 201]);
});

describe('mutating webhooks', () => {
  it('can deny a generated name with the reason AlreadyExists', () => {
    lab.responders.set('unique', () => ({ allowed: false, status: { code: 409, reason: 'AlreadyExists' } }));
    lab.register('Mutating', 'unique', {});
    expect(messageOf(lab.post(CONFIG_MAPS, { metadata: { generateName: 'map-' } }))).toContain('denied the request');
  });

  it('may begin their answer with a byte order mark', () => {
    const review = { apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview' };
    lab.responders.set('marked', ({ uid }) =>
      http(200, `\xef\xbb\xbf${JSON.stringify({ ...review, response: { uid, allowed: true } })}`),
    );
    lab.register('Mutating', 'marked', {});
    expect(lab.post(CONFIG_MAPS, configMap('marked')).code).toBe(201);
  });

  it('get a new object without identity, and the plugins complete what they add', () => {
    lab.responders.set('inject', () =>
      patching({ op: 'add', path: '/spec/containers/-', value: { name: 'side', image: 'busybox:1' } }),
    );
    const rules = [{ ...rulesFor('pods')[0], operations: ['CREATE'] }];
    lab.register('Mutating', 'a', { name: 'look', rules, reinvocationPolicy: 'IfNeeded' }, { name: 'inject', rules });
    const { metadata, spec } = lab.post(PODS, pod({ generateName: 'web-' })).body as Pod;
    expect(names()).toEqual(['look', 'inject', 'look']);
    expect(Object.keys(lab.calls[0]?.review.object?.metadata ?? {})).toEqual([
      'generateName',
      'namespace',
      'managedFields',
    ]);
    expect(metadata.name).toMatch(/^web-.{5}$/);
    expect(spec.containers[1]).toMatchObject({ imagePullPolicy: 'IfNotPresent', volumeMounts: [{ readOnly: true }] });
    expect(JSON.stringify(metadata.managedFields)).not.toContain('side');
    expect(lab.details.slice(-2)).toMatchObject([
      {
        webhook: 'inject.example.com',
        type: 'mutating',
        where: 'computer',
        verdict: 'patched',
        patch: expect.stringContaining('busybox'),
      },
      { webhook: 'look.example.com', verdict: 'allowed', isReinvocation: true },
    ]);
  });

  it('change an update that changes nothing, and no manager owns their field', () => {
    lab.post(CONFIG_MAPS, configMap('same', { a: '1' }));
    lab.responders.set('add', () => patching({ op: 'add', path: '/data/b', value: '2' }));
    lab.register('Mutating', 'add', {});
    const changed = lab.patch(`${CONFIG_MAPS}/same`, {}).body as KubeObject;
    expect(changed).toMatchObject({ data: { a: '1', b: '2' } });
    expect(JSON.stringify(changed.metadata.managedFields)).not.toContain('f:b');
    expect(lab.patch(`${CONFIG_MAPS}/same`, {}).body).toEqual(changed);
  });

  it('change the Scale of a workload, and the target of a token', () => {
    const template = pod({ labels: { app: 'd' } });
    const deployments = '/apis/apps/v1/namespaces/default/deployments';
    lab.post(deployments, {
      metadata: { name: 'd' },
      spec: { replicas: 0, selector: { matchLabels: { app: 'd' } }, template },
    });
    lab.responders.set('cap', () => patching({ op: 'replace', path: '/spec/replicas', value: 1 }));
    lab.responders.set('aim', () => patching({ op: 'add', path: '/spec/audiences', value: ['vault'] }));
    const matchConditions = [{ name: 'admin', expression: '!request.userInfo.username.startsWith("system:")' }];
    lab.register(
      'Mutating',
      'parts',
      { name: 'cap', rules: rulesFor('*/scale') },
      { name: 'aim', rules: rulesFor('*/token'), matchConditions },
    );
    expect(lab.patch(`${deployments}/d/scale`, { spec: { replicas: 9 } }).body).toMatchObject({
      spec: { replicas: 1 },
    });
    expect(lab.post('/api/v1/namespaces/default/serviceaccounts/default/token', { spec: {} }).body).toMatchObject({
      spec: { audiences: ['vault'] },
    });
  });

  it('get the object in the version of their rule', () => {
    const rules = [{ operations: ['CREATE'], apiGroups: ['autoscaling'], apiVersions: ['v1'], resources: ['*'] }];
    lab.responders.set('old', () =>
      patching({ op: 'replace', path: '/spec/targetCPUUtilizationPercentage', value: 55 }),
    );
    lab.register('Mutating', 'versions', { name: 'old', rules }, { name: 'exact', rules, matchPolicy: 'Exact' });
    const spec = { maxReplicas: 2, scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'none' } };
    const { body } = lab.post('/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers', {
      metadata: { name: 'h' },
      spec,
    });
    expect(names()).toEqual(['old']);
    expect(body).toMatchObject({ spec: { metrics: [{ resource: { target: { averageUtilization: 55 } } }] } });
  });

  it.each([
    [
      { op: 'add', path: '/metadata/labels/a', value: 'b' },
      'add operation does not apply: doc is missing path: "/metadata/labels/a": missing value',
    ],
    [{ op: 'test', path: '/kind', value: 'Pod' }, 'testing value /kind failed: test failed'],
    [{ op: 'add', path: '/__proto__/polluted', value: 1 }, 'doc is missing path'],
    [{ op: 'add', path: '/data', value: [] }, 'cannot unmarshal array into Go struct field ConfigMap.data'],
  ])(
    'fail the request with a patch that cannot be stored, whatever their failure policy (%#)',
    (operation, message) => {
      lab.responders.set('bad', () => patching(operation));
      lab.register('Mutating', 'bad', { failurePolicy: 'Ignore' });
      expect(messageOf(lab.post(CONFIG_MAPS, configMap('bad', { a: '1' })))).toContain(message);
    },
  );

  it('leave annotations in the audit log, without the values for a Secret', () => {
    const events: AuditEvent[] = [];
    const stop = lab.cluster.onAudit((event) => void events.push(event));
    lab.responders.set('note', () => ({
      ...patching({ op: 'add', path: '/data', value: { key: 'c2VjcmV0' } }),
      auditAnnotations: { by: 'me' },
    }));
    lab.responders.set('down', () => http(500, 'ill'));
    const rules = rulesFor('secrets');
    lab.register('Mutating', 'audit', { name: 'note', rules }, { name: 'down', rules, failurePolicy: 'Ignore' });
    lab.post('/api/v1/namespaces/default/secrets', { metadata: { name: 's' } });
    stop();
    const { annotations } = events.findLast(({ objectRef }) => objectRef?.resource === 'secrets') ?? {};
    expect(annotations).toMatchObject({
      'note.example.com/by': 'me',
      'mutation.webhook.admission.k8s.io/round_0_index_0':
        '{"configuration":"audit","webhook":"note.example.com","mutated":true}',
      'failed-open.mutation.webhook.admission.k8s.io/round_0_index_1': 'down.example.com',
    });
    expect(JSON.stringify([annotations, lab.details])).not.toContain('c2VjcmV0');
  });
});

describe('validating webhooks', () => {
  it('deny with their own code, reason and warnings', () => {
    lab.responders.set('no', () => ({
      allowed: false,
      status: { code: 404, message: 'not here' },
      warnings: ['careful'],
    }));
    lab.register('Validating', 'no', {});
    const answer = lab.post(CONFIG_MAPS, configMap('denied'));
    expect(answer).toMatchObject({
      code: 404,
      warnings: ['careful'],
      body: { message: 'admission webhook "no.example.com" denied the request: not here' },
    });
    expect(answer.raw).toBeUndefined();
  });

  it('are asked about bindings, status, connections, evictions and deletions of a pod', () => {
    const objectSelector = { matchExpressions: [{ key: 'app', operator: 'DoesNotExist' as const }] };
    const matchConditions = [{ name: 'own', expression: 'request.name == "p"' }];
    lab.register(
      'Validating',
      'all',
      { rules: rulesFor('pods/*'), matchConditions },
      { name: 'labelled', rules: rulesFor('pods/exec'), objectSelector },
    );
    lab.post(PODS, pod({ name: 'p' }));
    lab.run(20);
    lab.ask({ method: 'POST', path: `${PODS}/p/exec`, query: { command: 'ls' } });
    lab.ask({ method: 'GET', path: `${PODS}/p/proxy/` });
    lab.post(`${PODS}/p/eviction`, { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'p' } });
    lab.run(5);
    expect([
      ...new Set(lab.calls.map(({ name, review }) => `${name} ${review.operation} ${review.kind.kind}`)),
    ]).toEqual(
      [
        'CREATE Pod',
        'CREATE Binding',
        'UPDATE Pod',
        'CONNECT PodExecOptions',
        'CONNECT PodProxyOptions',
        'CREATE Eviction',
        'DELETE Pod',
      ].map((call) => `all ${call}`),
    );
  });

  it('are asked about the renewal of a Lease', () => {
    lab.register('Validating', 'leases', { rules: rulesFor('leases') });
    lab.run(11);
    expect(lab.calls.map(({ review }) => `${review.operation} ${review.name}`)).toContain('UPDATE node-1');
  });

  it.each([
    [
      http(200, '{"response":{"allowed":"yes"}}'),
      'json: cannot unmarshal string into Go struct field AdmissionResponse.response.allowed of type bool',
    ],
    [http(200, '{"response":'), "couldn't get version/kind; json parse error: unexpected end of JSON input"],
    [http(404, 'no'), 'the server could not find the requested resource'],
    [
      http(503, '', ['Retry-After', '4']),
      'Post "https://localhost:8443/broken?timeout=10s": context deadline exceeded',
    ],
    [http(307, '', ['Location', '/broken']), 'Post "/broken": stopped after 10 redirects'],
    [
      http(307, '', ['Location', 'https://example.com/']),
      'Post "https://example.com/": kubelab does not follow a redirect to another server',
    ],
  ])('fail in the words of upstream for an answer that is no review (%#)', (answer, why) => {
    lab.responders.set('broken', () => answer);
    lab.register('Validating', 'broken', {});
    expect(messageOf(lab.post(CONFIG_MAPS, configMap('broken')))).toBe(
      `Internal error occurred: failed calling webhook "broken.example.com": failed to call webhook: ${why}`,
    );
  });

  it('end a request whose object they change at every call', () => {
    lab.post(CONFIG_MAPS, configMap('loop'));
    lab.responders.set('loop', () => {
      lab.patch(`${CONFIG_MAPS}/loop`, { data: { count: String(lab.calls.length) } });
      return ALLOW;
    });
    lab.register('Validating', 'loop', { objectSelector: { matchLabels: { asked: 'yes' } } });
    expect(lab.patch(`${CONFIG_MAPS}/loop`, { metadata: { labels: { asked: 'yes' } } }).code).toBe(504);
  });
});

describe('calls to the computer', () => {
  it('are replayed from the log to the same hash', () => {
    lab.register('Validating', 'near', {});
    lab.post(CONFIG_MAPS, configMap('replayed'));
    const { cluster } = lab;
    let calls = 0;
    const create: typeof createCluster = (options) => {
      const copy = createCluster(options);
      copy.computerCalls.caller = () => ++calls > 0;
      return copy;
    };
    const copy = replay(create, OPTIONS, cluster.inputs, { eventCount: cluster.eventCount, atUs: cluster.nowUs });
    expect(cluster.inputs.some(({ input }) => input.type === 'reply')).toBe(true);
    expect([copy.traceHash, calls]).toEqual([cluster.traceHash, 0]);
  });

  it('are refused without a host, and that is replayed too', () => {
    const alone = new WebhookLab(bootedCluster(OPTIONS));
    const { cluster } = alone;
    cluster.computerCalls.caller = undefined;
    alone.register('Validating', 'far', {});
    expect(messageOf(alone.post(CONFIG_MAPS, configMap('a')))).toContain(
      'connect: connection refused (kubelab calls servers on this computer only',
    );
    expect(
      replay(createCluster, OPTIONS, cluster.inputs, { eventCount: cluster.eventCount, atUs: cluster.nowUs }).traceHash,
    ).toBe(cluster.traceHash);
  });
});
