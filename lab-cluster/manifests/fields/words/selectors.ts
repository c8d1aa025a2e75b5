// Says labels and the conditions of selectors in words.
import { type Field, textsOf } from '../field.ts';
import { entryOf } from '../rows/define.ts';
import { either } from './amounts.ts';

/** `app=web`, for an entry of a map of labels. */
export function label(field: Field): string {
  return `${field.key}=${field.text}`;
}

/** A selector needs all of its entries to match, so one entry must not promise more than it can. */
export function andTheOthers(field: Field): string {
  const hasMore = field.hasSiblings || (field.isIn('matchLabels') && field.at('../matchExpressions') !== undefined);
  return hasMore ? ' and match the rest of the selector' : '';
}

/** `has the label zone with the value a or b`, for any field of an item of `matchExpressions`. */
export function condition(field: Field): string {
  const from = typeof field.path.at(-1) === 'number' ? '../' : '';
  const [key, values] = [field.textAt(`${from}key`), either(textsOf(field.at(`${from}values`)))];
  const conditions = {
    In: `has the label ${key} with the value ${values}`,
    NotIn: `doesn’t have the label ${key} with the value ${values}`,
    Exists: `has the label ${key}, with any value`,
    DoesNotExist: `doesn’t have the label ${key}`,
    Gt: `has the label ${key} with a number above ${values}`,
    Lt: `has the label ${key} with a number below ${values}`,
  };
  return entryOf(conditions, field.textAt(`${from}operator`)) ?? `meets the condition for the label ${key}`;
}
