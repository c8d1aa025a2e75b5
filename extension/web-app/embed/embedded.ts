// The form of the page for a frame in an article: it loads nothing before a click, and stores nothing.

/** It is in the query, because the page uses the fragment for its own addresses. */
export function isEmbedded(): boolean {
  return new URLSearchParams(location.search).has('embed');
}

const STYLES = `.start button{padding:12px 24px;border:1px solid #0000;border-radius:8px;background:#0067c0;color:#fff;font:inherit;font-size:16px;font-weight:600;cursor:pointer}
.start button:focus-visible{outline:2px solid light-dark(#0067c0,#fff);outline-offset:2px}`;

/** Shows a button in the outline of the page, and resolves when the reader has clicked it. */
export async function waitForStart(): Promise<void> {
  const loading = document.querySelector('#loading main');
  const create = (tag: string, textContent = ''): HTMLElement =>
    Object.assign(document.createElement(tag), { textContent });
  const button = create('button', 'Start the cluster');
  const start = Object.assign(create('main'), { className: 'start' });
  start.append(
    create('style', STYLES),
    button,
    create('p', 'A simulated Kubernetes cluster runs here, in your browser. Nothing is saved.'),
  );
  loading?.replaceWith(start);
  await new Promise((resolve) => button.addEventListener('click', resolve));
  start.replaceWith(loading ?? '');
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
