// Compares a selector that matches nothing with the labels that exist, and finds the ones that the user probably meant.
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import type { Labels } from '../../api/shared/selectors/selector.ts';
import { listed } from '../../base/text/phrases.ts';

/** `no pod has the label app=shoop, but there is app=shop`. `what` names the objects whose labels are `all`. */
export function differingLabels(selector: Labels, all: readonly Labels[], what: string): string {
  const wanted = Object.entries(selector);
  const existing = new Set(all.flatMap((labels) => Object.entries(labels).map(pairText)));
  const missing = wanted.filter((pair) => !existing.has(pairText(pair)));
  // Each label exists, but on different objects: the object with most of them shows what differs.
  if (missing.length === 0)
    return `no ${what} has all of the labels ${listed(wanted.map(pairText))}; ${closest(wanted, all)}`;
  const absent = `no ${what} has the label ${listed(missing.map(pairText))}`;
  const near = missing.flatMap((pair) => nearPair(pair, existing));
  return near.length === 0 ? absent : `${absent}, but there is ${listed(near)}`;
}

function pairText([key, value]: readonly [string, string]): string {
  return `${key}=${value}`;
}

/** The same key with a similar value, or else any similar pair, or else all values of the key. */
function nearPair([key, value]: readonly [string, string], existing: ReadonlySet<string>): readonly string[] {
  const sameKey = [...existing].filter((text) => text.startsWith(`${key}=`));
  const near = nearestName(pairText([key, value]), sameKey) ?? nearestName(pairText([key, value]), [...existing]);
  return near === undefined ? sameKey.slice(0, 3) : [near];
}

function closest(wanted: readonly (readonly [string, string])[], all: readonly Labels[]): string {
  const matching = (labels: Labels): number => wanted.filter(([key, value]) => labels[key] === value).length;
  const best = all.reduce((before, labels) => (matching(labels) > matching(before) ? labels : before), {});
  const differing = wanted.filter(([key, value]) => best[key] !== value);
  return differing
    .map(
      ([key, value]) =>
        `the selector says ${key}=${value}, the nearest one has ${Object.hasOwn(best, key) ? `${key}=${best[key]}` : `no ${key}`}`,
    )
    .join(', ');
}
