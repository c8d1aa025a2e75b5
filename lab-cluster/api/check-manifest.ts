// Checks a manifest in the editor with the API server's decoder, defaults and validation, before it is sent.
import { NEEDS_IPV6 } from './core/service/ip-families.ts';
import { positionOf } from './authors-path.ts';
import type { Catalog } from './catalog.ts';
import { catalogAbout, type CatalogFor, groupOf, onlyBuiltIn } from './custom/catalog-for.ts';
import { checkObject as checkCustomShape, coerceObject } from './custom/schema/coerce.ts';
import { fieldAt } from './field-lookup.ts';
import type { Kind } from './kind.ts';
import { bundledProject, isSetLater, isSureTypo, mayBeFieldElsewhere } from './known/other-releases.ts';
import { projectOf } from './known/projects.ts';
import { type ManifestProblem, ofOtherVersion, problem } from './manifest-problem.ts';
import { isServedGroup, kindOf } from './registry.ts';
import { lostFields } from './release-notes/lost-fields.ts';
import { withReleaseNotes } from './release-notes/release-notes.ts';
import { absentKindNote, isFieldElsewhere, isNewValue } from './release-notes/schema-notes.ts';
import { fieldErrorBody, type FieldError } from './shared/errors/field-errors.ts';
import type { StatusCause } from './shared/errors/status.ts';
import { nearestName } from './shared/names/nearest-name.ts';
import { cloneValue } from './shared/object/equal-and-clone.ts';
import type { KubeObject } from './shared/object/object.ts';
import type { Release } from './shared/releases/release.ts';
import { type Path, parsePath, printPath, valueAt } from './shared/schema/field-path.ts';
import { type ShapeProblem, checkShape, conformShape } from './shared/schema/schema.ts';
import { asStored } from './stored-version.ts';
import { checkCreate } from './validate-object.ts';

/** Finds all problems in one document. Those that prevent decoding come first. Never throws, for any input. */
export function checkManifest(object: unknown, catalogFor: CatalogFor = onlyBuiltIn): readonly ManifestProblem[] {
  if (!isRecord(object))
    return [problem([], 'a Kubernetes object is a mapping with apiVersion, kind and metadata', 'NotAnObject')];
  if (object['kind'] === 'List' && Array.isArray(object['items'])) {
    return object['items'].flatMap((item, index) =>
      checkManifest(item, catalogFor).map((one) => below(['items', index], one)),
    );
  }
  const { apiVersion, kind: name } = object;
  if (typeof apiVersion !== 'string' || apiVersion === '' || typeof name !== 'string' || name === '')
    return headerProblems(apiVersion, name);
  const catalog = catalogAbout({ apiVersion, kind: name }, catalogFor);
  const kind = catalog.kindOf(apiVersion, name);
  if (kind === undefined) return [noBundledMatch(catalog, apiVersion, name) ?? noMatch(catalog, apiVersion, name)];
  return withReleaseNotes(kind, catalog.release, (release) => checkObject(kind, object, release));
}

/** How the lab's implementation of this kind differs from Kubernetes. */
export function simplificationOf(apiVersion: string, kind: string): string | undefined {
  return kindOf(apiVersion, kind)?.simplified;
}

function headerProblems(apiVersion: unknown, name: unknown): readonly ManifestProblem[] {
  const problems: ManifestProblem[] = [];
  for (const [field, value] of [
    ['apiVersion', apiVersion],
    ['kind', name],
  ] as const) {
    if (value === undefined || value === null || value === '')
      problems.push(problem([field], `${field} not set`, 'FieldValueRequired'));
    else if (typeof value !== 'string') problems.push(problem([field], `${field} must be a string`, 'TypeMismatch'));
  }
  return problems;
}

/** Undefined if the group has no bundled schemas, or if the user has a definition of the kind. */
function noBundledMatch(catalog: Catalog, apiVersion: string, name: string): ManifestProblem | undefined {
  const group = groupOf(apiVersion);
  const project = projectOf(group, name);
  const inGroup = catalog.customKinds.filter((kind) => kind.group === group);
  const same = inGroup.find((kind) => kind.kind === name);
  if (project === undefined || !(same ? [same] : inGroup).some(bundledProject)) return undefined;
  const found = problem([same ? 'apiVersion' : 'kind'], noMatchMessage(apiVersion, name), 'NoMatch');
  const meant = same?.apiVersion ?? inGroup.find(({ kind }) => isSureTypo(name, kind) || name === `${kind}s`)?.kind;
  if (meant === undefined) {
    const kinds = inGroup.map(({ kind }) => kind);
    const suggestion = nearestName(name, kinds);
    return { ...ofOtherRelease(found, project), ...(suggestion !== undefined && { suggestion }) };
  }
  const mayExist = same !== undefined && /\/v\d+(?:(?:alpha|beta)\d+)?$/.test(apiVersion);
  return { ...(mayExist ? ofOtherRelease(found, project) : found), suggestion: meant };
}

function noMatchMessage(apiVersion: string, name: string): string {
  return `no matches for kind ${JSON.stringify(name)} in version ${JSON.stringify(apiVersion)}`;
}

/** kubectl's message for an unknown kind, with the most similar kind or version. */
function noMatch(catalog: Catalog, apiVersion: string, name: string): ManifestProblem {
  const message = noMatchMessage(apiVersion, name);
  const later = absentKindNote({ apiVersion, kind: name }, catalog.release);
  if (later !== undefined) return ofOtherVersion(problem(['apiVersion'], message, 'NoMatch'), later);
  const named = catalog.kinds.filter((kind) => kind.kind === name);
  const versions = named.map((kind) => kind.apiVersion);
  // Groups of custom resources contain a dot. So a group without a dot is either built in or misspelt.
  const group = groupOf(apiVersion);
  const isBuiltIn = isServedGroup(group) || !group.includes('.');
  const version = isBuiltIn
    ? versions[0]
    : (named.find((kind) => kind.group === group)?.apiVersion ?? nearestName(apiVersion, versions));
  const suggested = (field: string, suggestion: string, isCustom: boolean): ManifestProblem =>
    // The similar name may belong to another definition that is not known here.
    ({ ...problem([field], message, 'NoMatch'), suggestion, ...(isCustom && { severity: 'warning' }) });
  if (version !== undefined)
    return suggested('apiVersion', version, groupOf(version) !== group && kindOf(version, name) === undefined);
  const siblings = catalog.kinds.filter((kind) => kind.apiVersion === apiVersion).map((kind) => kind.kind);
  // The version may be wrong as well.
  const alike = catalog.kinds
    .map(({ kind }) => kind)
    .filter((kind) => Math.abs(kind.length - name.length) <= 1 && kind.slice(1, 4) === name.slice(1, 4));
  const similar = nearestName(name, siblings) ?? (isBuiltIn ? nearestName(name, alike) : undefined);
  if (similar !== undefined) return suggested('kind', similar, !isBuiltIn);
  const at = siblings.length > 0 ? 'kind' : 'apiVersion';
  if (isBuiltIn) return problem([at], message, 'NoMatch');
  // This is a custom resource, so it is not the author's error.
  return { ...problem([at], `${message}: ${NO_DEFINITION}`, 'NoMatch'), severity: 'warning' };
}

const NO_DEFINITION =
  'no valid CustomResourceDefinition for it was found, so its fields are not checked. Add the definition to your files, or install it in the cluster';

function checkObject(
  kind: Kind,
  object: Readonly<Record<string, unknown>>,
  release: Release,
): readonly ManifestProblem[] {
  const shape =
    kind.custom === undefined ? checkShape(kind, object, release) : checkCustomShape(kind.custom.schema, object);
  const project = bundledProject(kind);
  const problems = shape.map((one): ManifestProblem => {
    if (project !== undefined && one.what === 'unknown' && mayBeFieldElsewhere(kind, one))
      return ofOtherRelease(shapeProblem(one), project);
    const isElsewhere =
      one.what === 'unknown' &&
      kind.custom === undefined &&
      isFieldElsewhere(kind, one.path, valueAt(object, one.path));
    return isElsewhere ? { ...shapeProblem(one), isOfOtherVersion: true } : shapeProblem(one);
  });
  if (shape.some((one) => one.what !== 'unknown')) return problems;
  const misspelt = shape.filter(
    (_, index) => problems[index]?.isOfOtherVersion !== true && problems[index]?.otherReleaseOf === undefined,
  );
  const draft = draftOf(kind, object, misspelt, release);
  kind.assignForCheck?.(draft);
  // A version without rules of its own has those of the stored version.
  const { errors: all, warnings } =
    kind.storedAs === undefined || kind.validate !== undefined
      ? checkCreate(kind, draft, release)
      : checkCreate(kind.storedAs.kind, asStored(kind, cloneValue(draft), release), release);
  // The server does not check the metadata of objects that it never stores.
  const errors = kind.computed === true ? all.filter(({ field }) => !field.startsWith('metadata.')) : all;
  const mended = misspelt.flatMap(({ path, suggestion }) =>
    suggestion === undefined ? [] : [[...path.slice(0, -1), suggestion]],
  );
  for (const error of errors) {
    if (isAboutOtherErrors(error.detail)) continue;
    const found = ruleProblem(kind, error, object);
    if (
      project !== undefined &&
      (isSetLater(kind, found.path, valueAt(object, found.path)) || followsFromNewField(found, problems))
    )
      continue;
    // The value of a misspelt field may be invalid only because the suggested field is the wrong one.
    if (!mended.some((path) => path.every((step, index) => found.path[index] === step))) problems.push(found);
  }
  // The only warnings are about the names of finalizers, which these projects prescribe.
  for (const warning of project === undefined ? warnings : []) problems.push(warningProblem(warning));
  const lost = kind.custom === undefined ? lostFields(object, draft) : [];
  return lost.length === 0
    ? problems
    : [...problems, ...dropProblems(kind, draftOf(kind, object, misspelt, release), lost, release)];
}

/**
 * Decoding and defaults also remove fields, such as a Secret's `stringData`. Only those that the server removes later
 * count as dropped.
 */
function dropProblems(
  kind: Kind,
  draft: KubeObject,
  lost: readonly Path[],
  release: Release,
): readonly ManifestProblem[] {
  kind.setDefaults?.(draft, release);
  return lost
    .filter((path) => valueAt(draft, path) !== undefined)
    .map((path) => ({ ...problem(path, '', 'Dropped'), severity: 'warning' }));
}

/** A rule such as "set one provider" does not see a field that our schema lacks. */
function followsFromNewField({ path }: ManifestProblem, problems: readonly ManifestProblem[]): boolean {
  return problems.some(
    (other) => other.otherReleaseOf !== undefined && printPath(other.path.slice(0, -1)) === printPath(path),
  );
}

/**
 * The object with corrected field names and the server's assignments. So one misspelt field causes only one problem.
 */
function draftOf(
  kind: Kind,
  object: Readonly<Record<string, unknown>>,
  shape: readonly ShapeProblem[],
  release: Release,
): KubeObject {
  const copy: Record<string, unknown> = cloneValue(object);
  for (const { path, suggestion } of shape) {
    const owner = valueAt(copy, path.slice(0, -1));
    if (suggestion === undefined || !isRecord(owner)) continue;
    const written = path.at(-1) as string;
    owner[suggestion] ??= owner[written];
    delete owner[written];
  }
  // A renamed field can hold a value of the wrong type. It is then removed.
  const problems =
    kind.custom === undefined ? conformShape(kind, copy, release) : coerceObject(kind.custom.schema, copy);
  for (const { what, path } of problems) if (what !== 'unknown') remove(copy, path);
  copy['metadata'] = { ...(copy['metadata'] as object | undefined) };
  const metadata = copy['metadata'] as Record<string, unknown>;
  if (!kind.namespaced) delete metadata['namespace'];
  else metadata['namespace'] ??= 'default';
  if (
    (metadata['name'] ?? '') === '' &&
    typeof metadata['generateName'] === 'string' &&
    metadata['generateName'] !== ''
  ) {
    metadata['name'] = `${metadata['generateName']}xxxxx`;
  }
  return copy as unknown as KubeObject;
}

function remove(object: unknown, path: Path): void {
  const owner = valueAt(object, path.slice(0, -1));
  const last = path.at(-1);
  if (Array.isArray(owner) && typeof last === 'number') owner.splice(last, 1);
  else if (isRecord(owner) && last !== undefined) delete owner[last];
}

function shapeProblem({ what, path, message, suggestion, isIgnored }: ShapeProblem): ManifestProblem {
  const reason = what === 'unknown' ? 'UnknownField' : what === 'type' ? 'TypeMismatch' : 'Malformed';
  const found = { ...problem(path, message, reason), ...(suggestion === undefined ? {} : { suggestion }) };
  return isIgnored === true
    ? { ...found, message: `${message}: the API server drops it silently`, severity: 'warning' }
    : found;
}

function ruleProblem(kind: Kind, error: FieldError, object: unknown): ManifestProblem {
  const { path, field } = positionOf(error, object);
  const supported =
    error.type === 'FieldValueNotSupported'
      ? [...error.detail.matchAll(/"([^"]*)"/g)].map((match) => match[1] ?? '')
      : [];
  // If no supported value is similar, suggest the usual one.
  const near = typeof error.value === 'string' ? nearestName(error.value, supported) : undefined;
  const suggestion = near ?? (supported.length > 0 ? fieldAt(kind, path)?.values[0] : undefined);
  const found: ManifestProblem = { ...problem(path, fieldErrorBody(error), error.type), field };
  const isNew = error.type === 'FieldValueNotSupported' && isNewValue(kind, path, valueAt(object, path));
  if (isNew) return { ...found, isOfOtherVersion: true };
  // The simulated cluster has only IPv4, but the user's may have IPv6, too.
  if (kind.custom === undefined && NEEDS_IPV6.test(error.detail)) return { ...found, severity: 'warning' };
  const project = bundledProject(kind);
  // Releases add values, and raise limits.
  const mayBeAdded =
    error.type === 'FieldValueTooMany' ||
    (error.type === 'FieldValueNotSupported' && !isSureTypo(String(error.value), near));
  if (project !== undefined && mayBeAdded) return ofOtherRelease(found, project);
  return suggestion === undefined ? found : { ...found, suggestion };
}

function ofOtherRelease(found: ManifestProblem, project: string): ManifestProblem {
  return { ...found, severity: 'warning', otherReleaseOf: project };
}

/** Finds the position in the document `object` that a cause in the server's Status is about. */
export function problemOfCause(
  { reason = '', message = '', field = '' }: StatusCause,
  object: unknown,
): ManifestProblem {
  const value = /^[^:]*: "([^"]*)"/.exec(message)?.[1];
  const position = positionOf({ field, detail: message, ...(value === undefined ? {} : { value }) }, object);
  return { ...problem(position.path, message, reason), field: position.field };
}

/** The server adds this note to the errors of a custom object. It has no place in the text. */
export function isAboutOtherErrors(message: string): boolean {
  return message.includes('some validation rules were not checked');
}

function warningProblem(text: string): ManifestProblem {
  const match = /^([\w.[\]/-]+): (.*)$/s.exec(text) ?? /^(spec\.\w+) is deprecated/.exec(text);
  const path = match === null ? [] : parsePath(match[1] ?? '');
  return { ...problem(path, match?.[2] ?? text, 'Warning'), severity: 'warning' };
}

function below(prefix: Path, one: ManifestProblem): ManifestProblem {
  const path = [...prefix, ...one.path];
  return { ...one, path, field: printPath(path) };
}

function isRecord(value: unknown): value is Record<string | number, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
