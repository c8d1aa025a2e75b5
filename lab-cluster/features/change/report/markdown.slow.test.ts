// Tests that the comment for a pull request fits, and that the user's text stays text in it.
import * as fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { expect, test } from 'vitest';
import { printable } from '../../../base/text/printable.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { markdownText } from './markdown-text.ts';
import { changeMarkdown, errorMarkdown } from './markdown.ts';
import type { Comparison } from './summary.ts';
import { comparisonOf, crowded, effectOf, KINDS, THREE_ENVIRONMENTS } from './testing.ts';

const parser = new MarkdownIt({ html: true, linkify: true });
const SPECIAL =
  '@jo #1 !2 ~bug %3 &amp; $x$ :tada: GH-1 deadbeef1 www.example.com https://example.com [a](b) <img> <!-- </details> /merge';
const PIECES = [
  ...SPECIAL.split(' '),
  ...'`*_|\\().:"-> \n\r\0\u202e'.split(''),
  ' ',
  ' ',
  '``',
  '```',
  '\n\n',
  '1.',
  'word',
  '😀',
];
const texts = fc
  .array(fc.oneof(fc.constantFrom(...PIECES), fc.string({ maxLength: 2 })), { maxLength: 20, size: 'max' })
  .map((parts) => parts.join(''));

/** The text is in every field that can quote the user. */
function quoting(text: string, count: number, kinds = KINDS): Comparison {
  const place = { file: text, line: 1, side: 'next' } as const;
  const environments = Array.from({ length: count }, (_, index) => ({
    name: text + index,
    applications: [{ name: text, tool: text + index }],
    effects: kinds.map((kind) => effectOf(kind, text + index, { text, advice: safe(text), place })),
    notJudged: [{ text: text + index, objects: [], place }],
    assumptions: [text + index],
    sharedMistakes: index,
  }));
  return { ...comparisonOf(...environments), from: { type: 'folder', name: text }, notes: [text] };
}

const outsideCode = (markdown: string): string => parser.render(markdown).replaceAll(/<code>[^<]*<\/code>/g, ' ');

test('begins with the hidden marker, and lists the worst first', async () => {
  await expect(`${changeMarkdown(THREE_ENVIRONMENTS)}\n`).toMatchFileSnapshot(
    `${import.meta.dirname}/testdata/comment.txt`,
  );
});

test('no text becomes HTML, a link, a mention, a reference or a quick action', async () => {
  const commentsOf = (text: string): string =>
    `${changeMarkdown(quoting(text, 2, ['data-deleted']))}\n\n${errorMarkdown([text])}`;
  const tags = outsideCode(commentsOf('word')).match(/<.*?>/g);
  const staysText = (text: string): void => {
    const markdown = commentsOf(text || ' ');
    const html = outsideCode(markdown);
    expect(html.match(/<.*?>/g)).toEqual(tags);
    expect(html.replaceAll(/<.*?>|&quot;/g, ' ')).not.toMatch(/[@#!~%&$/[\]{}|`\\]|:\w+:|\w-\d|[\da-f]{7}|www\./);
    expect(markdown).not.toMatch(/^\s*\//m);
  };
  await fc.assert(fc.property(texts, staysText), { seed: 1, numRuns: 200 });
});

test('every character of a text is shown', async () => {
  const visible = (text: string): string => printable(text.replaceAll(/[\s`…]/g, ''));
  const isKept = (text: string): void => {
    const tokens = parser.parseInline(markdownText(text), {})[0]?.children ?? [];
    expect(visible(tokens.map(({ content }) => content).join(''))).toBe(visible(text));
  };
  await fc.assert(fc.property(texts, isKept), { seed: 1, numRuns: 300 });
});

test('stays under 65,536 characters, whatever the input', async () => {
  const fits = (text: string, repeats: number, count: number): void => {
    const long = text.repeat(repeats);
    for (const markdown of [
      changeMarkdown(quoting(long, count)),
      errorMarkdown(Array.from({ length: count * 9 }, () => long)),
    ])
      expect(new TextEncoder().encode(printable(markdown)).length).toBeLessThan(65_536);
  };
  const examples: [string, number, number][] = [
    ['\0', 70_000, 1],
    ['` ', 500, 9],
    ['😀', 500, 9],
  ];
  await fc.assert(fc.property(texts, fc.nat(100), fc.nat(20), fits), { seed: 1, numRuns: 10, examples });
  const cut = changeMarkdown(crowded(300));
  expect(cut.length).toBeLessThan(65_536);
  expect(cut).toMatch(/Data deleted[^]*… and 292 more[^]*Repaired[^]*remote chart redis[^]*Compared with main/);
});
