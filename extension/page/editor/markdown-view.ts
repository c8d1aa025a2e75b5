// Draws Markdown with the parser of the lessons, which allows no HTML. The parser loads on first use.
import { html } from 'lit';
import type * as api from 'vscode';
import type * as Parser from '../../../webview/lesson/markdown.ts';
import { showDialog } from '../dialogs/dialog.ts';
import { scriptUrl } from '../files/shipped-files.ts';
import { elementWith } from './editor-context.ts';

let parser: typeof Parser | undefined;

export async function markdownElement(source: string | Pick<api.MarkdownString, 'value'>): Promise<HTMLElement> {
  parser ??= (await import(await scriptUrl('page/markdown.js'))) as typeof Parser;
  // The page has no other pages of the manual, so their links become text.
  const text = (typeof source === 'string' ? source : source.value).replace(/\[([^[\]\n]+)\]\((?:[\w./-]+\.md|#)[\w#-]*\)/g, '$1');
  const element = elementWith('markdown');
  element.innerHTML = parser.blockHtml(text, { canRun: false });
  for (const link of element.querySelectorAll('a')) Object.assign(link, { target: '_blank', rel: 'noreferrer' });
  return element;
}

/** The editor pane is too narrow for the tables of the manual. */
export async function showManualPage(text: string): Promise<void> {
  const [heading = '', title = 'Manual'] = /^# (.*)/m.exec(text) ?? [];
  const body = await markdownElement(text.slice(text.indexOf(heading) + heading.length));
  Object.assign(body, { tabIndex: 0, autofocus: true, role: 'document', ariaLabel: title });
  void showDialog(title, (close) => html`${body}<div class="buttons"><button class="button" @click=${() => close()}>Close</button></div>`, {
    kind: 'question manual-page',
  });
}
