// The commands of a sed script, after parsing.
import type { Bytes } from '../../../program.ts';
import type { Regex } from '../../../text/regex/regex.ts';

export interface Command {
  readonly address: AddressRange | undefined;
  readonly isNegated: boolean;
  readonly action: Action;
}

export interface AddressRange {
  readonly from: Address;
  readonly to:
    | Address
    | { readonly kind: 'count'; readonly lines: number }
    | { readonly kind: 'multiple'; readonly of: number }
    | undefined;
}

export type Address =
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'last' }
  | { readonly kind: 'step'; readonly first: number; readonly step: number }
  /** Undefined: the regular expression that was used last. */
  | { readonly kind: 'regex'; readonly regex: Regex | undefined };

export type Action =
  | { readonly kind: 'simple'; readonly name: SimpleName }
  | { readonly kind: 'open'; end: number }
  | { readonly kind: 'text'; readonly name: 'a' | 'i' | 'c'; readonly text: Bytes }
  | { readonly kind: 'file'; readonly name: 'r' | 'w'; readonly path: Bytes }
  | { readonly kind: 'jump'; readonly name: 'b' | 't' | 'T'; readonly label: Bytes; target: number }
  | { readonly kind: 'quit'; readonly isSilent: boolean; readonly exitCode: number }
  | { readonly kind: 'translate'; readonly bytes: ReadonlyMap<string, string> }
  | Substitution;

export type SimpleName = (typeof simpleNames)[number];
export const simpleNames = ['=', 'd', 'D', 'g', 'G', 'h', 'H', 'l', 'n', 'N', 'p', 'P', 'x', 'F', 'z'] as const;

/** `\u` and `\l` change the next character, `\U` and `\L` all up to `\E`. */
export interface CaseChange {
  readonly changesTo: 'u' | 'l' | 'U' | 'L' | 'E';
}

export interface Substitution {
  readonly kind: 'substitute';
  readonly regex: Regex | undefined;
  readonly replacement: readonly (Bytes | number | CaseChange)[];
  /** Replaces from this match on. */
  readonly first: number;
  readonly isGlobal: boolean;
  readonly prints: boolean;
  readonly writesTo: Bytes | undefined;
}
