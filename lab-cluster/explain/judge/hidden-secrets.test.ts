// Tests which parts of a quoted log line are hidden.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { hidingSecrets, hidingValuesOf, withoutValuesOf } from './hidden-secrets.ts';

test.each([
  [['shop', 'shop123', 'bad'], 'shop said “bad shop123 for shop”', 'shop said “bad *** for ***”'],
  [['first\r\n  second\n'], '“second first”', '“*** ***”'],
  [['password'], '“a pass…ord b”', '“a … b”'],
  [[], '“a pass…ord b”', '“a pass…ord b”'],
])('with the values %j, %s becomes %s', (values, text, expected) => {
  const secrets = values.map((value) => ({ kind: 'Secret', data: { key: btoa(value) } }) as unknown as KubeObject);
  expect(hidingSecrets(secrets)({ text })).toEqual({ text: expected });
});

test('a whole message loses long values everywhere, and short ones as words of a quotation', () => {
  const secret = { kind: 'Secret', metadata: { name: 'login' }, stringData: { word: 'sesame', pin: 1 } } as unknown as KubeObject;
  expect(hidingValuesOf([secret])('sesame ends with 1: “pin=1 at 12 ses…me”')).toBe('*** ends with 1: “pin=*** at 12 …”');
});

test('a sentence keeps the word password, even if a Secret has that value', () => {
  const stringData = { first: 'password', second: 'tulip' };
  const hide = hidingValuesOf([{ kind: 'Secret', metadata: { name: 'login' }, stringData } as unknown as KubeObject]);
  expect(hide('wrong password for tulip: “password refused”')).toBe('wrong password for ***: “*** refused”');
});

test.each([
  ['postgres://ann:Tu%40lip7@vault.example.com/shop', 'Tu@lip7 refused by vault.example.com.', '*** refused by ***.'],
  ['host=ledger password=Tulip7', 'ledger.default.svc rejects Tulip7, unlike ledgers', '*** rejects ***, unlike ledgers'],
  ['{"token": "Tulip7"}', 'bad token Tulip7', 'bad token ***'],
  ['redis://:Tulip7@cache:6379', 'cache rejects Tulip7', 'cache rejects ***'],
])('hides the parts of %s, except the name of a Service', (value, line, expected) => {
  const objects = [
    { kind: 'Secret', stringData: { value } },
    { kind: 'Service', metadata: { name: 'cache' } },
  ] as unknown as KubeObject[];
  expect(withoutValuesOf(objects, line)).toBe(expected);
});

test('a value stays in the name of an image that the pod runs, and nowhere else', () => {
  const secret = { kind: 'Secret', metadata: { name: 'login' }, stringData: { user: 'tulip' } };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web' }, spec: { containers: [{ name: 'web', image: 'tulips/web:1' }] } };
  expect(withoutValuesOf([secret, pod] as unknown as KubeObject[], 'tulips/web:1 rejects tulip')).toBe('tulips/web:1 rejects ***');
  const namesake = { ...pod, spec: { containers: [{ name: 'web', image: 'tulip' }] } };
  expect(withoutValuesOf([secret, namesake] as unknown as KubeObject[], 'wrong password tulip')).toBe('wrong password ***');
});
