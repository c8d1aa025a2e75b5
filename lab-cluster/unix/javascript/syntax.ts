// The syntax tree of a JavaScript program. Patterns of a destructuring assignment are the same nodes as arrays and
// objects.

export interface FunctionSyntax {
  readonly name: string;
  readonly parameters: readonly Expression[];
  readonly body: readonly Statement[];
  readonly kind: 'function' | 'arrow' | 'method' | 'getter' | 'setter';
  readonly isAsync: boolean;
}

export interface Property {
  readonly kind: 'value' | 'getter' | 'setter' | 'spread' | 'field';
  readonly key: Expression;
  readonly value: Expression | undefined;
  readonly isStatic?: boolean;
}

type Node =
  | { readonly kind: 'literal'; readonly value: undefined | null | boolean | number | string | bigint }
  | { readonly kind: 'pattern'; readonly source: string; readonly flags: string }
  | { readonly kind: 'name'; readonly name: string }
  | { readonly kind: 'this' | 'super' | 'hole' }
  | { readonly kind: 'template'; readonly texts: readonly string[]; readonly values: readonly Expression[] }
  | { readonly kind: 'array'; readonly items: readonly Expression[] }
  | { readonly kind: 'object'; readonly properties: readonly Property[] }
  | { readonly kind: 'function'; readonly function: FunctionSyntax }
  | {
      readonly kind: 'class';
      readonly name: string;
      readonly base: Expression | undefined;
      readonly members: readonly Property[];
    }
  | { readonly kind: 'unary'; readonly operator: string; readonly operand: Expression }
  | { readonly kind: 'update'; readonly operator: '++' | '--'; readonly isPrefix: boolean; readonly target: Expression }
  | {
      readonly kind: 'binary' | 'logical';
      readonly operator: string;
      readonly left: Expression;
      readonly right: Expression;
    }
  | { readonly kind: 'assign'; readonly operator: string; readonly target: Expression; readonly value: Expression }
  | { readonly kind: 'conditional'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | {
      readonly kind: 'call' | 'new';
      readonly callee: Expression;
      readonly given: readonly Expression[];
      readonly isOptional: boolean;
    }
  | { readonly kind: 'member'; readonly object: Expression; readonly key: Expression; readonly isOptional: boolean }
  /** Around `a?.b.c`: it is undefined as a whole if `a` is. */
  | { readonly kind: 'chain'; readonly value: Expression }
  | { readonly kind: 'sequence'; readonly items: readonly Expression[] }
  | { readonly kind: 'spread' | 'await'; readonly value: Expression };

/** `at`: the position in the source. `isQuick`: known after the first evaluation. */
export type Expression = Node & { readonly at: number; isQuick?: boolean };

export interface Declaration {
  readonly target: Expression;
  readonly value: Expression | undefined;
}

type StatementNode =
  | { readonly kind: 'expression'; readonly value: Expression }
  | { readonly kind: 'declare'; readonly how: 'var' | 'let' | 'const'; readonly declarations: readonly Declaration[] }
  | { readonly kind: 'function'; readonly function: FunctionSyntax }
  | { readonly kind: 'class'; readonly value: Expression; readonly name: string }
  | { readonly kind: 'block'; readonly body: readonly Statement[] }
  | { readonly kind: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | undefined }
  | {
      readonly kind: 'for';
      readonly start: Statement | undefined;
      readonly test: Expression | undefined;
      readonly next: Expression | undefined;
      readonly body: Statement;
    }
  | {
      readonly kind: 'each';
      readonly how: 'var' | 'let' | 'const' | undefined;
      readonly target: Expression;
      readonly over: 'of' | 'in';
      readonly items: Expression;
      readonly body: Statement;
    }
  | { readonly kind: 'while' | 'do'; readonly test: Expression; readonly body: Statement }
  | { readonly kind: 'return' | 'throw'; readonly value: Expression | undefined }
  | { readonly kind: 'break' | 'continue'; readonly target: string | undefined }
  | { readonly kind: 'labelled'; readonly label: string; readonly body: Statement }
  | {
      readonly kind: 'try';
      readonly body: readonly Statement[];
      readonly parameter: Expression | undefined;
      readonly handler: readonly Statement[] | undefined;
      readonly final: readonly Statement[];
    }
  | {
      readonly kind: 'switch';
      readonly value: Expression;
      readonly cases: readonly { readonly test: Expression | undefined; readonly body: readonly Statement[] }[];
    }
  | {
      readonly kind: 'import';
      readonly module: string;
      /** `*` is the whole module. */
      readonly names: readonly { readonly name: string; readonly as: string }[];
    }
  | { readonly kind: 'empty' };

/** `label`: that of a loop, for `continue`. */
export type Statement = StatementNode & { readonly at: number; readonly label?: string | undefined };
