// Loads the support for links on first use.
import type { App } from '../app.ts';
import type { LinkSupport } from './link-support.ts';
import { loadLinks } from './load-links.ts';

export function createLinkLoader(app: App): () => LinkSupport {
  let links: LinkSupport | undefined;
  const load = (): LinkSupport => (links ??= new (loadLinks())(app));
  // After a reload, the status bar must offer the way back.
  if (app.activities.linkFolder !== undefined) load();
  return load;
}
