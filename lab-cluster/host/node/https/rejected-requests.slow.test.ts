// Tests requests that are rejected before they reach a handler: the responses equal those of kube-apiserver's filters,
// and the audit log has them.
import http2 from 'node:http2';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { type AnsweredEvent, answersTo } from '../../../testing/audit-answers.ts';
import { ServedLab } from '../../../testing/fixtures/served-lab.ts';
import { createAuthority, createSigned } from './certificates.ts';
import { LIMITS } from './limits.ts';

let lab: ServedLab;
let events: AnsweredEvent[] = [];
beforeEach(async () => {
  lab = await new ServedLab().start();
  lab.cluster?.onAudit(answersTo((event) => events.push(event)));
});
afterEach(() => lab.stop());

const CORE = '/api/v1/namespaces/default';
const CONFIG_MAPS = `${CORE}/configmaps`;
/** The audit events about users outside the cluster. */
const auditedOutside = (): readonly unknown[] =>
  events
    .filter(({ user }) => !String(user['username']).startsWith('system:') || user['username'] === 'system:anonymous')
    .map(({ user, verb, stage, responseStatus }) => [user['username'], verb, stage, responseStatus.code]);

describe('a rejected request', () => {
  test('gets 413 for a large body only after authentication and authorisation', async () => {
    const body = JSON.stringify({
      kind: 'ConfigMap',
      apiVersion: 'v1',
      metadata: { name: 'big' },
      data: { a: 'x'.repeat(LIMITS.bodyBytes) },
    });
    events = [];
    const anonymous = await lab.request('POST', CONFIG_MAPS, { body, isAnonymous: true });
    const admin = await lab.request('POST', CONFIG_MAPS, { body });
    expect([anonymous.code, admin.code]).toEqual([403, 413]);
    expect(JSON.parse(admin.text)).toMatchObject({ message: 'Request entity too large: limit is 3145728' });
    expect(auditedOutside()).toEqual([
      ['system:anonymous', 'create', 'ResponseComplete', 403],
      ['kubernetes-admin', 'create', 'ResponseComplete', 413],
    ]);
    expect(JSON.stringify(events)).not.toContain('xxxx');
  });

  test('gets 401 for a certificate of another authority, unless it also has a valid token', async () => {
    const now = Date.now();
    const { certificate: cert, key } = createSigned(
      createAuthority(now),
      { subject: { commonName: 'kubernetes-admin' }, use: 'client' },
      now,
    );
    const token = await lab.request('POST', `${CORE}/serviceaccounts/default/token`, { body: { spec: {} } });
    const authorization = `Bearer ${(JSON.parse(token.text) as { status: { token: string } }).status.token}`;
    events = [];
    const foreign = await lab.request('GET', '/version', {}, lab.agent({ cert, key }));
    const withToken = await lab.request('GET', '/version', { headers: { authorization } }, lab.agent({ cert, key }));
    expect([foreign.code, withToken.code]).toEqual([401, 200]);
    expect(events.map(({ stage, responseStatus: { code }, user }) => [stage, code, user['username']])).toContainEqual([
      'ResponseStarted',
      401,
      undefined,
    ]);
    expect(events.some(({ user }) => user['username'] === 'system:serviceaccount:default:default')).toBe(true);
  });

  test('gets 429 if too many requests are waiting, with the text of kube-apiserver’s filter', async () => {
    await lab.call('pause', null);
    events = [];
    const read = (name: string): Buffer => readFileSync(path.join(lab.dir, name));
    const session = http2.connect(lab.server, { ca: read('ca.crt'), cert: read('admin.crt'), key: read('admin.key') });
    const codes: number[] = [];
    let text = '';
    let retryAfter: string | undefined;
    for (let sent = 0; sent <= LIMITS.requests; sent++) {
      const stream = session.request({ ':method': 'POST', ':path': CONFIG_MAPS, 'content-type': 'application/json' });
      stream.on('response', (headers) => {
        codes.push(headers[':status'] ?? 0);
        retryAfter = headers['retry-after'];
        stream.on('data', (part: Buffer) => (text += part.toString()));
      });
      stream.on('error', () => {});
      stream.end(JSON.stringify({ metadata: { generateName: 'wait-' } }));
    }
    await expect.poll(() => text).toBe('Too many requests, please try again later.\n');
    expect([codes, retryAfter]).toEqual([[429], '1']);
    expect(auditedOutside()).toEqual([['kubernetes-admin', 'create', 'ResponseComplete', 429]]);
    expect(events[0]?.responseStatus).toEqual({ metadata: {}, code: 429 });
    expect(events[0]).not.toHaveProperty('requestObject');
    session.destroy();
  });
});
