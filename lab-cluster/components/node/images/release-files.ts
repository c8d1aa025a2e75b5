// The files that name the base system of an image and its version: /etc/os-release and its older relatives.
import type { ImageDefinition } from './image-definition.ts';

interface Release {
  readonly version: string;
  readonly codename: string;
}

/** A point release of each version, newest first. */
const DEBIAN: readonly Release[] = [
  { version: '13.6', codename: 'trixie' },
  { version: '12.12', codename: 'bookworm' },
  { version: '11.11', codename: 'bullseye' },
  { version: '10.13', codename: 'buster' },
  { version: '9.13', codename: 'stretch' },
];
const UBUNTU: readonly (Release & { readonly name: string })[] = [
  { version: '26.04', codename: 'resolute', name: 'Resolute Raccoon' },
  { version: '24.04.3', codename: 'noble', name: 'Noble Numbat' },
  { version: '22.04.5', codename: 'jammy', name: 'Jammy Jellyfish' },
  { version: '20.04.6', codename: 'focal', name: 'Focal Fossa' },
  { version: '18.04.6', codename: 'bionic', name: 'Bionic Beaver' },
  { version: '16.04.7', codename: 'xenial', name: 'Xenial Xerus' },
];
const ALPINE = [
  '3.24.1',
  '3.23.0',
  '3.22.2',
  '3.21.5',
  '3.20.8',
  '3.19.9',
  '3.18.12',
  '3.17.10',
  '3.16.9',
  '3.15.11',
  '3.14.10',
];
/** Official images of this time build on it, unless their tag names another system. */
const USUAL_DEBIAN = 'bookworm';

type Files = Readonly<Record<string, string>>;

/**
 * `name`: the image with its tag. Simplified: without the addresses of the projects. Other systems than these have no
 * such files.
 */
export function releaseFiles({ repository, contents }: ImageDefinition, name: string): Files {
  const tag = /:([^/:@]+)(?:@.*)?$/.exec(name)?.[1] ?? 'latest';
  const own = /^docker\.io\/library\/(\w+)$/.exec(repository)?.[1] ?? '';
  const number = /^v?(\d[\d.]*)/.exec(tag)?.[1];
  if (contents === 'none' || own === 'busybox') return {};
  const alpine = /alpine(\d+\.\d+)?/.exec(tag);
  if (contents === 'busybox' || alpine !== null) return alpineFiles(own === 'alpine' ? number : alpine?.[1]);
  if (own === 'ubuntu') return ubuntuFiles(tag, number);
  const redHat = RED_HAT[own];
  if (redHat !== undefined) return redHatFiles(redHat, number);
  const named = DEBIAN.find(({ codename }) => tag.includes(codename));
  const numbered = own === 'debian' ? DEBIAN.find(({ version }) => isOf(version, number ?? '')) : undefined;
  const usual = own === 'debian' ? DEBIAN[0] : DEBIAN.find(({ codename }) => codename === USUAL_DEBIAN);
  const release = named ?? numbered ?? usual;
  return release === undefined ? {} : debianFiles(release);
}

/** Whether `3.20` or `3` names the release `3.20.8`. */
function isOf(release: string, wanted: string): boolean {
  return release === wanted || release.startsWith(`${wanted}.`);
}

function alpineFiles(wanted: string | undefined): Files {
  const version = ALPINE.find((each) => wanted === undefined || isOf(each, wanted)) ?? wanted ?? '';
  const line = version.split('.').slice(0, 2).join('.');
  const facts = ['NAME="Alpine Linux"', 'ID=alpine', `VERSION_ID=${version}`, `PRETTY_NAME="Alpine Linux v${line}"`];
  return { '/etc/os-release': lines(facts), '/etc/alpine-release': `${version}\n` };
}

function debianFiles({ version, codename }: Release): Files {
  const [major = ''] = version.split('.');
  const name = `${major} (${codename})`;
  const facts = [
    `PRETTY_NAME="Debian GNU/Linux ${name}"`,
    'NAME="Debian GNU/Linux"',
    `VERSION_ID="${major}"`,
    `VERSION="${name}"`,
    `VERSION_CODENAME=${codename}`,
    'ID=debian',
  ];
  return { '/etc/os-release': lines(facts), '/etc/debian_version': `${version}\n` };
}

function ubuntuFiles(tag: string, number: string | undefined): Files {
  const release =
    UBUNTU.find(
      ({ codename, version }) => tag.startsWith(codename) || (number !== undefined && isOf(version, number)),
    ) ?? (number === undefined ? UBUNTU[0] : undefined);
  if (release === undefined)
    return { '/etc/os-release': lines([`PRETTY_NAME="Ubuntu ${number}"`, 'NAME="Ubuntu"', 'ID=ubuntu']) };
  const { version, codename, name } = release;
  const facts = [
    `PRETTY_NAME="Ubuntu ${version} LTS"`,
    'NAME="Ubuntu"',
    `VERSION_ID="${version.slice(0, 5)}"`,
    `VERSION="${version} LTS (${name})"`,
    `VERSION_CODENAME=${codename}`,
    'ID=ubuntu',
    'ID_LIKE=debian',
    `UBUNTU_CODENAME=${codename}`,
  ];
  return { '/etc/os-release': lines(facts) };
}

interface RedHatSystem {
  readonly id: string;
  readonly name: string;
  readonly like: string;
  /** What `latest` is. */
  readonly newest: string;
  /** The file with one line, in which many scripts look. */
  readonly file: string;
}

const RED_HAT: Readonly<Record<string, RedHatSystem>> = {
  almalinux: { id: 'almalinux', name: 'AlmaLinux', like: 'rhel centos fedora', newest: '9', file: 'almalinux-release' },
  amazonlinux: { id: 'amzn', name: 'Amazon Linux', like: 'fedora', newest: '2023', file: 'amazon-linux-release' },
  centos: { id: 'centos', name: 'CentOS Linux', like: 'rhel fedora', newest: '8', file: 'centos-release' },
  fedora: { id: 'fedora', name: 'Fedora Linux', like: '', newest: '43', file: 'fedora-release' },
  rockylinux: { id: 'rocky', name: 'Rocky Linux', like: 'rhel centos fedora', newest: '9', file: 'rocky-release' },
};

/** Simplified: without the names of the releases. */
function redHatFiles({ id, name, like, newest, file }: RedHatSystem, version = newest): Files {
  const likes = like === '' ? [] : [`ID_LIKE="${like}"`];
  const facts = [`NAME="${name}"`, `VERSION="${version}"`, `ID="${id}"`, ...likes, `VERSION_ID="${version}"`];
  const release = `${name} release ${version}\n`;
  return {
    '/etc/os-release': lines([...facts, `PRETTY_NAME="${name} ${version}"`]),
    [`/etc/${file}`]: release,
    '/etc/system-release': release,
  };
}

function lines(texts: readonly string[]): string {
  return `${texts.join('\n')}\n`;
}
