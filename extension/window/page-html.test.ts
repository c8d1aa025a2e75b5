// Tests the content security policy of the pages, and that their script stays whole.
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { pageHtml } from './page-html.ts';

const parts = { title: 'Cluster', nonce: 'abc', cspSource: 'https://self.example.com' };

test('the policy denies everything by default, and every script and style has the nonce', () => {
  const html = pageHtml({ ...parts, script: '' });
  const policy = /Content-Security-Policy" content="([^"]*)"/.exec(html)?.[1] ?? '';
  expect(policy).toMatch(
    /^default-src 'none'; script-src 'nonce-abc'; style-src https:\/\/self\.example\.com 'nonce-abc'; font-src /,
  );
  expect(policy).not.toMatch(/unsafe|\*/);
  expect(html).toContain('<meta property="csp-nonce" content="abc">');
  expect([...html.matchAll(/<(?:script|style|link)\b/g)]).toHaveLength(
    [...html.matchAll(/<(?:script|style|link)\b[^>]*nonce="abc"/g)].length,
  );
  expect(html).not.toMatch(/\son\w+=|style="/);
});

test('markup in the strings of a script neither ends it nor changes', () => {
  const html = pageHtml({ ...parts, script: '"<!-- </SCRIPT>" + `</script>` + /<!--/.test("<!--")' });
  const [, script = ''] = /<script[^>]*>(.*?)<\/script>/is.exec(html) ?? [];
  expect(script).not.toContain('<!--');
  expect(runInNewContext(script)).toBe('<!-- </SCRIPT></script>true');
});
