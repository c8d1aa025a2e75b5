// Tests that a SOPS file gets no false errors, and never an edit.
import { expect, test } from 'vitest';
import { checkManifest } from '../../api/check-manifest.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import { deployment, manifest, pod } from './assist/testing.ts';
import { finished, ManifestReader } from './manifest-reader.ts';
import type { Problem, Purpose } from './manifest-types.ts';
import { renamed } from './references/testing.ts';
import { refusedProblems } from './refused-problems.ts';
import { FileWarnings } from './warnings/file-warnings.ts';

const VALUE = 'ENC[AES256_GCM,data:AAAA,iv:AAAA,tag:AAAA,type:str]';
const SOPS = 'sops:\n  version: 3.9.0\n';
const secret = (fields: string): string => manifest('Secret', 'web', fields) + SOPS;
const SECRET = secret(`data:\n  password: ${VALUE}`);
const WHOLE = manifest(VALUE, VALUE, `data:\n  a: ${VALUE}`, VALUE) + SOPS;
const user = (name: string, key: string): string =>
  `---\n${pod(`      env: [{name: A, valueFrom: {secretKeyRef: {name: ${name}, key: ${key}}}}]\n`)}`;

function problemsOf(text: string, purpose: Purpose): readonly Problem[] {
  const reader = new ManifestReader(checkManifest, undefined, purpose);
  const { problems } = finished(reader.read('/a.yaml', text));
  const files = new Map([['/a.yaml', { text, documents: () => reader.documentsOf('/a.yaml') }]]);
  return [...problems, ...finished(new FileWarnings(files, { purpose }).of('/a.yaml'))];
}

test.each([
  ['a Secret', SECRET + user('web', 'password'), []],
  ['a missing key', SECRET + user('web', 'pasword'), ['missing-key']],
  ['a misspelt field', secret(`stringDta:\n  a: ${VALUE}`), ['stringDta']],
  ['an invalid key', secret(`data:\n  a b: ${VALUE}`), ['data[a b]']],
  ['a pull secret', secret(`type: kubernetes.io/dockerconfigjson\ndata:\n  .dockerconfigjson: ${VALUE}`), []],
  ['another kind', pod(`      imagePullPolicy: ${VALUE}\n  restartPolicy: never\n`) + SOPS, ['spec.restartPolicy']],
  ['a wholly encrypted Secret', `${WHOLE}---\n${manifest('Secret', 'settings')}${user('setings', 'a')}`, []],
  ['a file that has lost its sops field', SECRET.replace(SOPS, ''), ['data.password']],
])('%s', (_, text, codes) => {
  expect(problemsOf(text, 'editor')).toMatchObject(codes.map((code) => ({ code, fixes: [] })));
});

test.each([SECRET, WHOLE])('the command notes what it has not checked', (text) => {
  expect(problemsOf(text, 'command')).toMatchObject([
    { severity: 'information', rule: 'encrypted', start: text.indexOf('sops') },
  ]);
});

test('a refused apply and Rename name the sops command', () => {
  expect(refusedProblems(SECRET, {} as Status)).toMatchObject([
    { severity: 'error', message: expect.stringContaining('sops decrypt') },
  ]);
  const text = `${deployment('web', 'app: w‸eb', 'app: web')}---\n${SECRET}`;
  expect(() => renamed({ 'a.yaml': text }, 'shop')).toThrow('sops edit');
});
