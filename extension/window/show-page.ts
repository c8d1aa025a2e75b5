// Puts a built page into a webview.
import type * as vscode from 'vscode';
import { host } from '#host';
import { shippedPath } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import { showError } from '../notifications.ts';
import { pageHtml } from './page-html.ts';

/** `file`: the name of its script in dist/webview. */
export function showPage(
  panel: vscode.WebviewPanel,
  extensionUri: vscode.Uri,
  title: string,
  file: string,
  { allowsInlineStyles = false } = {},
): void {
  const { webview } = panel;
  const show = (script: string): void => {
    webview.html = pageHtml({
      title,
      nonce: host.randomId(),
      cspSource: webview.cspSource,
      script,
      allowsInlineStyles,
    });
  };
  const scriptFile = shippedPath({ extensionUri }, `dist/webview/${file}`);
  const script = host.files.shippedText(scriptFile);
  if (script !== undefined) return show(script);
  let isOpen = true;
  panel.onDidDispose(() => (isOpen = false));
  host.files.readText(scriptFile).then(
    (fetched) => isOpen && show(fetched),
    (error: unknown) => showError(`“${title}” did not load. Check the network, and reload the tab. ${textOf(error)}`),
  );
}
