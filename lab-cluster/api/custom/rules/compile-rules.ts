// Compiles the rules of one node of a schema. Models apiextensions-apiserver/pkg/apiserver/schema/cel/compilation.go.
import { readExpression } from '../../cel/environment.ts';
import { estimateCost } from '../../cel/estimate.ts';
import { type Program, programOf } from '../../cel/program.ts';
import { type Expr, partsOf } from '../../cel/syntax.ts';
import { BOOL, type CelType, optionalType, STRING } from '../../cel/types.ts';
import type { JSONSchemaProps, ValidationRule } from '../../apiextensions/custom-resource-definition/types.ts';
import { celTypeOf, maxSizeAt } from './schema-types.ts';
import type { Release } from '../../shared/releases/release.ts';

export interface CompiledExpression {
  readonly program: Program;
  readonly usesOldSelf: boolean;
  /** The highest cost of one evaluation. */
  readonly estimate: () => number;
}

/** A text in place of an expression is its problem. */
export interface CompiledRule {
  readonly source: ValidationRule;
  readonly rule: CompiledExpression | string;
  readonly message: CompiledExpression | string | undefined;
}

const RULE = {
  type: BOOL,
  invalid: 'compilation failed',
  wrongType: 'cel expression must evaluate to a bool',
  invalidConstant: 'program instantiation failed',
};
const MESSAGE = {
  type: STRING,
  invalid: 'messageExpression compilation failed',
  wrongType: 'messageExpression must evaluate to a string',
  invalidConstant: 'messageExpression instantiation failed',
};
const MAX_NAME_BYTES = 253 * 4;
/** Upstream appends the nanoseconds of its clock, where this has a 0. */
const SELF_TYPE_NAME = 'selfType0';

/**
 * `self` is the schema that gives the rules their types. Undefined if it has no CEL type. Stored rules need no release.
 */
export function compileRules(
  rules: readonly ValidationRule[],
  self: JSONSchemaProps,
  release?: Release,
): readonly CompiledRule[] | undefined {
  const type = celTypeOf(self, SELF_TYPE_NAME);
  if (type === undefined) return undefined;
  return rules.map((source) => {
    const variables = new Map([
      ['self', type],
      ['oldSelf', source.optionalOldSelf === true ? optionalType(type) : type],
    ]);
    const { messageExpression = '' } = source;
    const rule = compile(source.rule, RULE, variables, self, release);
    const hasMessage = typeof rule !== 'string' && messageExpression !== '';
    return {
      source,
      rule,
      message: hasMessage ? compile(messageExpression, MESSAGE, variables, self, release) : undefined,
    };
  });
}

function compile(
  text: string,
  role: typeof RULE,
  variables: ReadonlyMap<string, CelType>,
  self: JSONSchemaProps,
  release: Release | undefined,
): CompiledExpression | string {
  const read = readExpression(text, variables, release);
  if ('problem' in read) return `${role.invalid}: ${read.problem}`;
  const { expr, checked } = read;
  if (checked.type.kind !== role.type.kind) return role.wrongType;
  const { program, problem } = programOf(expr, checked);
  if (problem !== undefined) return `${role.invalidConstant}: ${problem}`;
  const sizeAt = (steps: readonly string[]): number | undefined => {
    const size = maxSizeAt(self, steps);
    const isName =
      self.properties?.['apiVersion'] !== undefined && /^metadata,(?:name|generateName)$/.test(steps.join());
    return size !== undefined && isName && release?.has('CelNameLength') === true
      ? Math.min(size, MAX_NAME_BYTES)
      : size;
  };
  return { program, usesOldSelf: usesOldSelf(expr), estimate: () => estimateCost(expr, checked, sizeAt) };
}

function usesOldSelf(expr: Expr): boolean {
  return expr.kind === 'ident' ? expr.name === 'oldSelf' || expr.name === '.oldSelf' : partsOf(expr).some(usesOldSelf);
}
