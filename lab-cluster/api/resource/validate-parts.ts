// Validates the parts that several kinds of DRA have. Models pkg/apis/resource/validation/validation.go.
import { utf8Length } from '../../base/text/utf8.ts';
import { validateDriverName } from '../core/pod/validate/volume-sources.ts';
import {
  duplicate,
  forbidden,
  invalid,
  notSupported,
  required,
  tooLong,
  tooMany,
} from '../shared/errors/field-errors.ts';
import { dns1123Label, dns1123Subdomain, labelValue, qualifiedName } from '../shared/names/names.ts';
import type { Release } from '../shared/releases/release.ts';
import { type Errors, follow } from '../shared/validation/common-rules.ts';
import { compileSelector, MAX_SELECTOR_COST } from './selector.ts';
import type { BindingConditions, DeviceConfiguration, DeviceId, DeviceSelector, DeviceTaint } from './types.ts';

export interface Check {
  readonly errors: Errors;
  readonly release: Release;
}

interface ListRules<T> {
  readonly max: number;
  /** What must differ between items, and the field that has it. */
  readonly key?: (item: T) => unknown;
  readonly field?: string;
}

const MAX_TEXT_BYTES = 10 * 1024;
const C_IDENTIFIER =
  "a valid C identifier must start with alphabetic character or '_', followed by a string of alphanumeric characters or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName', regex used for validation is '[A-Za-z_][A-Za-z0-9_]*')";

export const BY_NAME = { key: ({ name = '' }: { readonly name?: string }): string => name, field: 'name' };

export function errorsOf(release: Release, validate: (check: Check) => void): Errors {
  const errors: Errors = [];
  validate({ errors, release });
  return errors;
}

export function validateList<T>(
  { errors, release }: Check,
  at: string,
  list: readonly T[] | null | undefined,
  { max, key, field }: ListRules<NoInfer<T>>,
  validate: (at: string, item: T) => void,
): void {
  const items = list ?? [];
  const isReworded = release.has('DeviceErrorsReworded');
  const checked = isReworded && items.length > max ? [] : items;
  for (const [index, item] of checked.entries()) validate(`${at}[${index}]`, item);
  if (items.length > max) errors.push(tooMany(at, items.length, max));
  if (key === undefined) return;
  const seen = new Set<string>();
  for (const [index, value] of checked.map((item) => key(item)).entries()) {
    const text = JSON.stringify(value);
    if (seen.has(text))
      errors.push(duplicate(`${at}[${index}]${isReworded || field === undefined ? '' : `.${field}`}`, value));
    seen.add(text);
  }
}

export function limitLength({ errors }: Check, at: string, text: string | undefined, maxBytes: number): void {
  if (utf8Length(text ?? '') > maxBytes) errors.push(tooLong(at, maxBytes));
}

export function validatePoolName(check: Check, at: string, name = ''): void {
  if (name === '') return void check.errors.push(required(at));
  limitLength(check, at, name, 253);
  for (const part of name.split('/')) follow(check.errors, at, part, dns1123Subdomain);
}

/** Checks the parts that are present. */
export function validateDeviceId(check: Check, at: string, { driver, pool, device }: Partial<DeviceId>): void {
  if (driver !== undefined) validateDriverName(check.errors, `${at}.driver`, driver);
  if (pool !== undefined) validatePoolName(check, `${at}.pool`, pool);
  if (device !== undefined) follow(check.errors, `${at}.device`, device, dns1123Label);
}

export function validateSelectors(check: Check, path: string, selectors: readonly DeviceSelector[] | undefined): void {
  const { errors, release } = check;
  validateList(check, path, selectors, { max: 32 }, (here, { cel }) => {
    if (cel === undefined) return void errors.push(required(`${here}.cel`));
    const at = `${here}.cel.expression`;
    const { expression = '' } = cel;
    if (utf8Length(expression) > MAX_TEXT_BYTES) return void errors.push(tooLong(at, MAX_TEXT_BYTES));
    const compiled = compileSelector(expression, release);
    if ('problem' in compiled) errors.push(invalid(at, expression, compiled.problem));
    else if (compiled.maxCost > MAX_SELECTOR_COST) errors.push(forbidden(at, 'too complex, exceeds cost limit'));
  });
}

export function validateOpaque(check: Check, at: string, { opaque }: DeviceConfiguration): void {
  if (opaque === undefined) return void check.errors.push(required(`${at}.opaque`));
  validateDeviceId(check, `${at}.opaque`, { driver: opaque.driver ?? '' });
  validateDriverData(check, `${at}.opaque.parameters`, opaque.parameters);
}

export function validateDriverData({ errors }: Check, at: string, data: unknown): void {
  if (data === undefined || data === null) errors.push(required(at));
  else if (utf8Length(JSON.stringify(data)) > MAX_TEXT_BYTES) errors.push(tooLong(at, MAX_TEXT_BYTES));
  else if (typeof data !== 'object' || Array.isArray(data))
    errors.push(invalid(at, '<value omitted>', 'must be a valid JSON object'));
}

/** The name of an attribute or a capacity: `model` or `gpu.example.com/model`. */
export function validateAttributeName(check: Check, at: string, name: string): void {
  const { errors, release } = check;
  const isReworded = release.has('DeviceErrorsReworded');
  const empty = (detail: string): void => void errors.push(isReworded ? invalid(at, '', detail) : required(at, detail));
  if (name === '' && !isReworded) return empty('name required');
  const [id = '', domain, ...more] = name.split('/').toReversed();
  if (more.length > 0) return;
  if (domain === '') empty('the domain must not be empty');
  else if (domain !== undefined) validateDriverName(errors, at, domain);
  if (domain !== undefined && id === '') return empty('the name must not be empty');
  limitLength(check, at, id, 32);
  if (!/^[A-Za-z_]\w*$/.test(id)) errors.push(invalid(at, id, C_IDENTIFIER));
}

export function validateDeviceTaint(
  check: Check,
  at: string,
  { key = '', value = '', effect = '' }: DeviceTaint,
): void {
  follow(check.errors, `${at}.key`, key, qualifiedName);
  follow(check.errors, `${at}.value`, value, labelValue);
  if (effect === '') check.errors.push(required(`${at}.effect`));
  validateEffect(check, at, effect);
}

export function validateEffect({ errors, release }: Check, at: string, effect: string): void {
  const effects = ['NoExecute', 'NoSchedule', ...(release.has('DeviceTaintEffectNone') ? ['None'] : [])];
  if (effect !== '' && !effects.includes(effect)) errors.push(notSupported(`${at}.effect`, effect, effects));
}

export function validateBindingConditions(check: Check, at: string, device: BindingConditions): void {
  const { errors } = check;
  const [good, bad] = ['bindingConditions', 'bindingFailureConditions'] as const;
  for (const field of [good, bad])
    validateList(check, `${at}.${field}`, device[field], { max: 4 }, (here, type) =>
      follow(errors, here, type, qualifiedName),
    );
  for (const field of [good, bad]) {
    for (const [index, type] of (device[field] ?? []).entries()) {
      const here = `${at}.${field}[${index}]`;
      if (device[field]?.indexOf(type) !== index) errors.push(duplicate(here, type));
      if (field === bad && device[good]?.includes(type) === true)
        errors.push(invalid(here, type, `${bad} must not overlap with ${good}`));
    }
  }
  const [absent, present] = device[good] === undefined ? [good, bad] : [bad, good];
  if (device[absent] === undefined && device[present] !== undefined)
    errors.push(invalid(`${at}.${absent}`, null, `${absent} are required to use ${present}`));
}
