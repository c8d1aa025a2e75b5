// Acts as the page of the cluster view: calls the extension, and reads what the extension has sent.
import { changesOf, type EditorState, type ToView } from '../../../webview/protocol.ts';
import { messageFor, type PageCall } from '../../../webview/testing/page-calls.ts';
import { clusterViewType } from '../../window/registry.ts';
import type { Workbench } from './workbench.ts';

interface HasWindow {
  readonly window: Workbench;
}

export function callFromPage({ window }: HasWindow, call: PageCall | { readonly type: 'ready' }): void {
  window.panels.find(clusterViewType)?.fromPage.fire(call.type === 'ready' ? call : messageFor(call));
}

export function messagesToPage({ window }: HasWindow): readonly ToView[] {
  return (window.panels.find(clusterViewType)?.received ?? []) as readonly ToView[];
}

/** The state of the extension, as far as the page has been told. */
export function stateInPage(user: HasWindow): Partial<EditorState> {
  return stateIn(messagesToPage(user));
}

export function stateIn(messages: readonly ToView[]): Partial<EditorState> {
  const changes = messages.filter((message) => message.type === 'editorState').map(changesOf);
  return Object.assign({}, ...changes) as Partial<EditorState>;
}
