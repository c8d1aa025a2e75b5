// Keeps one message for one mistake: drops the findings that only follow from others, and joins those that have the
// same repair.
import { isBelow, printPath } from '../../../api/shared/schema/field-path.ts';
import { grouped } from '../../application/surroundings.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { dotted, itemPaths } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { Mistake } from './mistake-types.ts';
import { isAboutShape, presentPart } from './shapes.ts';

export const SELECTOR_MISMATCH = /`selector` does not match template `labels`/;

/** `gaps`: the places of values that are already reported, and were left out of the object. */
export function withoutConsequences(mistakes: readonly Mistake[], gaps: readonly FieldPath[]): readonly Mistake[] {
  const kept = new Set(mistakes.filter((mistake) => !gaps.some((gap) => isCausedByGap(mistake, gap))));
  // Only an error that is still kept can explain another one, so the last error always stays.
  for (const mistake of [...kept].reverse()) {
    const others = [...kept].filter((other) => other !== mistake && other.finding.severity === 'error');
    if (follows(mistake, others, [...gaps, ...others.map(({ path }) => path)])) kept.delete(mistake);
  }
  return [...kept];
}

export function joined(mistakes: readonly Mistake[]): readonly Mistake[] {
  const groups = grouped(mistakes, (mistake) => [`${mistake.finding.severity} ${repairKey(mistake)}`]);
  return [...groups.values()].flatMap(([first, ...others]) => (first === undefined ? [] : [{ ...first, others }]));
}

/** The API server reads a missing field as empty or 0, and may then call it invalid. */
export function isMissing({ finding: { reason, message }, object, path }: Mistake): boolean {
  if ((valueAt(object, path) ?? '') !== '' || SELECTOR_MISMATCH.test(message)) return false;
  return reason === 'FieldValueRequired' || /^(?:Invalid|Unsupported) value: (?:""|0|null|\[\])(?::|$)/.test(message);
}

/** The single value that a message quotes. */
export function quotedValue({ finding }: Mistake): string | undefined {
  const [, text, number] = /^[\w ]+: (?:"((?:[^"\\]|\\.)*)"|(-?\d+))(?::|$)/.exec(finding.message) ?? [];
  return text ?? number;
}

function repairKey(mistake: Mistake): string {
  const { intent, object, path, finding } = mistake;
  const parent = printPath(path.slice(0, -1));
  if (intent.type === 'move') return `${parent} to ${printPath(intent.home)}`;
  if (intent.type === 'foreign') return `${parent} ${intent.sentence}`;
  if (finding.reason === 'UnknownField') return `key ${printPath(finding.path)}`;
  if (isMissing(mistake)) return printPath(path.slice(0, presentPart(object, path).length + 1));
  // A map or a list can break several rules that have nothing to do with each other.
  const isWhole = typeof valueAt(object, path) === 'object' && !isAboutShape(finding);
  return `${printPath(finding.path)} ${isWhole ? quotedValue(mistake)?.replace(/^(?:object|array)$/, finding.message) || finding.message : ''}`;
}

function isCausedByGap(mistake: Mistake, gap: FieldPath): boolean {
  const { path, object, finding } = mistake;
  if (isBelow(path, gap)) return true;
  if (isBelow(gap, path))
    return gap.length === path.length + 1 || /Required|must (?:specify|set)|no such key/.test(finding.message);
  // A default, or one of several alternatives, takes the place of the value.
  const isSibling = isBelow(gap, presentPart(object, path)) && gap.length === presentPart(object, path).length + 1;
  return isSibling && valueAt(object, path) === undefined && !finding.message.endsWith('Required value');
}

function follows(mistake: Mistake, others: readonly Mistake[], faulty: readonly FieldPath[]): boolean {
  const { path, object, finding } = mistake;
  const value = valueAt(object, path);
  // The field belongs where it is missing, such as a Job's `restartPolicy` in its container.
  if (finding.reason === 'Dropped')
    return others.some((other) => other.path.at(-1) === path.at(-1) && valueAt(object, other.path) === undefined);
  if (finding.severity !== 'error')
    return finding.reason === 'Warning' && path.length > 0 && faulty.some((other) => isBelow(other, path));
  if (SELECTOR_MISMATCH.test(finding.message) || /invalid label selector|empty selector/.test(finding.message)) {
    const lacksTemplate = SELECTOR_MISMATCH.test(finding.message) && !valueAt(object, path.slice(0, -2));
    const cause = lacksTemplate ? /^spec\b/ : /(?:^|\.)spec(?:\.selector\b|\.template(?:$|\.metadata(?:$|\.labels\.)))/;
    return faulty.some((other) => cause.test(dotted(other)) || isBelow(other, path));
  }
  if (finding.reason === 'FieldValueNotFound' && /\.volume(?:Mounts|Devices)\.name$/.test(dotted(path))) {
    if (!value) return others.some((other) => isBelow(other.path, path));
    const volumes = [...path.slice(0, -5), 'volumes'];
    const own = itemPaths(object, volumes).find((item) => valueAt(object, [...item, 'name']) === value);
    const hidesName = (other: FieldPath): boolean =>
      /(?:volumes|volumeClaimTemplates(?:\.metadata)?)(?:\.name)?$/.test(dotted(other));
    return faulty.some((other) => hidesName(other) || (own !== undefined && isBelow(other, own)));
  }
  // The server copies some values, such as `port` to `targetPort`, or a Job's name to its labels.
  const quoted = quotedValue(mistake);
  if (
    quoted === undefined ||
    (value !== undefined && (typeof value !== 'object' || JSON.stringify(value).includes(quoted)))
  )
    return false;
  const mayBeSource = (other: Mistake): boolean =>
    isMissing(mistake)
      ? path.at(-1) === 'targetPort' && isBelow(other.path, path.slice(0, -1))
      : typeof valueAt(object, other.path) !== 'object';
  return others.some((other) => quotedValue(other) === quoted && mayBeSource(other));
}
