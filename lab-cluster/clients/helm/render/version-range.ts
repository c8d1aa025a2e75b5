// Compares a version with a range of Chart.yaml, such as `>=1.25.0-0`. Models IsCompatibleRange of pkg/chart/v2/util.
import { parseConstraint } from '../functions/semver/constraint.ts';
import { parseVersion } from '../functions/semver/version.ts';

/** False if either is malformed. */
export function isInRange(version: string, range: string): boolean {
  const [parsed, constraint] = [parseVersion(version), parseConstraint(range)];
  return typeof parsed !== 'string' && typeof constraint !== 'string' && constraint(parsed);
}
