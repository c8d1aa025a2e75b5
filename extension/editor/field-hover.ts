// Puts the hover of a field together: a problem on its line, our sentence about it, and then Kubernetes' own text.
import { vscode } from '../vscode.ts';
import type { ExplainedField } from '../../lab-cluster/manifests/fields/field-types.ts';
import type { FieldHelp } from '../../lab-cluster/manifests/validation/assist/hover.ts';
import { answerLink } from '../manual/manual-link.ts';

export function hoverParts(
  { uri }: vscode.TextDocument,
  position: vscode.Position,
  field: ExplainedField | undefined,
  help: FieldHelp | undefined,
): vscode.MarkdownString[] {
  // The editor itself shows the problem that the mouse is on.
  const problems = vscode.languages
    .getDiagnostics(uri)
    .filter(
      ({ source, range }) => source === 'kubelab' && range.start.line === position.line && !range.contains(position),
    );
  return [
    ...problems.map(({ message }) => new vscode.MarkdownString(`**Problem on this line:** ${plainMarkdown(message)}`)),
    ...(field === undefined ? [] : [new vscode.MarkdownString(plainMarkdown(field.card))]),
    // Below a long description, the link would be out of sight.
    ...(help?.reading === undefined ? [] : [answerLink(help.reading)]),
    ...(help === undefined ? [] : [new vscode.MarkdownString(help.markdown)]),
  ];
}

/** A sentence has the user's values in it, which must not become links, images or other Markdown. */
export function plainMarkdown(text: string): string {
  return text.replace(/[\\`*_[\]<>&~|$@]|:(?=\/\/)|(?<=www)\./g, '\\$&').replace(/\s+/g, ' ');
}
