// Converts the findings of the API server's rules to problems in the text, with quick fixes. Pure functions.
import { isScalar } from 'yaml';
import { type CatalogFor, onlyBuiltIn } from '../../api/custom/catalog-for.ts';
import type { ManifestProblem } from '../../api/check-manifest.ts';
import { firstLine, placeOf, type Range, rangeOf, underline } from './field-ranges.ts';
import type { Fix, Problem } from './manifest-types.ts';
import { quickFixes } from './quick-fixes.ts';
import { readDocument, type YamlDocument, topMap } from '../kubectl/yaml-documents.ts';

/** Only the first findings of a document get computed fixes, because each costs a search in its text. */
const MAX_FIXED = 50;

export function findingProblems(
  text: string,
  document: YamlDocument,
  findings: readonly ManifestProblem[],
  catalogFor: CatalogFor = onlyBuiltIn,
): readonly Problem[] {
  const read = readDocument(text);
  return findings.map((finding, index) => {
    const place = placeOf(document, finding.path);
    const spaceless = place.complete && isScalar(place.node) ? missingSpace(text, place.value, finding) : undefined;
    if (spaceless !== undefined) return spaceless;
    const isUnknown = finding.reason === 'UnknownField';
    const range = (isUnknown && place.complete ? place.key : underline(place, text)) ?? wholeStart(text, document);
    const suggested = place.complete && finding.suggestion !== undefined ? replacement(text, finding.suggestion, isUnknown, place) : [];
    const computed = read.ok && index < MAX_FIXED ? quickFixes(text, document, read.value, finding, catalogFor) : [];
    const fixes = [...suggested, ...computed.filter(({ title }) => title !== suggested[0]?.title)];
    return { ...range, ...verdictOf(finding), code: finding.field, message: messageOf(finding, isUnknown), fixes };
  });
}

/** Problems at the start of the document, whose messages name the field. */
export function unplacedProblems(findings: readonly ManifestProblem[]): readonly Problem[] {
  return findings.map((finding) => {
    const message = messageOf(finding, finding.reason === 'UnknownField' && finding.path[0] !== 'items');
    return { start: 0, end: 1, ...verdictOf(finding), code: finding.field, message, fixes: [] };
  });
}

/** `cpu:3` as the only field of a map is valid YAML: a text. So the API server reports a wrong type. */
function missingSpace(text: string, value: Range | undefined, { field, message }: ManifestProblem): Problem | undefined {
  if (value === undefined || !/cannot unmarshal string|must be of type object: "string"/.test(message)) return undefined;
  const key = /^[A-Za-z][\w./-]*:(?=[^\s:/])/.exec(text.slice(value.start, value.end))?.[0];
  const isFirstInLine = /^ *$/.test(text.slice(text.lastIndexOf('\n', value.start) + 1, value.start));
  if (key === undefined || !isFirstInLine) return undefined;
  const end = value.start + key.length;
  const fixes = [{ title: `Insert a space after \`${key}\``, changes: [{ start: end, end, text: ' ' }] }];
  return { start: value.start, end, severity: 'error', code: field, message: `A space is missing after \`${key}\`.`, fixes };
}

/** An unknown kind may be a custom resource, so it is only information. */
function verdictOf({ reason, severity, suggestion }: ManifestProblem): Pick<Problem, 'severity' | 'isUnchecked'> {
  if (reason !== 'NoMatch' || severity !== 'warning') return { severity };
  return { severity: suggestion === undefined ? 'information' : severity, isUnchecked: true };
}

function messageOf(finding: ManifestProblem, isUnknown: boolean): string {
  const hint =
    finding.suggestion !== undefined && !finding.message.includes('ean ') ? ` Did you mean ${JSON.stringify(finding.suggestion)}?` : '';
  const message =
    isUnknown || finding.field === '' || finding.message.startsWith(finding.field)
      ? finding.message
      : `${finding.field}: ${finding.message}`;
  return hint === '' ? message : `${message.replace(/[.]?$/, '.')}${hint}`;
}

function replacement(text: string, suggestion: string, isKey: boolean, place: ReturnType<typeof placeOf>): readonly Fix[] {
  const range = isKey ? place.key : isScalar(place.node) ? place.value : undefined;
  if (range === undefined) return [];
  const quote = /^["']/.exec(text.slice(range.start, range.end))?.[0] ?? '';
  return [{ title: `Change to \`${suggestion}\``, changes: [{ ...range, text: `${quote}${suggestion}${quote}` }] }];
}

/** The range for findings about the whole object: its first field. */
function wholeStart(text: string, document: YamlDocument): { start: number; end: number } {
  const first = topMap(document)?.items[0];
  return rangeOf(first?.key) ?? firstLine(text, rangeOf(document.contents) ?? { start: 0, end: text.length });
}
