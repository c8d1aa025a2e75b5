// The syntax tree that the shell runs. It is made from unbash's tree, and contains what is left after quotes and
// escapes are read.
import type { Bytes } from '../program.ts';

/**
 * `sh` accepts what busybox's ash accepts, and reports the same errors. `bash` has arrays, brace expansion, `[[ ]]` and
 * more.
 */
export type Dialect = 'sh' | 'bash';

export interface Script {
  /**
   * The shell reads, and runs, one complete command line at a time: an error in the third does not prevent the first
   * two.
   */
  readonly lines: readonly CommandLine[];
  readonly error: SyntaxError | undefined;
  /** A here-document has no end yet. A file may end in one, but a terminal asks for more lines. */
  readonly hasOpenText: boolean;
}

/** One or more commands up to the end of a line. */
export interface CommandLine {
  readonly body: List;
  /** The lines as they stand in the file, for `set -v`. */
  readonly source: Bytes;
}

export interface SyntaxError {
  readonly text: string;
  /** Number of line ends before it. */
  readonly line: number;
  /** The text ends too early: a terminal asks for another line. */
  readonly isIncomplete: boolean;
}

export type Command =
  | SimpleCommand
  | List
  | Pipeline
  | { readonly kind: 'not'; readonly command: Command }
  | { readonly kind: 'time'; readonly command: Command }
  | AndOr
  | Background
  | { readonly kind: 'subshell'; readonly body: List }
  | { readonly kind: 'redirected'; readonly command: Command; readonly redirects: readonly Redirect[] }
  | { readonly kind: 'if'; readonly test: List; readonly body: List; readonly otherwise: Command | undefined }
  | { readonly kind: 'while'; readonly isUntil: boolean; readonly test: List; readonly body: List }
  | For
  | ArithmeticFor
  | Case
  | { readonly kind: 'function'; readonly name: Bytes; readonly body: Command }
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly line: number }
  | { readonly kind: 'test'; readonly test: Test; readonly line: number };

export interface SimpleCommand {
  readonly kind: 'simple';
  /** Number of line ends before it. */
  readonly line: number;
  readonly assignments: readonly (Assignment | ArrayAssignment)[];
  /** In bash, an argument of `declare` and similar builtins can assign an array. */
  readonly words: readonly (Word | ArrayAssignment)[];
  readonly redirects: readonly Redirect[];
  /** If the name is a plain word, it may be an alias. */
  readonly alias: AliasUse | undefined;
}

export interface AliasUse {
  readonly name: Bytes;
  readonly before: Bytes;
  /** What follows the name in the source, up to the end of the command. */
  readonly after: Bytes;
}

export interface List {
  readonly kind: 'list';
  readonly commands: readonly Command[];
}

export interface Pipeline {
  readonly kind: 'pipeline';
  readonly commands: readonly Command[];
  /** For each `|`, whether it is `|&`, which also connects standard error. */
  readonly withErrors: readonly boolean[];
}

export interface AndOr {
  readonly kind: 'and-or';
  readonly first: Command;
  readonly rest: readonly { readonly operator: '&&' | '||'; readonly command: Command }[];
}

export interface Background {
  readonly kind: 'background';
  readonly command: Command;
  /** What `jobs` prints. */
  readonly source: Bytes;
}

export interface For {
  readonly kind: 'for';
  readonly isSelect: boolean;
  readonly name: Bytes;
  /** Without words: the positional parameters. */
  readonly words: readonly Word[] | undefined;
  readonly body: List;
}

export interface ArithmeticFor {
  readonly kind: 'arithmetic-for';
  readonly start: Word | undefined;
  readonly test: Word | undefined;
  readonly step: Word | undefined;
  readonly body: List;
}

export interface Case {
  readonly kind: 'case';
  readonly word: Word;
  readonly items: readonly CaseItem[];
}

export interface CaseItem {
  readonly patterns: readonly Word[];
  readonly body: List;
  /** `;;` ends, `;&` runs the next item too, `;;&` tests the next items. */
  readonly end: ';;' | ';&' | ';;&';
}

export type Test =
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Word }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Word; readonly right: Word }
  | { readonly kind: 'logical'; readonly operator: '&&' | '||'; readonly operands: readonly Test[] }
  | { readonly kind: 'not'; readonly operand: Test };

export interface Assignment {
  readonly kind: 'assignment';
  readonly name: Bytes;
  readonly index: Word | undefined;
  readonly value: Word;
  readonly isAppending: boolean;
}

export interface ArrayAssignment {
  readonly kind: 'array-assignment';
  readonly name: Bytes;
  readonly elements: readonly { readonly index: Word | undefined; readonly value: Word }[];
  readonly isAppending: boolean;
}

export type Redirect =
  | {
      readonly kind: 'file';
      readonly operator: '<' | '>' | '>>' | '<>' | '>|' | '&>' | '&>>';
      readonly descriptor: number | undefined;
      readonly target: Word;
    }
  | { readonly kind: 'duplicate'; readonly descriptor: number; readonly target: Word }
  | { readonly kind: 'text'; readonly descriptor: number; readonly text: Word };

export interface Word {
  readonly kind: 'word';
  readonly parts: readonly WordPart[];
  /** The text of a word in which nothing is expanded. */
  readonly literal: Bytes | undefined;
  /** `name=value` as an argument of `export` and similar builtins: it stays one field. */
  readonly isAssignment: boolean;
  /** It is the first word of a brace expansion that was cut short at our limit. */
  readonly hasTooManyWords?: boolean;
}

/** Quoted parts are neither split into fields nor used as patterns. */
export type WordPart =
  | { readonly kind: 'text'; readonly text: Bytes; readonly isQuoted: boolean }
  | { readonly kind: 'home'; readonly user: Bytes }
  | Parameter
  | { readonly kind: 'command'; readonly script: Script; readonly isQuoted: boolean }
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly isQuoted: boolean }
  | { readonly kind: 'process'; readonly direction: '<' | '>'; readonly script: Script };

export interface Parameter {
  readonly kind: 'parameter';
  readonly name: Bytes;
  readonly isQuoted: boolean;
  /** `${name[index]}`: a word, or all elements. */
  readonly index: Word | '@' | '*' | undefined;
  /** `${!name}` */
  readonly isIndirect: boolean;
  readonly operation: ParameterOperation | undefined;
}

export type ParameterOperation =
  | { readonly kind: 'length' }
  | {
      readonly kind: 'default';
      readonly operator: '-' | '=' | '+' | '?';
      readonly alsoIfEmpty: boolean;
      readonly word: Word;
    }
  | { readonly kind: 'remove'; readonly from: 'start' | 'end'; readonly isLongest: boolean; readonly pattern: Word }
  | {
      readonly kind: 'replace';
      readonly where: 'first' | 'all' | 'start' | 'end';
      readonly pattern: Word;
      readonly replacement: Word;
    }
  | { readonly kind: 'slice'; readonly offset: Word; readonly length: Word | undefined }
  | { readonly kind: 'case'; readonly isUpper: boolean; readonly isAll: boolean; readonly pattern: Word | undefined }
  | { readonly kind: 'transform'; readonly operator: Bytes }
  /** `${!prefix*}`: names of variables. `${!array[@]}`: its indices. */
  | { readonly kind: 'names' }
  | { readonly kind: 'indices' };
