// Checks the feature gates that a component is told to switch. Models component-base/featuregate.
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import type { GateSwitches, Release } from '../../../api/shared/releases/release.ts';
import { SIMULATED_GATES } from '../../../api/shared/releases/simulated-gates.ts';
import { unmetDependencies } from '../../../api/shared/releases/choice.ts';

/**
 * Go's error for the first gate that is unknown or locked to the other value, or else for all that lack a gate they
 * depend on.
 */
export function featureGatesProblem(gates: GateSwitches, release: Release): string | undefined {
  if (Object.keys(gates).length === 0) return undefined;
  for (const [name, isOn] of Object.entries(gates)) {
    const gate = release.gates.get(name);
    if (gate === undefined && name !== 'AllAlpha' && name !== 'AllBeta') return `unrecognized feature gate: ${name}`;
    if (gate?.isLocked === true && gate.isOn !== isOn)
      return `cannot set feature gate ${name} to ${isOn}, feature is locked to ${!isOn}`;
  }
  const problems = unmetDependencies(release.withGates(gates));
  return problems.length === 0 ? undefined : aggregate(problems);
}

/** For a component's list of settings that are not simulated: the gates that would change something in a real one. */
export function gateNotes(release: Release): readonly string[] {
  const simulated: readonly string[] = SIMULATED_GATES;
  return Object.entries(release.switches).flatMap(([name, isOn]) =>
    simulated.includes(name) || release.withDefaultGates.gates.get(name)?.isOn === isOn
      ? []
      : [`the feature gate ${name}`],
  );
}
