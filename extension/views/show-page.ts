// Puts a built page into a webview.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { vscode } from '../vscode.ts';
import { pageHtml } from './page-html.ts';

/** `file`: the name of its script in dist/webview. */
export function showPage(webview: vscode.Webview, extensionUri: vscode.Uri, title: string, file: string): void {
  webview.html = pageHtml({
    title,
    nonce: randomBytes(16).toString('base64url'),
    cspSource: webview.cspSource,
    script: readFileSync(vscode.Uri.joinPath(extensionUri, 'dist', 'webview', file).fsPath, 'utf8'),
  });
}
