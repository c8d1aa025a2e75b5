// Tests of the representations in which a review can be answered.
import { expect, it } from 'vitest';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

it.each([
  [
    '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews',
    { spec: { resourceAttributes: { verb: 'get', resource: 'pods' } } },
  ],
  ['/apis/authorization.k8s.io/v1/selfsubjectrulesreviews', { spec: { namespace: 'default' } }],
  ['/apis/authentication.k8s.io/v1/selfsubjectreviews', {}],
  ['/api/v1/namespaces/default/serviceaccounts/default/token', { spec: {} }],
])('%s rejects a request for a table before it reads the body', (path, body) => {
  const lab = createApiLab();
  lab.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  const ask = (accept: string, sent: unknown): number =>
    lab.ask({ method: 'POST', path, body: sent, headers: { accept } }).code;
  const table = 'application/json;as=Table;v=v1;g=meta.k8s.io';
  expect(ask(table, body)).toBe(406);
  expect(ask(table, { spec: 5 })).toBe(406);
  expect(ask(`${table},application/json`, body)).toBe(201);
});
