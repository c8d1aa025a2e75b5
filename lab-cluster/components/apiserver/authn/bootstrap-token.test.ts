// Tests of bootstrap tokens: which user they stand for, and when they are rejected.
import { describe, expect, onTestFinished, test } from 'vitest';
import type { ApiResponse } from '../../../api/shared/requests/request.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

const lab = createApiLab();
const SECRETS = '/api/v1/namespaces/kube-system/secrets';
const GOOD = {
  'token-id': 'abcdef',
  'token-secret': '0123456789abcdef',
  'usage-bootstrap-authentication': 'true',
  'usage-bootstrap-signing': 'true',
};
const TYPE = 'bootstrap.kubernetes.io/token';
const TOKEN = 'abcdef.0123456789abcdef';

const whoIs = (token: string): ApiResponse =>
  lab.ask({
    method: 'POST',
    path: '/apis/authentication.k8s.io/v1/selfsubjectreviews',
    body: {},
    headers: { authorization: `Bearer ${token}` },
    user: null,
  });
/** Creates the Secret, authenticates with the token, deletes the Secret, and returns the status code and the user. */
function shown(data: object, token = TOKEN, type = TYPE, name = 'bootstrap-token-abcdef'): readonly unknown[] {
  expect(lab.post(SECRETS, { metadata: { name }, type, stringData: { ...GOOD, ...data } }).code).toBe(201);
  const { code, body } = whoIs(token);
  const { userInfo } = ((body ?? {}) as { readonly status?: { readonly userInfo?: unknown } }).status ?? {};
  expect(lab.delete(`${SECRETS}/${name}`).code).toBe(200);
  return code === 201 ? [code, userInfo] : [code];
}

describe('a bootstrap token', () => {
  test('authenticates a joining machine, with the extra groups of its Secret', () => {
    const user = { username: 'system:bootstrap:abcdef', groups: ['system:bootstrappers', 'system:authenticated'] };
    expect(shown({})).toEqual([201, user]);
    expect(shown({ expiration: '2026-01-02T00:00:00Z' })).toEqual([201, user]);
    const groups = 'system:bootstrappers:kubeadm:default-node-token,system:bootstrappers:a';
    expect(shown({ 'auth-extra-groups': groups })).toEqual([
      201,
      {
        ...user,
        groups: [
          'system:bootstrappers',
          'system:bootstrappers:a',
          'system:bootstrappers:kubeadm:default-node-token',
          'system:authenticated',
        ],
      },
    ]);
  });

  test.each<
    readonly [
      string,
      { readonly data?: object; readonly token?: string; readonly type?: string; readonly name?: string },
    ]
  >([
    ['a wrong secret part', { token: 'abcdef.0123456789abcdee' }],
    ['a wrong format', { token: 'abcdef.0123456789abcde' }],
    ['another id in the Secret', { data: { 'token-id': 'abcdeg' } }],
    ['another type of Secret', { type: 'Opaque' }],
    ['another name of the Secret', { name: 'bootstrap-token-abcdeg' }],
    ['a Secret that does not allow authentication', { data: { 'usage-bootstrap-authentication': 'yes' } }],
    ['an expiry in the past', { data: { expiration: '2025-12-31T23:59:59Z' } }],
    ['an unreadable expiry', { data: { expiration: 'tomorrow' } }],
    ['a group outside system:bootstrappers', { data: { 'auth-extra-groups': 'system:masters' } }],
  ])('is rejected with %s', (_, { data = {}, token, type, name }) => {
    expect(shown(data, token, type, name)).toEqual([401]);
  });

  test("is accepted in a TokenReview, but only for the API server's audience", () => {
    lab.post(SECRETS, { metadata: { name: 'bootstrap-token-abcdef' }, type: TYPE, stringData: GOOD });
    onTestFinished(() => void lab.delete(`${SECRETS}/bootstrap-token-abcdef`));
    const review = (spec: object): unknown =>
      lab.post('/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token: TOKEN, ...spec } }).body;
    expect(review({})).toMatchObject({
      status: { authenticated: true, user: { username: 'system:bootstrap:abcdef' } },
    });
    expect(review({ audiences: ['vault'] })).toMatchObject({ status: { user: {} } });
    expect(review({ audiences: ['vault'] })).not.toHaveProperty('status.authenticated');
  });
});
