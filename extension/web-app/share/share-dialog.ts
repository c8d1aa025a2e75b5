// The dialogs of Share and of Open in VS Code.
import { html, nothing, type TemplateResult } from 'lit';
import { icon } from '../../../webview/theme/icons.ts';
import { configuredPage, editorAddress } from '../../links/addresses.ts';
import {
  leftOutWarnings,
  NOTHING_IS_UPLOADED,
  printable,
  SCOPE_TITLES,
  secretsInCopy,
  secretsQuestion,
} from '../../links/link-sentences.ts';
import type { LinkSupport, MadeLink, MadeLinks } from '../../links/link-support.ts';
import type { Question } from '../../notifications.ts';
import { clipboard } from '../dialogs/clipboard.ts';
import { showDialog } from '../dialogs/dialog.ts';
import { servedAddress } from '../early/address.ts';
import { embedSnippet } from '../embed/embedded.ts';
import './share.css';

/** Browsers on Windows pass no longer address to another program. */
const MAX_EDITOR_ADDRESS = 2000;
const SCOPE_HINTS = {
  files: 'A short link to your manifests',
  cluster: 'Objects, history and files',
} as const;

export async function offerLink(offered: MadeLinks, links: LinkSupport): Promise<void> {
  const configured = configuredPage() ?? servedAddress();
  const page = configured ?? 'kubelab.html';
  const address = (): string => `${page}#${link.fragment}`;
  let [link] = offered;
  let sharesSecrets = false;
  let copied = '';
  const content = (close: (wish?: 'file') => void, redraw: () => void): TemplateResult => {
    const update = (change: () => unknown) => (): void => {
      change();
      copied = '';
      redraw();
    };
    const copy = async (what: string, text: string): Promise<void> => {
      await clipboard.writeText(text);
      copied = `The ${what} was copied.`;
      redraw();
    };
    const row = (what: string, text: string, style: string): TemplateResult => html`<div class="share-row">
      <input class="field" readonly aria-label="The ${what}" .value=${text} @focus=${({ target }: Event) => (target as HTMLInputElement).select()} />
      <button class="button ${style}" ?autofocus=${style !== ''} @click=${() => copy(what, text)}>Copy ${what}</button>
    </div>`;
    const embed = (): TemplateResult => html`<details>
      <summary>Embed it in an article or in slides</summary>
      <p class="muted">The frame starts when clicked, and leaves the reader’s saved work alone.</p>
      ${row('HTML', embedSnippet(page, link.fragment), '')}
    </details>`;
    const choice = (each: MadeLink): TemplateResult => html`<label>
      <input type="radio" name="scope" .checked=${each === link} @change=${update(() => (link = each))} />
      <span><b>${SCOPE_TITLES[each.scope]}</b><span class="muted">${SCOPE_HINTS[each.scope]}</span></span>
    </label>`;
    const consent = ({ message, detail, action }: Question): TemplateResult => html`<div class="share-consent">
      <p id="secrets-question"><b>${message}</b> ${detail}</p>
      <label><input type="checkbox" aria-describedby="secrets-question" .checked=${sharesSecrets} @change=${update(() => (sharesSecrets = !sharesSecrets))} />${action}</label>
    </div>`;
    const needsConsent = link.secretsOutsideFiles.length > 0;
    const isAllowed = sharesSecrets || !needsConsent;
    const isShown = isAllowed && !link.isTooLong;
    return html`${offered.length > 1 ? html`<div class="share-scopes" role="radiogroup" aria-label="What to share">${offered.map(choice)}</div>` : nothing}
      <p>${link.summary} ${NOTHING_IS_UPLOADED}</p>
      ${[...link.warnings, ...leftOutWarnings(link)].map(warningOf)}
      ${needsConsent ? consent(secretsQuestion(link)) : nothing}
      ${isShown ? row('link', address(), 'primary') : nothing}
      ${configured === undefined ? html`<p class="muted">This page is a file, so the reader pastes the link: <kbd>F1</kbd>, then “Open a Link”.</p>` : nothing}
      ${list('Files', link.files)} ${list('Commands', link.commands)} ${configured !== undefined && isShown ? embed() : nothing}
      <div class="buttons">
        <span class="muted grow" role="status">${copied}</span>
        <button class="button ${link.isTooLong ? 'primary' : ''}" ?disabled=${!isAllowed} title="The reader opens it with F1, “Open a Link”" @click=${() => close('file')}>Save as file</button>
        <button class="button" @click=${() => close()}>Close</button>
      </div>`;
  };
  if ((await showDialog('Share as a link', content, { kind: 'share' })) === 'file') await links.saveAsFile(address());
}

/** The user takes their own work to VS Code, so this uses the link that holds the most. */
export async function offerForEditor(offered: MadeLinks, links: LinkSupport): Promise<void> {
  const { scope, fragment, isTooLong, secretsOutsideFiles } = offered.at(-1) ?? offered[0];
  const address = `${editorAddress()}#${fragment}`;
  const isPassed = address.length <= MAX_EDITOR_ADDRESS;
  const how = isTooLong
    ? 'This cluster is too large for a link. Save it as a file, and choose that with “Kubelab: More Commands… > Open a Link”.'
    : `The button also copies the link. ${isPassed ? '' : 'Paste it when VS Code asks for it. '}If VS Code does not open, run “Kubelab: More Commands… > Open a Link” there.`;
  const button = html`<a class="button primary" autofocus href=${isPassed ? address : editorAddress()} @click=${() => clipboard.writeText(address)}>Open VS Code</a>`;
  const content = (close: (wish?: 'file') => void): TemplateResult => html`
    <p>VS Code opens a copy of ${scope === 'cluster' ? 'this cluster with its files' : 'your files, because this cluster doesn’t fit in a link'}. It needs the extension Learning Lab for Kubernetes.</p>
    <p class="muted">${how}</p>
    ${secretsOutsideFiles.length === 0 ? nothing : warningOf(secretsInCopy(secretsOutsideFiles))}
    <div class="buttons">
      <button class="button" @click=${() => close()}>Close</button>
      <button class="button" @click=${() => close('file')}>Save as file</button>
      ${isTooLong ? nothing : button}
    </div>`;
  if ((await showDialog('Open in VS Code', content, { kind: 'share' })) === 'file') await links.saveAsFile(address);
}

/** For a page without a cluster. VS Code shows the same page of Home. */
export async function offerRoute(route: string): Promise<void> {
  const content = (close: () => void): TemplateResult => html`
    <p>VS Code opens the course. It needs the extension Learning Lab for Kubernetes.</p>
    <p class="muted">To take your progress with you, export it from this page’s menu, and import it there.</p>
    <div class="buttons">
      <button class="button" @click=${() => close()}>Close</button>
      <a class="button primary" autofocus href=${editorAddress() + route}>Open VS Code</a>
    </div>`;
  await showDialog('Open in VS Code', content, { kind: 'share' });
}

function warningOf(text: string): TemplateResult {
  return html`<p class="share-warning" role="alert">${icon('warning', 'warn')}<span>${text}</span></p>`;
}

function list(title: string, lines: readonly string[]): TemplateResult | typeof nothing {
  return lines.length === 0
    ? nothing
    : html`<details><summary>${title} (${lines.length})</summary><pre>${printable(lines.join('\n'))}</pre></details>`;
}
