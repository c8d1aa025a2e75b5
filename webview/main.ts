// Entry of the cluster view: connects the page to the extension and puts the view into it.
import './theme/tokens.ts';
import './theme/toolkit-elements.ts';
import type { ToView } from './protocol.ts';
import { connectView } from './store/connect-view.ts';
import type { EditorApi } from './store/host-link.ts';
import { createViewStore } from './store/view-store.ts';
import { ClusterView } from './screens/cluster-view.ts';
import { loadBoxCode } from './inside/load-box-code.ts';

declare function acquireVsCodeApi(): EditorApi;

const store = createViewStore();
const { conductor, host, start, take } = connectView(store, acquireVsCodeApi(), loadBoxCode);
const reportWindow = (): void => host.extension.noteWindow({ widthPx: outerWidth });
addEventListener('resize', reportWindow);
addEventListener('message', ({ data }: MessageEvent<ToView>) => take(data));
// Any sentence of the view can name a page of the manual.
addEventListener('click', ({ target }) => {
  const place = (target as Element).closest('[data-manual]')?.getAttribute('data-manual');
  if (typeof place === 'string') host.extension.openManual({ place });
});
document.addEventListener('visibilitychange', () => conductor.feeds.setVisible(!document.hidden));

export const view = new ClusterView();
view.store = store;
view.conductor = conductor;
document.body.append(view);
start();
reportWindow();
