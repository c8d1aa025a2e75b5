// What apt and dpkg have left on a new machine: their programs, the repository with its key, and the list of packages.
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import { programFile } from '../../../unix/system/executable.ts';
import type { InstalledFiles } from '../installed-files.ts';
import { PACKAGES, packageVersionOf, patchOf, patchReleases, RELEASE_PROGRAMS } from './catalogue.ts';
import { REPOSITORY_KEY } from '../../client/repository-key.ts';

export interface PackageState {
  readonly name: string;
  readonly version: string;
  readonly isHeld: boolean;
}

export const STATUS_FILE = '/var/lib/dpkg/status';
export const repositoryOf = ({ minor }: Release): string => `https://pkgs.k8s.io/core:/stable:/v${minor}/deb`;
/** What `apt-get update` last found in the repository: one release in each line. */
export const indexFileOf = ({ minor }: Release): string =>
  `/var/lib/apt/lists/pkgs.k8s.io_core:_stable:_v${minor}_deb_Packages`;
const KEYRING = '/etc/apt/keyrings/kubernetes-apt-keyring.gpg';

const LSB_RELEASE = `#!/bin/sh
. /etc/os-release
options=$(echo " $*" | sed -E 's/ --(.)[a-z]*/ -\\1/g')
case $options in *[!acdirs\\ -]*) echo "lsb_release: kubelab simulates only -a, -c, -d, -i, -r and -s" >&2; exit 2 ;; esac
show() {
  case $options in *[a$1]*) ;; *) return 0 ;; esac
  case $options in *s*) echo "$3" ;; *) printf '%s:\\t%s\\n' "$2" "$3" ;; esac
}
show i 'Distributor ID' Debian
show d Description "$PRETTY_NAME"
show r Release "$VERSION_ID"
show c Codename "$VERSION_CODENAME"
`;

export const PACKAGE_TOOLS = ['apt', 'apt-cache', 'apt-get', 'apt-mark', 'dpkg', 'gpg'] as const;

/** Containers have programs of the same names, which know nothing of Kubernetes. */
export function nodeProgramOf(tool: (typeof PACKAGE_TOOLS)[number]): string {
  return `${tool} of a node`;
}

/**
 * `runtime`: the name of the runtime's process, which may be that of a package. `isHeld`: as the guide to kubeadm
 * advises.
 */
export function packageFiles(
  runtime: string,
  release: Release,
  { isHeld }: { readonly isHeld: boolean },
): InstalledFiles {
  const program = (name: string): InstalledFiles[string] => ({ content: programFile(name, 'gnu'), mode: 0o755 });
  const status = (): Bytes =>
    statusText(
      PACKAGES.filter(({ name, versionsIn }) => versionsIn !== undefined || name === runtime).map(
        ({ name, versions, versionsIn }) => {
          if (RELEASE_PROGRAMS.includes(name)) return { name, version: packageVersionOf(release.version), isHeld };
          return { name, version: (versionsIn?.(release.table) ?? versions)[0] ?? '', isHeld: false };
        },
      ),
    );
  return {
    ...Object.fromEntries(PACKAGE_TOOLS.map((name) => [`/usr/bin/${name}`, program(nodeProgramOf(name))])),
    '/etc/apt/sources.list.d/kubernetes.list': { content: `deb [signed-by=${KEYRING}] ${repositoryOf(release)}/ /\n` },
    '/usr/bin/lsb_release': { content: LSB_RELEASE, mode: 0o755 },
    '/usr/share/keyrings': { isFolder: true },
    [KEYRING]: { content: REPOSITORY_KEY },
    [indexFileOf(release)]: {
      content: () =>
        indexText(patchReleases(release.table).filter((each) => patchOf(each) <= patchOf(release.version))),
    },
    [STATUS_FILE]: { content: status },
  };
}

export function indexText(releases: readonly string[]): Bytes {
  return releases.map((release) => `${packageVersionOf(release)}\n`).join('');
}

export function statusText(states: readonly PackageState[]): Bytes {
  return states
    .map((state) => `${stanzaOf(state, `Status: ${state.isHeld ? 'hold' : 'install'} ok installed\n`)}\n`)
    .join('');
}

/** The description of a package, as dpkg and apt print it. */
export function stanzaOf({ name, version }: Pick<PackageState, 'name' | 'version'>, status = ''): Bytes {
  const { depends, description = '' } = PACKAGES.find((each) => each.name === name) ?? {};
  const needs = depends === undefined ? '' : `Depends: ${depends}\n`;
  return `Package: ${name}\n${status}Architecture: amd64\nVersion: ${version}\n${needs}Description: ${description}\n`;
}
