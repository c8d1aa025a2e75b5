// Tests what a screen reader finds on the Legend page.
import { html } from 'lit';
import { expect, test } from 'vitest';
import { draw, openBrowser, texts } from '../testing/browser.ts';

test('the page describes each state, shape and short name in words', async () => {
  openBrowser();
  await import('./legend-page.ts');
  await draw(html`<kl-legend></kl-legend>`);
  for (const hidden of document.querySelectorAll('[aria-hidden]')) hidden.remove();
  expect(texts('tbody th')).toEqual(['ready', 'starting', 'waiting', 'failing', 'stopping', 'done', 'assumed']);
  expect(texts('tbody tr')).toContain('waiting amber, an hourglass It needs something else first.');
  expect(texts('li')).toEqual(
    expect.arrayContaining(['Service a pill', 'Claim a ticket', 'Not there a dashed outline']),
  );
  expect(texts('code').slice(0, 3)).toEqual(['web-65c4cf84c4-5g6g7', 'web-…-5g6g7', '…-5g6g7']);
});
