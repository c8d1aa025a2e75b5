// Reads the `operator` section of an image file, and compiles its expressions, so that mistakes are reported with their
// field.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { isCelIdentifier } from '../../api/cel/environment.ts';
import type { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import { compile, GIVEN_NAMES, templateProblems } from './expressions.ts';
import {
  type KindName,
  type OperatorDefinition,
  type Rule,
  type Step,
  type Template,
  type Write,
  WRITE_VERBS,
} from './operator-definition.ts';

const KIND = /^((?:[a-z0-9][a-z0-9.-]*\/)?v[a-z0-9]+)\/([A-Z][A-Za-z0-9]*)$/;
const MAX_DEPTH = 10;

/** Where a step stands. `names` grows with each variable that a step sets. */
interface Place {
  readonly path: string;
  readonly names: Set<string>;
  readonly hasObject: boolean;
  readonly depth: number;
}

export function operatorOf(section: FieldReader): OperatorDefinition {
  const name = section.requiredText('name');
  if (name !== undefined && !/^[a-z0-9][a-z0-9.-]{0,62}$/.test(name))
    section.addProblem('name', 'must have at most 63 lower-case letters, digits, dots and hyphens');
  if (!section.has('rules')) section.addProblem('rules', 'is required');
  let index = 0;
  return {
    name: name ?? '',
    simulated: section.text('simulated') ?? 'It follows the rules of its image file.',
    data: section.value('data') ?? {},
    rules: section.items('rules', (rule) => ruleOf(rule, `rules[${index++}]`)),
  };
}

function ruleOf(rule: FieldReader, path: string): Rule {
  const given = rule.value('for');
  const kinds = (typeof given === 'string' ? [given] : rule.texts('for')).map((text) => kindOf(rule, text));
  if (!rule.has('steps')) rule.addProblem('steps', 'is required');
  const hasObject = kinds.length > 0;
  const names = new Set(GIVEN_NAMES.filter((name) => hasObject || name !== 'self'));
  const steps = stepsOf(rule, { path, names, hasObject, depth: 0 });
  return { kinds, argument: rule.text('argument'), unlessArguments: rule.texts('unlessArguments'), steps };
}

function kindOf(rule: FieldReader, text: string): KindName {
  const [, apiVersion = '', kind = ''] = KIND.exec(text) ?? [];
  if (kind === '')
    rule.addProblem(
      'for',
      `must be an API version and a kind, such as v1/Secret or example.com/v1/Website, not "${text}"`,
    );
  return { apiVersion, kind };
}

function stepsOf(parent: FieldReader, place: Place): readonly Step[] {
  if (place.depth > MAX_DEPTH && parent.has('steps')) {
    parent.addProblem('steps', `must not be nested more than ${MAX_DEPTH} times`);
    return [];
  }
  let index = 0;
  return parent.items('steps', (step) =>
    stepOf(step, { ...place, path: `${place.path}.steps[${index++}]`, depth: place.depth + 1 }),
  );
}

function stepOf(step: FieldReader, place: Place): Step {
  const list = expressionOf(step, 'each', place);
  const as = step.text('as') ?? 'item';
  if (list !== undefined) declare(step, 'as', as, place);
  for (const field of ['status', 'condition', 'removeCondition', 'event', 'owned'])
    if (!place.hasObject && step.has(field)) step.addProblem(field, 'needs a rule with `for`');
  return {
    path: place.path,
    each: list === undefined ? undefined : { list, as },
    if: expressionOf(step, 'if', place),
    let: variablesOf(step, place),
    write: writeOf(step, place),
    status: mapOf(step, 'status', place, []),
    condition: mapOf(step, 'condition', place, ['type']),
    removeCondition: step.text('removeCondition'),
    event: mapOf(step, 'event', place, ['reason', 'message']),
    log: checked(step, 'log', step.text('log'), place),
    steps: stepsOf(step, place),
    again: againOf(step, place),
    exit: step.number('exit', 0, 255),
    stops: step.flag('stop') ?? false,
  };
}

function againOf(step: FieldReader, place: Place): string | undefined {
  const text = checked(step, 'again', step.text('again'), place);
  if (text !== undefined && !text.includes('${')) step.duration('again');
  return text;
}

function variablesOf(step: FieldReader, place: Place): Step['let'] {
  const given = step.value('let') ?? {};
  if (!isPlainObject(given)) step.addProblem('let', 'must be a map from names to values');
  const entries = isPlainObject(given) ? Object.entries(given) : [];
  for (const [name, value] of entries) {
    checked(step, `let.${name}`, value, place);
    declare(step, 'let', name, place);
  }
  return entries;
}

function writeOf(step: FieldReader, place: Place): Write | undefined {
  const [verb, second] = WRITE_VERBS.filter((one) => step.has(one));
  const options = {
    isOwned: step.flag('owned') ?? false,
    isDryRun: step.flag('dryRun') ?? false,
    errors: step.text('errors'),
  };
  if (second !== undefined)
    step.addProblem(second, `a step can write only one object, and this one has \`${verb}\` already`);
  if (options.isDryRun && verb !== 'create') step.addProblem('dryRun', 'needs `create`');
  if (verb === undefined) return undefined;
  const object = mapOf(step, verb, place, ['apiVersion', 'kind', 'metadata']);
  if (options.errors !== undefined) declare(step, 'errors', options.errors, place);
  return { verb, object, ...options };
}

/** A map with these fields, or one expression that computes it. */
function mapOf(step: FieldReader, field: string, place: Place, required: readonly string[]): Template {
  const value = checked(step, field, step.value(field), place);
  if (value === undefined || (typeof value === 'string' && value.includes('${'))) return value;
  if (!isPlainObject(value)) step.addProblem(field, 'must be a map of fields, or an expression in ${…}');
  else for (const name of required) if (value[name] === undefined) step.addProblem(`${field}.${name}`, 'is required');
  return value;
}

function checked<T>(step: FieldReader, field: string, template: T, { names }: Place): T {
  for (const [path, problem] of templateProblems(template, [...names], field)) step.addProblem(path, problem);
  return template;
}

function expressionOf(step: FieldReader, field: string, { names }: Place): string | undefined {
  const text = step.text(field);
  if (text === undefined) return undefined;
  const compiled = text.trim().startsWith('${') ? 'must be an expression without ${…}' : compile(text, [...names]);
  if (typeof compiled === 'string') step.addProblem(field, compiled);
  return text;
}

function declare(step: FieldReader, field: string, name: string, { names }: Place): void {
  if (!isCelIdentifier(name) || GIVEN_NAMES.includes(name))
    step.addProblem(field, `"${name}" cannot be the name of a variable`);
  else names.add(name);
}
