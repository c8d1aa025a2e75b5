// What stands in for the extension on the development page and in tests, and how a page is connected to it.
import { type ExtensionApi, serveExtension } from '../extension-api.ts';
import type { ToView } from '../protocol.ts';
import type { EditorApi } from '../store/host-link.ts';

export interface FakeExtension {
  /** The page may call the other methods too. They do nothing. */
  readonly api: Partial<ExtensionApi>;
  /** Called when the page has loaded. */
  start(): void;
  send(message: ToView): void;
}

export function editorApiOf(fake: FakeExtension): EditorApi {
  let saved: unknown;
  const method = (name: string | symbol) => fake.api[name as keyof ExtensionApi] ?? (() => undefined);
  const everyMethod = new Proxy(fake.api, {
    get: (_api, name) => method(name),
    getOwnPropertyDescriptor: (_api, name) => ({ value: method(name), configurable: true }),
  });
  const rpc = serveExtension(everyMethod, (message) => fake.send(message));
  return {
    postMessage(message) {
      if (message.type === 'rpc') rpc.take(message);
      else if (message.type === 'ready') fake.start();
    },
    getState: () => saved,
    setState: (state) => void (saved = state),
  };
}
