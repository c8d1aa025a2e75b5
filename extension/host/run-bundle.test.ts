// Tests the way of VS Code for the web. page/dialogs/file-drop.slow.test.ts covers that of the page.
import { expect, test } from 'vitest';
import { runInBrowser } from './run-bundle.ts';

test('returns the exports of a bundle that ends with a comment', async () => {
  expect(await runInBrowser('module.exports = { answer: 6 * 7 }; // the end')).toEqual({ answer: 42 });
});
