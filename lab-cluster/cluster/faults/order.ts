// Checks a user's order for a fault against the cluster, and turns it into a plan.
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import { listed } from '../../base/text/phrases.ts';
import type { FaultKind, Plan, Prediction, Values, World } from './fault.ts';
import { FOR, millisOf } from './parameters.ts';
import { faultKinds } from './registry.ts';

/** Plain data, because it is part of an input. */
export interface FaultOrder {
  readonly fault: string;
  /** May be absent if the fault has one target. */
  readonly target?: string;
  readonly parameters?: Values;
  /** Only for a saved fault that continues. See `Plan`. */
  readonly memory?: readonly string[];
}

export interface Planned {
  readonly kind: FaultKind;
  readonly target: string;
  readonly values: Values;
  readonly plan: Plan;
}

const MAX_LISTED = 12;

/** The order that gives this fault again. */
export function orderOf({ kind, target, values }: Planned): FaultOrder {
  return {
    fault: kind.name,
    target,
    parameters: Object.fromEntries(Object.entries(values).filter(([, value]) => value !== '')),
  };
}

/** Returns a sentence if the order has an error, or if the fault is impossible now. */
export function planOrder(
  world: World,
  order: FaultOrder,
  active: readonly (Planned & { readonly id: number })[],
): Planned | string {
  const kind = faultKinds.find(({ name }) => name === order.fault);
  if (kind === undefined) return unknownFault(order.fault);
  const targets = kind.targets(world);
  const given =
    order.target && (kind.fullTarget?.(order.target, targets) ?? order.target.replace(/^(?:no|nodes?)\//, ''));
  const target = given ?? (targets.length === 1 ? targets[0] : undefined);
  if (targets.length === 0)
    return `${kind.name} has no target: the cluster has no ${kind.target}. See "kubelab fault list ${kind.name}"`;
  if (target === undefined) return `${kind.name} needs a target: ${listed(targets, MAX_LISTED)}`;
  if (!targets.includes(target)) return `"${target}" is not a target of ${kind.name}. ${suggestion(target, targets)}`;
  const values = valuesOf(world, kind, target, order.parameters ?? {});
  if (typeof values === 'string') return values;
  const plan = kind.plan(world, target, values, order.memory);
  if (typeof plan === 'string') return plan;
  const same = active.find(
    (each) => each.kind === kind && each.target === target && each.plan.variant === plan.variant,
  );
  return same === undefined ? { kind, target, values, plan } : `fault ${same.id} is already active: ${same.plan.title}`;
}

/** Without a name, any target fits. */
export function hasTarget({ kind, target }: Planned, name = target): boolean {
  return name === target || kind.fullTarget?.(name, [target]) !== undefined;
}

export function unknownFault(name: string): string {
  const names = faultKinds.map((kind) => kind.name);
  const near = nearestName(name, names);
  return `no fault is named "${name}". ${near === undefined ? `The faults are ${names.join(', ')}` : `Did you mean ${near}?`}`;
}

/** A fault that repairs itself in time does not have its late consequences. */
export function forecastOf({ plan, values }: Planned): readonly Prediction[] {
  const forS = millisOf(values['for']) / 1000;
  if (!(forS > 0)) return plan.forecast();
  const early = plan.forecast().filter(({ afterS = 0 }) => afterS <= forS);
  return [...early, { text: `The fault will be repaired after ${forS} s.` }];
}

function valuesOf(world: World, kind: FaultKind, target: string, given: Values): Values | string {
  const parameters = [...(kind.parameters ?? []), FOR];
  const unknown = Object.keys(given).find((name) => !parameters.some((parameter) => parameter.name === name));
  if (unknown !== undefined)
    return `${kind.name} has no parameter "${unknown}". It has ${listed(parameters.map(({ name }) => name))}`;
  for (const { name, rule, choices } of parameters) {
    const value = given[name];
    if (value === undefined || (rule?.holds(value) ?? choices(world, target).includes(value))) continue;
    return `"${name}" of ${kind.name} must be ${rule?.words ?? `one of ${listed(choices(world, target), MAX_LISTED)}`}, not "${value}"`;
  }
  return Object.fromEntries(
    parameters.map((parameter) => [parameter.name, given[parameter.name] ?? parameter.default]),
  );
}

function suggestion(name: string, names: readonly string[]): string {
  const near = names.find((each) => each.startsWith(`${name}/`) || each === `kube-${name}`) ?? nearestName(name, names);
  return `${near === undefined ? '' : `Did you mean ${near}? `}Its targets are ${listed(names, MAX_LISTED)}`;
}
