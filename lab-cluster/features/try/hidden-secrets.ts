// A report often ends up in a public CI log, so what it quotes must not show the value of a Secret.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { latinOfBase64 } from '../../base/text/base64.ts';
import { utf8Text } from '../../base/text/utf8.ts';
import { isMap } from '../../clients/kubectl/values.ts';

const HIDDEN = '***';
/** Shorter values would match by chance. */
const MIN_CHARACTERS = 4;
/** Where parsers and schemas quote a value. Such a file gives no objects, so any value may be that of a Secret. */
const UNREAD_VALUE =
  /(?<=unknown anchor ')[^']+|(?<=cannot (?:unmarshal|decode) !!\w+ `)[^`]+|(?<=invalid map key: ).*[}\]]|(?<=')[^']+(?=' does not match pattern)|(?<=valueUnstructured\{Value:)[^}]+/g;

/** For the output of a container, which a sentence has in quotation marks. */
export function hidingSecrets(secrets: readonly KubeObject[]): <T extends { readonly text: string }>(item: T) => T {
  const values = valuesIn(secrets).filter(isLong);
  return (item) => ({ ...item, text: hiddenInQuotation(item.text, values) });
}

/** For a whole message of a server or a tool. The objects may be manifests that no server has checked. */
export function hidingValuesOf(objects: readonly KubeObject[]): (text: string) => string {
  // A user named like its database is in the report anyway, and a gap in that name would give the value away.
  const names = new Set(objects.flatMap(({ metadata: { name } }) => [name, ...name.split('-')]));
  const values = valuesIn(objects).filter((value) => !names.has(value));
  return (text) => hidden(hiddenInQuotation(text.replace(UNREAD_VALUE, HIDDEN), values), values.filter(isLong));
}

function isLong(value: string): boolean {
  return value.length >= MIN_CHARACTERS;
}

/** Each line, also in base64 and as a server quotes it. The longest comes first. */
function valuesIn(objects: readonly KubeObject[]): readonly string[] {
  const secrets = objects.filter((each) => each.kind === 'Secret' && valueAt(each, ['type']) !== 'helm.sh/release.v1');
  const valuesAt = (field: string): readonly string[] =>
    secrets.map((secret) => valueAt(secret, [field])).flatMap((data) => (isMap(data) ? Object.values(data).map(String) : []));
  const values = [...valuesAt('stringData'), ...valuesAt('data').flatMap((value) => [value, utf8Text(latinOfBase64(value))])]
    .flatMap((value) => value.split('\n').map((line) => line.trim()))
    .flatMap((line) => [line, JSON.stringify(line).slice(1, -1), line.replaceAll(/\s+/g, ' ')]);
  return [...new Set(values)].filter(Boolean).sort((a, b) => b.length - a.length);
}

/** A short value counts only as a whole word. */
function hidden(text: string, values: readonly string[]): string {
  const rest = values.filter(isLong).reduce((shown, value) => shown.replaceAll(value, HIDDEN), text);
  return rest.replace(/\w+/g, (word) => (values.includes(word) ? HIDDEN : word));
}

/** A long quotation may be cut in the middle of a value. */
function hiddenInQuotation(text: string, values: readonly string[]): string {
  return values.length === 0 ? text : text.replace(/(?<=“).*(?=”)/s, (quotation) => hidden(quotation, values).replace(/\S*…\S*/g, '…'));
}
