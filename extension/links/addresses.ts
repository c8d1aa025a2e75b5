// The addresses that links begin with.
import { EXTENSION_ID } from '../extension-id.ts';
import { readSetting } from '../settings.ts';
import { vscode } from '../vscode.ts';

/** VS Code passes such an address to this extension. */
export function editorAddress(): string {
  return `${vscode.env.uriScheme}://${EXTENSION_ID}/open`;
}

/** Undefined unless the user's settings name a page. */
export function configuredPage(): string | undefined {
  const url = readSetting(vscode.workspace.getConfiguration(), 'kubelab.pageUrl').trim();
  if (url === '') return undefined;
  if (!/^https?:\/\/[^\s"<>#]+$/.test(url))
    throw new Error('The setting kubelab.pageUrl must be an http or https address without "#".');
  return url;
}
