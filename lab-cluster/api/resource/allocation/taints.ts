// The taints of devices, and which claims tolerate them. Models
// dynamic-resource-allocation/resourceclaim/devicetoleration.go.
import type { DeviceId, DeviceTaint, DeviceTaintRule, DeviceToleration } from '../types.ts';

/** A rule without a selector taints nothing, and one with an empty selector everything. */
export function taintsByRules(rules: readonly DeviceTaintRule[], id: DeviceId): readonly DeviceTaint[] {
  const fields = ['driver', 'pool', 'device'] as const;
  return rules.flatMap(({ spec: { deviceSelector, taint } }) =>
    deviceSelector && fields.every((field) => (deviceSelector[field] ?? id[field]) === id[field]) ? taint : [],
  );
}

export function tolerationsOf(
  taint: DeviceTaint,
  tolerations: readonly DeviceToleration[] = [],
): readonly DeviceToleration[] {
  return tolerations.filter(
    ({ key = taint.key, effect = taint.effect, operator, value = '' }) =>
      key === taint.key && effect === taint.effect && (operator === 'Exists' || value === (taint.value ?? '')),
  );
}

export function repellingTaint(
  taints: readonly DeviceTaint[],
  tolerations: readonly DeviceToleration[] | undefined,
): DeviceTaint | undefined {
  return taints.find((taint) => taint.effect !== 'None' && tolerationsOf(taint, tolerations).length === 0);
}

export function deviceTaintText({ key, value, effect }: DeviceTaint): string {
  return `${key}${value ? `=${value}` : ''}:${effect}`;
}
