// Entry of the tab that shows an application's pages: connects the visit with the extension and with the page's frame.
import { render } from 'lit';
import type { FromPageFrame } from './content/frame-script.ts';
import { PageFrame } from './content/page-frame.ts';
import { appPage } from './page.ts';
import type { FromAppPage, PageAnswer, Surroundings, ToAppPage } from './protocol.ts';
import './styles.ts';
import { formRequest } from './visit/form-request.ts';
import type { SendOrder } from './visit/site-client.ts';
import { Visit } from './visit/visit.ts';

declare function acquireVsCodeApi(): { postMessage(message: FromAppPage): void };

const editor = acquireVsCodeApi();
const frame = new PageFrame(receiveFromPage);
const waiting = new Map<number, (answer: PageAnswer | string) => void>();
let lastId = 0;
let visit: Visit | undefined;
let surroundings: Surroundings = { cluster: 'running', hasRealBrowser: false };

const send: SendOrder = (order) =>
  new Promise((resolve, reject) => {
    waiting.set(++lastId, (answer) => (typeof answer === 'string' ? reject(new Error(answer)) : resolve(answer)));
    editor.postMessage({ type: 'load', id: lastId, order });
  });

function draw(): void {
  if (visit === undefined) return;
  const focused = document.hasFocus() ? document.activeElement : null;
  render(appPage({ visit, surroundings, frame, post: (message) => editor.postMessage(message) }), document.body);
  // The link or button is gone, and the keyboard continues in the new page.
  if (focused?.isConnected === false)
    (document.querySelector<HTMLElement>('.cause, iframe, pre') ?? document.querySelector('input'))?.focus();
}

function receiveFromEditor(message: ToAppPage): void {
  switch (message.type) {
    case 'open':
      visit = new Visit(send, message.entrance, draw);
      return void visit.go({ method: message.entrance.request.method });
    case 'surroundings':
      surroundings = message.surroundings;
      return draw();
    case 'otherHistory':
      return visit?.noteOtherHistory();
    case 'clipboard':
      return frame.paste(message.text);
    case 'loaded':
      waiting.get(message.id)?.(message.answer);
      return void waiting.delete(message.id);
  }
}

function receiveFromPage(message: FromPageFrame): void {
  const shown = visit?.page?.url.replace(/#.*/, '') ?? '';
  switch (message.type) {
    case 'link':
      return message.url.startsWith(`${shown}#`) ? frame.scrollTo(message.url) : void visit?.go({ url: message.url });
    case 'form':
      return void visit?.go(formRequest(message.form, shown));
    case 'paste':
      return editor.postMessage({ type: 'readClipboard' });
    case 'key':
      return void dispatchEvent(new KeyboardEvent('keydown', message.pressed));
  }
}

addEventListener('message', (event: MessageEvent<ToAppPage>) => {
  if (event.source !== document.querySelector('iframe')?.contentWindow) receiveFromEditor(event.data);
});
addEventListener('keydown', (event) => {
  if (!event.altKey || event.key !== 'ArrowLeft' || event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  visit?.back();
});
editor.postMessage({ type: 'ready' });
