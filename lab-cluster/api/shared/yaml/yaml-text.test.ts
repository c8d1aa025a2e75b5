// Compares the server's YAML with the output of Kubernetes, and reads it back with another YAML library.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { yamlText } from './yaml-text.ts';
import { oracleFolder } from '../../../testing/oracle/recordings.ts';

const tables = join(oracleFolder(), 'tables');

describe('YAML, compared with the output of Kubernetes', () => {
  it.each(['pods', 'nodes', 'services'])('is the same text for %s', (plural) => {
    const objects = JSON.parse(readFileSync(join(tables, `get-${plural}.objects.json`), 'utf8')) as unknown;
    expect(yamlText(objects)).toBe(readFileSync(join(tables, `get-${plural}.yaml`), 'utf8'));
  });
});

describe('YAML', () => {
  it('can be read back, whatever the value is', async () => {
    const anything = fc.jsonValue({ maxDepth: 4 });
    await fc.assert(
      fc.property(anything, (value) => {
        const isContainer = typeof value === 'object' && value !== null;
        const document = isContainer ? value : { value };
        expect(parse(yamlText(document), { version: '1.2' })).toEqual(JSON.parse(JSON.stringify(document)));
      }),
      { numRuns: 500, seed: 1 },
    );
  });

  it.each([
    ['n', '"n"'],
    ['1', '"1"'],
    ['0x1f', '"0x1f"'],
    ['1e3', '"1e3"'],
    ['2026-11-20T11:42:44Z', '"2026-11-20T11:42:44Z"'],
    ['12:30', '"12:30"'],
    ['', '""'],
    ['nginx:1.27', 'nginx:1.27'],
    ['a: b', "'a: b'"],
    ['*', "'*'"],
    ["it's: so", "'it''s: so'"],
    ['- x', "'- x'"],
    ['-x', '-x'],
    [' lead', "' lead'"],
    ['tab\there', '"tab\\there"'],
    ['one\ntwo', '|-\n  one\n  two'],
    ['one\ntwo\n', '|\n  one\n  two'],
    ['ends in space \nx', '"ends in space \\nx"'],
    ['ünïcode ☸', 'ünïcode ☸'],
  ])('writes %j as %j', (text, written) => {
    expect(yamlText({ k: text })).toBe(`k: ${written}\n`);
  });

  it.each([
    ['a block', 'one\ntwo\n', '|\n  one\n  two'],
    ['a block that begins with a space', ' one\ntwo', '|2-\n   one\n  two'],
    ['a long line', `${'x'.repeat(80)} end`, `${'x'.repeat(80)}\n  end`],
  ])('indents %s in a list two spaces further than its dash', (_, text, written) => {
    const document = yamlText({ args: [text] });
    expect(document).toBe(`args:\n- ${written}\n`);
    expect(parse(document)).toEqual({ args: [text] });
  });

  it('sorts keys like go-yaml, with numbers by value', () => {
    expect(yamlText({ a10: 1, a2: 1, B: 1, 'f:b': 1, '.': 1 })).toBe('.: 1\nB: 1\na2: 1\na10: 1\nf:b: 1\n');
  });
});

it('quotes only the dates and times that exist, as kubectl does', () => {
  expect(
    yamlText(['2024-02-29', '2024-02-31', '2024-01-01T23:00:00Z', '2024-01-01T25:00:00Z', '2024-01-01T10:00:00']),
  ).toBe('- "2024-02-29"\n- 2024-02-31\n- "2024-01-01T23:00:00Z"\n- 2024-01-01T25:00:00Z\n- 2024-01-01T10:00:00\n');
});
