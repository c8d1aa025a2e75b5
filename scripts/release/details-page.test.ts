// Tests that the extension's details page and walkthrough have no broken picture or link, with and without a public
// address.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import MarkdownIt from 'markdown-it';
import { expect, test } from 'vitest';
import { walkthrough } from '../../extension/window/walkthrough.ts';
import { detailsPage, publicAddresses } from '../lib/details-page.mjs';
import { root } from '../tidy/sources.ts';

const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const source = read('media/details.md');
const pictures = walkthrough.steps.flatMap(({ media }) => Object.values(media.image));

function targetsOf(page: string, attribute: 'src' | 'href'): readonly string[] {
  const html = new MarkdownIt({ html: true, linkify: true }).render(page);
  return [...html.matchAll(new RegExp(` ${attribute}="([^"]*)"`, 'g'))].map(([, target]) => target ?? '');
}

test('without a public address, the page has no picture and no link, and keeps its text', () => {
  const page = detailsPage(source, undefined);
  expect([...targetsOf(page, 'src'), ...targetsOf(page, 'href')]).toEqual([]);
  expect(page).toContain('The course starts from a single container');
});

test.each([
  ['https://example.com/lab/', 'https://example.com/lab/', 'https://example.com/lab/'],
  [
    'https://example.com/my lab (1)',
    'https://example.com/my%20lab%20%281%29/',
    'https://example.com/my%20lab%20%281%29/',
  ],
  [
    'https://github.com/OWNER/NAME.git',
    'https://github.com/OWNER/NAME/raw/HEAD/',
    'https://github.com/OWNER/NAME/blob/HEAD/',
  ],
])('with the address %s, each picture and link names a file of the repository', (url, picturesAt, pagesAt) => {
  const page = detailsPage(source, publicAddresses(url));
  const shown = targetsOf(page, 'src');
  expect(shown.length).toBeGreaterThan(3);
  expect(
    shown.filter((link) => !link.startsWith(picturesAt) || !existsSync(path.join(root, link.slice(picturesAt.length)))),
  ).toEqual([]);
  const links = targetsOf(page, 'href');
  expect(links.length).toBeGreaterThan(3);
  expect(
    links.filter((link) => !link.startsWith(pagesAt) || !existsSync(path.join(root, link.slice(pagesAt.length)))),
  ).toEqual([]);
});

test.each(['', 'example.com', 'http://example.com', 'https://example.com/?page=1', 'https://me:secret@example.com'])(
  'rejects the address "%s"',
  (url) => expect(() => publicAddresses(url)).toThrow('needs an https address'),
);

test('the pictures of the walkthrough are in the package, and have at most 1.5 MB in all', () => {
  expect(read('.vscodeignore').split(/\r?\n/)).toEqual(
    expect.arrayContaining(pictures.map((file) => `!${path.posix.dirname(file)}/*.svg`)),
  );
  expect(pictures.reduce((sum, file) => sum + statSync(path.join(root, file)).size, 0)).toBeLessThan(1_500_000);
});

test('the page has the numbers of lessons and drills that the course has', () => {
  const count = (part: string): number =>
    readdirSync(path.join(root, 'walkthroughs', part)).filter((name) => /^\d+-(?!cafe-)/.test(name)).length;
  expect(source.match(/\d+ (?:lessons|drills)/g)).toEqual([`${count('lessons')} lessons`, `${count('drills')} drills`]);
});
