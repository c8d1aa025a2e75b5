// Finds all problems of one manifest: first those of its layout, then those of the object that the repaired text
// describes.
import type { ManifestProblem } from '../../api/manifest-problem.ts';
import { upperFirst } from '../../base/text/phrases.ts';
import { formAt, type Typed } from '../../api/field-lookup.ts';
import { isMap, stringAt } from '../../clients/kubectl/values.ts';
import { parseYaml, type ReadDocument, readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { usualApiVersion } from '../../clients/kubectl/resources.ts';
import { duplicateProblems } from './duplicate-keys.ts';
import { type Checker, examine, findMistakes, typeOf } from './explain/find-mistakes.ts';
import type { MeantObject } from './explain/mistake-types.ts';
import { findingProblems, unplacedProblems } from './finding-problems.ts';
import { mayBeLayout, repairLayout } from './layout/repair-layout.ts';
import { RepairedText } from './layout/repaired-text.ts';
import type { Problem } from './manifest-types.ts';
import { characterProblem, syntaxProblem } from './syntax-advice.ts';
import { typeProblem } from './type-problems.ts';

export interface Rules extends Checker {
  /** The syntax tree of a dense document would take too long, so its problems get no position. */
  readonly isDense: boolean;
  /** The output of a chart or an overlay has other lines than the user's files, so its layout is not repaired. */
  readonly isOutput: boolean;
  readonly isPatch: boolean;
}

export interface CheckedDocument {
  readonly problems: readonly Problem[];
  /** What a document with problems describes once they are repaired. */
  readonly meant?: MeantObject | undefined;
}

/** `findings`: those of the value in `read`. */
export function checkDocument(
  text: string,
  read: ReadDocument,
  findings: readonly ManifestProblem[],
  rules: Rules,
): CheckedDocument {
  if (read.ok && findings.length + read.duplicates.length === 0 && hasType(read.value)) return { problems: [] };
  if (rules.isDense)
    return {
      problems: read.ok
        ? denseProblems(read, findings, rules)
        : [characterProblem(text, read) ?? syntaxProblem(text, read)],
    };
  const document = new RepairedText(text);
  if (!rules.isOutput && (!read.ok || findings.some(({ severity }) => severity === 'error'))) {
    const kind = meantType(text, read.ok ? read.value : undefined, rules);
    const isSuspicious =
      !read.ok ||
      read.duplicates.length > 0 ||
      text.includes('\u00a0') ||
      findings.some((finding) => mayBeLayout(kind, read.value, finding));
    if (isSuspicious) repairLayout(document, kind, rules);
  }
  let now = document.text === text ? read : readDocument(document.text);
  for (const field of rules.isPatch ? [] : (['kind', 'apiVersion'] as const)) {
    if (!now.ok || !isMap(now.value) || stringAt(now.value, field) !== undefined) continue;
    document.repair(typeProblem(document.text, now.value, field));
    now = readDocument(document.text);
  }
  if (!now.ok) document.report([characterProblem(document.text, now) ?? syntaxProblem(document.text, now)]);
  if (!now.ok || !isMap(now.value) || !(rules.isPatch || hasType(now.value))) return { problems: document.problems };
  const left = document.text === text ? findings : rules.check(now.value, rules.catalogFor);
  const { mistakes, meant } = examine(now.value, left, rules);
  if (left.length + now.duplicates.length > 0) {
    const tree = parseYaml(document.text);
    if (now.duplicates.length > 0) document.report(duplicateProblems(document.text, tree));
    document.report(findingProblems(document.text, tree, now.value, mistakes));
  }
  if (rules.isPatch || meant === undefined) return { problems: document.problems };
  // After a repair of its layout, any field may be in another place than in the author's text.
  return { problems: document.problems, meant: document.text === text ? meant : { ...meant, corrected: [[]] } };
}

function hasType(value: unknown): boolean {
  return stringAt(value, 'kind') !== undefined && stringAt(value, 'apiVersion') !== undefined;
}

/** The kind whose schema judges the layout, even if the text cannot be parsed or has a wrong apiVersion. */
function meantType(text: string, value: unknown, { catalogFor }: Checker): Typed {
  const [apiVersion = '', kind = ''] = ['apiVersion', 'kind'].map((field) => {
    const after = (indent: string): string | undefined =>
      new RegExp(`^${indent}${field}"?[: ]\\s*["']?([\\w./-]+)`, 'im').exec(text)?.[1];
    return stringAt(value, field) ?? after('') ?? after('[ \\t"]*');
  });
  const written = typeOf({ apiVersion, kind }, catalogFor);
  const isCustom = /\..*\//.test(apiVersion) && !apiVersion.includes('.k8s.io/');
  const usual = formAt(written, []) === undefined && !isCustom ? usualApiVersion(upperFirst(kind)) : undefined;
  return usual === undefined ? written : typeOf({ apiVersion: usual, kind: upperFirst(kind) }, catalogFor);
}

function denseProblems(
  { value, duplicates }: Extract<ReadDocument, { ok: true }>,
  findings: readonly ManifestProblem[],
  rules: Rules,
): readonly Problem[] {
  const message = `Only the last of equal keys counts. In this document, ${duplicates[0]?.trim()}.`;
  const duplicate: Problem = { start: 0, end: 1, severity: 'warning', code: 'yaml', message, fixes: [] };
  return [...(duplicates.length === 0 ? [] : [duplicate]), ...unplacedProblems(findMistakes(value, findings, rules))];
}
