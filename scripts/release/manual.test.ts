// Tests the manual as the packages carry it: its pages, its links, and the references of messages.
import { expect, test } from 'vitest';
import { REFERRED_PAGES } from '../../lab-cluster/base/text/manual-reference.ts';
import type { Manual } from '../../lab-cluster/features/manual/manual-types.ts';
import * as sections from '../../lab-cluster/features/manual/sections.ts';
import { pageHtml } from '../../webview/manual/page-html.ts';
import { compileManual } from '../lib/manual.mjs';
import { listFiles, readSource } from '../tidy/sources.ts';

const manual = compileManual(sections) as Manual;
const front = { id: '', title: '', markdown: manual.introduction };
const drawn = [front, ...manual.pages].map((page) => ({
  id: page.id,
  html: pageHtml(page, { ...manual, href: () => '' }),
}));
const all = (html: string, pattern: RegExp): readonly string[] =>
  [...html.matchAll(pattern)].map(([, found = '']) => found);
const places = new Set(
  drawn.flatMap(({ id, html }) => [id, ...all(html, / (?:id|data-name)="(.*?)"/g).map((name) => `${id}#${name}`)]),
);

test('has every page except those on internals', () => {
  const files = listFiles().filter((file) => /^docs\/(?!internals\/|README).*\.md$/.test(file));
  expect(manual.pages.map(({ id }) => `docs/${id}.md`).sort()).toEqual(files.toSorted());
});

test('has no dead link, and no link that Markdown does not recognise', () => {
  const links = drawn.flatMap(({ id, html }) => all(html, /data-place="(.*?)"/g).map((place) => ({ id, place })));
  expect(links.filter(({ place }) => !places.has(place))).toEqual([]);
  expect(links.length).toBeGreaterThan(500);
  expect(drawn.flatMap(({ html }) => all(html.replace(/<code[^]*?<\/code>/g, ''), /(\]\(\S*)/g))).toEqual([]);
});

test('has each page that a message or a command names, and a row for a warning', () => {
  const named = [...Object.keys(REFERRED_PAGES), 'reference/coverage', 'reference/warnings#flag-as-command'];
  expect(named.filter((place) => !places.has(place))).toEqual([]);
});

test('a guide whose example needs a sample file says where to get it', () => {
  const guides = manual.pages.filter(({ markdown }) => /kubectl .* walkthroughs\/samples\//.test(markdown));
  expect(guides.length).toBeGreaterThan(0);
  expect(guides.filter(({ markdown }) => !markdown.includes('(learn/tour#sample-files)')).map(({ id }) => id)).toEqual(
    [],
  );
});

test('is in both packages', () => {
  expect(readSource('.vscodeignore').text).toContain('!dist/manual/**');
  expect(readSource('.npmignore').text).toContain('!/dist/manual/manual.json');
});

test('turns a link to a file that the packages lack into its path, and leaves code alone', () => {
  const files: Readonly<Record<string, string>> = {
    'docs/README.md':
      '# M\r\n\r\n## Use\r\n\r\n| run | [a](use/try.md) |\r\n\r\n## Internals\r\n\r\n[b](internals/simulation.md)',
    'docs/use/try.md':
      '# `A`\n\n<!-- note -->\n[why](../internals/simulation.md#c), [top](#top), [all](../README.md), `[x](y.md)`',
  };
  expect(compileManual(sections, (file: string) => Buffer.from(files[file] ?? ''))).toMatchObject({
    parts: [{ topics: [] }, { title: 'Use', topics: [{ title: 'run', entries: [{ place: 'use/try', label: 'a' }] }] }],
    pages: [
      {
        id: 'use/try',
        title: 'A',
        markdown: 'why (`docs/internals/simulation.md` in kubelab’s source), [top](use/try#top), [all](), `[x](y.md)`',
      },
    ],
  });
});
