// Entry of the manual, in an editor tab and in the web app.
import { ManualApp } from './manual-app.ts';
import type { FromManual, ToManual } from './protocol.ts';

declare function acquireVsCodeApi(): { postMessage(message: FromManual): void };

const host = acquireVsCodeApi();
const app = new ManualApp(document.body.appendChild(document.createElement('div')), (message) => host.postMessage(message));
addEventListener('message', ({ data }: MessageEvent<ToManual>) => app.receive(data));
