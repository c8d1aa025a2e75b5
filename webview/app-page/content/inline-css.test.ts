// Tests how styles get their imports and images, and the limits of a page's files.
import { expect, test } from 'vitest';
import { inlineCss } from './inline-css.ts';
import { Resources } from './resources.ts';

const IMAGE = 'url("data:image/png;base64,YQ==")';

async function inlined(css: string, files: Record<string, string> = {}) {
  const asked: string[] = [];
  const resources = new Resources(async (url) => {
    asked.push(url);
    const body = files[url.replace('http://shop/', '')];
    const headers = [['Content-Type', url.endsWith('.css') ? 'text/css' : 'image/png']] as const;
    return body === undefined
      ? '404'
      : { url, response: { status: 200, reason: 'OK', headers, body, isComplete: true, isTooLarge: false } };
  });
  return {
    css: await inlineCss(css, 'http://shop/', resources),
    asked,
    reasons: [...new Set(resources.missing.values())],
  };
}

test('an imported sheet keeps its conditions, and its images are relative to it', async () => {
  const { css, asked } = await inlined('@import url("s/a.css") layer(x) print;', {
    's/a.css': "a{b:URL( 'i' ),url(i)}",
    's/i': 'a',
  });
  expect(css).toBe(`@media print{@layer x{a{b:${IMAGE},${IMAGE}}}}`);
  expect(asked).toHaveLength(2);
});

test('comments, strings, fragments, data and fonts cause no request', async () => {
  const css = `/* url(a) */a{content:"url(b)";fill:url(#c);b:${IMAGE}}`;
  expect(await inlined(`${css}@font-face{src:url(f)}`)).toMatchObject({ css, asked: [] });
});

test('a sheet that imports itself is used once, and one with another content type not at all', async () => {
  const files = { 'a.css': '@import "a.css";a{}', b: 'b{}' };
  expect(await inlined('@import "a.css";@import "b";', files)).toMatchObject({
    css: 'a{}',
    reasons: ['wrong content type, image/png'],
  });
});

test('a page gets at most 50 files, and 16 MB of copies', async () => {
  const many = await inlined(Array.from({ length: 60 }, (_, name) => `url(${name})`).join());
  expect([many.asked.length, many.reasons.toSorted()]).toEqual([50, ['404', 'over the limit of 50 files']]);
  const large = await inlined('@import "a.css";'.repeat(99), { 'a.css': ' '.repeat(1e6) });
  expect([large.css.length, large.reasons]).toEqual([16e6, ['over the limit of 16 MB in total']]);
});
