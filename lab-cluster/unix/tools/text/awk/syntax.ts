// The syntax tree of an awk program.
import type { Bytes } from '../../../program.ts';

export type Expression =
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'string'; readonly text: Bytes }
  | { readonly kind: 'regex'; readonly pattern: Bytes }
  | LValue
  | { readonly kind: 'group'; readonly items: readonly Expression[] }
  | {
      readonly kind: 'assign';
      readonly operator: BinaryOperator | undefined;
      readonly target: LValue;
      readonly value: Expression;
    }
  | { readonly kind: 'increment'; readonly target: LValue; readonly by: 1 | -1; readonly isPrefix: boolean }
  | { readonly kind: 'unary'; readonly operator: '!' | '-' | '+'; readonly operand: Expression }
  | {
      readonly kind: 'binary';
      readonly operator: BinaryOperator;
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly kind: 'logical'; readonly operator: '&&' | '||'; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'conditional'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly kind: 'match'; readonly isNegated: boolean; readonly text: Expression; readonly pattern: Expression }
  | { readonly kind: 'in'; readonly index: readonly Expression[]; readonly array: Bytes }
  | { readonly kind: 'call'; readonly name: Bytes; readonly values: readonly Expression[] }
  | { readonly kind: 'builtin'; readonly name: Bytes; readonly values: readonly Expression[] }
  | {
      readonly kind: 'getline';
      readonly target: LValue | undefined;
      readonly from: { readonly kind: 'file' | 'command'; readonly source: Expression } | undefined;
    };

export type LValue =
  | { readonly kind: 'variable'; readonly name: Bytes }
  | { readonly kind: 'element'; readonly array: Bytes; readonly index: readonly Expression[] }
  | { readonly kind: 'field'; readonly index: Expression };

export type BinaryOperator = '+' | '-' | '*' | '/' | '%' | '^' | ' ' | '<' | '<=' | '==' | '!=' | '>' | '>=';

export interface Output {
  readonly mode: '>' | '>>' | '|';
  readonly target: Expression;
}

export type Statement =
  | { readonly kind: 'expression'; readonly value: Expression }
  | {
      readonly kind: 'print';
      readonly isFormatted: boolean;
      readonly values: readonly Expression[];
      readonly output: Output | undefined;
    }
  | { readonly kind: 'block'; readonly statements: readonly Statement[] }
  | { readonly kind: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | undefined }
  | {
      readonly kind: 'loop';
      readonly before: Statement | undefined;
      readonly test: Expression | undefined;
      readonly after: Statement | undefined;
      readonly body: Statement;
      /** `do` runs the body before the first test. */
      readonly testsFirst: boolean;
    }
  | { readonly kind: 'forIn'; readonly variable: Bytes; readonly array: Bytes; readonly body: Statement }
  | { readonly kind: 'delete'; readonly array: Bytes; readonly index: readonly Expression[] | undefined }
  | { readonly kind: 'return' | 'exit'; readonly value: Expression | undefined }
  | { readonly kind: 'next' | 'nextfile' | 'break' | 'continue' };

export interface Rule {
  readonly pattern:
    | { readonly kind: 'begin' | 'end' | 'always' }
    | { readonly kind: 'test'; readonly test: Expression }
    | { readonly kind: 'range'; readonly from: Expression; readonly to: Expression };
  /** Undefined: prints the record. */
  readonly action: Statement | undefined;
}

export interface FunctionDefinition {
  readonly name: Bytes;
  readonly parameters: readonly Bytes[];
  readonly body: Statement;
}

export interface AwkProgram {
  readonly rules: readonly Rule[];
  readonly functions: ReadonlyMap<Bytes, FunctionDefinition>;
}
