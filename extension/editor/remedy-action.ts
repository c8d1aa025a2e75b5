// The quick fix that repairs the cluster, and leaves the file as it is.
import { vscode } from '../vscode.ts';
import type { Remedy } from '../../lab-cluster/base/text/remedy.ts';

/** A problem can lie in a manifest, a template, a values file or the YAML of a live object. */
export const remedyDocuments = [{ pattern: '**' }];

export function remedyAction(remedy: Remedy, diagnostics: readonly vscode.Diagnostic[]): vscode.CodeAction {
  const title = `${remedy.label} in the simulated cluster`;
  const command = { title, command: 'kubelab.repair', arguments: [remedy] };
  return Object.assign(new vscode.CodeAction(title, vscode.CodeActionKind.QuickFix), {
    command,
    diagnostics: [...diagnostics],
  });
}
