// The syntax tree of a Python program.

/** Where an expression or statement stands in its source. Lines begin with 1, columns with 0. */
export interface Span {
  readonly line: number;
  readonly column: number;
  readonly endLine: number;
  readonly endColumn: number;
}

/** A part of an f-string: text, or a value with its format. */
export type TextPart =
  | string
  | {
      readonly value: Expression;
      readonly conversion: string;
      readonly format: readonly TextPart[];
      readonly label: string;
    };

export interface Argument {
  readonly value: Expression;
  /** `f(name=value)` */
  readonly name?: string;
  /** `f(*value)`, `f(**value)` */
  readonly stars: 0 | 1 | 2;
}

export interface Parameter {
  readonly name: string;
  readonly standard?: Expression;
  readonly stars: 0 | 1 | 2;
  /** It stands behind a `*`. */
  readonly isNamedOnly: boolean;
}

export interface FunctionSyntax {
  readonly name: string;
  readonly parameters: readonly Parameter[];
  readonly body: readonly Statement[];
  /** The names that the body assigns. */
  readonly locals: ReadonlySet<string>;
  readonly isGenerator: boolean;
}

export interface Clause {
  readonly target: Expression;
  readonly items: Expression;
  readonly tests: readonly Expression[];
}

export type Comparison = '==' | '!=' | '<' | '<=' | '>' | '>=' | 'in' | 'not in' | 'is' | 'is not';

type ExpressionNode =
  | { readonly kind: 'constant'; readonly value: null | boolean | bigint | number | string }
  | { readonly kind: 'bytes'; readonly value: string }
  | { readonly kind: 'ellipsis' }
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'text'; readonly parts: readonly TextPart[] }
  | { readonly kind: 'unary'; readonly operator: '-' | '+' | '~' | 'not'; readonly operand: Expression }
  | {
      readonly kind: 'binary';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
      readonly sign: Span;
    }
  | { readonly kind: 'and' | 'or'; readonly left: Expression; readonly right: Expression }
  | {
      readonly kind: 'compare';
      readonly first: Expression;
      readonly rest: readonly { readonly operator: Comparison; readonly right: Expression }[];
    }
  | { readonly kind: 'call'; readonly callee: Expression; readonly given: readonly Argument[] }
  | { readonly kind: 'attribute'; readonly object: Expression; readonly name: string }
  | { readonly kind: 'subscript'; readonly object: Expression; readonly index: Expression }
  | { readonly kind: 'slice'; readonly parts: readonly (Expression | undefined)[] }
  | { readonly kind: 'list' | 'tuple' | 'set'; readonly items: readonly Expression[] }
  | { readonly kind: 'dict'; readonly entries: readonly { readonly key?: Expression; readonly value: Expression }[] }
  | {
      readonly kind: 'comprehension';
      readonly makes: 'list' | 'set' | 'dict' | 'generator';
      readonly key?: Expression;
      readonly value: Expression;
      readonly clauses: readonly Clause[];
    }
  | { readonly kind: 'conditional'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly kind: 'lambda'; readonly function: FunctionSyntax }
  | { readonly kind: 'starred'; readonly value: Expression }
  | { readonly kind: 'walrus'; readonly name: string; readonly value: Expression }
  | { readonly kind: 'yield'; readonly value: Expression | undefined; readonly isFrom: boolean };

/** `isQuick`: known after the first evaluation. See `quick.ts`. */
export type Expression = ExpressionNode & { readonly at: Span; isQuick?: boolean };

export interface Handler {
  /** Undefined: it handles all exceptions. */
  readonly type: Expression | undefined;
  readonly name: string | undefined;
  readonly body: readonly Statement[];
}

export interface Import {
  readonly name: string;
  readonly as: string | undefined;
}

type StatementNode =
  | { readonly kind: 'expression'; readonly value: Expression }
  | { readonly kind: 'assign'; readonly targets: readonly Expression[]; readonly value: Expression }
  | { readonly kind: 'change'; readonly target: Expression; readonly operator: string; readonly value: Expression }
  | {
      readonly kind: 'if';
      readonly test: Expression;
      readonly yes: readonly Statement[];
      readonly no: readonly Statement[];
    }
  | {
      readonly kind: 'while';
      readonly test: Expression;
      readonly body: readonly Statement[];
      readonly otherwise: readonly Statement[];
    }
  | {
      readonly kind: 'for';
      readonly target: Expression;
      readonly items: Expression;
      readonly body: readonly Statement[];
      readonly otherwise: readonly Statement[];
    }
  | { readonly kind: 'function'; readonly function: FunctionSyntax; readonly decorators: readonly Expression[] }
  | {
      readonly kind: 'class';
      readonly name: string;
      readonly bases: readonly Argument[];
      readonly body: readonly Statement[];
      readonly decorators: readonly Expression[];
    }
  | { readonly kind: 'return'; readonly value: Expression | undefined }
  | {
      readonly kind: 'try';
      readonly body: readonly Statement[];
      readonly handlers: readonly Handler[];
      readonly otherwise: readonly Statement[];
      readonly final: readonly Statement[];
    }
  | {
      readonly kind: 'with';
      readonly items: readonly { readonly value: Expression; readonly target: Expression | undefined }[];
      readonly body: readonly Statement[];
    }
  | { readonly kind: 'import'; readonly names: readonly Import[] }
  | { readonly kind: 'from'; readonly module: string; readonly names: readonly Import[] }
  | { readonly kind: 'raise'; readonly value: Expression | undefined; readonly cause: Expression | undefined }
  | { readonly kind: 'assert'; readonly test: Expression; readonly message: Expression | undefined }
  | { readonly kind: 'delete'; readonly targets: readonly Expression[] }
  | { readonly kind: 'global' | 'nonlocal'; readonly names: readonly string[] }
  /** `name: type`, or with a value */
  | { readonly kind: 'annotate'; readonly target: Expression; readonly value: Expression | undefined }
  | { readonly kind: 'pass' | 'break' | 'continue' };

export type Statement = StatementNode & { readonly at: Span };
