// The form of the page for a frame in an article: it loads nothing before a click, and stores nothing.

/** It is in the query, because the page uses the fragment for its own addresses. */
export function isEmbedded(): boolean {
  return new URLSearchParams(location.search).has('embed');
}

/** The HTML that shows a link in an article. The frame keeps its origin, because it loads its parts from there. */
export function embedSnippet(page: string, fragment: string): string {
  const url = new URL(page);
  url.searchParams.delete('embed');
  url.search += url.search === '' ? 'embed' : '&embed';
  const source = `${url.href}#${fragment}`.replaceAll('&', '&amp;').replaceAll('"', '&quot;');
  const rights =
    'sandbox="allow-scripts allow-same-origin allow-forms allow-downloads allow-popups allow-top-navigation-to-custom-protocols" allow="clipboard-write"';
  return `<iframe title="A simulated Kubernetes cluster" style="width:100%;height:640px;border:1px solid #8888" loading="lazy" ${rights} src="${source}"></iframe>`;
}
