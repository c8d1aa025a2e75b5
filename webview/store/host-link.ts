// The page's connection to the extension, and to the data that the editor saves for it.
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import { callExtension, type ExtensionApi, type RpcEnd, type ViewMethod } from '../extension-api.ts';
import type { FromView } from '../protocol.ts';

/** The functions that VS Code gives a webview. The development page has a replacement. */
export interface EditorApi {
  postMessage(message: FromView): void;
  getState(): unknown;
  setState(state: unknown): void;
}

export interface HostLink {
  readonly extension: ExtensionApi;
  /** Calls the cluster through the extension. */
  call<M extends ViewMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']>;
}

export function createHostLink(editor: EditorApi): HostLink & RpcEnd {
  const { extension, take } = callExtension((message) => editor.postMessage(message));
  return { extension, take, call: (method, params) => extension.call({ method, params }) as Promise<never> };
}
