// The place at which the user can repair a part of a rendering, and the other places that lead to it.
import type { Fix, Problem } from '../validation/manifest-types.ts';
import type { Origin, Place } from '../../clients/rendering/rendering.ts';
import { isSamePlace } from './places.ts';
import type { RelatedPlace } from './source-types.ts';

export interface Blame {
  readonly place: Place;
  readonly origin: Origin;
  /** The key of the value that is written at `place`. */
  readonly key?: string;
  /** A sentence for the end of the message. */
  readonly note?: string | undefined;
  /** The value is right, and the template prints it wrongly. */
  readonly isOfTemplate?: true;
  /** They change the file of `place`. */
  readonly fixes?: readonly Fix[];
}

/** Checks another text of a rendered document. It shows which change would repair a problem. */
export type Recheck = (text: string) => readonly Pick<Problem, 'code' | 'severity'>[];

/** A field can depend on dozens of values, as a checksum does. */
const MAX_RELATED_VALUES = 6;

export function relatedPlaces({ place, origin }: Blame): readonly RelatedPlace[] {
  const values = origin.values.flatMap(({ key, place: at }) =>
    at === undefined ? [] : [{ ...at, message: `${key} is set here` }],
  );
  const all = [
    { ...origin.place, message: 'The field is written here' },
    ...origin.through.map((at) => ({ ...at, message: 'It is included here' })),
    ...values.slice(0, MAX_RELATED_VALUES),
  ];
  return all.filter(
    (each, index) => !isSamePlace(each, place) && all.findIndex((other) => isSamePlace(other, each)) === index,
  );
}

/** The blame for what wrote the text itself. */
export function writerOf(origin: Origin): Blame {
  return { place: origin.place, origin };
}
