// Entry of Home, in an editor tab and in the web app.
import { HomeApp } from './frame/home-app.ts';
import type { FromHome, ToHome } from './protocol.ts';

declare function acquireVsCodeApi(): { postMessage(message: FromHome): void };

const host = acquireVsCodeApi();
const app = new HomeApp(document.body.appendChild(document.createElement('div')), (message) =>
  host.postMessage(message),
);
addEventListener('message', ({ data }: MessageEvent<ToHome>) => app.receive(data));
