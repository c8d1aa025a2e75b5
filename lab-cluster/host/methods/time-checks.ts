// Checks for the parameters of the methods that work with the history of a cluster.
import type { Goal } from '../arrival.ts';
import { check, isText, number, optional, type ParamsOf, wholeFrom } from './checks.ts';

export const revision = wholeFrom(1, Number.MAX_SAFE_INTEGER, 'a whole number of 1 or more');
export const bookmarkName = check<string>(
  'one line of 1 to 80 characters',
  (value) => isText(value) && value.trim() !== '' && value.length <= 80 && !/[\p{Cc}]/u.test(value),
);

/** A point of the history. Exactly one of the fields must be there. */
export const goal = { timeUs: optional(number), revision: optional(revision) };

export function goalOf({ timeUs, revision: wanted }: ParamsOf<typeof goal>): Goal {
  if (timeUs !== undefined && wanted === undefined) return { timeUs };
  if (wanted !== undefined && timeUs === undefined) return { revision: wanted };
  throw new Error('name either timeUs or revision');
}
