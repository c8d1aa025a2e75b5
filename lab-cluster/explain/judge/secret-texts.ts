// Lists the texts that would give a Secret away: its values in each spelling, and the parts that a program may print
// alone.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { encodeBase64, latinOfBase64 } from '../../base/text/base64.ts';
import { utf8Text } from '../../base/text/utf8.ts';
import { cachedByObject } from './list-index.ts';

interface SecretTexts {
  readonly values: readonly string[];
  /** The paths of its URLs. One like `/api` also occurs in our own sentences. */
  readonly paths: readonly string[];
  /** The hosts of its addresses, in lower case. */
  readonly hosts: readonly string[];
}

const NONE: SecretTexts = { values: [], paths: [], hosts: [] };
const PASSWORD_IN_URL = /:\/\/[^\s:/@]*:(\S{1,256})@/g;
/** In a connection string, a query, JSON or a file of settings. */
const NAMED_PASSWORD =
  /(?:(?:pass(?:word|wd)?|pwd|token|secret|(?:api|access|secret)[_-]?key)"?\s*[=:]|requirepass )\s*["']?([^\s"';&,]+)/gi;
const JSON_VALUE = /"\s*:\s*"((?:[^"\\]|\\.)+)"/g;
/** `name=value` or `name: value`, with or without quotes. */
const SETTING = /^[ \t]*(?:export )?[\w.-]+[ \t]*(?:=|: )[ \t]*["']?([^\r\n"']+)/gm;
const HOST = /(?::\/\/(?:[^\s/]*@)?|\b(?:host|server)=|^(?=[a-z][\w.-]*:\d+$))([\w.-]+)/gi;
/** Also without a scheme, as curl takes it. */
const PATH_IN_URL = /(?:https?:\/\/[^\s/"']+|^[\w.:-]+)(\/[^\s"']+)/gi;
/** A shorter part of a path, such as `api` or `services`, is no token. */
const MIN_TOKEN_LENGTH = 10;
const BASE64_LINE = /.{1,76}/g;
/** `encodeURIComponent` throws on one. */
const LONE_SURROGATE = /\p{Surrogate}/u;
const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
const OWN_HOSTS = ['localhost', '127.0.0.1', '0.0.0.0'];

const cachedTexts = cachedByObject(readTexts);

/** Empty for other kinds, and for Helm's record of a release. */
export function secretTextsOf(object: KubeObject): SecretTexts {
  return object.kind !== 'Secret' || valueAt(object, ['type']) === 'helm.sh/release.v1' ? NONE : cachedTexts(object);
}

function readTexts(secret: KubeObject): SecretTexts {
  const encoded = entriesAt(secret, 'data');
  const plain = [...entriesAt(secret, 'stringData'), ...encoded.map((value) => utf8Text(latinOfBase64(value)))];
  const lines = [...plain, ...encoded, ...plain.flatMap(settingsIn)].flatMap(piecesOf);
  const partsLike = (pattern: RegExp): readonly string[] =>
    plain.flatMap((value) => [...value.matchAll(pattern)].map(([, part = '']) => part));
  const passwords = [...partsLike(PASSWORD_IN_URL), ...partsLike(NAMED_PASSWORD)].flatMap((part) => [
    part,
    unescaped(part),
  ]);
  // `echo` adds a line end before `base64` gets the value.
  const inBase64 = plain
    .filter(Boolean)
    .flatMap((value) => [value, `${value}\n`].flatMap((each) => encodeBase64(each).match(BASE64_LINE) ?? []));
  const targets = partsLike(PATH_IN_URL);
  const spellings = [...[...lines, ...passwords, ...targets.flatMap(tokensIn)].flatMap(spellingsOf), ...inBase64];
  const hosts = partsLike(HOST).map((host) => host.toLowerCase());
  return {
    values: [...new Set(spellings)].filter(Boolean),
    paths: targets.flatMap(pathsIn),
    hosts: hosts.filter((host) => !OWN_HOSTS.includes(host)),
  };
}

/** A program reads a file of settings or a JSON text, and may print one of its values. */
function settingsIn(value: string): readonly string[] {
  const inJson = [...value.matchAll(JSON_VALUE)].map(([, text = '']) => text);
  const inLines = value.trim().includes('\n') ? [...value.matchAll(SETTING)].map(([, text = '']) => text) : [];
  return [...inJson, ...inLines];
}

/** A request has the path of a URL without its host, and a log may drop the query. */
function pathsIn(target: string): readonly string[] {
  const path = target.replace(/[?#].*/, '');
  return path === '/' ? [target] : [target, path];
}

/** A proxy may drop the beginning of a path. */
function tokensIn(target: string): readonly string[] {
  return target.split(/[/?#&=]/).filter(({ length }) => length >= MIN_TOKEN_LENGTH);
}

/**
 * A report quotes single lines, and a shell splits a variable without quotes into words. A piece such as `}` gives
 * nothing away.
 */
function piecesOf(value: string): readonly string[] {
  const whole = value.trim();
  const pieces = whole.split(whole.includes('\n') ? /\s*\n\s*/ : /\s+/);
  return [whole, ...pieces.filter((piece) => /[\p{L}\p{N}]/u.test(piece))];
}

/** As it is, in JSON, in a URL, and in HTML or XML. */
function spellingsOf(text: string): readonly string[] {
  const inUrl = text.replace(/[^\w.~!*'()-]/gu, (character) =>
    LONE_SURROGATE.test(character) ? character : encodeURIComponent(character),
  );
  const inMarkup = text.replace(/[&<>"]/g, (character) => ENTITIES[character] ?? character);
  return [text, text.replaceAll(/\s+/g, ' '), JSON.stringify(text).slice(1, -1), inUrl, inMarkup];
}

function entriesAt(secret: KubeObject, field: string): readonly string[] {
  const data = valueAt(secret, [field]);
  return typeof data === 'object' && data !== null ? Object.values(data).map(String) : [];
}

function unescaped(part: string): string {
  return part.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}
