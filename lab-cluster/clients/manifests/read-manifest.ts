// Reads one YAML document as a manifest, and returns its outline and problems. Offsets start at the beginning of the document.
import { type CatalogFor, onlyBuiltIn } from '../../api/custom/catalog-for.ts';
import { type ManifestProblem, simplificationOf } from '../../api/check-manifest.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../kubectl/values.ts';
import { isTemplate, isTooDense, parseYaml, readDocument, type YamlDocument } from '../kubectl/yaml-documents.ts';
import { offsetOfLine, startOfLine } from '../kubectl/yaml-text.ts';
import { duplicateProblems } from './duplicate-keys.ts';
import type { FileRole } from './file-role.ts';
import { findingProblems, unplacedProblems } from './finding-problems.ts';
import { isManifest, looksLikeManifest, resemblesManifest } from './is-manifest.ts';
import type { CheckObject, ManifestOutline, Problem, Purpose } from './manifest-types.ts';
import { findingsInPatch, withoutDirectives } from './patch-findings.ts';
import { looseValueProblems, structureAdvice } from './structure-advice.ts';
import { characterProblem, copiedSpacesProblem, syntaxProblem } from './syntax-advice.ts';
import { typeProblems } from './type-problems.ts';

export interface ManifestReading {
  /** Absent if this is not a Kubernetes document. */
  readonly outline: ManifestOutline | undefined;
  readonly problems: readonly Problem[];
  /** The parsed document. Absent for a template, a patch and text that cannot be parsed. */
  readonly value?: JsonMap;
}

const notAManifest: ManifestReading = { outline: undefined, problems: [] };

/** A text with neither word is not a manifest, so it need not be parsed. */
const TYPED = /apiversion|kind/i;

export function readManifest(
  text: string,
  check: CheckObject,
  role: FileRole = 'manifest',
  catalogFor: CatalogFor = onlyBuiltIn,
  purpose: Purpose = 'editor',
): ManifestReading {
  const isOutput = role === 'rendered';
  if (role === 'configuration' || !(isOutput || TYPED.test(text))) return notAManifest;
  const isDense = isTooDense(text);
  if (isDense && purpose === 'editor')
    return isOutput || /^\W{0,5}apiVersion/m.test(text) ? { outline: undefined, problems: [tooDense(text)] } : notAManifest;
  const read = readDocument(text);
  if (!read.ok) {
    if (!isOutput && !looksLikeManifest(text)) return notAManifest;
    const outline = outlineOf(text, valuesByLine(text));
    if ((!isOutput && isTemplate(text, read)) || isRendered(text, role)) return { outline: { ...outline, isTemplate: true }, problems: [] };
    return {
      outline,
      problems: isDense ? [characterProblem(text, read) ?? syntaxProblem(text, read)] : brokenProblems(text, read, outline.kind),
    };
  }
  if (!isMap(read.value)) return isOutput && read.value !== null ? { outline: undefined, problems: [noObject(text)] } : notAManifest;
  if (!(isOutput || isManifest(read.value) || (purpose === 'command' && resemblesManifest(read.value)))) return notAManifest;
  const outline = { ...outlineOf(text, read.value), isReadable: true };
  if (isRendered(text, role)) return { outline: { ...outline, isTemplate: true, isReadable: false }, problems: [] };
  const document = lazy(() => parseYaml(text));
  const rules = { check, catalogFor, isDense, mayBeTemplate: !isOutput };
  const found = role === 'patch' ? patchProblems(text, document, read.value, rules) : contentProblems(text, document, read.value, rules);
  // The file has a placeholder where the server requires a name or a number, so another tool must process it first.
  if (found === 'template') return { outline: { ...outline, isTemplate: true, isReadable: false }, problems: [] };
  const duplicates = read.duplicates.length === 0 ? [] : isDense ? [duplicateKeys(read.duplicates)] : duplicateProblems(text, document());
  const spaces = found.some(({ severity }) => severity === 'error') ? (copiedSpacesProblem(text) ?? []) : [];
  const rest = read.restLine === undefined || purpose === 'editor' ? [] : ignoredRest(text, read.restLine);
  return { outline, problems: sortedByPosition([spaces, duplicates, found, rest].flat()), ...(role !== 'patch' && { value: read.value }) };
}

function noObject(text: string): Problem {
  const start = text.search(/(?<=^ *)[^\s#]/m);
  const message = 'This is not a Kubernetes object. An object is a map with apiVersion, kind and metadata.';
  return { start, end: start + 1, severity: 'error', code: 'file', message, fixes: [] };
}

function duplicateKeys(duplicates: readonly string[]): Problem {
  const message = `Only the last of equal keys counts. In this document, ${duplicates[0]?.trim()}.`;
  return { start: 0, end: 1, severity: 'warning', code: 'yaml', message, fixes: [] };
}

/** kubectl silently drops what follows the end of an object, for example after a line `...`. */
function ignoredRest(text: string, line: number): readonly Problem[] {
  const from = startOfLine(text, line);
  const offset = text.slice(from).search(/^(?!\.\.\.[ \t]*(?:#|$))[ \t]*[^\s#]/m);
  const message = 'The object has ended, so this text is not checked and not applied. Check its indentation, or put a line `---` above it.';
  return offset < 0 ? [] : [{ start: from + offset, end: from + offset + 1, severity: 'error', code: 'yaml', message, fixes: [] }];
}

interface Rules {
  readonly check: CheckObject;
  readonly catalogFor: CatalogFor;
  /** The syntax tree of a dense document would take too long, so its problems get no position. */
  readonly isDense: boolean;
  readonly mayBeTemplate: boolean;
}

/** The syntax tree is built only if there are problems to underline. */
type LazyDocument = () => YamlDocument;

function lazy(make: LazyDocument): LazyDocument {
  let made: YamlDocument | undefined;
  return () => (made ??= make());
}

function isRendered(text: string, role: FileRole): boolean {
  return role === 'template' && text.includes('{{');
}

function tooDense(text: string): Problem {
  const start = text.search(/\S/);
  const message = 'This document has too many parts to be checked while you type. It can still be applied.';
  return { start, end: start + 1, severity: 'information', code: 'file', message, fixes: [] };
}

/** Finds the values for an outline in text that cannot be parsed. */
function valuesByLine(text: string): JsonMap {
  const [, below = ''] = /^metadata:[ \t]*(?:#.*)?\r?\n((?:[ ][^\n]*(?:\n|$)){0,1000})/m.exec(text) ?? [];
  return {
    apiVersion: /^apiVersion:[ \t]*["']?([\w./-]+)/m.exec(text)?.[1],
    kind: /^kind:[ \t]*["']?(\w+)/m.exec(text)?.[1],
    metadata: {
      name: /^[ ]{1,4}name:[ \t]*["']?([\w.-]+)/m.exec(below)?.[1],
      namespace: /^[ ]{1,4}namespace:[ \t]*["']?([\w.-]+)/m.exec(below)?.[1],
    },
  };
}

function outlineOf(text: string, value: JsonMap): ManifestOutline {
  const apiVersion = stringAt(value, 'apiVersion') ?? '';
  const kind = stringAt(value, 'kind') ?? '';
  const items = value['items'];
  return {
    start: Math.max(0, text.search(/^[^\s#%]/m)),
    end: text.trimEnd().length,
    apiVersion,
    kind,
    note: simplificationOf(apiVersion, kind) ?? '',
    name: stringAt(value['metadata'], 'name') ?? '',
    namespace: stringAt(value['metadata'], 'namespace') ?? '',
    isTemplate: false,
    isReadable: false,
    items: kind.endsWith('List') && Array.isArray(items) ? items.length : 0,
  };
}

/** The syntax error, with other problems that can be found without the parsed value, so that the user can fix all at once. */
function brokenProblems(text: string, failure: Parameters<typeof syntaxProblem>[1], kind: string): readonly Problem[] {
  const character = characterProblem(text, failure);
  if (character !== undefined) return [character];
  const document = parseYaml(text);
  const advice = [...structureAdvice(text, document, kind).problems, ...looseValueProblems(document)];
  return sortedByPosition([...advice, ...withoutExplained(text, [syntaxProblem(text, failure)], advice)]);
}

function patchProblems(text: string, document: LazyDocument, value: JsonMap, { check, catalogFor, isDense }: Rules): readonly Problem[] {
  const patch = withoutDirectives(value);
  const findings = findingsInPatch(check(patch, catalogFor), patch);
  return isDense || findings.length === 0 ? unplacedProblems(findings) : findingProblems(text, document(), findings, catalogFor);
}

/** Checks that apiVersion and kind exist, then applies the rules of the API server. */
function contentProblems(
  text: string,
  document: LazyDocument,
  value: JsonMap,
  { check, catalogFor, isDense, mayBeTemplate }: Rules,
): readonly Problem[] | 'template' {
  const kind = stringAt(value, 'kind') ?? '';
  if (!isDense && (stringAt(value, 'kind') === undefined || stringAt(value, 'apiVersion') === undefined))
    return typeProblems(text, document(), value);
  const isList = kind.endsWith('List') && Array.isArray(value['items']);
  // `DeploymentList` and similar kinds are checked like `List`: item by item.
  const all = [...check(isList ? { ...value, kind: 'List' } : value, catalogFor), ...(isList ? [] : sizeFindings(text, value))];
  if (mayBeTemplate && all.some((finding) => finding.severity === 'error' && hasPlaceholder(value, finding.path))) return 'template';
  if (isDense || all.length === 0) return unplacedProblems(all);
  // There is no advice for unknown kinds.
  if (isList || all.every(({ reason }) => reason === 'NoMatch')) return findingProblems(text, document(), all, catalogFor);
  const advice = structureAdvice(text, document(), kind);
  // Omit errors that are only consequences of a missing line.
  const findings = all.filter((finding) => !advice.explained.has(String(finding.path[0])));
  // A misspelt `metadta` is one mistake, so do not also report `metadata` as missing.
  const misspelt = new Set(
    all.filter(({ path, reason }) => path.length === 1 && reason === 'UnknownField').map(({ suggestion }) => suggestion),
  );
  const missing = advice.problems.filter((problem) => !misspelt.has(problem.code));
  return [...missing, ...findingProblems(text, document(), findings, catalogFor)];
}

const MAX_REQUEST_BYTES = 3 * 1024 * 1024;

/** Only a long document is measured. */
function sizeFindings(text: string, value: JsonMap): readonly ManifestProblem[] {
  if (text.length < MAX_REQUEST_BYTES / 4 || JSON.stringify(value).length <= MAX_REQUEST_BYTES) return [];
  const message = `Request entity too large: limit is ${MAX_REQUEST_BYTES}`;
  return [{ path: [], field: '', message, severity: 'error', reason: 'RequestEntityTooLarge' }];
}

function hasPlaceholder(value: JsonMap, path: readonly (string | number)[]): boolean {
  const found = valueAt(value, path);
  return typeof found === 'string' && found.includes('{{');
}

/** Removes syntax errors on lines that `advice` already explains. */
function withoutExplained(text: string, syntax: readonly Problem[], advice: readonly Problem[]): readonly Problem[] {
  const explained = new Set(advice.map((problem) => offsetOfLine(text, problem.start)));
  return syntax.filter((problem) => !explained.has(offsetOfLine(text, problem.start)));
}

function sortedByPosition(problems: readonly Problem[]): readonly Problem[] {
  return [...problems].sort((a, b) => a.start - b.start || a.end - b.end);
}
