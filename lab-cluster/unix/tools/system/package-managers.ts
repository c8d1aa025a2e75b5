// apk, apt, dnf and yum: install the packages whose programs the lab has. Otherwise they behave as on a machine that
// cannot reach its mirrors.
import { errorText } from '../../files/error-text.ts';
import type { Bytes, Process } from '../../program.ts';
import { programFile } from '../../system/executable.ts';
import { defineTool } from '../../tool.ts';
import { recordLimit } from '../../unsimulated.ts';
import { isRealPackage, noteOnPackage } from '../gaps/real-packages.ts';

/** The programs of each package. Distributions name the same package differently. */
const PACKAGES: Readonly<Record<string, string>> = {
  'amqp-tools': 'amqp-consume amqp-declare-queue amqp-get amqp-publish',
  'apache2-utils': 'ab',
  bash: 'bash',
  bc: 'bc',
  'bind-tools': 'dig host nslookup',
  'bind-utils': 'dig host nslookup',
  'bind9-dnsutils': 'dig host nslookup',
  'bind9-host': 'host',
  bsdextrautils: 'column hexdump',
  bsdmainutils: 'column hexdump',
  'busybox-extras': 'telnet',
  curl: 'curl',
  'default-mysql-client': 'mysql mysqladmin',
  dnsutils: 'dig host nslookup',
  gettext: 'envsubst',
  'gettext-base': 'envsubst',
  hey: 'hey',
  'httpd-tools': 'ab',
  'inetutils-ping': 'ping',
  'inetutils-telnet': 'telnet',
  iproute: 'ip ss',
  iproute2: 'ip ss',
  iputils: 'ping',
  'iputils-ping': 'ping',
  jq: 'jq',
  less: 'less',
  'mariadb-client': 'mysql mysqladmin',
  'mysql-client': 'mysql mysqladmin',
  nano: 'nano',
  ncat: 'nc',
  'net-tools': 'ifconfig netstat route',
  netcat: 'nc',
  'netcat-openbsd': 'nc',
  'netcat-traditional': 'nc',
  nginx: 'nginx',
  'nmap-ncat': 'nc',
  openssl: 'openssl',
  perl: 'perl',
  postgresql: 'pg_isready psql',
  'postgresql-client': 'pg_isready psql',
  procps: 'free pgrep ps top uptime watch',
  'procps-ng': 'free pgrep ps top uptime watch',
  python: 'python',
  'python-is-python3': 'python python3',
  python3: 'python3',
  redis: 'redis-cli redis-server',
  'redis-server': 'redis-server',
  'redis-tools': 'redis-cli',
  stress: 'stress',
  'stress-ng': 'stress-ng',
  telnet: 'telnet',
  traceroute: 'traceroute',
  tree: 'tree',
  vim: 'vi vim',
  'vim-tiny': 'vi',
  wget: 'wget',
  xxd: 'xxd',
};

/** Packages whose files no simulated program needs. */
const WITHOUT_PROGRAMS = [
  'apt-transport-https',
  'apt-utils',
  'bash-completion',
  'ca-certificates',
  'coreutils',
  'gnupg',
  'locales',
  'software-properties-common',
  'tzdata',
];

/** These work, or would have nothing to do. */
const QUIET_ACTIONS = ['add', 'autoclean', 'autoremove', 'clean', 'install', 'update', 'upgrade'];

/** Each manager's words. `%s`: the name of a package, or why a file cannot be written. */
interface Words {
  readonly update: Bytes;
  readonly installed: (names: readonly Bytes[]) => Bytes;
  readonly unknown: (name: Bytes) => Bytes;
  readonly unknownCode: number;
  readonly locked: Bytes;
  readonly lockedCode: number;
}

const APT: Words = {
  update:
    'Reading package lists... Done\nW: Some index files failed to download. They have been ignored, or old ones used instead.\n',
  installed: (names) =>
    `The following NEW packages will be installed:\n  ${names.join(' ')}\n` +
    `0 upgraded, ${names.length} newly installed, 0 to remove and 0 not upgraded.\n${names.map((name) => `Setting up ${name} ...\n`).join('')}`,
  unknown: (name) => `E: Unable to locate package ${name}\n`,
  unknownCode: 100,
  locked:
    'E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: %s)\nE: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), are you root?\n',
  lockedCode: 100,
};

const APK: Words = {
  update: '2 unavailable, 0 stale; 0 distinct packages available\n',
  installed: (names) =>
    `${names.map((name, index) => `(${index + 1}/${names.length}) Installing ${name}\n`).join('')}OK: ${names.length} packages\n`,
  unknown: (name) =>
    `ERROR: unable to select packages:\n  ${name} (no such package):\n    required by: world[${name}]\n`,
  unknownCode: 1,
  locked: 'ERROR: Unable to lock database: %s\nERROR: Failed to open apk database: %s\n',
  lockedCode: 99,
};

const DNF: Words = {
  update:
    "Error: Failed to download metadata for repo 'baseos': Cannot prepare internal mirrorlist: Curl error (6): Couldn't resolve host name\n",
  installed: (names) => `Installed:\n  ${names.join(' ')}\n\nComplete!\n`,
  unknown: (name) => `No match for argument: ${name}\nError: Unable to find a match: ${name}\n`,
  unknownCode: 1,
  locked: 'Error: This command has to be run with superuser privileges (under the root user on most systems).\n',
  lockedCode: 1,
};

/**
 * Simplified: the packages that the lab knows are on the node already, without versions and dependencies. No message
 * names a mirror.
 */
export const packageManagers = defineTool({
  names: ['apt', 'apk', 'apt-get', 'dnf', 'microdnf', 'yum'],
  folder: '/usr/bin',
  *run(process) {
    const name = (process.argv[0] ?? '').replace(/^.*\//, '');
    const words = name === 'apk' ? APK : name.startsWith('apt') ? APT : DNF;
    const [action, ...given] = process.argv.slice(1).filter((word) => !word.startsWith('-'));
    if (process.uid !== 0 && action !== undefined && /^(?:add|install|update|upgrade|del|remove)$/.test(action)) {
      yield* process.complain(words.locked.replaceAll('%s', errorText('EACCES')));
      return words.lockedCode;
    }
    if (action === 'update') yield* process.print(words.update);
    if (action !== undefined && !QUIET_ACTIONS.includes(action))
      yield* process.notSimulated(
        { only: 'the installation of packages here' },
        `${name}: "${action}" did nothing, because `,
      );
    if (action !== 'add' && action !== 'install') return 0;
    if (name.startsWith('apt'))
      yield* process.print(
        'Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n',
      );
    const packages = given.map((text) => ({ text, name: text.replace(/[=:@<>~].*$/, '') }));
    const unknown = packages.filter(
      (found) => !Object.hasOwn(PACKAGES, found.name) && !WITHOUT_PROGRAMS.includes(found.name),
    );
    const canGoOn =
      packages.some((found) => Object.hasOwn(PACKAGES, found.name)) &&
      unknown.every((found) => isRealPackage(found.name));
    if (unknown.length > 0 && !canGoOn) {
      for (const found of unknown)
        yield* process.complain(words.unknown(found.text) + noteOnPackage(process, found.name));
      for (const found of unknown) recordLimit(process, `the package ${found.name}`);
      return words.unknownCode;
    }
    for (const found of packages)
      for (const program of (PACKAGES[found.name] ?? '').split(' ')) installProgram(process, program);
    const [empty, real] = [true, false].map((isEmpty) =>
      packages.map((found) => found.name).filter((each) => Object.hasOwn(PACKAGES, each) !== isEmpty),
    );
    if (real?.length) yield* process.print(words.installed(real));
    if (empty?.length) yield* process.notSimulated(`the files of ${empty.join(', ')}, and installed none`);
    return 0;
  },
});

/** Undefined for a package whose programs the lab does not have. */
export function programsOfPackage(name: Bytes): readonly Bytes[] | undefined {
  return Object.hasOwn(PACKAGES, name) ? PACKAGES[name]?.split(' ') : undefined;
}

export function installProgram({ files, toolkit }: Process, program: Bytes): void {
  // On Alpine, /bin is a folder of its own, and scripts name /bin/bash.
  const path = program === 'bash' ? '/bin/bash' : `/usr/bin/${program}`;
  if (program === '' || files.facts(path).ok) return;
  files.writeFile(path, programFile(program, toolkit));
  files.changeMode(path, 0o755);
}
