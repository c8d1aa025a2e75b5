// Opens the links that the operating system passes to VS Code, as after "Open in VS Code" in the page.
import { playgroundQueryOf } from '../../lab-cluster/base/text/playground-query.ts';
import { vscode } from '../vscode.ts';

/** For an address without a fragment, the command asks for the link. */
export function registerLinkHandler(): vscode.Disposable {
  return vscode.window.registerUriHandler({
    handleUri({ path, fragment }) {
      // VS Code has decoded the fragment, and the name of a teacher's lesson may have slashes.
      const route = fragment.replace(/(?<=^\/(?:lesson|drill)\/).*[^/]/s, encodeURIComponent);
      if (route.startsWith('/') && playgroundQueryOf(route) === undefined)
        return vscode.commands.executeCommand('kubelab.openLesson', `#${route}`);
      return path === '/open' ? vscode.commands.executeCommand('kubelab.openLink', fragment || undefined) : undefined;
    },
  });
}
