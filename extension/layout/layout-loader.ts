// Creates the layout when the tour or the course first needs it, so that its code doesn't slow down the activation.
import type { App } from '../app.ts';
import type { Arrangement } from '../lessons/course-loader.ts';
import type { Layout } from './layout.ts';
import { loadLayout } from './load-layout.ts';

export function createLayoutLoader(getApp: () => App, arrangement: Arrangement | undefined): () => Layout {
  let layout: Layout | undefined;
  return () => {
    if (layout !== undefined) return layout;
    const app = getApp();
    layout = arrangement?.createLayout(app) ?? new (loadLayout())(app);
    app.extension.subscriptions.push(layout);
    return layout;
  };
}
