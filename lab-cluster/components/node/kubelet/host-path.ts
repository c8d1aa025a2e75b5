// Checks the path of a `hostPath` volume on the machine, and creates it if its type asks for that.
// Models pkg/volume/hostpath/host_path.go.
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Now } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import { isAsInstalled } from '../host-reader.ts';
import { makeFolders } from '../make-folders.ts';
import { hostFiles } from '../pod-volumes.ts';
import { hostsOfMachine } from '../system-files.ts';
import { installNodeSystem } from '../runtime/node-system.ts';
import { runtimeOf } from '../runtime/products/registry.ts';
import { MACHINE_DNS } from './pod-dns.ts';

/** For each type: what its path must be, in the words of a failed check. */
const REQUIRED: Readonly<Record<string, string>> = {
  Directory: 'a directory',
  DirectoryOrCreate: 'a directory',
  File: 'a file',
  FileOrCreate: 'a file',
  Socket: 'a socket file',
  CharDevice: 'a character device',
  BlockDevice: 'a block device',
};

const CHARACTER_DEVICE = /^\/dev\/(?:null|zero|u?random|kmsg|fuse|net\/tun|tty)$/;
const BLOCK_DEVICE = /^\/dev\/vda1?$/;
/** A node gets these at their first use. */
const OF_NODE_SYSTEM = /^(?:(?:\/usr)?\/s?bin(?:\/|$)|\/root$|\/etc\/(?:passwd|group)$|\/dev\/null$)/;

/** Returns why the volume cannot be mounted, or undefined. */
export function preparePath(
  machine: Machine,
  hostPath: string,
  type: string,
  { nowUs, calendar }: Now,
  release = BASE_RELEASE,
): string | undefined {
  // The facts of an installed kubeconfig would compute its keys.
  if (hostPath.endsWith('.conf') && type.startsWith('File') && isAsInstalled(machine, hostPath)) return undefined;
  const volume = hostFiles(machine);
  const files = filesOf(volume, { nowS: calendar.dateUs(nowUs) / 1_000_000 });
  const path = toBytes(hostPath).replace(/(?<=.)\/$/, '');
  if (OF_NODE_SYSTEM.test(path)) installNodeSystem(volume);
  const special = specialTypeOf(machine, path);
  const content = special === undefined ? contentOf(machine, path) : '';
  if (!files.facts(path).ok && content !== undefined) {
    makeFolders(files, path.slice(0, path.lastIndexOf('/')));
    files.writeFile(path, content);
  }
  const facts = files.facts(path);
  const found = facts.ok ? (special ?? (facts.value.type === 'folder' ? 'Directory' : 'File')) : undefined;
  if (found === undefined && type === 'FileOrCreate')
    return files.writeFile(path, '').ok ? undefined : `open ${hostPath}: no such file or directory`;
  // The container runtime creates the path of a volume without a type.
  if (found === undefined && (type === '' || type === 'DirectoryOrCreate')) {
    makeFolders(files, path);
    return undefined;
  }
  if (type === '' || REQUIRED[found ?? ''] === REQUIRED[type]) return undefined;
  const [failed, mismatch] = ['hostPath type check failed', `${hostPath} is not ${REQUIRED[type]}`];
  if (!release.has('HostPathErrorNamesType')) return `${failed}: ${mismatch}`;
  if (found !== undefined) return `${failed}: ${mismatch}, it's a ${found}`;
  return `${failed}, ${mismatch}, unable to determine its type: path "${hostPath}" does not exist`;
}

/** Simplified: sockets and devices pass the check of their type, and a container sees an empty file. */
function specialTypeOf(machine: Machine, path: string): string | undefined {
  if (CHARACTER_DEVICE.test(path)) return 'CharDevice';
  if (BLOCK_DEVICE.test(path)) return 'BlockDevice';
  const { socket } = runtimeOf(machine);
  const sockets = socket.includes('docker')
    ? [socket, '/run/docker.sock', '/run/containerd/containerd.sock']
    : [socket];
  // /var/run is a link to /run.
  const inRun = (text: string): string => text.replace(/^\/var\/run\//, '/run/');
  return sockets.map(inRun).includes(inRun(path)) ? 'Socket' : undefined;
}

function contentOf(machine: Machine, path: string): string | undefined {
  if (path === '/etc/resolv.conf') return `nameserver ${MACHINE_DNS}\n`;
  return path === '/etc/hosts' ? hostsOfMachine(machine) : undefined;
}
