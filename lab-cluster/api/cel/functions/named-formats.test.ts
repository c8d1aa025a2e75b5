// Tests the named formats.
import { describe, expect, test } from 'vitest';
import { valueOf } from '../../../testing/fixtures/cel-answers.ts';
import { testLines } from '../../../testing/fixtures/line-table.ts';

describe('messages and identity', () => {
  const table = String.raw`
    format.uri().validate('') => some(["parse \"\": empty url"])
    format.uri().validate('a/b') => some(["parse \"a/b\": invalid URI for request"])
    format.uuid().validate('a') => some(["does not match the UUID format"])
    format.byte().validate('a') => some(["invalid base64"])
    format.date().validate('a') => some(["invalid date"])
    format.datetime().validate('a') => some(["invalid datetime"])
    format.named('uuid').value() == format.uuid() => true
    format.uri() == format.uuid() => false
    format.named('UUID') => none`;
  testLines(table, valueOf);
});

test.each([
  ['dns1123Label', ['1a', 'a'.repeat(63)], ['a.b', 'a-', 'a'.repeat(64)]],
  ['dns1123Subdomain', ['a.b'], ['a.', 'A']],
  ['dns1035Label', ['a1'], ['1a']],
  ['qualifiedName', ['a.test/B_c'], ['a/b/c', '']],
  ['dns1123LabelPrefix', ['a-', 'a'], ['-', 'a.', 'a.b-']],
  ['dns1123SubdomainPrefix', ['a.b-'], ['-', 'a_']],
  ['dns1035LabelPrefix', ['a-'], ['1-']],
  ['labelValue', ['', 'A_b'], ['a/b']],
  ['uri', ['https://a.test', '/a'], ['a.test']],
  ['uuid', ['123E4567-e89b-12d3-a456-426614174000'], ['123e4567-e89b-12d3-a456-42661417400']],
  ['byte', ['YQ==', 'YWI=', 'YWJj'], ['YQ', 'Y!==']],
  ['date', ['2024-02-29'], ['2023-02-29', '2024-02-29T00:00:00Z']],
  ['datetime', ['2024-02-29T00:00:00Z'], ['2024-02-29']],
])('%s accepts %j and rejects %j', (name, good, bad) => {
  expect([...good, ...bad].filter((text) => valueOf(`format.${name}().validate('${text}')`) === 'none')).toEqual(good);
});
