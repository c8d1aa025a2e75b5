// Tests admission and rights that later releases add.
import { describe, expect, test } from 'vitest';
import { type GateSwitches, releaseNamed } from '../../../api/shared/releases/release.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { createAuthority } from '../../../base/x509/authority.ts';
import { issueCertificate } from '../../../base/x509/issue.ts';
import {
  type AdmissionLab,
  admissionLab,
  causesOf,
  container,
  path,
  refusalOf,
} from '../../../testing/fixtures/admission-lab.ts';
import { requesterKey, requestFor } from '../../../testing/fixtures/certificate-requests.ts';
import { minimalObject } from '../../../testing/fixtures/minimal-objects.ts';
import { answerOf, requestsOf } from '../../../testing/fixtures/mutation-cases.ts';

const ZONE = { 'topology.kubernetes.io/zone': 'a' };
const RBAC = '/apis/rbac.authorization.k8s.io/v1';
const CERTIFICATES = '/apis/certificates.k8s.io/v1';
const ANN: UserInfo = { name: 'ann', groups: ['system:authenticated'] };

function labOf(minor: string, gates: GateSwitches = {}, labels = {}): AdmissionLab {
  const lab = admissionLab(labels, { release: releaseNamed(minor)?.withGates(gates) });
  lab.post('/api/v1/nodes', {
    metadata: { name: 'n', labels: { ...ZONE, other: 'b' } },
    status: { capacity: { cpu: '1', memory: '1Gi' } },
  });
  return lab;
}

/** Each rule is a verb and a resource. */
function grant(lab: AdmissionLab, user: string, ...texts: readonly string[]): void {
  const metadata = { name: `${user}:${texts.join().replaceAll('/', '-')}` };
  const rules = texts
    .map((text) => text.split(' '))
    .map(([verb, resource]) => ({ apiGroups: ['*'], verbs: [verb], resources: [resource] }));
  lab.post(`${RBAC}/clusterroles`, { metadata, rules });
  lab.post(`${RBAC}/clusterrolebindings`, {
    metadata,
    roleRef: { kind: 'ClusterRole', ...metadata },
    subjects: [{ kind: 'User', name: user }],
  });
  lab.settle();
}

test.each([
  ['1.34', {}, undefined],
  ['1.35', {}, ZONE],
  ['1.35', { PodTopologyLabelsAdmission: false }, undefined],
])('in %s with the gates %j, a pod on a node gets the labels %j', (minor, gates, labels) => {
  const lab = labOf(minor, gates);
  lab.createPod({ ...container(), nodeName: 'n' }, { name: 'placed' });
  lab.createPod(container());
  lab.post(path('pods', 'p/binding'), {
    apiVersion: 'v1',
    kind: 'Binding',
    metadata: { name: 'p' },
    target: { kind: 'Node', name: 'n' },
  });
  for (const name of ['p', 'placed'])
    expect(valueAt(lab.get(path('pods', name)).body, ['metadata', 'labels'])).toEqual(labels);
});

test.each([
  ['1.35', 'n', 'containers', ''],
  ['1.36', 'n', 'containers', "node didn't have enough allocatable resources: cpu, requested: 2000, allocatable: 1000"],
  ['1.36', 'gone', 'containers', 'node "gone" not found'],
  [
    '1.36',
    'n',
    'initContainers',
    'pod update requires features InPlacePodVerticalScalingInitContainers which are not available on node "n"',
  ],
])('%s checks a resize on node %s of %s', (minor, nodeName, field, why) => {
  const lab = labOf(minor);
  const sized = (name: string, cpu: string): object => ({
    [name]: [{ name: name.toLowerCase(), image: 'i', resources: { requests: { cpu } } }],
  });
  lab.createPod({ nodeName, ...sized('containers', '1'), ...sized('initContainers', '1') });
  expect(refusalOf(lab.patch(path('pods', 'p/resize'), { spec: sized(field, '2') }, 'strategic'))).toBe(
    why && `pods "p" is forbidden: ${why}`,
  );
});

test.each([
  ['1.34', 'baseline', 'latest', 'procMount sysctls'],
  ['1.34', 'baseline', 'v1.37', 'procMount sysctls'],
  ['1.35', 'baseline', 'latest', 'sysctls'],
  ['1.37', 'baseline', 'latest', ''],
  ['1.37', 'restricted', 'latest', 'procMount'],
  ['1.37', 'restricted', 'v1.34', 'procMount sysctls runAsNonRoot runAsUser'],
])('Pod Security in %s at %s:%s objects to "%s" in a user namespace', (minor, level, version, reasons) => {
  const lab = labOf(
    minor,
    {},
    { 'pod-security.kubernetes.io/enforce': level, 'pod-security.kubernetes.io/enforce-version': version },
  );
  const securityContext = { runAsUser: 0, sysctls: [{ name: 'net.ipv4.tcp_notsent_lowat', value: '1' }] };
  const refusal = lab.tryPod({
    hostUsers: false,
    securityContext,
    ...container({ securityContext: { procMount: 'Unmasked' } }),
  });
  expect([...new Set(refusal.match(/procMount|sysctls|runAsNonRoot|runAsUser/g))].join(' ')).toBe(reasons);
});

test.each([
  ['1.34', 'pods "p" not found'],
  ['1.35', 'pods "p" is forbidden: '],
])('%s answers a WebSocket of a user who may only get sessions', (minor, answer) => {
  const lab = labOf(minor);
  const answers = (): ReadonlySet<string> =>
    new Set(
      ['exec', 'attach', 'portforward'].map((name) =>
        refusalOf(lab.ask({ method: 'GET', path: path('pods', `p/${name}`), user: ANN })),
      ),
    );
  grant(lab, 'ann', 'get *');
  expect(answers()).toEqual(new Set([answer]));
  grant(lab, 'ann', 'create *');
  expect(answers()).toEqual(new Set(['pods "p" not found']));
});

describe('constrained impersonation', () => {
  const lab = labOf('1.36');
  const rights = (mode: string, resource: string): string[] => [
    `impersonate-on:${mode}:create selfsubjectreviews`,
    `impersonate:${mode} ${resource}`,
  ];
  test.each<[string, string[], Record<string, string>, string]>([
    ['a user', rights('user-info', 'users'), { user: 'bob' }, '["system:authenticated"]'],
    [
      'another action',
      ['impersonate:user-info users'],
      { user: 'bob' },
      'cannot impersonate-on:user-info:create resource "selfsubjectreviews"',
    ],
    [
      'a group',
      rights('user-info', 'users'),
      { user: 'bob', group: 'dev' },
      'cannot impersonate:user-info resource "groups"',
    ],
    [
      'the masters',
      rights('user-info', '*'),
      { user: 'bob', group: 'system:masters' },
      'impersonating the system:masters group is not allowed',
    ],
    [
      'a plain extra',
      rights('user-info', '*'),
      { user: 'bob', 'extra-a': 'b' },
      'impersonating an invalid key in extra is not allowed',
    ],
    [
      'an account',
      rights('serviceaccount', 'serviceaccounts'),
      { user: 'system:serviceaccount:a:b' },
      '"system:serviceaccounts:a"',
    ],
    ['any node', rights('arbitrary-node', 'nodes'), { user: 'system:node:m' }, '["system:nodes",'],
    ['its own node', rights('associated-node', 'nodes'), { user: 'system:node:n' }, '["system:nodes",'],
    [
      'another node',
      rights('associated-node', 'nodes'),
      { user: 'system:node:m' },
      'cannot impersonate-on:arbitrary-node:create',
    ],
    ['the old verb', ['impersonate users'], { user: 'system:node:m' }, '["system:authenticated"]'],
    [
      'no user',
      ['impersonate *'],
      { group: 'a' },
      'Groups:[]string{"a"}, Extra:map[string][]string(nil)} without impersonating a user name',
    ],
  ])('decides about %s', (title, rules, wanted, expected) => {
    const name = `system:serviceaccount:shop:${title.replaceAll(' ', '-')}`;
    grant(lab, name, ...rules);
    const response = lab.ask({
      method: 'POST',
      path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
      body: {},
      user: { ...ANN, name, extra: { 'authentication.kubernetes.io/node-name': ['n'] } },
      headers: Object.fromEntries(Object.entries(wanted).map(([key, value]) => [`impersonate-${key}`, value])),
    });
    expect(refusalOf(response) || JSON.stringify(valueAt(response.body, ['status', 'userInfo', 'groups']))).toContain(
      expected,
    );
  });
});

test.each([
  ['1.36', 500, 404],
  ['1.37', 201, 200],
])(
  '%s answers a review behind a broken webhook with %i, and an update in a lost namespace with %i',
  (minor, review, update) => {
    const lab = labOf(minor);
    const rules = [{ apiGroups: ['*'], apiVersions: ['*'], operations: ['*'], resources: ['selfsubjectreviews'] }];
    const webhook = {
      name: 'a.example.com',
      rules,
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      clientConfig: { service: { namespace: 'shop', name: 'none' } },
    };
    lab.post('/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations', {
      metadata: { name: 'a' },
      webhooks: [webhook],
    });
    expect(lab.post('/apis/authentication.k8s.io/v1/selfsubjectreviews', {}).code).toBe(review);
    lab.put('/api/v1/namespaces/shop/finalize', {
      ...(lab.delete('/api/v1/namespaces/shop').body as object),
      spec: {},
    });
    expect(lab.patch(path('serviceaccounts', 'default'), { metadata: { labels: ZONE } }, 'merge').code).toBe(update);
  },
);

describe('1.37', () => {
  const lab = labOf('1.37');
  grant(lab, 'ann', 'create *', 'patch *');

  test('lets a JSONPatch add a list of objects', () => {
    const patch =
      '[JSONPatch{op: "add", path: "/spec/tolerations", value: [Object.spec.tolerations{operator: "Exists"}]}]';
    const example = { patch, of: 'pods', show: 'spec.tolerations' };
    const { setup, writes } = requestsOf('lists', example);
    expect(
      answerOf(
        example,
        [...setup, ...writes].map((request) => lab.ask(request)),
      ),
    ).toBe('[{"operator":"Exists"}]');
  });

  test('lets a user bind only parameters that they may read', () => {
    const body = {
      metadata: { name: 'a' },
      spec: { policyName: 'none', paramRef: { selector: {}, parameterNotFoundAction: 'Deny' } },
    };
    const response = lab.ask({
      method: 'POST',
      path: '/apis/admissionregistration.k8s.io/v1/mutatingadmissionpolicybindings',
      body,
      user: ANN,
    });
    expect(refusalOf(response)).toContain('does not have "list" permission for all groups, versions and resources');
  });

  test('needs the right to attest for the signer of a bundle', () => {
    const { certificate } = createAuthority(1);
    const create = (trustBundle: string): string => {
      const body = { metadata: { name: 'example.com:s:a' }, spec: { signerName: 'example.com/s', trustBundle } };
      return refusalOf(lab.ask({ method: 'POST', path: `${CERTIFICATES}/clustertrustbundles`, body, user: ANN }));
    };
    expect(create(certificate + certificate)).toContain('duplicate trust anchor (indices [0 1])');
    expect(create(certificate)).toContain('user not permitted to attest for signerName "example.com/s"');
    grant(lab, 'ann', 'attest signers');
    expect(create(certificate)).toBe('');
  });

  test('lets a node request a certificate for its pod, and the signer answer once', () => {
    const requests = `${CERTIFICATES}/namespaces/shop/podcertificaterequests`;
    const podCertificate = { signerName: 'example.com/nobody', keyType: 'ECDSAP256', credentialBundlePath: 'a' };
    lab.createPod({
      ...container(),
      nodeName: 'n',
      volumes: [{ name: 'v', projected: { sources: [{ podCertificate }] } }],
    });
    const [podUID, nodeUID, serviceAccountUID] = [
      path('pods', 'p'),
      '/api/v1/nodes/n',
      path('serviceaccounts', 'default'),
    ].map((at) => valueAt(lab.get(at).body, ['metadata', 'uid']));
    const spec = {
      ...(valueAt(minimalObject('certificates.k8s.io', 'v1', 'PodCertificateRequest'), ['spec']) as object),
      podUID,
      nodeUID,
      serviceAccountUID,
    };
    const user = { name: 'system:node:n', groups: ['system:nodes'] };
    const changes = [
      { nodeName: 'm' },
      { nodeUID: '1' },
      { podName: 'q' },
      { serviceAccountName: 'a' },
      { signerName: 'example.com/other' },
      {},
    ];
    const codes = changes.map(
      (change) =>
        lab.ask({
          method: 'POST',
          path: requests,
          user,
          body: { metadata: { name: 'r' }, spec: { ...spec, ...change } },
        }).code,
    );
    expect(codes).toEqual([403, 500, 500, 403, 403, 201]);
    expect([requests, `${requests}/r`].map((at) => lab.ask({ method: 'GET', path: at, user }).code)).toEqual([
      403, 200,
    ]);

    const nowMs = Date.parse(lab.server.sim.clock.timestamp);
    const answer = (...minutes: readonly number[]): string => {
      const times = minutes.map((count) => nowMs + count * 60_000);
      const [[notBeforeMs = 0, , notAfterMs = 0], [notBefore, beginRefreshAt, notAfter]] = [
        times,
        times.map((ms) => new Date(ms).toISOString()),
      ];
      const { pem } = issueCertificate({
        request: atob(requestFor('least')),
        issuerKey: requesterKey,
        issuerCertificate: '',
        isCA: false,
        usages: [],
        notBeforeMs,
        notAfterMs,
      });
      const conditions = [{ type: 'Issued', status: 'True', reason: 'Done', lastTransitionTime: notBefore }];
      const body = { status: { conditions, certificateChain: pem, notBefore, beginRefreshAt, notAfter } };
      return causesOf(
        lab.ask({
          method: 'PATCH',
          path: `${requests}/r/status`,
          body,
          user: ANN,
          headers: { 'content-type': 'application/merge-patch+json' },
        }),
      ).join();
    };
    expect(answer(0, 20, 40)).toContain('lifetime must be >= 1 hour');
    expect(answer(0, 55, 60)).toContain('at least 10 minutes before status.notAfter');
    expect(answer(-9, 30, 60)).toContain('within 5 minutes');
    expect(answer(0, 30, 60)).toContain('User "ann" is not permitted to "sign"');
    grant(lab, 'ann', 'sign signers');
    expect(answer(0, 30, 60)).toBe('');
    expect(answer(0, 40, 60)).toContain('immutable after PodCertificateRequest is issued');
  });
});
