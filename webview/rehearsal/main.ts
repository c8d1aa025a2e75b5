// Entry of the page of a rehearsal: draws what the extension sends.
import { render } from 'lit';
import { rehearsalPage } from './page.ts';
import type { FromRehearsalPage, RehearsalPage } from './protocol.ts';
import './styles.ts';

declare function acquireVsCodeApi(): { postMessage(message: FromRehearsalPage): void };

const editor = acquireVsCodeApi();

addEventListener('message', ({ data }: MessageEvent<RehearsalPage>) => {
  const focused = document.activeElement;
  const card = focused?.closest('article');
  render(
    rehearsalPage(data, (message) => editor.postMessage(message)),
    document.body,
  );
  // The clicked button is gone, and the keyboard continues near it.
  if (document.hasFocus() && focused?.isConnected === false)
    (card?.isConnected === true ? card : document.querySelector('h1'))?.focus({ preventScroll: true });
});
editor.postMessage({ type: 'ready' });
