// Decodes a request body to an object of the kind that the URL names, or returns an error. The object is a private copy
// whose field types are checked. Models apiserver/pkg/endpoints/handlers/create.go and the strict decoders behind it.
import { badRequest, cannotDecode } from '../../../api/shared/errors/status-errors.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { parseIntProblem } from '../../../api/shared/go/parse-int.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { ShapeReader } from '../../../api/shared/schema/schema.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { kindOf } from '../../../api/registry.ts';
import type { ApiRequest } from '../../../api/shared/requests/request.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { asStored, internalTypeName, storedKindOf } from '../../../api/stored-version.ts';
import { decodeUtf8 } from '../../../base/text/utf8.ts';
import {
  mediaTypeOf,
  type ParsedText,
  parseBody,
  parseBytes,
  parseText,
  type ReadBody,
  shownBody,
  unrecognised,
} from './body-text.ts';
import { copyJson, jsonTypeName } from './json-value.ts';
import { strictProblems } from './strict-json.ts';
import type { FieldValidation } from '../rest/options.ts';
import { conformObject } from '../rest/shape.ts';

export interface Decoded {
  /** A private copy, so defaults and admission may write into it. */
  readonly object: KubeObject;
  readonly warnings: readonly string[];
}

/**
 * A failure says which step of decoding it ended, because patches and applies have their own status and message for
 * each.
 */
export interface FailedDecode {
  readonly ok: false;
  readonly status: Status;
  readonly failure?: DecodeFailure;
}

export interface DecodeFailure {
  /**
   * types: a field has a wrong type, or the kind is unknown. conversion: upstream's internal type cannot hold the
   * object.
   */
  readonly step: 'types' | 'conversion' | 'strict';
  readonly why: string;
}

/** Models sigs.k8s.io/json, which collects no more strict errors than these. */
const MAX_PROBLEMS = 100;
export const TYPE_META =
  'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }';

/** Returns the body as a private plain value, whatever its format is. */
export function readBody(request: ApiRequest, kind: Pick<Kind, 'kind'>, release?: Release): ReadBody {
  const { body } = request;
  if (typeof body === 'string') return parseBody(body, contentTypeOf(request), kind);
  if (body instanceof Uint8Array) return parseBytes(body, contentTypeOf(request), kind, release);
  return readValue(body, kind);
}

/** Returns the body of a patch. The type of the patch has decided its language. */
export function readPatchBody(request: ApiRequest, language: 'json' | 'yaml', kind: Pick<Kind, 'kind'>): ReadBody {
  const { body } = request;
  if (typeof body === 'string') return parseText(body, language, kind);
  if (body instanceof Uint8Array) return parseText(decodeUtf8(body), language, kind);
  return readValue(body, kind);
}

function readValue(body: unknown, kind: Pick<Kind, 'kind'>): ReadBody {
  const copied = copyJson(body ?? null);
  if (!copied.ok) return { ok: false, status: unrecognised(kind, copied.problem, ''), problem: copied.problem };
  return { ok: true, value: { value: copied.value, duplicates: [], isYaml: false } };
}

export function contentTypeOf(request: ApiRequest): string {
  const header: unknown = request.headers?.['content-type'];
  return typeof header === 'string' ? header : '';
}

/** A custom object of another version is rejected only after it was decoded, so its failure has warnings. */
type DecodeResult =
  { readonly ok: true; readonly value: Decoded } | (FailedDecode & { readonly warnings?: readonly string[] });

/** Returns the object in the version in which its kind is stored. */
export function decodeObject(kind: Kind, request: ApiRequest, level: FieldValidation, release: Release): DecodeResult {
  const body = readBody(request, kind, release);
  if (!body.ok) return body;
  if (isMissing(request)) {
    const why = "couldn't get version/kind; json parse error: unexpected end of JSON input";
    return { ok: false, status: unrecognised(kind, why, '<empty>') };
  }
  const { value } = body.value;
  if (value !== null && !isPlainObject(value)) {
    const why = `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonTypeName(value)} into Go value of type ${TYPE_META}`;
    return { ok: false, status: unrecognised(kind, why, shownValue(request.body)) };
  }
  const problem = typeMetaProblem(value ?? {});
  if (problem !== undefined) {
    const why = `couldn't get version/kind; json parse error: ${problem}`;
    return { ok: false, status: unrecognised(kind, why, shownValue(request.body)) };
  }
  if (kind.custom !== undefined && !value?.['kind']) {
    const text = typeof request.body === 'string' ? request.body : JSON.stringify(value);
    return { ok: false, status: unrecognised(kind, `Object 'Kind' is missing in '${text}'`, shownValue(request.body)) };
  }
  const decoded = conform(kind, value ?? {}, release, level, body.value);
  if (decoded.ok && kind.custom !== undefined && decoded.value.object.apiVersion !== kind.apiVersion)
    return {
      ok: false,
      status: otherVersion(kind, decoded.value.object.apiVersion ?? ''),
      warnings: decoded.value.warnings,
    };
  if (!decoded.ok || kind.storedAs === undefined) return decoded;
  return { ok: true, value: { ...decoded.value, object: asStored(kind, decoded.value.object, release) } };
}

/** An empty body is not valid JSON, but valid YAML. */
function isMissing(request: ApiRequest): boolean {
  const { body } = request;
  return (body === undefined || body === '') && mediaTypeOf(contentTypeOf(request)) !== 'application/yaml';
}

/**
 * Fills in and checks apiVersion and kind, then checks the field types. Parts that are shared with `known` were checked
 * before and are skipped.
 */
export function conform(
  kind: Kind,
  value: Readonly<Record<string, unknown>>,
  release: Release,
  level: FieldValidation,
  body: Pick<ParsedText, 'duplicates' | 'isYaml' | 'repeating'> & { readonly reader?: ShapeReader },
  known?: KubeObject,
): { readonly ok: true; readonly value: Decoded } | FailedDecode {
  const mismatch = kind.custom === undefined ? checkType(kind, value) : checkCustomType(kind, value);
  if (mismatch !== undefined) return mismatch;
  const shape = conformObject(
    kind,
    kind.custom !== undefined || isTyped(kind, value) ? value : typedDraft(kind, value),
    release,
    known,
    body.reader,
  );
  if (!shape.ok) return failed(kind, 'types', shape.problem);
  const unconvertible = conversionProblem(kind, shape.value.object);
  if (unconvertible !== undefined) return failed(kind, 'conversion', unconvertible);
  const problems = strictErrors(kind, shape.value.unknown, body, release);
  if (level === 'Strict' && problems.length > 0)
    return failed(kind, 'strict', `strict decoding error: ${problems.join(', ')}`);
  return {
    ok: true,
    value: {
      object: shape.value.object,
      warnings: level === 'Warn' && problems.length > 0 ? problems.flatMap(asWarnings) : [],
    },
  };
}

function failed(
  kind: Pick<Kind, 'kind' | 'version'>,
  step: DecodeFailure['step'],
  why: string,
  writtenKind?: string,
): FailedDecode {
  return { ok: false, status: cannotDecode(kind, why, writtenKind), failure: { step, why } };
}

function conversionProblem({ numericAnnotation }: Kind, { metadata }: KubeObject): string | undefined {
  const text = numericAnnotation === undefined ? undefined : metadata.annotations?.[numericAnnotation];
  return text === undefined ? undefined : parseIntProblem(text);
}

function strictErrors(
  kind: Kind,
  unknown: readonly string[],
  { duplicates, isYaml, repeating }: Pick<ParsedText, 'duplicates' | 'isYaml' | 'repeating'>,
  release: Release,
): readonly string[] {
  if (duplicates.length + unknown.length === 0) return unknown;
  if (repeating !== undefined && kind.custom === undefined)
    return strictProblems(kind, repeating, release).slice(0, MAX_PROBLEMS);
  return [...new Set([...duplicates, ...(isYaml && kind.custom === undefined ? unknown.toSorted() : unknown)])].slice(
    0,
    MAX_PROBLEMS,
  );
}

/** A YAML error with several lines becomes a warning for each line. Models parseYAMLWarnings. */
export function asWarnings(problem: string): readonly string[] {
  const [, lines] = /^(?:error converting YAML to JSON: )?yaml: unmarshal errors:\n(.*)$/s.exec(problem) ?? [];
  return lines === undefined ? [problem] : lines.split('\n').map((line) => line.trim());
}

/** Whether the object begins with its apiVersion and kind, as nearly all objects from clients do. */
function isTyped(kind: Kind, value: Readonly<Record<string, unknown>>): boolean {
  let place = 0;
  for (const key in value) {
    if (place === 0 && (key !== 'apiVersion' || value[key] !== kind.apiVersion)) return false;
    if (place === 1) return key === 'kind' && value[key] === kind.kind;
    place++;
  }
  return false;
}

function typedDraft(kind: Kind, value: Readonly<Record<string, unknown>>): Record<string, unknown> {
  const { apiVersion: _version, kind: _kind, ...rest } = value;
  return { apiVersion: kind.apiVersion, kind: kind.kind, ...rest };
}

function checkType(kind: Kind, value: Readonly<Record<string, unknown>>): FailedDecode | undefined {
  const apiVersion = value['apiVersion'] ?? kind.apiVersion;
  const name = value['kind'] ?? kind.kind;
  if (apiVersion === kind.apiVersion && name === kind.kind) return undefined;
  if (typeof apiVersion !== 'string' || typeof name !== 'string')
    return {
      ok: false,
      status: badRequest(`couldn't get version/kind; json parse error: ${typeMetaProblem(value) ?? ''}`),
    };
  if (apiVersion === '' || name === '')
    return apiVersion === '' && name === ''
      ? undefined
      : checkType(kind, { apiVersion: apiVersion || kind.apiVersion, kind: name || kind.kind });
  // Definitions have a server of their own, which knows no other kinds.
  const isExtension = kind.group === 'apiextensions.k8s.io';
  const written = isExtension ? undefined : kindOf(apiVersion, name);
  if (written === undefined) {
    const scheme = isExtension ? 'pkg/apiserver/apiserver.go:55' : 'pkg/api/legacyscheme/scheme.go:30';
    const why = `no kind ${JSON.stringify(name)} is registered for version ${JSON.stringify(apiVersion)} in scheme "${scheme}"`;
    return failed({ kind: kind.kind, version: versionOf(apiVersion) }, 'types', why, name);
  }
  if (storedKindOf(written) === storedKindOf(kind)) return { ok: false, status: otherVersion(kind, apiVersion) };
  const { version } = written;
  const why = `converting (${version}.${name}) to (${internalTypeName(kind)}): unknown conversion`;
  return failed({ kind: kind.kind, version }, 'types', why, name);
}

/** A custom object gets no type from the URL. Validation reports another one. */
function checkCustomType(kind: Kind, value: Readonly<Record<string, unknown>>): FailedDecode | undefined {
  const problem = typeMetaProblem(value);
  if (problem !== undefined) return failed(kind, 'types', `couldn't get version/kind; json parse error: ${problem}`);
  return value['kind'] ? undefined : failed(kind, 'types', `Object 'Kind' is missing in '${JSON.stringify(value)}'`);
}

function otherVersion(kind: Kind, apiVersion: string): Status {
  return badRequest(
    `the API version in the data (${apiVersion}) does not match the expected API version (${kind.apiVersion})`,
  );
}

/** The error for a value whose apiVersion or kind is not a string. */
export function typeMetaProblem(value: Readonly<Record<string, unknown>>): string | undefined {
  const wrong =
    typeof (value['apiVersion'] ?? '') !== 'string'
      ? 'apiVersion'
      : typeof (value['kind'] ?? '') !== 'string'
        ? 'kind'
        : undefined;
  return wrong === undefined
    ? undefined
    : `json: cannot unmarshal ${jsonTypeName(value[wrong])} into Go struct field .${wrong} of type string`;
}

function versionOf(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf('/') + 1);
}

function shownValue(body: unknown): string {
  return shownBody(typeof body === 'string' ? body : JSON.stringify(body));
}
