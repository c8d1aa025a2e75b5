// What the page of the cluster view may ask of the cluster and of the extension.
import { OBJECT_ACTIONS } from '../../lab-cluster/base/text/object-actions.ts';
import { viewMethods } from '../../webview/extension-api.ts';
import type { ObjectCommand } from '../../webview/protocol.ts';

/** The only methods of the lab that the page may call. */
export const allowedMethods: ReadonlySet<string> = new Set(viewMethods);

/** The only commands that the page may run on an object. */
export const objectCommands: ReadonlySet<string> = new Set<ObjectCommand>([
  ...OBJECT_ACTIONS.map(({ command }) => command),
  'addBreakpoint',
]);

/** The page gets the texts of manifests only. */
export function mayRead({ scheme, path }: { readonly scheme: string; readonly path: string }): boolean {
  return scheme === 'untitled' || /\.(?:ya?ml|json)$/i.test(path);
}
