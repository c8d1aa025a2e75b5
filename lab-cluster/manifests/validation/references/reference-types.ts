// The questions and answers of Find All References and Rename.
import type { JsonMap } from '../../../clients/kubectl/values.ts';
import type { Segment } from '../../../clients/kubectl/yaml-text.ts';
import type { FileObjects } from '../assist/known-objects.ts';
import type { FieldPath } from '../field-ranges.ts';

/** A cursor in one of several files. */
export interface Search {
  /** By URI. */
  readonly files: ReadonlyMap<string, FileObjects>;
  readonly file: string;
  readonly offset: number;
  /** The namespace of objects that name none. */
  readonly namespace: string;
}

/** An object in a file. */
export interface Owner {
  readonly file: string;
  readonly segment: Segment;
  /** Its path in its document. Only the items of a List have one. */
  readonly root: FieldPath;
  readonly object: JsonMap;
}

/** A name in a key or value of an object. */
export interface Site {
  readonly owner: Owner;
  readonly path: FieldPath;
  /** `base64`: the name is in the decoded value. `variable`: it is spelt as in `DB_SERVICE_HOST`. */
  readonly form: 'key' | 'value' | 'base64' | 'variable';
  /** The offset of the name in the key or value. */
  readonly index: number;
  readonly isDeclaration?: boolean;
}

/**
 * A range in one line of a file. Lines and columns count from 0, so they hold whatever line breaks the editor gives the
 * file.
 */
export interface Place {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  /** The text of the range. */
  readonly text: string;
}

/**
 * Why a place is not renamed. `word`: it has the same word, which may mean something else. `application`, `namespace`:
 * it may mean the object of another one. `unreadable`: it is a template, or has a syntax error or an unusual notation.
 */
export type Doubt = 'word' | 'application' | 'namespace' | 'unreadable' | 'encrypted';

export interface LeftPlace extends Place {
  readonly doubt: Doubt;
}

/** An object's name, or the key or value of a label, with all its uses. */
export interface Uses {
  /** The kind of the object, or `label`. */
  readonly kind: string;
  readonly name: string;
  readonly sites: readonly Site[];
  readonly left: readonly LeftPlace[];
  /** Why it cannot get this name. */
  problemWith(name: string): string | undefined;
}

export interface Renamed {
  readonly kind: string;
  readonly oldName: string;
  readonly changes: readonly (Place & { readonly newText: string })[];
  readonly left: readonly LeftPlace[];
  /** False if the files only refer to the object. */
  readonly isDeclared: boolean;
}

export type Renaming = Renamed | { readonly problem: string };
