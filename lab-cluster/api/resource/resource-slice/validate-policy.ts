// Validates the portions in which claims can share a device's capacity. Models validateRequestPolicy of
// pkg/apis/resource/validation.
import { forbidden, invalid, required } from '../../shared/errors/field-errors.ts';
import { addQuantities, compareQuantities, wholeValue } from '../../shared/quantities/quantity.ts';
import type { CapacityRange, DeviceCapacity } from '../types.ts';
import { type Check, validateList } from '../validate-parts.ts';

export function validateRequestPolicy(check: Check, at: string, { value, requestPolicy = {} }: DeviceCapacity): void {
  const { errors } = check;
  const { validValues, validRange, default: usual = null } = requestPolicy;
  if (validValues === undefined && validRange === undefined) return;
  if (validValues !== undefined && validRange !== undefined)
    errors.push(
      forbidden(
        at,
        'exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time',
      ),
    );
  else if (usual === null)
    errors.push(
      required(`${at}.default`, `required when ${validRange === undefined ? 'validValues' : 'validRange'} is defined`),
    );
  else if (validRange === undefined) validatePortions(check, `${at}.validValues`, validValues ?? [], usual, value);
  else validateSteps(check, `${at}.validRange`, validRange, usual, value);
}

function validatePortions(check: Check, at: string, values: readonly string[], usual: string, capacity: string): void {
  const { errors } = check;
  for (const [index, value] of values.entries())
    if (compareQuantities(values[index - 1] ?? value, value) > 0)
      errors.push(invalid(`${at}[${index}]`, value, 'values must be sorted in ascending order'));
  validateList(check, at, values, { max: 10, key: (value) => String(wholeValue(value)) }, (here, value) => {
    if (compareQuantities(value, capacity) > 0)
      errors.push(invalid(here, value, `option is larger than capacity value: ${capacity}`));
  });
  if (!values.some((value) => compareQuantities(value, usual) === 0))
    errors.push(invalid(at, usual, 'default value is not valid according to the requestPolicy'));
}

function validateSteps(
  { errors }: Check,
  at: string,
  { min, max, step }: CapacityRange,
  usual: string,
  capacity: string,
): void {
  if (min === undefined) return void errors.push(required(`${at}.min`, 'required when validRange is defined'));
  const atMost = (field: string, value: string, limit: string, detail: string, shown = value): void => {
    if (compareQuantities(value, limit) > 0) errors.push(invalid(`${at}.${field}`, shown, `${detail}: ${limit}`));
  };
  atMost('min', min, capacity, 'min is larger than capacity value');
  if (compareQuantities(usual, min) < 0) errors.push(invalid(`${at}.min`, usual, `default is less than min: ${min}`));
  if (max !== undefined) {
    atMost('max', min, max, 'min is larger than max');
    atMost('max', max, capacity, 'max is larger than capacity value');
    atMost('max', usual, max, 'default is more than max');
  }
  if (step === undefined) return;
  const second = addQuantities(min, step);
  atMost('step', second, capacity, `one step ${second} is larger than capacity value`, step);
  for (const value of max === undefined ? [usual] : [usual, max])
    if ((wholeValue(value) - wholeValue(min)) % wholeValue(step) !== 0)
      errors.push(invalid(`${at}.step`, value, `value is not a multiple of a given step (${step}) from (${min})`));
}
