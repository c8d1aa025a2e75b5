// Tests that the text of a lesson cannot put markup, images or commands on the page.
import { expect, test } from 'vitest';
import { blockHtml, inlineHtml, lastLook } from './markdown.ts';

const block = (text: string): string => blockHtml(text, { canRun: true });

test('shows HTML as text', () => {
  expect(block('<script>alert(1)</script>')).toBe('<p>&lt;script&gt;alert(1)&lt;/script&gt;</p>\n');
  expect(inlineHtml('<b onclick="x">')).not.toContain('<b');
});

test('makes links only to web pages, and loads no images', () => {
  expect(block('[docs](https://kubernetes.io/docs)')).toContain('href="https://kubernetes.io/docs"');
  for (const link of [
    '[a](command:kubelab.stop)',
    '<vscode://a/b>',
    '[a](file:///etc/hosts)',
    '[a][b]\n\n[b]: javascript:x',
  ]) {
    expect(block(link)).not.toContain('href');
  }
  expect(block('![a](https://example.com/a.png)')).not.toContain('<img');
});

test('gives only `sh` blocks a button, and only while they can run', () => {
  expect(block('```sh\necho "<a>"\n```')).toContain('aria-label="Run echo &quot;&lt;a&gt;&quot;"');
  expect(block('```yaml\na: 1\n```')).not.toContain('<button');
  expect(blockHtml('```sh\nls\n```', { canRun: false })).not.toContain('<button');
  expect(blockHtml('```sh\nls\n```', { canRun: false, waitsForAnswer: true })).toContain('Answer first');
});

test('offers the last command again only if it changes nothing', () => {
  const [look, change] = ['```sh\nkubectl get pods\n```', '```sh\nkubectl delete pod web\n```'];
  expect(lastLook(`${change}\n\nThen look:\n\n${look}`)).toBe(look);
  expect(lastLook(`${look}\n\n${change}`)).toBe('');
  expect(lastLook('```sh\nkubectl get pods\nkubectl delete pod web\n```')).toBe('');
});
