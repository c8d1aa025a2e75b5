// Table columns that several kinds share, and functions to define columns.
import type { Column } from '../kind.ts';
import type { KubeObject } from './object/object.ts';
import { ageOf } from './time/age.ts';

type Cell<T extends KubeObject> = Column<T>['cell'];

/** The text that kubectl prints for an absent value. */
export const NONE = '<none>';

export function column<T extends KubeObject>(name: string, description: string, cell: Cell<T>): Column<T> {
  return { name, type: 'string', format: '', description, priority: 0, cell };
}

/** A column that only `kubectl get -o wide` shows. */
export function wideColumn<T extends KubeObject>(name: string, description: string, cell: Cell<T>): Column<T> {
  return { name, type: 'string', format: '', description, priority: 1, cell };
}

/** A column with true or false. */
export function booleanColumn<T extends KubeObject>(
  name: string,
  description: string,
  cell: (object: T) => boolean,
): Column<T> {
  return { name, type: 'boolean', format: '', description, priority: 0, cell };
}

export function integerColumn<T extends KubeObject>(
  name: string,
  description: string,
  cell: (object: T) => number,
): Column<T> {
  return { name, type: 'integer', format: '', description, priority: 0, cell };
}

export const nameColumn: Column<KubeObject> = {
  name: 'Name',
  type: 'string',
  format: 'name',
  description: 'The object is found under this name, which is unique among objects of its kind in one namespace.',
  priority: 0,
  cell: (object) => object.metadata.name,
};

export const ageColumn: Column<KubeObject> = column(
  'Age',
  'Time since the API server stored the object.',
  (object, dateUs) => ageOf(object.metadata.creationTimestamp, dateUs),
);

/** For kinds without their own printer upstream. They show the creation time instead of the age. */
export const createdAtColumn: Column<KubeObject> = {
  name: 'Created At',
  type: 'date',
  format: '',
  description: 'The time at which the API server stored the object.',
  priority: 0,
  cell: (object) => object.metadata.creationTimestamp ?? NEVER,
};

/** Go's zero time, for objects that were never stored. */
const NEVER = '0001-01-01T00:00:00Z';

/**
 * Prints `key=value` pairs, like selectors of Services. The pairs are sorted as whole texts, so `a.b=1` comes before
 * `a=1`.
 * Models labels.FormatLabels.
 */
export function joinLabels(labels: Readonly<Record<string, string>> | undefined): string {
  const pairs = Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`);
  return pairs.length === 0 ? NONE : pairs.sort().join(',');
}
