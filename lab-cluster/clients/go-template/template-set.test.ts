// What Go itself answers is recorded in clients/helm/render/testdata/templates.txt.
import { expect, it } from 'vitest';
import { stringOfBytes } from '../../base/text/utf8.ts';
import { ParseError, parseTemplate } from './parser.ts';
import { bytesOfString } from './strings.ts';
import { TemplateSet } from './template-set.ts';
import { TextCache } from './text-cache.ts';

function run(text: string): string {
  const set = new TemplateSet({ functions: {}, missingKey: 'invalid' });
  return set.execute(set.add({ name: 'a', text }), null);
}

function underlined(text: string): string {
  try {
    parseTemplate(text, () => false);
  } catch (error) {
    if (error instanceof ParseError) return text.slice(error.range.start, error.range.end);
  }
  return 'nothing';
}

it.each([
  [
    'a loop',
    '{{range 1000000}}{{range 1000000}}{{end}}{{end}}',
    'a:1:25: executing "a" at <1000000>: the simulation limits a rendering to 2000000 steps',
  ],
  ['a recursion', '{{template "a"}}', 'the simulation limits templates to a depth of 300 calls, and "a" exceeds it'],
  [
    'a text that doubles',
    '{{$a := "x"}}{{range 99}}{{$a = print $a $a}}{{end}}',
    'the simulation limits a text to 16000000 characters',
  ],
  ['a long output', `{{range 99999}}${'x'.repeat(1000)}{{end}}`, 'the simulation limits a text to 16000000 characters'],
  ['deep parentheses', `{{${'('.repeat(9999)}`, 'the simulation limits blocks and parentheses to a depth of 500'],
])('stops %s at its limit', (_, text, message) => {
  expect(() => run(text)).toThrow(message);
});

it('reads hexadecimal numbers as Go does', () => {
  const printed = ['0x1p20', '0X1P-2', '0x1.8p1', '-0x.8p0', '0x_1p4', '0x1e', '-0x1e'].map((each) =>
    run(`{{printf "%v %[1]T" ${each}}}`),
  );
  expect(printed.join()).toBe('1.048576e+06 float64,0.25 float64,3 float64,-0.5 float64,16 float64,30 int,-30 float64');
  expect(['0x1.8', '0x1p', '0x.p1', '0x1p9999'].filter((each) => underlined(`{{${each}}}`) === 'nothing')).toEqual([]);
});

it('marks the action with a syntax error', () => {
  expect(underlined('a: {{ 1 }} {{ nope 1 }} b')).toBe('{{ nope 1 }}');
  expect(underlined('a: {{ .a }\nb: {{ .b }}')).toBe('{{ .a }');
});

it('marks the block that lacks its end, and uses the indentation to choose it', () => {
  expect(underlined('{{ if .a }}\n{{ with .b }}\n{{ end }}\n')).toBe('{{ if .a }}');
  expect(underlined('{{ if .a }}\n  {{ with .b }}\n  b\n{{ end }}\n')).toBe('{{ with .b }}');
});

it('keeps every byte of a string that is no valid UTF-8', () => {
  const bytes = '\xff\xc3\xa9\xc3\xed\xa0\x80\xf0\x9f\x98\x80';
  expect(stringOfBytes(bytes)).toBe('\udcffé\udcc3\udced\udca0\udc80😀');
  expect(bytesOfString(stringOfBytes(bytes))).toBe(bytes);
});

it('forgets the texts that were used least recently when the cache is full', () => {
  const cache = new TextCache<string>(450);
  const made: string[] = [];
  for (const text of 'abcdaeab') cache.get(text, () => String(made.push(text)));
  expect(made.join('')).toBe('abcdeb');
});
