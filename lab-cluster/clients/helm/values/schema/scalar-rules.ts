// The keywords of a JSON schema that look at one value, without a schema inside them.
import { goRegex } from '../../../../base/text/user-pattern.ts';
import { type GoMap, type GoValue, isList, isMap } from '../../../go-template/values.ts';
import { formatProblem } from './formats.ts';
import { identityOf, JSON_TYPES, jsonTypeOf, numberOf, numberText, shown, singleQuoted } from './schema-errors.ts';

/** A problem after which Helm checks nothing else of this schema. */
export function firstProblem(schema: GoMap, value: GoValue, draft: number): string | undefined {
  const [type, constant, allowed, format] = ['type', 'const', 'enum', 'format'].map((keyword) => schema.get(keyword));
  if (type !== undefined) {
    const wanted = JSON_TYPES.filter((name) => (isList(type) ? type.includes(name) : type === name));
    const fits =
      wanted.includes(jsonTypeOf(value)) || (wanted.includes('integer') && Number.isInteger(numberOf(value)));
    if (!fits) return `got ${jsonTypeOf(value)}, want ${wanted.join(' or ')}`;
  }
  if (constant !== undefined && draft > 4 && identityOf(constant) !== identityOf(value))
    return choiceText('const', [constant]);
  if (isList(allowed) && !allowed.map(identityOf).includes(identityOf(value))) return choiceText('enum', allowed);
  // The later drafts treat a format as a remark.
  if (typeof format !== 'string' || typeof value !== 'string' || draft >= 2019) return undefined;
  const reason = formatProblem(format, value);
  return reason === undefined ? undefined : `${singleQuoted(value)} is not valid ${format}: ${reason}`;
}

/** `what` is `Length`, `Items` or `Properties`. */
export function sizeProblems(schema: GoMap, what: string, size: number): string[] {
  return [
    ...boundProblem(schema, `min${what}`, size, (min) => size >= min),
    ...boundProblem(schema, `max${what}`, size, (max) => size <= max),
  ];
}

export function scalarProblems(schema: GoMap, value: GoValue): readonly string[] {
  if (typeof value === 'string') {
    const pattern = schema.get('pattern');
    const problems = sizeProblems(schema, 'Length', Array.from(value).length);
    if (typeof pattern !== 'string' || matches(pattern, value)) return problems;
    return [...problems, `${singleQuoted(value)} does not match pattern ${singleQuoted(pattern)}`];
  }
  const number = numberOf(value);
  if (number === undefined) return [];
  return [
    // In draft 4, `exclusiveMinimum: true` changes `minimum`.
    ...boundProblem(
      schema,
      'minimum',
      number,
      (min) => number > min || (number === min && schema.get('exclusiveMinimum') !== true),
    ),
    ...boundProblem(
      schema,
      'maximum',
      number,
      (max) => number < max || (number === max && schema.get('exclusiveMaximum') !== true),
    ),
    ...boundProblem(schema, 'exclusiveMinimum', number, (min) => number > min),
    ...boundProblem(schema, 'exclusiveMaximum', number, (max) => number < max),
    ...boundProblem(schema, 'multipleOf', number, (step) => Number.isInteger(Number((number / step).toPrecision(15)))),
  ];
}

export function duplicateProblems(list: readonly GoValue[]): readonly string[] {
  const firstAt = new Map<string, number>();
  for (const [at, identity] of list.map(identityOf).entries()) {
    if (firstAt.has(identity)) return [`items at ${firstAt.get(identity)} and ${at} are equal`];
    firstAt.set(identity, at);
  }
  return [];
}

export function matches(pattern: string, text: string): boolean {
  const regex = goRegex(pattern);
  return typeof regex !== 'string' && regex.test(text);
}

function boundProblem(
  schema: GoMap,
  keyword: string,
  found: number,
  accepts: (bound: number) => boolean,
): readonly string[] {
  const bound = schema.get(keyword);
  return typeof bound !== 'number' || accepts(bound)
    ? []
    : [`${keyword}: got ${numberText(found)}, want ${numberText(bound)}`];
}

function choiceText(keyword: string, choices: readonly GoValue[]): string {
  if (choices.some((choice) => isList(choice) || isMap(choice))) return `'${keyword}' failed`;
  return `value must be ${choices.length === 1 ? '' : 'one of '}${choices.map(shown).join(', ')}`;
}
