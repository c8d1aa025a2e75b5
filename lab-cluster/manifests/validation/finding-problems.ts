// Converts the mistakes of an object to problems in its text, each with a sentence, a mark and quick fixes. Pure
// functions.
import { isMap, isScalar, isSeq } from 'yaml';
import { formAt } from '../../api/field-lookup.ts';
import type { ManifestProblem } from '../../api/manifest-problem.ts';
import { valueAt } from '../../clients/kubectl/values.ts';
import { topMap, type YamlDocument } from '../../clients/kubectl/yaml-documents.ts';
import { ruleOfFinding } from './error-rules.ts';
import { quotedValue, SELECTOR_MISMATCH } from './explain/consequences.ts';
import { explainMistake } from './explain/explain-mistake.ts';
import { intentFixes } from './explain/intent-fixes.ts';
import { allowedValues } from './explain/intents.ts';
import type { Mistake } from './explain/mistake-types.ts';
import { unmatchedLabels } from './explain/rule-sentences.ts';
import { isWrongType } from './explain/shapes.ts';
import { firstLine, placeOf, type Range, rangeOf, underline } from './field-ranges.ts';
import type { Fix, Problem } from './manifest-types.ts';
import { quickFixes } from './quick-fixes.ts';
import { Rewrites } from './rewrite/rewrites.ts';

/** Only the first mistakes of a document get fixes, because each costs a search in its text. */
const MAX_FIXED = 50;

/** `value`: the parsed document. */
export function findingProblems(
  text: string,
  document: YamlDocument,
  value: unknown,
  mistakes: readonly Mistake[],
): readonly Problem[] {
  const rewrites = new Rewrites(text, document, value);
  const fixesOf = (mistake: Mistake): readonly Fix[] => {
    const conversion = rewrites.conversion(mistake);
    if (conversion?.length && mistake.finding.path.at(-1) === 'apiVersion') return conversion;
    // Where a conversion is needed, another `apiVersion` alone can change what the object means.
    const inPlace = intentFixes(text, document, mistake).map((fix) =>
      conversion === undefined ? fix : { ...fix, isCertain: false },
    );
    const keeping = [
      ...(conversion ?? []),
      ...rewrites.otherForm(mistake),
      ...(inPlace.length > 0 ? inPlace : rewrites.move(mistake)),
    ];
    const isExplained =
      keeping.length > 0 && mistake.intent.type === 'unknown' && mistake.finding.reason === 'UnknownField';
    return isExplained ? keeping : [...keeping, ...quickFixes(text, document, value, mistake, rewrites)];
  };
  return mistakes
    .filter((mistake) => !repeatsLimit(mistake, mistakes, document))
    .map((mistake, index) => {
      const { finding } = mistake;
      const { node, complete } = placeOf(document, finding.path);
      const explanation = explainMistake(mistake, complete && isScalar(node) ? node.source : undefined);
      const all =
        index < MAX_FIXED && finding.otherReleaseOf === undefined && finding.isOfOtherVersion !== true
          ? fixesOf(mistake)
          : [];
      const fixes = all.filter(({ title }, at) => all.findIndex((other) => other.title === title) === at);
      const range = markOf(text, document, mistake) ?? wholeStart(text, document);
      // The notes about kinds that cannot be checked, and about other versions, are our own.
      const isOwn =
        verdictOf(finding).isUnchecked === true ||
        finding.otherReleaseOf !== undefined ||
        finding.message === finding.releaseNote;
      const original = explanation && !isOwn && originalOf([mistake, ...mistake.others].map((each) => each.finding));
      return {
        ...range,
        ...verdictOf(finding),
        code: finding.field,
        ...ruleOf(mistake),
        message: messageOf(mistake),
        ...(explanation && { explanation }),
        ...(original && { original }),
        fixes,
      };
    });
}

/** The API server copies a limit to a missing request, and then warns about both. */
function repeatsLimit(
  { finding: { reason, field, path } }: Mistake,
  all: readonly Mistake[],
  document: YamlDocument,
): boolean {
  if (reason !== 'Warning' || path.at(-2) !== 'requests' || placeOf(document, path).complete) return false;
  return all.some(({ finding }) => finding.field === field.replace('.requests', '.limits'));
}

/** Problems at the start of the document, whose messages name the field. */
export function unplacedProblems(mistakes: readonly Mistake[]): readonly Problem[] {
  return mistakes.map((mistake) => {
    const { finding } = mistake;
    const sentence = explainMistake(mistake);
    const explanation = sentence && `${sentence} (at ${finding.field || 'the top level'})`;
    return {
      start: 0,
      end: 1,
      ...verdictOf(finding),
      code: finding.field,
      ...ruleOf(mistake),
      message: messageOf(mistake),
      ...(explanation && { explanation }),
      fixes: [],
    };
  });
}

function ruleOf({ finding, kind }: Mistake): Pick<Problem, 'rule' | 'subject' | 'isNearMiss'> {
  const rule = ruleOfFinding(finding);
  const isNearMiss = finding.field === 'kind' && finding.suggestion !== undefined;
  return rule === 'no-schema'
    ? { rule, subject: `${kind.apiVersion} ${kind.kind}`, ...(isNearMiss && { isNearMiss }) }
    : { rule };
}

const MAX_ORIGINALS = 4;
const MAX_ORIGINAL_LENGTH = 600;

export function originalOf(findings: readonly ManifestProblem[]): string {
  const lines = findings.slice(0, MAX_ORIGINALS).map((finding) => {
    const message =
      finding.reason.startsWith('FieldValue') || finding.reason === 'Warning'
        ? serverMessage(finding)
        : finding.message;
    const line = message.replace(`. ${finding.releaseNote}`, '').replace(/(?:[\r\n]|: the API server drops it).*/s, '');
    return line.length > MAX_ORIGINAL_LENGTH ? `${line.slice(0, MAX_ORIGINAL_LENGTH)}…` : line;
  });
  return [...new Set(lines)].join('\n');
}

export function serverMessage({ reason, field, message }: ManifestProblem): string {
  return reason === 'UnknownField' || field === '' || message.startsWith(field) ? message : `${field}: ${message}`;
}

function messageOf({ finding, kind, object }: Mistake): string {
  const lacksMetadata = finding.field === 'metadata.name' && valueAt(object, ['metadata']) === undefined;
  return lacksMetadata
    ? `metadata.name: Required value: this ${kind.kind} has no metadata, so it has no name.`
    : messageWithHint(finding);
}

export function messageWithHint(finding: ManifestProblem): string {
  const message = serverMessage(finding);
  return finding.suggestion === undefined
    ? message
    : `${message.replace(/[.]?$/, '.')} Did you mean ${JSON.stringify(finding.suggestion)}?`;
}

/** The text that the author has to change. */
function markOf(text: string, document: YamlDocument, mistake: Mistake): Range | undefined {
  const { finding, intent, object, path, kind } = mistake;
  const place = placeOf(document, finding.path);
  const { node, key, value, complete } = place;
  if (!complete)
    return (node === document.contents ? placeOf(document, ['kind']).value : undefined) ?? underline(place, text);
  if (finding.reason === 'Dropped' && typeof path.at(-1) === 'string') return key;
  const isKey = quotedValue(mistake) === path.at(-1) && valueAt(object, path) !== path.at(-1);
  if (finding.reason === 'UnknownField' || intent.type === 'move' || intent.type === 'unwrap' || isKey) return key;
  if (isWrongType(finding) && formAt(kind, path) !== 'scalar' && (isMap(node) || isSeq(node)))
    return value && firstLine(text, value);
  const entries =
    finding.reason === 'FieldValueDuplicate'
      ? ['port']
      : SELECTOR_MISMATCH.test(finding.message)
        ? unmatchedLabels(mistake).map(([label]) => label)
        : (/equal to (\S+) limit of/.exec(finding.message)?.slice(1) ??
          (allowedValues(finding.message).length > 0 ? ['type'] : []));
  const entry = entries.map((name) => placeOf(document, [...finding.path, name])).find((each) => each.complete);
  return underline(entry ?? place, text);
}

/** An unknown kind may be a custom resource, so it is only information. */
function verdictOf({
  reason,
  severity,
  suggestion,
  otherReleaseOf,
}: ManifestProblem): Pick<Problem, 'severity' | 'isUnchecked'> {
  if (reason !== 'NoMatch' || severity !== 'warning') return { severity };
  return { severity: (suggestion ?? otherReleaseOf) === undefined ? 'information' : severity, isUnchecked: true };
}

/** The range for findings about the whole object: its first field. */
function wholeStart(text: string, document: YamlDocument): Range {
  const first = topMap(document)?.items[0];
  return rangeOf(first?.key) ?? firstLine(text, rangeOf(document.contents) ?? { start: 0, end: text.length });
}
