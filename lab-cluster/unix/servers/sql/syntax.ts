// The parts of a SQL statement, as the parser finds them.
import type { Bytes } from '../../program.ts';
import type { Value, ValueType } from './values.ts';

export type Expression =
  | { readonly op: 'value'; readonly value: Value; readonly type: ValueType }
  | { readonly op: 'column'; readonly table: Bytes | undefined; readonly name: Bytes; readonly at: number }
  | {
      readonly op: 'call';
      readonly name: Bytes;
      readonly args: readonly Expression[];
      readonly isDistinct: boolean;
      readonly at: number;
    }
  | { readonly op: 'not' | 'minus'; readonly of: Expression }
  | { readonly op: 'binary'; readonly sign: Bytes; readonly left: Expression; readonly right: Expression }
  | { readonly op: 'in'; readonly of: Expression; readonly list: readonly Expression[] | SelectQuery }
  | { readonly op: 'isNull' | 'isTrue'; readonly of: Expression }
  | {
      readonly op: 'case';
      readonly branches: readonly (readonly [when: Expression, then: Expression])[];
      readonly otherwise: Expression;
    }
  | { readonly op: 'cast'; readonly of: Expression; readonly type: ValueType }
  | { readonly op: 'query' | 'exists'; readonly query: SelectQuery };

export interface SelectItem {
  /** Undefined: all columns, or those of `table`. */
  readonly expression: Expression | undefined;
  readonly table?: Bytes;
  readonly alias: Bytes | undefined;
  /** As it was typed: MySQL uses it as the heading. */
  readonly text: Bytes;
}

export interface TableSource {
  readonly database: Bytes | undefined;
  readonly table: Bytes;
  readonly alias: Bytes;
  readonly at: number;
  /** In place of a table's name. */
  readonly query?: SelectQuery;
  /** The arguments of a function that gives rows. */
  readonly args?: readonly Expression[];
  readonly join: 'cross' | 'inner' | 'left' | 'right';
  readonly on?: Expression;
  readonly using?: readonly Bytes[];
}

export interface SortKey {
  readonly by: Expression;
  readonly isDown: boolean;
  readonly nullsFirst: boolean | undefined;
}

export interface SelectQuery {
  readonly isDistinct: boolean;
  readonly items: readonly SelectItem[];
  readonly from: readonly TableSource[];
  readonly where: Expression | undefined;
  readonly groupBy: readonly Expression[];
  readonly having: Expression | undefined;
  readonly orderBy: readonly SortKey[];
  readonly limit: Expression | undefined;
  readonly offset: Expression | undefined;
}
