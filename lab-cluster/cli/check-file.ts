// Checks the text of one file for `kubelab check` and `kubelab run`, and prints its problems with their lines.
import { LineCounter } from 'yaml';
import { encodingProblem } from '../base/text/file-text.ts';
import { checkManifest } from '../index.ts';
import { isBinary } from '../clients/kubectl/yaml-text.ts';
import { Definitions } from '../manifests/validation/definitions.ts';
import type { FileRole } from '../manifests/validation/file-role.ts';
import type { ErrorRule } from '../manifests/validation/error-rules.ts';
import { roleOfFile } from '../manifests/validation/manifest-file.node.ts';
import { finished, ManifestReader } from '../manifests/validation/manifest-reader.ts';
import type { Problem, Reading } from '../manifests/validation/manifest-types.ts';
import { uncheckedProblems } from '../manifests/validation/unchecked-documents.ts';
import type { PlacedDocument } from '../manifests/validation/warnings/written-document.ts';
import { hasManifests } from '../manifests/sources/application-files.ts';

const NOT_TEXT = 'This file is not text in UTF-8, or in UTF-16 with a byte order mark, so it is not checked.';

export interface Finding {
  readonly file: string;
  /** Line number, starting from 1. */
  readonly line: number;
  readonly column: number;
  /** The position after the last character. */
  readonly endLine: number;
  readonly endColumn: number;
  readonly severity: Problem['severity'];
  /** The name of a warning, or one of `ERROR_RULES`. */
  readonly rule: string;
  /** It is no mistake, but says what was not checked. */
  readonly isUnchecked?: true;
  readonly subject?: string;
  readonly message: string;
  /** What is wrong and how to repair it. It equals `message` if that is already plain. */
  readonly explanation: string;
  /** For a terminal, not for JSON: the text of the file, the mistake in it, and Kubernetes' own message. */
  readonly excerpt?: {
    readonly text: string;
    readonly start: number;
    readonly end: number;
    readonly original: string | undefined;
  };
  /** Titles of the editor's quick fixes. */
  readonly fixes: readonly string[];
  /** A warning that can be switched off has a name. One about the application also has an outcome. */
  readonly name?: string;
  readonly outcome?: Problem['outcome'];
  /** In a chart or an overlay: the other places that have a part in the faulty field. */
  readonly related?: readonly Pick<Finding, 'file' | 'line' | 'column' | 'message'>[];
}

export interface Source {
  readonly file: string;
  readonly text: string;
  /** The argument that led to the file: the file itself, or a folder. */
  readonly named: string;
  /** Its name among the definitions. Default: `file`. */
  readonly key?: string;
  readonly role?: FileRole;
}

export interface Checked {
  readonly problems: readonly Problem[];
  readonly objects: number;
  readonly documents: readonly PlacedDocument[];
}

export function checkSource(
  { file, text, named, key = file, role = roleOfFile(file) }: Source,
  definitions: Definitions,
): Checked {
  if (isBinary(text)) return unreadable(0, NOT_TEXT);
  const invalid = encodingProblem(text);
  // A folder may also have the files of other tools.
  if (invalid !== undefined && (file === named || hasManifests({ text })))
    return unreadable(invalid.offset, `${invalid.message}.`);
  const reader = new ManifestReader(checkManifest, definitions, 'command');
  const reading = finished(reader.read(key, text, role));
  const problems = [...reading.problems, ...uncheckedProblems({ text, role, isNamed: file === named }, reading)];
  const objects = reading.documents.filter(
    ({ isTemplate, kind, items }) => !isTemplate && (kind !== 'List' || items > 0),
  ).length;
  return { objects, documents: reader.documentsOf(key), problems: problems.sort((a, b) => a.start - b.start) };
}

function unreadable(start: number, message: string): Checked {
  return {
    objects: 0,
    documents: [],
    problems: [{ start, end: start, severity: 'error', code: 'file', message, fixes: [] }],
  };
}

/** Explains in plain words why kubectl cannot read the YAML of a file. */
export function syntaxLines(file: string, text: string): readonly string[] {
  const source = { file, text, named: file };
  const problems = checkSource(source, new Definitions()).problems.filter(
    ({ code, severity }) => code === 'yaml' && severity === 'error',
  );
  return problems
    .slice(0, 1)
    .map(createLocator(source))
    .map((finding) => lineOf({ ...finding, fixes: [] }));
}

/** What the editor shows of a file. */
export function readingOf(file: string, text: string): Reading {
  return finished(new ManifestReader(checkManifest).read(file, text, roleOfFile(file)));
}

export function createLocator({ file, text }: Source): (problem: Problem) => Finding {
  const lines = new LineCounter();
  lines.addNewLine(0);
  for (const { index } of text.matchAll(/\n/g)) lines.addNewLine(index + 1);
  return (problem) => {
    const { start, end, severity, message, explanation = message, original, fixes, code, outcome } = problem;
    const { line: endLine, col: endColumn } = lines.linePos(end);
    const { line, col: column } = lines.linePos(start);
    return {
      file,
      line,
      column,
      endLine,
      endColumn,
      severity,
      ...ruleOf(problem),
      message,
      explanation,
      excerpt: { text, start, end, original },
      fixes: fixes.map(({ title }) => title),
      ...(outcome && { name: code, outcome }),
    };
  };
}

const RULES_OF_CODES: ReadonlyMap<string, ErrorRule> = new Map([
  ['yaml', 'yaml-syntax'],
  ['file', 'invalid-file'],
  ['helm', 'render-error'],
  ['kustomize', 'render-error'],
]);
const UNCHECKED_RULES: readonly string[] = [
  'no-schema',
  'not-rendered',
  'encrypted',
  'not-checked',
] satisfies ErrorRule[];

export function ruleOf({
  rule: own,
  code,
  severity,
  isUnchecked,
  subject,
}: Problem): Pick<Finding, 'rule' | 'isUnchecked' | 'subject'> {
  const isSkipped = isUnchecked === true || (code === 'file' && severity === 'information');
  const rule = own ?? (isSkipped ? 'not-checked' : (RULES_OF_CODES.get(code) ?? code));
  return {
    rule,
    ...(UNCHECKED_RULES.includes(rule) && { isUnchecked: true }),
    ...(subject !== undefined && { subject }),
  };
}

/** Such a warning fails the check, as an error does. */
export function willFail({ outcome }: Finding): boolean {
  return outcome === 'fails';
}

/** A warning about what was not checked keeps its word, because it may be a mistake. */
export function labelOf({ severity, isUnchecked }: Finding): string {
  return isUnchecked && severity !== 'warning' ? 'not checked' : severity;
}

export function lineOf(
  { file, line, column, severity, explanation, fixes, name, related = [] }: Finding,
  label: string = severity,
): string {
  const others = related.map((other) => `\n  ${other.file}:${other.line}:${other.column}: ${other.message}`).join('');
  const offered = fixes.map((title) => `\n  quick fix: ${title}`).join('');
  return `${file}:${line}:${column}: ${label}: ${explanation}${name === undefined ? '' : ` [${name}]`}${others}${offered}`;
}
