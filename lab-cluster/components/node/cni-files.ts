// The files of a node's network plugin: its configuration in /etc/cni/net.d, and its programs in /opt/cni/bin.
// Models containerd/go-cni, which uses the first file by name.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { type Machine, slot } from '../../base/sim/machine.ts';
import { programFile } from '../../unix/system/executable.ts';
import type { DiskVolume } from './disk-volume.ts';
import { hostReader } from './host-reader.ts';
import type { InstalledFiles } from './installed-files.ts';
import { hasHostFiles, hostFiles } from './pod-volumes.ts';

export interface CniConfiguration {
  readonly name: string;
  /** The plugins in the order of their calls. The first one connects the pod. */
  readonly types: readonly string[];
  /** The range that the file gives to pods. Undefined if that comes from elsewhere. */
  readonly subnet?: string;
}

const FOLDER = '/etc/cni/net.d';
const PROGRAMS = '/opt/cni/bin';
const FLANNEL_FILE = '/run/flannel/subnet.env';
const INSTALLED: CniConfiguration = { name: 'kubelab', types: ['bridge', 'portmap'] };
/** What a plugin needs from its pod on the node, and its error without that. */
const AGENT_FILES: ReadonlyMap<string, readonly [path: string, error: string]> = new Map([
  [
    'flannel',
    [
      FLANNEL_FILE,
      "failed to load flannel 'subnet.env' file: open /run/flannel/subnet.env: no such file or directory. Check the flannel pod log for this node.",
    ],
  ],
  [
    'calico',
    [
      '/var/lib/calico/nodename',
      'stat /var/lib/calico/nodename: no such file or directory: check that the calico/node container is running and has mounted /var/lib/calico/',
    ],
  ],
]);

/** What the package `kubernetes-cni` brings. */
export const cniPrograms: InstalledFiles = Object.fromEntries(
  'bandwidth bridge dhcp firewall host-device host-local ipvlan loopback macvlan portmap ptp static tuning vlan'
    .split(' ')
    .map((name) => [`${PROGRAMS}/${name}`, { content: () => programFile(name, 'gnu'), mode: 0o755 }]),
);

/** The network of the presets. The runtime passes the Node's `podCIDR` as `ipRanges`. */
export const cniConfiguration: InstalledFiles = {
  [`${FOLDER}/10-bridge.conflist`]: {
    content: () => {
      const ipam = { type: 'host-local', routes: [{ dst: '0.0.0.0/0' }] };
      const plugins = [
        { type: 'bridge', bridge: 'cni0', isGateway: true, capabilities: { ipRanges: true }, ipam },
        { type: 'portmap', capabilities: { portMappings: true } },
      ];
      return `${JSON.stringify({ cniVersion: '1.0.0', name: INSTALLED.name, plugins }, undefined, 2)}\n`;
    },
  },
};

/** Undefined if the node has no valid configuration. */
export function readCniConfiguration(machine: Machine): CniConfiguration | undefined {
  if (!hasHostFiles(machine)) return machine.disk.has('bare') ? undefined : INSTALLED;
  const { changes } = hostFiles(machine) as DiskVolume;
  const known = slot(
    machine.kernel,
    'cniConfiguration',
    (): { changes: number; value?: CniConfiguration | undefined } => ({
      changes: -1,
    }),
  );
  if (known.changes === changes) return known.value;
  const files = hostReader(machine);
  const [first] = files.list(FOLDER).filter((name) => /\.(?:conf|conflist|json)$/.test(name));
  const content = first === undefined ? undefined : files.read(`${FOLDER}/${first}`);
  known.changes = changes;
  known.value = content?.ok === true ? parseConfiguration(content.value) : undefined;
  return known.value;
}

/** Whether a pod of the plugin gives the node its addresses, so that the node needs no `podCIDR` to be ready. */
export function hasAgent({ types: [first = ''] }: CniConfiguration): boolean {
  return AGENT_FILES.has(first);
}

/** The range that the file gives to host-local, which then ignores the Node's `podCIDR`. */
export function ownSubnet(machine: Machine): string | undefined {
  const found = readCniConfiguration(machine);
  return found === undefined || hasAgent(found) ? undefined : found.subnet;
}

/**
 * The range that Flannel's pod has left for its plugin. The file names the bridge's address, which is the first of that
 * range.
 */
export function flannelRange(machine: Machine): string | undefined {
  const file = hostReader(machine).read(FLANNEL_FILE);
  return file.ok ? /^FLANNEL_SUBNET=(\S+)/m.exec(file.value)?.[1]?.replace('.1/', '.0/') : undefined;
}

/**
 * Flannel and the plain plugins ignore NetworkPolicies. A node that has lost its configuration keeps the network of the
 * presets.
 */
export function enforcesPolicies(machine: Machine): boolean {
  const found = readCniConfiguration(machine);
  return found === undefined || found.name === INSTALLED.name || found.types.includes('calico');
}

/** Why the runtime cannot connect a new pod. */
export function pluginProblem(machine: Machine): string | undefined {
  if (!hasHostFiles(machine)) return undefined;
  const found = readCniConfiguration(machine);
  if (found === undefined) return 'cni plugin not initialized';
  const files = hostReader(machine);
  for (const type of found.types) {
    const failed = `plugin type="${type}" failed (add): `;
    if (!files.read(`${PROGRAMS}/${type}`).ok) return `${failed}failed to find plugin "${type}" in path [${PROGRAMS}]`;
    const [path, error] = AGENT_FILES.get(type) ?? [];
    if (path !== undefined && !files.read(path).ok) return `${failed}${error}`;
  }
  return undefined;
}

function parseConfiguration(text: string): CniConfiguration | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isPlainObject(value)) return undefined;
  const plugins: readonly unknown[] = Array.isArray(value['plugins']) ? value['plugins'] : [value];
  const types = plugins.map((plugin) =>
    isPlainObject(plugin) && typeof plugin['type'] === 'string' ? plugin['type'] : '',
  );
  if (types.length === 0 || types.includes('')) return undefined;
  const subnet = /"subnet"\s*:\s*"([\d.]+\/\d+)"/.exec(text)?.[1];
  return {
    name: typeof value['name'] === 'string' ? value['name'] : '',
    types,
    ...(subnet !== undefined && { subnet }),
  };
}
