// Searches the schema for the place where a misplaced field belongs.
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import { fieldAt, fieldsAt, formAt } from '../../../api/field-lookup.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import { dotted, entriesAt, itemPaths } from '../assist/known-objects.ts';
import { usualKeys } from '../assist/usual-values.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { Site } from './mistake-types.ts';
import { couldBeAt, hasField } from './shapes.ts';

/** Levels that authors often leave out, anywhere in an object. */
const USUAL_LEVELS = /^(?:spec|template|jobTemplate|metadata|securityContext|resources|requests)$/;
const NOT_WRITTEN = /^(?:status|managedFields|ownerReferences|ephemeralContainers)$/;
const MAX_NEW_LEVELS = 4;
const MAX_VISITED = 400;

interface Candidate {
  readonly path: FieldPath;
  /** The levels at the end of the path that the object lacks. */
  readonly added: readonly string[];
}

/** The path of the nearest map that takes the field. Maps that the object already has count as nearer. */
export function homeOf(site: Site): FieldPath | undefined {
  return homesOf(site)[0];
}

/** False if the field could also be meant for another map, or for another item of a list. */
export function isOnlyHome(site: Site): boolean {
  const [home, another] = homesOf(site);
  const isChosen = (at: number): boolean =>
    home?.[at] === 0 &&
    !isBelow(site.path, home.slice(0, at + 1)) &&
    itemPaths(site.object, home.slice(0, at)).length !== 1;
  return home !== undefined && another === undefined && !home.some((_, at) => isChosen(at));
}

function homesOf(site: Site): readonly FieldPath[] {
  const { kind, object, path } = site;
  const parent = path.slice(0, -1);
  const strays = entriesAt(object, parent).flatMap(([key]) => (hasField(kind, parent, key) ? [] : [key]));
  const distance = ({ path: home, added }: Candidate): number => {
    const shared = parent.filter((_, at) => isBelow(home, parent.slice(0, at + 1))).length;
    const steps = [...parent.slice(shared), ...home.slice(shared)].filter((step) => typeof step === 'string').length;
    const isNeeded = fieldAt(kind, [...home, String(path.at(-1))])?.required === true;
    const company = strays.filter((key) => hasField(kind, home, key)).length;
    const unusual = added.filter((level) => !USUAL_LEVELS.test(level)).length + Number(home.includes('initContainers'));
    return steps + added.length + 2 * unusual - Number(isNeeded) - company / 2;
  };
  const homes = candidatesOf(site).filter((candidate) => takesField(site, candidate, strays));
  return homes.sort((a, b) => distance(a) - distance(b)).map((home) => home.path);
}

function candidatesOf({ kind, object, path: field }: Site): readonly Candidate[] {
  const parent = field.slice(0, -1);
  const found: Candidate[] = [{ path: [], added: [] }];
  for (const { path, added } of found) {
    if (found.length > MAX_VISITED) break;
    if (formAt(kind, path) === 'map') {
      if (path.length < parent.length && isBelow(parent, path))
        found.push({ path: parent.slice(0, path.length + 1), added });
      continue;
    }
    const isAtParent = isBelow(path, parent) && path.length - added.length === parent.length && added.length < 2;
    for (const { name, isList, hasFields, type } of fieldsAt(kind, path)) {
      if (NOT_WRITTEN.test(name) || !(hasFields || type.startsWith('map['))) continue;
      const own = [...path, name];
      const inner = isList ? [...own, (isBelow(parent, own) ? parent[own.length] : undefined) ?? 0] : own;
      const present = valueAt(object, own);
      if (isMap(valueAt(object, inner)) || present === null) found.push({ path: inner, added });
      else if (present === undefined && added.length < MAX_NEW_LEVELS && (isAtParent || USUAL_LEVELS.test(name)))
        found.push({ path: inner, added: [...added, name] });
    }
  }
  return found;
}

/** `strays`: the unknown fields beside this one, and itself. */
function takesField(
  { kind, object, path }: Site,
  { path: home, added }: Candidate,
  strays: readonly string[],
): boolean {
  const [parent, name, value] = [path.slice(0, -1), String(path.at(-1)), valueAt(object, path)];
  if ((valueAt(object, [...home, name]) ?? null) !== null || !couldBeAt(kind, [...home, name], value)) return false;
  if (formAt(kind, home) === 'map') {
    if (!isBelow(home, parent) || home.length > parent.length + 2) return false;
    const isDirect = home.length === parent.length + 1;
    if (isDirect && (home.at(-1) === 'matchLabels' || home.at(-1) === 'data')) return name !== 'type';
    if (home.at(-1) === 'annotations') return isDirect && name.includes('/') && !name.startsWith('app.kubernetes.io/');
    return home.at(-1) !== 'overhead' && usualKeys(kind.kind, dotted(home)).includes(name);
  }
  // The metadata of a template may have a name and a namespace, but they have no effect.
  if (/^name(?:space)?$/.test(name) && /[tT]emplate\.metadata$/.test(dotted(home))) return false;
  if (added.every((level) => USUAL_LEVELS.test(level))) return true;
  // Many types have a `name` or a `type`, so a short word alone does not prove that a level is missing.
  const isDistinct = /[A-Z]/.test(name) || (typeof value === 'object' && value !== null);
  const company = strays.filter((key) => hasField(kind, home, key)).length;
  const lacking = fieldsAt(kind, home).filter((each) => each.required && !strays.includes(each.name)).length;
  return company > 1 || (lacking === 0 && (isDistinct || strays.length === entriesAt(object, parent).length));
}
