// Entry of the manual, in an editor tab and in the web app.
import { ManualApp } from './manual-app.ts';
import type { FromManual, SavedManual, ToManual } from './protocol.ts';

declare function acquireVsCodeApi(): { postMessage(message: FromManual): void; setState(state: SavedManual): void };

const host = acquireVsCodeApi();
const app = new ManualApp(document.body.appendChild(document.createElement('div')), (message) => {
  if (message.type === 'title') host.setState({ place: message.place });
  host.postMessage(message);
});
addEventListener('message', ({ data }: MessageEvent<ToManual>) => app.receive(data));
