// Tests what the built page tells chat apps about itself.
import { expect, test } from 'vitest';
import { siteFiles } from './site.ts';

const parts = { loaders: { served: '', singleFile: '', serviceWorker: '' }, outline: '', files: {} };
const picture = Buffer.from('a picture');

test.each(['https://example.com/kubelab', 'https://example.com/kubelab/'])(
  'a page at %s names its picture below that path, and comes with it',
  (pageUrl) => {
    const site = siteFiles({ ...parts, preview: { pageUrl, picture } });
    expect(String(site.get('index.html'))).toContain(
      '<meta property="og:image" content="https://example.com/kubelab/link-preview.png">',
    );
    expect(site.get('link-preview.png')).toBe(picture);
  },
);

test('a page without a public address has a title and a description, but no picture', () => {
  const site = siteFiles(parts);
  expect(String(site.get('index.html')).match(/og:\w+/g)).toEqual(['og:type', 'og:title', 'og:description']);
  expect(site.has('link-preview.png')).toBe(false);
});

test.each(['', '/kubelab/', 'https://example.com/#/playground'])('rejects the public address "%s"', (pageUrl) => {
  expect(() => siteFiles({ ...parts, preview: { pageUrl, picture } })).toThrow('must look like https://');
});
