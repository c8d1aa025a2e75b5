// Lists the texts that would give a Secret away: its values in each spelling, and the parts that a program may print alone.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { latinOfBase64 } from '../../base/text/base64.ts';
import { utf8Text } from '../../base/text/utf8.ts';
import { cachedByObject } from './list-index.ts';

interface SecretTexts {
  readonly values: readonly string[];
  /** The hosts of its addresses, in lower case. */
  readonly hosts: readonly string[];
}

const NONE: SecretTexts = { values: [], hosts: [] };
const PASSWORD_IN_URL = /:\/\/[^\s:/@]*:(\S{1,256})@/g;
/** In a connection string, a query, JSON or a file of settings. */
const NAMED_PASSWORD =
  /(?:(?:pass(?:word|wd)?|pwd|token|secret|(?:api|access|secret)[_-]?key)"?\s*[=:]|requirepass )\s*["']?([^\s"';&,]{4,})/gi;
const HOST = /(?::\/\/(?:[^\s/]*@)?|\b(?:host|server)=|^(?=[a-z][\w.-]*:\d+$))([\w.-]+)/gi;
const OWN_HOSTS = ['localhost', '127.0.0.1', '0.0.0.0'];

const cachedTexts = cachedByObject(readTexts);

/** Empty for other kinds, and for Helm's record of a release. */
export function secretTextsOf(object: KubeObject): SecretTexts {
  return object.kind !== 'Secret' || valueAt(object, ['type']) === 'helm.sh/release.v1' ? NONE : cachedTexts(object);
}

function readTexts(secret: KubeObject): SecretTexts {
  const encoded = entriesAt(secret, 'data');
  const plain = [...entriesAt(secret, 'stringData'), ...encoded.map((value) => utf8Text(latinOfBase64(value)))];
  const lines = [...plain, ...encoded].flatMap((value) => value.split('\n').map((line) => line.trim()));
  const partsLike = (pattern: RegExp): readonly string[] =>
    plain.flatMap((value) => [...value.matchAll(pattern)].map(([, part = '']) => part));
  const passwords = [...partsLike(PASSWORD_IN_URL), ...partsLike(NAMED_PASSWORD)].flatMap((part) => [part, unescaped(part)]);
  const spellings = [...lines, ...passwords].flatMap((text) => [text, JSON.stringify(text).slice(1, -1), text.replaceAll(/\s+/g, ' ')]);
  const hosts = partsLike(HOST).map((host) => host.toLowerCase());
  return { values: [...new Set(spellings)].filter(Boolean), hosts: hosts.filter((host) => !OWN_HOSTS.includes(host)) };
}

function entriesAt(secret: KubeObject, field: string): readonly string[] {
  const data = valueAt(secret, [field]);
  return typeof data === 'object' && data !== null ? Object.values(data).map(String) : [];
}

function unescaped(part: string): string {
  return part.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
}
