// Reads one YAML document as a manifest, and returns its outline and problems. Offsets start at the beginning of the
// document.
import { type CatalogFor, kindOfType, onlyBuiltIn } from '../../api/custom/catalog-for.ts';
import { simplificationOf } from '../../api/check-manifest.ts';
import { bundledProject } from '../../api/known/other-releases.ts';
import type { ManifestProblem } from '../../api/manifest-problem.ts';
import { hasEncrypted, isSops } from '../application/sops.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../clients/kubectl/values.ts';
import { isTemplate, isTooDense, readDocument } from '../../clients/kubectl/yaml-documents.ts';
import { startOfLine } from '../../clients/kubectl/yaml-text.ts';
import { checkDocument } from './document-problems.ts';
import { checkingEncrypted, encryptedNote } from './encrypted-files.ts';
import type { MeantObject } from './explain/mistake-types.ts';
import type { FileRole } from './file-role.ts';
import { beginsLikeManifest, isManifest, looksLikeManifest, resemblesManifest } from './is-manifest.ts';
import { withoutIgnoredRest } from './layout/trial.ts';
import type { CheckObject, ManifestOutline, Problem, Purpose } from './manifest-types.ts';
import { findingsInPatch, withoutDirectives } from './patch-findings.ts';

export interface ManifestReading {
  /** Absent if this is not a Kubernetes document. */
  readonly outline: ManifestOutline | undefined;
  readonly problems: readonly Problem[];
  /** The parsed document. Absent for a template, a patch and text that cannot be parsed. */
  readonly value?: JsonMap;
  readonly meant?: MeantObject | undefined;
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
    return isOutput || /^\W{0,5}apiVersion/m.test(text)
      ? { outline: undefined, problems: [tooDense(text)] }
      : notAManifest;
  const parsed = readDocument(text);
  const isCut =
    parsed.ok &&
    parsed.restLine !== undefined &&
    valueAt(parsed.value, ['metadata']) === undefined &&
    beginsLikeManifest(text);
  const read = isCut ? withoutIgnoredRest(text, parsed) : parsed;
  const rules = {
    check: checkingEncrypted(checkerOf(check, role)),
    catalogFor,
    isDense,
    isOutput,
    isPatch: role === 'patch',
  };
  if (!read.ok) {
    if (!isOutput && !looksLikeManifest(text) && !beginsLikeManifest(text)) return notAManifest;
    const outline = outlineOf(text, valuesByLine(text));
    if ((!isOutput && isTemplate(text, read)) || isRendered(text, role))
      return { outline: { ...outline, isTemplate: true }, problems: [] };
    const { problems, meant } = checkDocument(text, read, [], rules);
    return { outline, problems: sortedByPosition(problems), meant };
  }
  if (!isMap(read.value))
    return isOutput && read.value !== null ? { outline: undefined, problems: [noObject(text)] } : notAManifest;
  const notes = isSops(read.value) && purpose === 'command' ? [encryptedNote(text)] : [];
  if (isSops(read.value) && hasEncrypted([read.value['apiVersion'], read.value['kind']])) {
    // It may be any Secret that another manifest needs.
    const kind = 'data' in read.value || 'stringData' in read.value ? 'Secret' : '';
    return { outline: outlineOf(text, { kind }), problems: notes };
  }
  if (!(isOutput || isManifest(read.value) || (purpose === 'command' && resemblesManifest(read.value))))
    return notAManifest;
  const outline = { ...outlineOf(text, read.value), isReadable: true };
  if (isRendered(text, role)) return { outline: { ...outline, isTemplate: true, isReadable: false }, problems: [] };
  const { value } = read;
  const findings = [
    ...rules.check(value, catalogFor),
    ...(rules.isPatch || isList(value) ? [] : sizeFindings(text, value)),
  ];
  // The file has a placeholder where the server requires a name or a number, so another tool must process it first.
  if (
    !isOutput &&
    !rules.isPatch &&
    findings.some(({ severity, path }) => severity === 'error' && hasPlaceholder(value, path))
  )
    return { outline: { ...outline, isTemplate: true, isReadable: false }, problems: [] };
  const rest = read.restLine === undefined || purpose === 'editor' ? [] : ignoredRest(text, read.restLine);
  const { problems: found, meant } = checkDocument(text, read, findings, rules);
  const problems = sortedByPosition([...found, ...rest, ...notes]);
  const needs = bundledProject(
    kindOfType({ apiVersion: outline.apiVersion, kind: outline.kind }, catalogFor) ?? outline,
  );
  return {
    outline: needs === undefined ? outline : { ...outline, needs },
    problems,
    meant,
    ...(!rules.isPatch && { value }),
  };
}

function checkerOf(check: CheckObject, role: FileRole): CheckObject {
  return (object, catalogFor) => {
    if (role === 'patch') {
      const patch = withoutDirectives(object);
      return findingsInPatch(check(patch, catalogFor), patch);
    }
    // `DeploymentList` and similar kinds are checked like `List`: item by item.
    return check(isMap(object) && isList(object) ? { ...object, kind: 'List' } : object, catalogFor);
  };
}

function isList(value: JsonMap): boolean {
  return (
    stringAt(value, 'apiVersion') !== undefined &&
    stringAt(value, 'kind')?.endsWith('List') === true &&
    Array.isArray(value['items'])
  );
}

function noObject(text: string): Problem {
  const start = text.search(/(?<=^ *)[^\s#]/m);
  const message = 'This is not a Kubernetes object. An object is a map with apiVersion, kind and metadata.';
  return { start, end: start + 1, severity: 'error', code: 'file', message, fixes: [] };
}

/** kubectl silently drops what follows the end of an object, for example after a line `...`. */
function ignoredRest(text: string, line: number): readonly Problem[] {
  const from = startOfLine(text, line);
  const offset = text.slice(from).search(/^(?!\.\.\.[ \t]*(?:#|$))[ \t]*[^\s#]/m);
  const message =
    'The object has ended, so this text is not checked and not applied. Check its indentation, or put a line `---` above it.';
  return offset < 0
    ? []
    : [{ start: from + offset, end: from + offset + 1, severity: 'error', code: 'yaml', message, fixes: [] }];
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

function sortedByPosition(problems: readonly Problem[]): readonly Problem[] {
  return [...problems].sort((a, b) => a.start - b.start || a.end - b.end);
}
