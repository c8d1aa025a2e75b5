// Tests the order of the host's messages.
import { expect, test, vi } from 'vitest';
import { openBrowser } from '../testing/browser.ts';
import { ManualApp } from './manual-app.ts';

test('shows a place that the host has already named before it sent the pages', () => {
  openBrowser();
  vi.stubGlobal('scrollY', 0);
  const root = document.createElement('div');
  const send = vi.fn();
  const app = new ManualApp(root, send);
  const manual = {
    introduction: '',
    parts: [],
    pictures: {},
    pages: [{ id: 'use/keys', title: 'Keys', markdown: 'Text' }],
  };
  app.receive({ type: 'show', place: 'use/keys' });
  app.receive({ type: 'manual', manual, host: 'web' });
  app.receive({ type: 'show', place: 'use/keys' });
  expect(root.querySelector('h1')?.textContent).toBe('Keys');
  expect(send).toHaveBeenLastCalledWith({ type: 'title', title: 'Keys', place: 'use/keys' });
});
