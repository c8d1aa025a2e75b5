// The version of the server, for example for `kubectl version`. Models apimachinery/pkg/version.Info.
import type { Release } from '../../../api/shared/releases/release.ts';

export const BUILD_DATE = '2026-01-01T00:00:00Z';

/**
 * Clients decide by the Kubernetes release. The lab's name follows a plus, which makes it a build tag. After a minus it
 * would be a pre-release: version ranges, as charts use them, rank `1.34.9-kubelab` below `1.34.9`.
 */
export function versionInfo(release: Release, imageTag = release.version): Readonly<Record<string, string>> {
  const [, minor = ''] = release.minor.split('.');
  return {
    major: '1',
    minor,
    emulationMajor: '1',
    emulationMinor: minor,
    minCompatibilityMajor: '1',
    minCompatibilityMinor: String(Number(minor) - 1),
    gitVersion: `${imageTag}+kubelab`,
    gitCommit: '',
    gitTreeState: 'clean',
    buildDate: BUILD_DATE,
    goVersion: 'none',
    compiler: 'none',
    platform: 'simulated/lab',
  };
}
