// Leads from the extension's messages to the manual: from the code of a warning, from a hover, and from a terminal.
import type { AnswerLink } from '../../lab-cluster/base/text/answer-links.ts';
import { referencesIn } from '../../lab-cluster/base/text/manual-reference.ts';
import { vscode } from '../vscode.ts';

export function warningCode(name: string): { readonly value: string; readonly target: vscode.Uri } {
  const query = JSON.stringify([`reference/warnings#${name}`]);
  return { value: name, target: vscode.Uri.from({ scheme: 'command', path: 'kubelab.openManual', query }) };
}

/** A part of its own, because the rest of a hover can have the user's text, which must run no command. */
export function answerLink({ place, title }: AnswerLink): vscode.MarkdownString {
  const link = new vscode.MarkdownString(
    `[Answer: ${title}](command:kubelab.openManual?${encodeURIComponent(JSON.stringify([place]))})`,
  );
  link.isTrusted = { enabledCommands: ['kubelab.openManual'] };
  return link;
}

export function registerTerminalLinks(show: (place: string) => void): vscode.Disposable {
  const provider: vscode.TerminalLinkProvider<vscode.TerminalLink & { readonly page: string }> = {
    provideTerminalLinks: ({ line }) =>
      referencesIn(line).map(({ page, label, start, end }) => ({
        page,
        startIndex: start,
        length: end - start,
        tooltip: `Open ${label}`,
      })),
    handleTerminalLink: ({ page }) => show(page),
  };
  return vscode.window.registerTerminalLinkProvider(provider);
}
