// Gives write access to an object that is not shared yet, for defaults and strategies. All other code sees readonly
// types.
import type { KubeObject } from './object.ts';

/** The same type with all properties writable, at all levels. */
export type Writable<T> = T extends readonly (infer Item)[]
  ? Writable<Item>[]
  : T extends object
    ? { -readonly [Key in keyof T]: Writable<T[Key]> }
    : T;

/** The same type with its own properties writable. Their values stay readonly, because other objects may share them. */
export type Editable<T> = { -readonly [Key in keyof T]: T[Key] };

/**
 * An object before it has defaults. Clients can leave out any field, so spec and status may be absent or incomplete.
 */
export type WithoutDefaults<T extends KubeObject> = Editable<Pick<T, keyof KubeObject>> & {
  -readonly [Key in Exclude<keyof T, keyof KubeObject>]?: Key extends 'spec' | 'status' ? Partial<T[Key]> : T[Key];
};

/** Use this only for values that no other code has, like a decoded value or a fresh copy. */
export function writable<T>(value: T): Writable<T> {
  return value as Writable<T>;
}
