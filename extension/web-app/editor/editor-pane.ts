// Draws the editor pane: the names of the open files, the main button of the one in front, and its text.
import { html, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { icon } from '../../../webview/theme/icons.ts';
import { isEditedCopy, menuKeys, nameOf } from '../files/paths.ts';
import { download } from '../files/transfers.ts';
import { attempt } from '../files/workspace-host.ts';
import { Range } from '../values/api-values.ts';
import type { TextDocument } from '../values/text-document.ts';
import type { EditorServices } from './editor-context.ts';
import './editor.css';
import { distinctLabel } from './tab-label.ts';
import type { TextEditor } from './text-editor.ts';

const MODIFIER = /Mac|iPhone|iPad/.test(navigator.userAgent) ? 'Cmd+' : 'Ctrl+';
const CAN_APPLY = 'resourcePath in kubelab.manifestPaths || resourcePath in kubelab.sourceFiles';

export interface EditorTab {
  readonly label: string;
  readonly input: unknown;
  readonly isDirty: boolean;
  isPreview: boolean;
  readonly editor: TextEditor;
  /** The other side of a comparison. */
  readonly original: TextDocument | undefined;
  /** The text when the tab opened. */
  readonly firstText: string;
}

interface Pane extends EditorServices {
  readonly tabs: readonly EditorTab[];
  readonly activeTab: EditorTab;
  select(tab: EditorTab): void;
  close(tab: EditorTab): Promise<unknown>;
}

export function editorPane(pane: Pane): TemplateResult {
  const { host, tabs, activeTab } = pane;
  const main = mainAction(pane);
  // The first Apply may have to wait for the cluster.
  const press = ({ currentTarget }: Event): void => {
    const button = currentTarget as HTMLElement;
    button.ariaBusy = 'true';
    attempt(host, () => Promise.resolve(main?.run()).finally(() => (button.ariaBusy = null)));
  };
  // Before CodeMirror, which has another use for Ctrl+Enter.
  const keys = {
    capture: true,
    handleEvent(event: KeyboardEvent): void {
      const act =
        event.key === 'Enter' ? main?.run : event.key === 's' ? () => activeTab.editor.document.save() : undefined;
      if (act === undefined || !(event.ctrlKey || event.metaKey) || event.altKey) return;
      event.preventDefault();
      attempt(host, act);
    },
  };
  return html`<div class="editor-head">
      <div class="editor-names" role="group" aria-label="Open files">${repeat(
        tabs,
        (tab) => tab,
        (tab) => tabName(pane, tab),
      )}</div>
      ${notesToggle(pane)}
      <button class="tool" aria-label="Editor actions" aria-haspopup="menu" @click=${(event: Event) => showActions(pane, event)}>${icon('more')}</button>
      ${main && html`<button class="button primary" title="${MODIFIER}Enter" @click=${press}>${icon(main.icon)}${main.label}</button>`}
    </div>
    ${note(pane)}
    ${repeat(
      tabs,
      (tab) => tab,
      (tab) => html`<div class="editor-body" ?hidden=${tab !== activeTab} @keydown=${keys}>${tab.editor.element}</div>`,
    )}`;
}

function tabName({ tabs, activeTab, select, close }: Pane, tab: EditorTab): TemplateResult {
  const fileOf = (each: EditorTab) => ({ label: each.label, path: each.editor.document.uri.path });
  const label = distinctLabel(fileOf(tab), tabs.map(fileOf));
  // A file is saved a moment after each keystroke, so its mark would only flicker.
  const isUnsaved = tab.isDirty && tab.editor.document.uri.scheme !== 'file';
  return html`<span class="editor-name">
    <button class="file-name" title=${label} aria-current=${tab === activeTab} @click=${() => select(tab)}>${icon('file')}<span>${label}</span></button>
    ${isUnsaved ? html`<span class="unsaved-mark" role="img" aria-label="Unsaved changes" title="Unsaved changes"></span>` : undefined}
    <button class="tool" aria-label="Close ${label}" @click=${() => close(tab)}>${icon('close')}</button>
  </span>`;
}

function notesToggle({ host, activeTab: { editor, original } }: Pane): TemplateResult | undefined {
  const { uri, languageId } = editor.document;
  const isIn = (paths: string): boolean => host.holds(`resourcePath in kubelab.${paths}`, menuKeys(uri));
  if (original !== undefined || languageId === 'json' || !isIn('manifestPaths')) return undefined;
  const toggle = (): void => attempt(host, () => host.executeCommand('kubelab.explainFile', uri));
  return html`<button class="tool notes-toggle" aria-label="Explain This File" title="Explain This File" aria-pressed=${isIn('explainedPaths')} @click=${toggle}>${icon('text')}</button>`;
}

function mainAction({
  activeTab,
  documents,
  host,
  close,
}: Pane): { label: string; icon: 'play' | 'check'; run(): unknown } | undefined {
  const { document } = activeTab.editor;
  const { uri } = document;
  if (!documents.isEditable(document) || document.isUntitled) return undefined;
  if (isEditedCopy(uri.path)) return { label: 'Save and close', icon: 'check', run: () => close(activeTab) };
  if (uri.scheme !== 'file') return { label: 'Save', icon: 'check', run: () => document.save() };
  const isManifest = host.holds(CAN_APPLY, menuKeys(uri)) && activeTab.original === undefined;
  return isManifest
    ? { label: 'Apply', icon: 'play', run: () => host.executeCommand('kubelab.applyFile', uri) }
    : undefined;
}

function note({ activeTab, documents, close }: Pane): TemplateResult | undefined {
  const {
    editor: { document },
    original,
    firstText,
    label,
  } = activeTab;
  const line = (content: unknown) => html`<p class="editor-note">${content}</p>`;
  if (original !== undefined)
    return line(original.getText() === document.getText() ? 'There are no differences.' : legendOf(label));
  if (!documents.isEditable(document)) return line('Read-only');
  if (document.uri.scheme !== 'file' && !document.isUntitled)
    return line(document.isDirty ? 'Your changes are not in the cluster yet.' : 'This text updates with the cluster.');
  if (!isEditedCopy(document.uri.path)) return undefined;
  const cancel = (): Promise<unknown> => {
    document.edit([{ range: new Range(0, 0, document.lineCount, 0), newText: firstText }]);
    return close(activeTab);
  };
  return line(
    html`The terminal is waiting for this file. <button class="link" @click=${cancel}>Cancel the edit</button>`,
  );
}

/** The title of a comparison names its sides, as in `web: in the cluster ↔ after Apply`. */
function legendOf(title: string): string {
  const [, left = 'before', right = 'after'] = /^(?:.*?: )?(.+) ↔ (.+)$/.exec(title) ?? [];
  return `Lines with −: ${left}. Lines with +: ${right}.`;
}

function showActions({ host, activeTab: { editor } }: Pane, { currentTarget }: Event): void {
  const { document, actions, selection } = editor;
  const own = actions.map(({ label, key, run }) => ({
    label: `${label} (${key.toUpperCase().replace('MOD-', MODIFIER).replace('SHIFT-', 'Shift+')})`,
    run(): void {
      editor.focus();
      attempt(host, run);
    },
  }));
  const save = (): void => download(nameOf(document.uri.path), new TextEncoder().encode(document.getText()));
  const keys = { ...menuKeys(document.uri), editorHasSelection: !selection.isEmpty };
  host.showMenu('editor/context', currentTarget as HTMLElement, keys, document.uri, [
    ...own,
    { label: 'Download', run: save },
  ]);
}
