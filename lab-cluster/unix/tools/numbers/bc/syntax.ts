// The syntax tree of a bc program.
import type { Decimal } from './decimal.ts';

export type Expression =
  | { readonly kind: 'number'; readonly text: string }
  | Variable
  | { readonly kind: 'assign'; readonly operator: string; readonly target: Variable; readonly value: Expression }
  | { readonly kind: 'increment'; readonly target: Variable; readonly by: Decimal; readonly isPrefix: boolean }
  | { readonly kind: 'unary'; readonly operator: '-' | '!'; readonly operand: Expression }
  | { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'call'; readonly name: string; readonly values: readonly Expression[] }
  /** `(x = 5)` prints its value, `x = 5` does not. */
  | { readonly kind: 'group'; readonly inner: Expression };

export interface Variable {
  readonly kind: 'variable';
  readonly name: string;
  /** For an element of an array. */
  readonly index: Expression | undefined;
}

export type Statement =
  | { readonly kind: 'expression'; readonly value: Expression }
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'print'; readonly items: readonly (string | Expression)[] }
  | { readonly kind: 'block'; readonly statements: readonly Statement[] }
  | { readonly kind: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | undefined }
  | {
      readonly kind: 'loop';
      readonly before: Expression | undefined;
      readonly test: Expression | undefined;
      readonly after: Expression | undefined;
      readonly body: Statement;
    }
  | { readonly kind: 'return'; readonly value: Expression | undefined }
  | { readonly kind: 'define'; readonly definition: Definition }
  | { readonly kind: 'break' | 'continue' | 'quit' };

export interface Definition {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly locals: readonly string[];
  readonly body: Statement;
}
