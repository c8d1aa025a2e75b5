// Shows Kubernetes' own message in the hover of a diagnostic, so that learners recognise it later in kubectl's output.
import { vscode } from '../vscode.ts';
import type { Problem } from '../../lab-cluster/manifests/validation/manifest-types.ts';

const originals = new WeakMap<vscode.Diagnostic, string>();

/** The Problems view shows only the explanation, in one row. */
export function explainedDiagnostic(
  range: vscode.Range,
  { message, explanation, original }: Pick<Problem, 'message' | 'explanation' | 'original'>,
  severity: vscode.DiagnosticSeverity,
): vscode.Diagnostic {
  const diagnostic = new vscode.Diagnostic(range, explanation ?? message, severity);
  if (original !== undefined) originals.set(diagnostic, original);
  return diagnostic;
}

export const originalTextHover: vscode.HoverProvider = {
  provideHover({ uri }, position) {
    const here = vscode.languages
      .getDiagnostics(uri)
      .filter((each) => originals.has(each) && each.range.contains(position));
    const lines = new Set(here.flatMap((each) => originals.get(each)?.split('\n') ?? []));
    return (
      here[0] &&
      new vscode.Hover(
        new vscode.MarkdownString(`Kubernetes says: ${[...lines].map(asCode).join('\n\n')}`),
        here[0].range,
      )
    );
  },
};

/** The message quotes the user's text, which must not become Markdown. */
function asCode(line: string): string {
  const fence = '`'.repeat(Math.max(0, ...(line.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return `${fence} ${line} ${fence}`;
}
