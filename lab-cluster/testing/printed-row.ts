// Computes one row of `kubectl get -o wide` by column name, for tests of the columns with incomplete objects.
import { columnsOf, type Kind } from '../api/kind.ts';
import type { KubeObject } from '../api/shared/object/object.ts';
import { BASE_RELEASE } from '../api/shared/releases/release.ts';
import { Calendar } from '../base/sim/calendar.ts';

const SECOND = 1_000_000;
const NOW_US = 1_000_000 * SECOND;
const calendar = new Calendar();

/** A timestamp that many seconds before the row is printed. */
export function secondsAgo(seconds: number): string {
  return calendar.timestamp(NOW_US - seconds * SECOND);
}

/** Adds no defaults to `fields`, so columns can be tested with missing fields. */
export function printedRow<T extends KubeObject>(
  kind: Kind<T>,
  fields: object,
  release = BASE_RELEASE,
): Readonly<Record<string, unknown>> {
  const object = { metadata: { name: 'x' }, spec: {}, status: {}, ...fields } as unknown as T;
  return Object.fromEntries(
    columnsOf(kind, release).map(({ name, ...column }) => [
      name,
      column.cell(object, calendar.dateUs(NOW_US), release),
    ]),
  );
}
