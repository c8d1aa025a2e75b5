// Tests the rules by which the signers reject requests.
import { expect, test } from 'vitest';
import { clientProblem, kubeletClientProblem, kubeletServingProblem } from './kubelet-requests.ts';

type Request = Parameters<typeof clientProblem>[0];
type Usages = Parameters<typeof clientProblem>[1];

const kubelet = {
  commonName: 'system:node:a',
  organizations: ['system:nodes'],
  dnsNames: [],
  emailAddresses: [],
  ipAddresses: [],
  uris: [],
};
const request = (fields: object): Request => ({ ...kubelet, ...fields }) as unknown as Request;
const dnsNames = ['a'];
const ORGANIZATION = 'subject organization is not system:nodes';
const NAME = 'subject common name does not begin with system:node:';

test.each<[object, string | undefined, string | undefined]>([
  [{}, undefined, 'DNS or IP subjectAltName is required'],
  [{ dnsNames }, 'DNS subjectAltNames are not allowed', undefined],
  [{ ipAddresses: ['10.0.0.1'] }, 'IP subjectAltNames are not allowed', undefined],
  [{ organizations: ['system:nodes', 'system:masters'] }, ORGANIZATION, ORGANIZATION],
  [{ organizations: ['other'] }, ORGANIZATION, ORGANIZATION],
  [
    { emailAddresses: ['a'], ipAddresses: ['10.0.0.1'] },
    'Email subjectAltNames are not allowed',
    'Email subjectAltNames are not allowed',
  ],
  [{ uris: ['a'] }, 'URI subjectAltNames are not allowed', 'DNS or IP subjectAltName is required'],
  [{ uris: ['a'], dnsNames }, 'DNS subjectAltNames are not allowed', 'URI subjectAltNames are not allowed'],
  [{ commonName: 'ada' }, NAME, 'DNS or IP subjectAltName is required'],
  [{ commonName: 'ada', dnsNames }, 'DNS subjectAltNames are not allowed', NAME],
])('a kubelet’s request with %j has the problem "%s" as a client and "%s" as a server', (fields, client, server) => {
  expect(kubeletClientProblem(request(fields), ['digital signature', 'client auth'])).toBe(client);
  expect(kubeletServingProblem(request(fields), ['digital signature', 'server auth'])).toBe(server);
});

const MISMATCH = 'usages did not match [client auth digital signature key encipherment]';

test.each<[Usages, string | undefined, string | undefined]>([
  [['client auth', 'key encipherment', 'digital signature'], undefined, undefined],
  [['client auth'], MISMATCH, undefined],
  [['digital signature'], MISMATCH, 'missing required usage for client certificate: client auth'],
  [['client auth', 'digital signature', 'server auth'], MISMATCH, 'invalid usage for client certificate: server auth'],
])('the usages %j have the problem "%s" for a kubelet and "%s" for a user', (usages, forKubelet, forUser) => {
  expect([kubeletClientProblem(request({}), usages), clientProblem(request({}), usages)]).toEqual([
    forKubelet,
    forUser,
  ]);
});
