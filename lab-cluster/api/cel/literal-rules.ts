// Finds invalid constants at compile time. Models those validators of cel-go's cel/validator.go that upstream uses.
import type { Checked } from './checker.ts';
import { formatIssue } from './functions/string-format.ts';
import { celDurationOf, parseTimestamp } from './functions/time.ts';
import { goRegex } from '../../base/text/user-pattern.ts';
import { type Call, type CelIssue, type Expr, type ListItem, partsOf } from './syntax.ts';
import { type CelType, DYN, insideOptional, sameType, typeText } from './types.ts';
import { CelError, type Value } from './values.ts';

const RULES: Readonly<Record<string, (text: string) => boolean>> = {
  duration: (text) => isGood(celDurationOf(text)),
  timestamp: (text) => isGood(parseTimestamp(text)),
  matches: (text) => typeof goRegex(text) !== 'string',
};

function isGood(value: Value | undefined): boolean {
  return value !== undefined && !(value instanceof CelError);
}

export function literalIssues(root: Expr, checked: Checked): readonly CelIssue[] {
  const issues: CelIssue[] = [];
  // The values of `format` may have different types.
  const visit = (expr: Expr, isInFormat: boolean): void => {
    if (expr.kind === 'call') issues.push(...callIssues(expr, checked));
    if (expr.kind === 'list' && !isInFormat) issues.push(...mixedTypes(expr.items, checked).slice(0, 1));
    if (expr.kind === 'map' && !isInFormat) {
      const keys = expr.entries.map(({ key }) => ({ value: key, isOptional: false }));
      for (const issue of [...mixedTypes(keys, checked), ...mixedTypes(expr.entries, checked)]) issues.push(issue);
    }
    for (const part of partsOf(expr)) visit(part, isInFormat || (expr.kind === 'call' && expr.name === 'format'));
  };
  visit(root, false);
  return issues;
}

function callIssues(call: Call, { types }: Checked): readonly CelIssue[] {
  const rule = Object.hasOwn(RULES, call.name) ? RULES[call.name] : undefined;
  const [argument] = call.args;
  if (
    rule !== undefined &&
    argument?.kind === 'literal' &&
    typeof argument.value === 'string' &&
    !rule(argument.value)
  ) {
    return [{ at: argument.at, message: `invalid ${call.name} argument` }];
  }
  const { name, target } = call;
  if (name !== 'format' || target?.kind !== 'literal' || typeof target.value !== 'string' || argument?.kind !== 'list')
    return [];
  const values = argument.items.map(({ value }) => ({ at: value.at, type: types.get(value) ?? DYN }));
  const issue = formatIssue(target.value, values, call.at);
  return issue === undefined ? [] : [issue];
}

function mixedTypes(items: readonly ListItem[], { types }: Checked): readonly CelIssue[] {
  let first: CelType | undefined;
  return items.flatMap(({ value, isOptional }) => {
    const whole = types.get(value) ?? DYN;
    const type = (isOptional ? insideOptional(whole) : undefined) ?? whole;
    first ??= type;
    return sameType(first, type)
      ? []
      : [{ at: value.at, message: `expected type '${typeText(first)}' but found '${typeText(type)}'` }];
  });
}
