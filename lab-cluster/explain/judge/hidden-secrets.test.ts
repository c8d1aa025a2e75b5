// Tests which parts of a program's output are hidden.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { repeatsValueOf, withoutCutValuesOf, withoutValuesOf } from './hidden-secrets.ts';

const secret = (value: string): KubeObject => ({ kind: 'Secret', stringData: { value } }) as unknown as KubeObject;

test.each([
  ['1', 'pin=1 is wrong for 10.244.0.1 after 12 tries', 'pin=*** is wrong for 10.244.0.1 after 12 tries'],
  ['on', 'mode on needs a connection', 'mode *** needs a connection'],
  ['ab', 'mysql -pab failed', 'mysql -p*** failed'],
  ['123', 'bad key123x', 'bad ***'],
  ['!', 'bad key !', 'bad key ***'],
  ['admin', 'no role admin', 'no role ***'],
  ['correct horse', 'cat: horse: No such file', 'cat: ***: No such file'],
  ['{\r\n  "first": 2\n}\n', 'at "first": 2 near }', 'at *** near }'],
  ['a"b\\c', '{"key":"a\\"b\\\\c"}', '{"key":"***"}'],
  ['a/b&ü', 'GET /?key=a%2Fb%26%C3%BC', 'GET /?key=***'],
  ['a<b>&', '<p>a&lt;b&gt;&amp;</p>', '<p>***</p>'],
  ['hunter', 'got aHVudGVy and aHVudGVyCg==', 'got *** and ***'],
  ['postgres://ann:Tu%40lip7@vault.example.com/shop', 'Tu@lip7 refused by vault.example.com.', '*** refused by ***.'],
  [
    'host=ledger password=Tulip7',
    'ledger.default.svc rejects Tulip7, unlike ledgers',
    '*** rejects ***, unlike ledgers',
  ],
  ['{"token": "abc"}', 'bad token abc', 'bad token ***'],
  ['redis://:Tulip7@db:6379', 'db rejects Tulip7', '*** rejects ***'],
  ['{"user":"zebra","key":"quokka"}', 'bad key quokka', 'bad key ***'],
  ['region: lagoon\nSALT="heron"\n', 'no salt heron in lagoon', 'no salt *** in ***'],
  ['https://hooks/api/T1/x7?k=9', 'POST /api/T1/x7?k=9, then /api/T1/x7 of the api', 'POST ***, then *** of the api'],
  ['hooks/services/quokka-heron', 'no page /quokka-heron in services', 'no page /*** in services'],
  ['http://hooks/?key=9', 'GET / and GET /?key=9', 'GET / and GET ***'],
  ['', 'nothing to hide', 'nothing to hide'],
  ['\ud800', 'half a character', 'half a character'],
])('with the value %j, %j becomes %j', (value, line, expected) => {
  expect(withoutValuesOf([secret(value)], line)).toBe(expected);
});

test('values that overlap leave no rest', () => {
  expect(withoutValuesOf([secret('plum-tree'), secret('tree-top')], 'a plum-tree-top')).toBe('a ***');
});

test('a value stays in the longer name, image or mount path of the pod, and nowhere else', () => {
  const containers = [{ name: 'db', image: 'postgres:17', volumeMounts: [{ mountPath: '/var/lib/postgresql' }] }];
  const pod = { kind: 'Pod', metadata: { name: 'postgres-0' }, spec: { containers } } as unknown as KubeObject;
  const line = 'postgres-0 with postgres:17 has /var/lib/postgresql, and rejects ';
  expect(withoutValuesOf([secret('postgres'), pod], `${line}postgres`)).toBe(`${line}***`);
});

test('a value is hidden even if it is the whole name of the pod and its image', () => {
  const pod = {
    kind: 'Pod',
    metadata: { name: 'redis' },
    spec: { containers: [{ image: 'redis' }] },
  } as unknown as KubeObject;
  expect(withoutValuesOf([secret('redis'), pod], 'wrong password redis')).toBe('wrong password ***');
});

test('a line that ends in the middle of a value loses that part', () => {
  expect(withoutCutValuesOf([secret('hunter')], 'key=hun…')).toBe('key=***');
});

test.each([
  [['args'], ['--word', 'redis'], true],
  [['env', 0], { name: 'WORD', value: 'redis' }, true],
  [['env', 0], { name: 'WORD', valueFrom: { secretKeyRef: { name: 'redis' } } }, false],
  [['image'], 'redis', false],
])('the field %j with %j repeats the value redis: %s', (path, value, expected) => {
  expect(repeatsValueOf([secret('redis')], path, value)).toBe(expected);
});
