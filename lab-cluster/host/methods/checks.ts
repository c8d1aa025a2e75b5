// Checks for the parameters of lab methods. The types of the parameters come from the checks, so that the two always
// agree.
import type { WhatIfStart } from '../../pictures/inside/what-if/what-if-types.ts';
import type { Look } from '../../pictures/diagram-types.ts';
import type { ApiRequest } from '../../index.ts';
import type { Cursor, Speed } from '../lab-messages.ts';
import { isBoxAddress } from '../../pictures/inside/box-address.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';

const MAX_RUN_MS = 86_400_000;
const MAX_WORKERS = 5000;

export interface Check<T> {
  /** What the value must be. It completes an error message: "seed must be a whole number". */
  readonly words: string;
  readonly holds: (value: unknown) => value is T;
}

export interface OptionalCheck<T> extends Check<T> {
  readonly isOptional: true;
}

/** A check for each parameter. */
export type Checks = Readonly<Record<string, Check<unknown>>>;

/** A check for every field of a type: use it with `satisfies`, so that a new field cannot pass unchecked. */
export type ChecksOf<T> = { readonly [K in keyof T]-?: Check<T[K]> };

type ValueOf<C> = C extends Check<infer T> ? T : never;

/** The parameters that a caller passes. Null if the method has none. */
export type ParamsOf<C extends Checks> = keyof C extends never
  ? null
  : { readonly [K in keyof C as C[K] extends OptionalCheck<unknown> ? never : K]: ValueOf<C[K]> } & {
      readonly [K in keyof C as C[K] extends OptionalCheck<unknown> ? K : never]?: ValueOf<C[K]>;
    };

export function check<T>(words: string, holds: (value: unknown) => boolean): Check<T> {
  return { words, holds: (value): value is T => holds(value) };
}

export function optional<T>({ words, holds }: Check<T>): OptionalCheck<T> {
  return { words, holds: (value): value is T => value === undefined || holds(value), isOptional: true };
}

export const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const isText = (value: unknown): value is string => typeof value === 'string';
export const isTexts = (value: unknown): boolean => Array.isArray(value) && value.every(isText);
const isNumber = (value: unknown, least: number, most: number): boolean =>
  typeof value === 'number' && value >= least && value <= most;

export const text = check<string>('text', isText);
/** The parameters of a query, or headers. */
export const texts = check<NonNullable<ApiRequest['query']>>(
  'a map of texts',
  (value) => isMap(value) && Object.values(value).every((each) => isText(each) || isTexts(each)),
);
export const flag = check<boolean>('true or false', (value) => typeof value === 'boolean');
export const number = check<number>('a number', Number.isFinite);
export const whole = check<number>('a whole number', Number.isSafeInteger);
export const amount = check<number>('a number of 0 or more', (value) => isNumber(value, 0, Number.POSITIVE_INFINITY));
export const duration = check<number>('between 0 and 86,400,000', (value) => isNumber(value, 0, MAX_RUN_MS));

export function numberFrom(least: number, most: number, words: string): Check<number> {
  return check(words, (value) => isNumber(value, least, most));
}

export function wholeFrom(least: number, most: number, words: string): Check<number> {
  return check(words, (value) => Number.isSafeInteger(value) && isNumber(value, least, most));
}

export const speed = check<Speed>(
  'between 0.01 and 1000 or max',
  (value) => value === 'max' || isNumber(value, 0.01, 1000),
);
export const workers = wholeFrom(1, MAX_WORKERS, `a whole number from 1 to ${MAX_WORKERS}`);
export const cursor = check<Cursor>(
  'live, or past with an instant',
  (value) => isMap(value) && (value['at'] === 'live' || (value['at'] === 'past' && number.holds(value['timeUs']))),
);

export const whatIfStart = check<WhatIfStart>(
  'a point in the history',
  (value) => isMap(value) && ['eventCount', 'atUs', 'inputs'].every((name) => Number.isFinite(value[name])),
);
export const boxAddress = check<BoxAddress>('the kind and the name of a box', isBoxAddress);

export const lookList = check<readonly (readonly [string, Look])[]>(
  'a list of names with their looks',
  (value) =>
    Array.isArray(value) && value.every((entry) => Array.isArray(entry) && isText(entry[0]) && isLook(entry[1])),
);

function isLook(value: unknown): boolean {
  return (
    isMap(value) &&
    [1, 2, 3, 4, 5, 6].some((colour) => colour === value['colour']) &&
    isText(value['symbol']) &&
    /^\w\w?$/.test(value['symbol'])
  );
}
