// The work of `kubelab explain`: checks one file, and returns its text with the notes as comments. Pure.
import { checkManifest } from '../../api/check-manifest.ts';
import { encodingProblem } from '../../base/text/file-text.ts';
import { printable } from '../../base/text/printable.ts';
import { isBinary, splitDocuments } from '../../clients/kubectl/yaml-text.ts';
import { Definitions } from '../validation/definitions.ts';
import { finished, ManifestReader } from '../validation/manifest-reader.ts';
import type { Problem } from '../validation/manifest-types.ts';
import { uncheckedProblems } from '../validation/unchecked-documents.ts';
import { commentedText } from './commented-text.ts';
import { ExplainedFiles } from './explained-files.ts';

/** Each error begins with the name of the file. */
export type CommentedFile = { readonly text: string } | { readonly errors: readonly string[] };

const TEMPLATE = 'This is a template. Render it first, for example: helm template CHART | kubelab explain -';
const JSON_FILE = 'JSON can’t have comments. Convert it first: kubectl create -f FILE --dry-run=client -o yaml';
const CONTROL = 'This control character can’t be printed as it is. Write it as an escape inside double quotes.';

export function commentedFile(name: string, text: string): CommentedFile {
  const at = (offset: number, message: string): string =>
    `${name}:${text.slice(0, offset).split('\n').length}: ${message}`;
  const refusal = whyUnreadable(text);
  if (refusal !== undefined) return { errors: [`${name}: ${refusal}`] };
  const reader = new ManifestReader(checkManifest, new Definitions(), 'command');
  const reading = finished(reader.read(name, text));
  const template = reading.documents.find(({ isTemplate }) => isTemplate);
  if (template !== undefined) return { errors: [at(template.start, TEMPLATE)] };
  const problems = [...reading.problems, ...uncheckedProblems({ text, role: 'manifest', isNamed: true }, reading)];
  const errors = problems.filter(isMistake).map(({ start, explanation, message }) => at(start, explanation ?? message));
  if (errors.length > 0) return { errors };
  if (reading.documents.length === 0) return { errors: [`${name}: This file has no Kubernetes object to explain.`] };
  // The terminal would show an escape in its place, which changes a value outside double quotes.
  const changed = text.split(/\r?\n/).findIndex((line) => printable(line) !== line);
  if (changed >= 0) return { errors: [`${name}:${changed + 1}: ${CONTROL}`] };
  const files = new ExplainedFiles(new Map([[name, { text, documents: () => reader.documentsOf(name) }]]));
  return { text: commentedText(text, files.notesOf(name)) };
}

function whyUnreadable(text: string): string | undefined {
  if (isBinary(text)) return 'This isn’t a text file.';
  if (/^\s*\{\s*"/.test(text)) return JSON_FILE;
  const problem = encodingProblem(text);
  if (problem !== undefined) return `${problem.message}.`;
  return splitDocuments(text).length === 0 ? 'This file is empty, or has only comments.' : undefined;
}

/** A custom resource needs no schema to be printed. */
function isMistake({ severity, isUnchecked }: Problem): boolean {
  return severity === 'error' && isUnchecked !== true;
}
