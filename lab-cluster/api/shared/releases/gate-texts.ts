// Writes switched feature gates as the installer puts them into flags and files.
import type { GateSwitches } from './release.ts';

/** The value of --feature-gates. */
export function gatesFlag(gates: GateSwitches): string {
  return Object.entries(gates)
    .map(([name, isOn]) => `${name}=${isOn}`)
    .join(',');
}

/** The lines of the field `featureGates`, or none. */
export function gatesYaml(gates: GateSwitches): string {
  const lines = Object.entries(gates).map(([name, isOn]) => `  ${name}: ${isOn}\n`);
  return lines.length === 0 ? '' : `featureGates:\n${lines.join('')}`;
}
