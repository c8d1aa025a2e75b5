// Orders the versions that a repository or a registry offers, and chooses one. Models IndexFile.Get.
import { parseConstraint } from '../functions/semver/constraint.ts';
import { compareVersions, parseVersion } from '../functions/semver/version.ts';

interface Versioned {
  readonly version: string;
}

/** Leaves out invalid versions. */
export function newestFirst<T extends Versioned>(offered: readonly T[]): readonly T[] {
  return offered
    .flatMap((item) => {
      const parsed = parseVersion(item.version);
      return typeof parsed === 'string' ? [] : [{ item, parsed }];
    })
    .sort((one, other) => compareVersions(other.parsed, one.parsed))
    .map(({ item }) => item);
}

/** Empty for an invalid range. */
export function inRange<T extends Versioned>(offered: readonly T[], range: string): readonly T[] {
  const constraint = parseConstraint(range);
  return offered.filter(({ version }) => {
    const parsed = parseVersion(version);
    return typeof constraint !== 'string' && typeof parsed !== 'string' && constraint(parsed);
  });
}

/**
 * The version with exactly this text, or else the first in the range. An empty range means every version that is no
 * prerelease.
 */
export function chooseVersion<T extends Versioned>(offered: readonly T[], range: string): T | undefined {
  return offered.find(({ version }) => version === range) ?? inRange(offered, range || '*')[0];
}
