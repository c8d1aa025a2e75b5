// Names values, fields and places in the sentences about mistakes.
import { printable } from '../../../base/text/printable.ts';
import { dotted } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';
import type { Site } from './mistake-types.ts';

/** The Problems view shows about this much of a message, so the repair must end before. */
export const VISIBLE_LENGTH = 80;

export function code(value: unknown, maxLength = 64): string {
  const text =
    typeof value === 'string' && value !== ''
      ? printable(value).replaceAll('\n', '\\n')
      : (JSON.stringify(value) ?? '');
  return `\`${text.length > maxLength ? `${text.slice(0, maxLength - 1)}…` : text}\``;
}

/** The fault comes first, unless it would push the repair out of sight. */
export function faultAndRepair(fault: string, repair: string): string {
  return fault.length + repair.length < VISIBLE_LENGTH ? `${fault} ${repair}` : `${repair} ${fault}`;
}

const MAX_CHOICES = 8;

export function choices(values: readonly unknown[]): string {
  const words = values.slice(0, MAX_CHOICES).map((value) => code(value));
  if (values.length > MAX_CHOICES) return `${words.join(', ')} and so on`;
  return words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} or ${words.at(-1)}`;
}

export function withArticle(noun: string): string {
  return `${/^(?:[aeioAEIO]|[FHLMNRSX][A-Z])/.test(noun) ? 'an' : 'a'} ${noun}`;
}

export function lastKey(path: FieldPath): string {
  return path.findLast((step) => typeof step === 'string') ?? '';
}

/** The subject of a sentence about the value at `path`. */
export function subjectOf(path: FieldPath): string {
  if (path.length === 0) return 'This object';
  return typeof path.at(-1) === 'number' ? `This ${itemNoun(path)}` : code(path.at(-1));
}

/** What one item of a list is called: `container`, or "item of `args`". */
export function itemNoun(path: FieldPath): string {
  const list = lastKey(path);
  if (list === 'env') return 'variable';
  if (!/(?:[cC]ontainer|^port|^volume|Mount|^rule|^path|^subject|^toleration|^metric|^version|^webhook)s$/.test(list))
    return `item of ${code(list)}`;
  return list.slice(0, -1).replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

/** The map at `path`, as the owner of fields: "a Service", "a container", "a pod's `spec`". */
export function ownerOf({ kind }: Pick<Site, 'kind'>, path: FieldPath): string {
  const name = code(path.at(-1));
  if (path.length === 0) return withArticle(kind.kind);
  if (typeof path.at(-1) === 'number') return withArticle(itemNoun(path));
  if (kind.custom === undefined && /template\.spec(?:\.securityContext)?$/.test(dotted(path))) return `a pod's ${name}`;
  if (dotted(path).endsWith('ontainers.securityContext')) return `a container's ${name}`;
  return path.length <= 2 && path[0] === 'spec' ? `${withArticle(kind.kind)}'s ${name}` : name;
}

/** A place that the reader must find: "the container's `resources`", or "`spec.template`". */
export function placeName(path: FieldPath): string {
  const item = path.findLastIndex((step) => typeof step === 'number');
  if (item < 0) return path.length === 0 ? 'the top level' : code(dotted(path));
  const [noun, rest] = [itemNoun(path.slice(0, item)), dotted(path.slice(item + 1))];
  if (noun.startsWith('item')) return rest === '' ? withArticle(noun) : `the item's ${code(rest)}`;
  return rest === '' ? `the ${noun}` : `the ${noun}'s ${code(rest)}`;
}
