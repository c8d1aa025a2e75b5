// Opens the links that the operating system passes to VS Code, as after "Open in VS Code" in the page.
import { vscode } from '../vscode.ts';

/** For an address without a fragment, the command asks for the link. */
export function registerLinkHandler(): vscode.Disposable {
  return vscode.window.registerUriHandler({
    handleUri: ({ path, fragment }) =>
      path === '/open' ? vscode.commands.executeCommand('kubelab.openLink', fragment || undefined) : undefined,
  });
}
