// Guesses what the author meant by an unknown field, an unknown kind or a wrong value.
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import { fieldsAt, formAt } from '../../../api/field-lookup.ts';
import type { ManifestProblem } from '../../../api/manifest-problem.ts';
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import { entriesAt } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import { homeOf } from './field-homes.ts';
import { foreignIntent, nativeName } from './foreign-fields.ts';
import type { Intent, Site } from './mistake-types.ts';
import { converted, couldBeAt, hasField, isWrongType } from './shapes.ts';
import { code, lastKey } from './words.ts';

export const UNKNOWN: Intent = { type: 'unknown' };

export function intentOf(site: Site, finding: ManifestProblem): Intent {
  if (finding.isOfOtherVersion === true || finding.otherReleaseOf !== undefined) return UNKNOWN;
  if (finding.reason === 'UnknownField') return fieldIntent(site, finding.suggestion);
  if (finding.reason === 'NoMatch') return isOtherKind(site, finding) ? UNKNOWN : replaceBy(finding.suggestion);
  const value = valueAt(site.object, site.path);
  if (!isWrongType(finding))
    return typeof value === 'string' ? replaceBy(nearestName(value, allowedValues(finding.message))) : UNKNOWN;
  if (typeof value === 'object' && formAt(site.kind, site.path.slice(0, -1)) === 'map') {
    if (isMap(value) && /^(?:matchLabels|labels)$/.test(String(site.path.at(-1)))) return { type: 'unwrap' };
    const home = homeOf(site);
    if (home !== undefined) return { type: 'move', home };
  }
  const source = `${site.path.at(-1)}From`;
  if (
    isMap(value) &&
    Object.keys(value).length > 0 &&
    couldBeAt(site.kind, [...site.path.slice(0, -1), source], value) &&
    formAt(site.kind, site.path.slice(0, -1)) === 'struct'
  )
    return { type: 'rename', name: source };
  return replaceBy(converted(site));
}

/** The values that a message of the API server lists as valid. */
export function allowedValues(message: string): readonly string[] {
  const quoted = /(?:supported|valid) values: (.*)|must be ('\w+' or '\w+')$/.exec(message);
  if (quoted !== null)
    return [...(quoted[1] ?? quoted[2] ?? '').matchAll(/(["'])(.*?)\1/g)].flatMap((match) => match[2] || []);
  return (
    /must (?:be either|be one of|specify one of) ([\w-]+(?:,(?: or)? ?[\w-]+)+)$/
      .exec(message)?.[1]
      ?.split(/,(?: or)? ?/) ?? []
  );
}

/** Whether two names differ only in case, in separators or in about one letter. */
export function isTypo(written: string, name: string): boolean {
  const [left = '', right = ''] = [written, name].map((word) => word.toLowerCase().replace(/[-_ ]/g, ''));
  const shorter = Math.min(left.length, right.length);
  let [head, tail] = [0, 0];
  while (head < shorter && left[head] === right[head]) head++;
  while (head + tail < shorter && left.at(-1 - tail) === right.at(-1 - tail)) tail++;
  return Math.max(left.length, right.length) - head - tail <= 2;
}

/** A similar name is not enough: OpenShift's Template does not have the fields of a PodTemplate. */
function isOtherKind({ kind, object, path }: Site, { suggestion = '', severity }: ManifestProblem): boolean {
  if (path[0] !== 'kind' || severity !== 'error' || isTypo(kind.kind, suggestion)) return false;
  const meant = { apiVersion: kind.apiVersion, kind: suggestion };
  return formAt(meant, []) !== undefined && entriesAt(object, []).some(([key]) => !hasField(meant, [], key));
}

function replaceBy(value: unknown): Intent {
  return value === undefined ? UNKNOWN : { type: 'replace', value };
}

function fieldIntent(site: Site, similar: string | undefined): Intent {
  const { kind, object, path } = site;
  const [parent, written, value] = [path.slice(0, -1), String(path.at(-1)), valueAt(object, path)];
  const isFree = (name: string): boolean =>
    hasField(kind, parent, name) && valueAt(object, [...parent, name]) === undefined;
  const fits = (name: string): boolean => isFree(name) && couldBeAt(kind, [...parent, name], value);
  const foreign = foreignIntent(site);
  if (foreign !== undefined) return foreign;
  const typo = similar !== undefined && isTypo(written, similar) ? similar : undefined;
  if (typo !== undefined && fits(typo)) return { type: 'rename', name: typo };
  const free = fieldsAt(kind, parent).filter(({ name }) => fits(name));
  const related = free.filter(({ name }) => shareWord(written, name));
  const native = nativeName(site);
  const certain =
    related.find(({ required }) => required)?.name ?? (native !== undefined && isFree(native) ? native : undefined);
  if (certain !== undefined) return { type: 'rename', name: certain };
  const inner = isMap(value) ? Object.keys(value) : [];
  if (inner.length > 0 && inner.every(isFree)) return { type: 'unwrap' };
  const home = homeOf(site);
  if (home !== undefined) return itemIntent(site, home) ?? { type: 'move', home };
  const name =
    typo ??
    (similar !== undefined && fits(similar) ? similar : undefined) ??
    (typeof value === 'object' && value !== null ? related[0]?.name : undefined) ??
    (value === null ? undefined : free.find(({ required }) => required)?.name);
  return name === undefined ? UNKNOWN : { type: 'rename', name };
}

/** A whole item can be in the wrong list, while the right one is empty. */
function itemIntent({ kind, object, path }: Site, home: FieldPath): Intent | undefined {
  const [item, list] = [path.slice(0, -1), home.slice(0, -1)];
  const isItem = typeof item.at(-1) === 'number' && home.at(-1) === 0 && valueAt(object, list) === null;
  if (!isItem || isBelow(home, item) || !entriesAt(object, item).every(([key]) => hasField(kind, home, key)))
    return undefined;
  return {
    type: 'foreign',
    sentence: `Move this whole item from ${code(lastKey(item))} to ${code(lastKey(list))}.`,
    successors: [item, list],
  };
}

function shareWord(left: string, right: string): boolean {
  const wordsOf = (name: string): readonly string[] =>
    name.split(/(?=[A-Z][a-z])|[-_]/).map((word) => word.toLowerCase().replace(/s$/, ''));
  return wordsOf(left).some((word) => wordsOf(right).includes(word));
}
