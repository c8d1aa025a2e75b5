// Parses request bodies in JSON, YAML or protobuf to plain values. Errors have the messages of the API server.
import type { Kind } from '../../../api/kind.ts';
import { badRequest, requestTooLarge, unsupportedMediaType } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { jsonProblem } from '../../../api/shared/go/json-problem.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { duplicateKeys, keyCount, nestsDeeperThan } from './json-keys.ts';
import { copyJson, inspectJson } from './json-value.ts';
import { decodeProtobuf } from '../protobuf/decode-protobuf.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { decodeUtf8, utf8Bytes } from '../../../base/text/utf8.ts';

export interface ParsedText {
  readonly value: unknown;
  /** Errors about repeated keys, worded like those of a strict decoder. */
  readonly duplicates: readonly string[];
  /** The JSON text, if it contains repeated keys. */
  readonly repeating?: string;
  /** Upstream converts YAML to JSON through a map, so errors are reported in the order of names. */
  readonly isYaml: boolean;
}

/** `status` is the error for the client, `problem` only the message of the parser. */
export type ReadBody =
  | { readonly ok: true; readonly value: ParsedText }
  | { readonly ok: false; readonly status: Status; readonly problem?: string };

/** Models the apiserver's limit on request bodies. */
export const MAX_BYTES = 3 * 1024 * 1024;
const PROTOBUF = 'application/vnd.kubernetes.protobuf';
const SHOWN_BYTES = 30;
/** Deeper than any real object. Upstream's limit is 10,000. */
const MAX_JSON_DEPTH = 1000;

/** The media type without parameters. Models mime.ParseMediaType, for headers that occur in practice. */
export function mediaTypeOf(contentType: string): string {
  return contentType.split(';')[0]?.trim().toLowerCase() ?? '';
}

/** Parses bytes: either protobuf, which typed clients send, or text. */
export function parseBytes(
  bytes: Uint8Array,
  contentType: string,
  kind: Pick<Kind, 'kind'>,
  release?: Release,
): ReadBody {
  if (mediaTypeOf(contentType) !== PROTOBUF) return parseBody(decodeUtf8(bytes), contentType, kind);
  if (bytes.length > MAX_BYTES) return { ok: false, status: requestTooLarge(MAX_BYTES) };
  const decoded = decodeProtobuf(bytes, release);
  if (decoded.ok) return { ok: true, value: { value: decoded.value, duplicates: [], isYaml: false } };
  return {
    ok: false,
    status: unrecognised(kind, decoded.problem, shownBytes(decodeUtf8(bytes))),
    problem: decoded.problem,
  };
}

/** A body without a type counts as JSON. Models NegotiateInputSerializer. */
export function parseBody(text: string, contentType: string, kind: Pick<Kind, 'kind'>): ReadBody {
  const type = mediaTypeOf(contentType);
  if (type === '' || type === 'application/json') return parseText(text, 'json', kind);
  if (type === 'application/yaml') return parseText(text, 'yaml', kind);
  return { ok: false, status: unsupportedMediaType(['application/json', 'application/yaml', PROTOBUF]) };
}

/** Parses a text in a known language. For a patch, its type decides the language. */
export function parseText(text: string, language: 'json' | 'yaml', kind: Pick<Kind, 'kind'>): ReadBody {
  if (text.length > MAX_BYTES) return { ok: false, status: requestTooLarge(MAX_BYTES) };
  return language === 'json' ? parseJson(text, kind) : parseYaml(text, kind);
}

/** Has no limit of size. */
export function parseJson(sent: string, kind: Pick<Kind, 'kind'>): ReadBody {
  const text = replaceLoneSurrogates(sent);
  if (text.trim() === '') return { ok: true, value: { value: null, duplicates: [], isYaml: false } };
  const problem = nestsDeeperThan(text, MAX_JSON_DEPTH) ? 'exceeded max depth' : jsonProblem(text);
  if (problem !== undefined) return brokenJson(kind, problem, text);
  const value: unknown = JSON.parse(text);
  const inspected = inspectJson(value);
  if (inspected.problem !== undefined) return brokenJson(kind, inspected.problem, text);
  // Most texts have no repeated keys, and need no search for them.
  const duplicates = keyCount(text) === inspected.keys ? [] : duplicateKeys(text);
  return {
    ok: true,
    value: { value, duplicates, isYaml: false, ...(duplicates.length === 0 ? {} : { repeating: text }) },
  };
}

/** Replaces each half of a surrogate pair by U+FFFD, like Go. */
function replaceLoneSurrogates(json: string): string {
  if (!json.includes('\\u')) return json;
  const escapes = /\\(?:u[dD][89abAB][0-9a-fA-F]{2}\\u[dD][c-fC-F][0-9a-fA-F]{2}|u[dD][89a-fA-F][0-9a-fA-F]{2}|.)/gs;
  return json.replace(escapes, (escape) => (escape.length === '\\ud800'.length ? '\ufffd' : escape));
}

function brokenJson(kind: Pick<Kind, 'kind'>, problem: string, text: string): ReadBody {
  return {
    ok: false,
    status: unrecognised(kind, `couldn't get version/kind; json parse error: ${problem}`, shownBody(text)),
    problem,
  };
}

function parseYaml(text: string, kind: Pick<Kind, 'kind'>): ReadBody {
  const broken = (problem: string): ReadBody => ({
    ok: false,
    status: unrecognised(kind, problem, shownBytes(text)),
    problem,
  });
  const read = readYaml(text);
  if (!read.ok) return broken(`yaml: ${read.problem}`);
  const copied = copyJson(read.value);
  if (!copied.ok) return broken(`error converting YAML to JSON: ${copied.problem}`);
  const { duplicates } = read;
  const problems = duplicates.length === 0 ? duplicates : [`yaml: unmarshal errors:\n${duplicates.join('\n')}`];
  return { ok: true, value: { value: copied.value, duplicates: problems, isYaml: true } };
}

export function unrecognised(kind: Pick<Kind, 'kind'>, why: string, shown: string): Status {
  return badRequest(`the object provided is unrecognized (must be of type ${kind.kind}): ${why} (${shown})`);
}

function shownBytes(text: string): string {
  const hex = utf8Bytes(text.slice(0, SHOWN_BYTES))
    .slice(0, SHOWN_BYTES)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');
  return text.length <= SHOWN_BYTES ? hex : `${hex} ...`;
}

/** How messages show an unreadable body: as text if it begins like an object, otherwise in hexadecimal. */
export function shownBody(text: string): string {
  if (!text.startsWith('{')) return shownBytes(text);
  return text.length <= SHOWN_BYTES ? text : `${text.slice(0, SHOWN_BYTES)} ...`;
}
