// Opens a port of this computer in the browser.
import { vscode } from '../vscode.ts';
import type { PortForward } from './port-forward.ts';

const tlsPorts: ReadonlySet<number> = new Set([443, 8443, 9443]);

interface PortOwner {
  allowHost(host: string): void | Promise<void>;
}

export function openInBrowser(forward: PortForward): void {
  const { address, target } = forward;
  openAddress(`${tlsPorts.has(target.port) ? 'https' : 'http'}://${address}`, forward);
}

/**
 * With a remote window, VS Code also forwards the port from the remote computer to the user's. A proxy, such as that of
 * code-server, passes on its own host name, which the port would reject as foreign.
 */
export function openAddress(address: string, owner: PortOwner, path = '/'): void {
  const url = vscode.Uri.parse(`${address.includes('://') ? address : `http://${address}`}${path}`);
  // VS Code may first ask the user. The command does not wait for the answer.
  void vscode.env.asExternalUri(url).then(async (external) => {
    await owner.allowHost(new URL(`http://${external.authority}`).hostname);
    await vscode.env.openExternal(external);
  });
}
