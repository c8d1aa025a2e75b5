// The version of the server, for example for `kubectl version`. Models apimachinery/pkg/version.Info.
import { RELEASE } from '../../../api/shared/requests/release.ts';

/**
 * Clients decide by the Kubernetes release. The lab's name follows a plus, which makes it a build tag. After a minus it would be
 * a pre-release: version ranges, as charts use them, rank `1.34.9-kubelab` below `1.34.9`.
 */
export const VERSION = {
  major: '1',
  minor: '34',
  emulationMajor: '1',
  emulationMinor: '34',
  minCompatibilityMajor: '1',
  minCompatibilityMinor: '33',
  gitVersion: `${RELEASE}+kubelab`,
  gitCommit: '',
  gitTreeState: 'clean',
  buildDate: '2026-01-01T00:00:00Z',
  goVersion: 'none',
  compiler: 'none',
  platform: 'simulated/lab',
};
