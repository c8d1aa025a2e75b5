// The script of index.html. It fetches each pack from the page's own server, on first use.
import { gunzip, loadPage } from './load-page.ts';

void loadPage(async (pack) => {
  if (location.protocol === 'file:') throw new Error('This file needs a web server. Open kubelab.html instead.');
  try {
    const response = await fetch(pack);
    if (!response.ok) throw new Error(`status ${response.status}`);
    return await gunzip(response);
  } catch (cause) {
    throw new Error(`A part of the page could not be loaded (${pack}). Check your connection, and reload the page.`, { cause });
  }
});
