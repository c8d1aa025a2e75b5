// The shell and tools of a node, for containers that see its whole file system.
import { filesOf } from '../../../unix/files/volume-files.ts';
import { BUILT_AT_S } from '../../../unix/files/base-image.ts';
import { ROOT, type Volume } from '../../../unix/files/volume.ts';
import { programFile } from '../../../unix/system/executable.ts';
import { commandsOf } from '../commands/node-commands.ts';
import { DiskVolume } from '../disk-volume.ts';
import type { RuntimeProduct } from './products/product.ts';
import { baseFiles } from './image-files.ts';
import type { InstalledFiles } from '../installed-files.ts';
import { slot } from '../../../base/sim/machine.ts';

const FOLDERS = ['/bin', '/sbin', '/usr/bin', '/usr/sbin'];
const FILES = ['/etc/passwd', '/etc/group'];
const clock = { nowS: BUILT_AT_S };

/** What a node has besides the base system of Debian's images. */
const ADDED_TOOLS = [
  'curl',
  'free',
  'ifconfig',
  'ip',
  'iptables',
  'iptables-save',
  'ipvsadm',
  'jq',
  'nft',
  'openssl',
  'pgrep',
  'pkill',
  'ps',
  'ss',
  'sysctl',
  'top',
  'uptime',
  ...[
    'dig',
    'hd',
    'hexdump',
    'killall',
    'less',
    'nc',
    'netstat',
    'nslookup',
    'ping',
    'route',
    'strings',
    'watch',
    'wget',
    'xxd',
  ],
  // These replace the stand-ins of Debian's images.
  ...['mkswap', 'swapoff', 'swapon', 'whereis'],
  ...['nano', 'vi', 'vim', 'yq', 'pager', 'column', 'python3'],
];

/** Simplified: a user of the node's shell is root already, and needs no password. */
const SUDO = `#!/bin/sh
user=root
while :; do
  case $1 in
    -u) user=$2; shift 2 ;;
    -g) shift 2 ;;
    -v | -k) exit 0 ;;
    -i | --login) shift; cd ~ || exit; [ $# -gt 0 ] || set -- bash ;;
    -s | --shell) shift; [ $# -gt 0 ] || set -- bash ;;
    -*) shift ;;
    [A-Za-z_]*=*) export "$1"; shift ;;
    *) break ;;
  esac
done
[ $# -gt 0 ] || { echo 'usage: sudo [-i | -s] [-u user] [VAR=value] [command]' >&2; exit 1; }
command -v "$1" >/dev/null || { echo "sudo: $1: command not found" >&2; "$1" 2>&1 | grep ^kubelab: >&2; exit 1; }
[ "$user" = root ] || exec runuser -u "$user" -s /bin/sh -- -c 'exec "$@"' sh "$@"
exec "$@"
`;

const programsByRuntime = new Map<string, InstalledFiles>();

/** The programs that Kubernetes' packages and the runtime bring. */
export function nodePrograms(runtime: RuntimeProduct): InstalledFiles {
  return slot(programsByRuntime, runtime.name, () => listPrograms(runtime));
}

function listPrograms(runtime: RuntimeProduct): InstalledFiles {
  const names = ['kubelet', ...commandsOf(runtime)];
  return Object.fromEntries(
    names.map((name) => [`/usr/bin/${name}`, { content: programFile(name, 'gnu'), mode: 0o755 }]),
  );
}

/** Adds the commands of Debian that are missing. */
export function installNodeSystem(volume: Volume): void {
  const files = filesOf(volume, clock);
  if (files.facts('/dev/null').ok) return;
  const changes = volume instanceof DiskVolume ? volume.changes : 0;
  const system = filesOf(baseFiles('debian'), clock);
  for (const folder of [...FOLDERS, '/dev']) files.makeFolder(folder, 0o755);
  files.makeFolder('/root', 0o700);
  const programs = FOLDERS.flatMap((folder) => {
    const names = system.list(folder);
    return names.ok ? names.value.map((name) => `${folder}/${name}`) : [];
  });
  for (const path of [...programs, ...FILES]) {
    const content = system.readFile(path);
    if (!content.ok || files.linkFacts(path).ok) continue;
    files.writeFile(path, content.value);
    files.changeMode(path, FILES.includes(path) ? 0o644 : 0o755);
  }
  const added = ADDED_TOOLS.map((name) => [name, programFile(name, 'gnu')] as const);
  for (const [name, content] of [...added, ['sudo', SUDO] as const]) {
    files.writeFile(`/usr/bin/${name}`, content);
    files.changeMode(`/usr/bin/${name}`, 0o755);
  }
  const devices = volume.folder(volume.folder(ROOT).entries.get('dev') ?? ROOT);
  for (const device of ['null', 'zero', 'random', 'urandom', 'tty']) {
    // A pod that mounted the device has left an empty file.
    files.remove(`/dev/${device}`);
    volume.create(devices, device, { type: 'device', device }, { uid: 0, gid: 0, mode: 0o666, ...clock });
  }
  for (const [number, name] of ['stdin', 'stdout', 'stderr'].entries())
    files.symbolicLink(`/proc/self/fd/${number}`, `/dev/${name}`);
  files.symbolicLink('/proc/self/fd', '/dev/fd');
  // These files are the same on every node, so there is nothing to save yet.
  if (volume instanceof DiskVolume) volume.changes = changes;
}
