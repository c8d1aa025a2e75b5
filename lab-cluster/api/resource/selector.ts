// Compiles and evaluates the CEL expressions that select devices. Models dynamic-resource-allocation/cel/compile.go.
import { plainTypeText, readExpression } from '../cel/environment.ts';
import { estimateCost } from '../cel/estimate.ts';
import { quantity, semver } from '../cel/functions/quantities.ts';
import { BIND_MACRO } from '../cel/macros.ts';
import { type Program, programOf } from '../cel/program.ts';
import { BOOL, type CelType, DYN, mapType, recordType, STRING, structType } from '../cel/types.ts';
import { CelError, KeyedMap, typeNameOf, type Value } from '../cel/values.ts';
import type { Release } from '../shared/releases/release.ts';
import type { Device, DeviceAttribute } from './types.ts';

export const MAX_SELECTOR_COST = 1_000_000;
const CACHE_LIMIT = 200;
const ANY: CelType = { ...DYN, name: 'any' };

type Selector = { readonly problem: string } | { readonly program: Program; readonly maxCost: number };
type Verdict = boolean | { readonly error: string };

const evaluated = new Map<
  string,
  { readonly selector: Selector; readonly verdicts: WeakMap<Device, Map<string, Verdict>> }
>();

/** Without a release, the expression is a stored one, which may use everything. */
export function compileSelector(expression: string, release?: Release): Selector {
  const device = recordType('kubernetes.DRADevice', {
    driver: STRING,
    attributes: mapType(STRING, mapType(STRING, ANY)),
    capacity: mapType(STRING, mapType(STRING, structType('kubernetes.Quantity'))),
    ...(release?.has('DRAConsumableCapacity') !== false && { allowMultipleAllocations: BOOL }),
  });
  const read = readExpression(expression, new Map([['device', device]]), release, BIND_MACRO);
  if ('problem' in read) return { problem: `compilation failed: ${read.problem}` };
  const { expr, checked } = read;
  if (checked.type.kind !== 'bool' && checked.type.name !== ANY.name)
    return {
      problem: `must evaluate to bool or the unknown type, not ${plainTypeText(checked.type).replace(/\bany\b/, 'google.protobuf.Any')}`,
    };
  const { program, problem } = programOf(expr, checked);
  if (problem !== undefined) return { problem: `program instantiation failed: ${problem}` };
  return { program, maxCost: estimateCost(expr, checked, largestSize) };
}

function largestSize([field, domain, name]: readonly string[]): number {
  if (field === 'driver' || domain === '@keys') return 63;
  return name === undefined || name === '@keys' ? 32 : 64;
}

export function selects(expression: string, driver: string, device: Device): Verdict {
  if (evaluated.size > CACHE_LIMIT) evaluated.clear();
  const known = evaluated.get(expression) ?? {
    selector: compileSelector(expression),
    verdicts: new WeakMap<Device, Map<string, Verdict>>(),
  };
  evaluated.set(expression, known);
  const byDriver = known.verdicts.get(device) ?? new Map<string, Verdict>();
  const verdict = byDriver.get(driver) ?? evaluate(known.selector, driver, device);
  known.verdicts.set(device, byDriver.set(driver, verdict));
  return verdict;
}

function evaluate(selector: Selector, driver: string, device: Device): Verdict {
  if ('problem' in selector) return { error: selector.problem };
  const variable = new KeyedMap();
  variable.set('driver', driver);
  variable.set('allowMultipleAllocations', device.allowMultipleAllocations === true);
  variable.set('attributes', byDomain(driver, device.attributes, attributeValue));
  variable.set(
    'capacity',
    byDomain(driver, device.capacity, ({ value }) => quantity(value)),
  );
  const { value } = selector.program((name) => (name === 'device' ? variable : undefined), MAX_SELECTOR_COST);
  if (typeof value === 'boolean') return value;
  return {
    error:
      value instanceof CelError
        ? value.message
        : `CEL result of type ${typeNameOf(value)} could not be converted to bool`,
  };
}

function attributeValue({ int, bool, string, version = '' }: DeviceAttribute): Value {
  return int === undefined ? (bool ?? string ?? semver(version, false)) : BigInt(int);
}

/** An unknown domain is empty, while an unknown name in a domain is an error. */
class Domains extends KeyedMap {
  override get(key: Value): KeyedMap {
    return (super.get(key) as KeyedMap | undefined) ?? new KeyedMap();
  }
}

function byDomain<T>(
  driver: string,
  entries: Readonly<Record<string, T>> | undefined,
  convert: (entry: T) => Value,
): Domains {
  const domains = new Domains();
  for (const [name, entry] of Object.entries(entries ?? {})) {
    const slash = name.indexOf('/');
    const domain = slash < 0 ? driver : name.slice(0, slash);
    const names = domains.get(domain);
    names.set(name.slice(slash + 1), convert(entry));
    domains.set(domain, names);
  }
  return domains;
}
