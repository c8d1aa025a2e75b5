// The Debian packages that apt offers on a node besides the usual tools: those of Kubernetes, and what is installed
// with them.
import type { MinorTable } from '../../../api/shared/releases/minor.ts';
import { BASE_RELEASE, NEWEST_RELEASE, RELEASES } from '../../../api/shared/releases/release.ts';

export interface Package {
  readonly name: string;
  readonly description: string;
  /** Newest first. */
  readonly versions: readonly string[];
  /** Those in the repository of a minor. Without it, Debian's own repository has the package. */
  readonly versionsIn?: (table: MinorTable) => readonly string[];
  readonly depends?: string;
  /** Its project publishes package files, so dpkg also accepts other versions. */
  readonly hasOwnReleases?: true;
  /** Which of a machine's installed files belong to it. */
  readonly paths: RegExp;
}

/** For messages: `1.34 to 1.37`. */
export const SIMULATED_MINORS = `${BASE_RELEASE.minor} to ${NEWEST_RELEASE.minor}`;

/** `v1.34.11`, `v1.34.10` and so on. */
export function patchReleases({ minor, newestPatch }: MinorTable): readonly string[] {
  return Array.from({ length: newestPatch + 1 }, (_, index) => `v${minor}.${newestPatch - index}`);
}

export function patchOf(release: string): number {
  return Number(release.split(/[.-]/)[2]);
}

/** Compares the first three numbers of two versions, of packages or of images. */
export function isNewer(one: string, other: string): boolean {
  const rank = (version: string): number =>
    (version.match(/\d+/g) ?? []).slice(0, 3).reduce((sum, part) => sum * 1000 + Number(part), 0);
  return rank(one) > rank(other);
}

export function packageVersionOf(release: string): string {
  return `${release.slice(1)}-1.1`;
}

function inRepositories(versionsIn: NonNullable<Package['versionsIn']>): Pick<Package, 'versions' | 'versionsIn'> {
  return { versionsIn, versions: [...new Set(RELEASES.toReversed().flatMap(({ table }) => versionsIn(table)))] };
}

const ofRelease = inRepositories((table) => patchReleases(table).map(packageVersionOf));

export const PACKAGES: readonly Package[] = [
  {
    name: 'containerd',
    description: 'Container runtime',
    versions: ['2.1.4-1'],
    paths: /^\/usr\/(?:bin\/(?:containerd|ctr)|lib\/.*\/containerd\.service)$/,
  },
  {
    name: 'cri-dockerd',
    description: 'Lets the kubelet use Docker Engine',
    versions: ['0.3.20~3-0~debian-bookworm'],
    hasOwnReleases: true,
    paths: /^\/usr\/.*\/cri-docker/,
  },
  {
    name: 'cri-tools',
    description: 'crictl, a client for container runtimes',
    ...inRepositories(({ minor }) => [`${minor}.0-1.1`]),
    paths: /^\/usr\/bin\/crictl$/,
  },
  {
    name: 'etcd-client',
    description: 'etcdctl and etcdutl, the clients of etcd',
    versions: ['3.6.5-1'],
    paths: /^\/usr\/bin\/etcd[cu]tl$/,
  },
  {
    name: 'kubeadm',
    description: 'Builds and upgrades a Kubernetes cluster',
    ...ofRelease,
    depends: 'cri-tools',
    paths: /^\/usr\/(?:bin\/kubeadm|lib\/.*\/10-kubeadm\.conf)$/,
  },
  { name: 'kubectl', description: 'Client for a Kubernetes cluster', ...ofRelease, paths: /^\/usr\/bin\/kubectl$/ },
  {
    name: 'kubelet',
    description: 'The agent of Kubernetes on each node',
    ...ofRelease,
    depends: 'kubernetes-cni',
    paths: /^\/(?:usr\/bin\/kubelet|usr\/lib\/.*\/kubelet\.service|etc\/default\/kubelet)$/,
  },
  {
    name: 'kubernetes-cni',
    description: 'The basic plugins for the network of pods',
    ...inRepositories(({ cniPlugins }) => [`${cniPlugins}-1.1`]),
    paths: /^\/opt\/cni\/bin\/./,
  },
];

/** The packages whose version is that of Kubernetes. Each has a program of its name. */
export const RELEASE_PROGRAMS: readonly string[] = ['kubeadm', 'kubectl', 'kubelet'];

export function packageNamed(name: string): Package | undefined {
  return PACKAGES.find((each) => each.name === name);
}
