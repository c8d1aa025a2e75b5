// Tests that an index gives the same entries in each of its layouts.
import { expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { readIndex } from './index-file.ts';

const INDEX = `apiVersion: v1
entries:
  db:
  - annotations:
      changes: |
        version: 9.0.0

        - urls: none
    dependencies:
    - name: common
      version: 8.0.0
    description: &text "Two
      lines\\e"
    sources:
    - https://source.test
    urls:
    - db.tgz
    version: 1.0.0
  - version: latest
  - null
  sources:
  - description: *text
    version: 2.0.0
generated: "2025-01-01T00:00:00Z"
`;

it.each([
  ["Helm's layout", INDEX],
  ['indented lists', stringify(parse(INDEX))],
  ['four spaces', stringify(parse(INDEX), { indent: 4 })],
  ['CRLF', INDEX.replaceAll('\n', '\r\n')],
  ['JSON', JSON.stringify(parse(INDEX))],
])('reads an index with %s', (_, text) => {
  expect([...readIndex(text)].map(([name, chart]) => [name, chart.versions()])).toMatchObject([
    ['db', [{ version: '1.0.0', description: 'Two lines', url: 'db.tgz' }]],
    ['sources', [{ version: '2.0.0', description: 'Two lines', url: '' }]],
  ]);
});

it('parses only the chart that is asked for', () => {
  const index = readIndex(INDEX.replace('*text', '[}'));
  expect(index.get('db')?.versions()).toHaveLength(1);
  expect(() => index.get('sources')?.versions()).toThrow('error converting YAML');
});

it.each([
  ['', 'empty index.yaml'],
  ['<html>', 'no API version'],
])('rejects %j', (text, error) => {
  expect(() => readIndex(text)).toThrow(error);
});
