// Removes the values of Secrets from a text, also in base64 and as a server quotes them.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { utf8Text } from '../../../base/text/utf8.ts';
import { isMap } from '../../../clients/kubectl/values.ts';

/** Shorter values would match by chance. */
const MIN_CHARACTERS = 4;

/** The objects may be manifests that no server has checked. */
export function hidingValuesOf(objects: readonly KubeObject[]): (text: string) => string {
  const secrets = objects.filter((each) => each.kind === 'Secret' && valueAt(each, ['type']) !== 'helm.sh/release.v1');
  const valuesAt = (field: string): readonly string[] =>
    secrets.map((secret) => valueAt(secret, [field])).flatMap((data) => (isMap(data) ? Object.values(data).map(String) : []));
  // A user named like its database is in the report anyway, and a gap in that name would give the value away.
  const names = new Set(objects.flatMap(({ metadata: { name } }) => [name, ...name.split('-')]));
  const values = [...valuesAt('stringData'), ...valuesAt('data').flatMap((value) => [value, utf8Text(latinOfBase64(value))])]
    .flatMap((value) => value.split('\n').map((line) => line.trim()))
    .flatMap((line) => [line, JSON.stringify(line).slice(1, -1), line.replaceAll(/\s+/g, ' ')])
    .filter((line) => line.length >= MIN_CHARACTERS && !names.has(line));
  const longestFirst = [...new Set(values)].sort((a, b) => b.length - a.length);
  return (text) => longestFirst.reduce((rest, value) => rest.replaceAll(value, '***'), text);
}
