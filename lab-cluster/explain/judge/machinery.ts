// Judges etcd, its members, processes and nodes from their rows. It imports only types, so a screen can ask it about
// any picture.
import type { EtcdMemberRow, EtcdStatus } from '../view-model/etcd-types.ts';
import type { ComponentRow, NodeRow } from '../view-model/picture-types.ts';

interface Member {
  readonly role: EtcdMemberRow['role'];
  readonly absence?: EtcdMemberRow['absence'] | undefined;
}

interface Machinery {
  readonly components: readonly ComponentRow[];
  readonly nodes: readonly NodeRow[];
}

export type NodeCause = 'machine-off' | 'kubelet-stopped' | 'no-network' | 'silent' | 'not-ready';
export type ProcessCause = 'fails' | 'down' | 'not-ready';

/**
 * A leader that is cut off keeps its role for a moment, but leads no majority. A single member elects itself at once.
 */
export function etcdCause({
  etcd,
  etcdStatus,
}: {
  readonly etcd: readonly Member[];
  readonly etcdStatus: EtcdStatus;
}): 'no-quorum' | 'no-leader' | 'alarm' | undefined {
  if (etcdStatus.available < etcdStatus.quorum) return 'no-quorum';
  if (etcd.length > 1 && !etcd.some(({ role, absence }) => role === 'leader' && absence === undefined))
    return 'no-leader';
  return etcdStatus.alarms.length > 0 ? 'alarm' : undefined;
}

export function memberCause({ role, absence }: Member): 'down' | 'paused' | 'cut off' | 'no-leader' | undefined {
  return role === 'down' ? role : (absence ?? (role === 'candidate' ? 'no-leader' : undefined));
}

/** `not-ready`: an API server that gets no connections from the load balancer. */
export function processCause({ up, problem, standing }: ComponentRow): ProcessCause | undefined {
  if (problem !== undefined) return 'fails';
  if (!up) return 'down';
  return standing === 'not ready' ? 'not-ready' : undefined;
}

/** The processes that count as a problem of their own. A node that is off is one problem, with all its agents. */
export function brokenProcesses(
  { components, nodes }: Machinery,
  isAgent: (row: ComponentRow) => boolean,
): readonly { readonly row: ComponentRow; readonly cause: ProcessCause | 'machine-off' }[] {
  return components.flatMap((row) => {
    const cause = processCause(row);
    if (cause === undefined) return [];
    const hasJoined = nodes.some(({ name }) => name === row.host);
    const isNodeOff = hasJoined && isOff(row.host, components);
    // The kubelet of a machine that has not joined has nothing to do.
    if (hasJoined ? isNodeOff && isAgent(row) : row.name.startsWith('kubelet/')) return [];
    return [{ row, cause: cause === 'down' && isNodeOff ? 'machine-off' : cause }];
  });
}

/** A drill has no verdicts, so there the status decides. */
export function isNodeBroken({ isBroken, ready, lacksNetwork }: NodeRow): boolean {
  return isBroken ?? (ready !== 'True' && lacksNetwork !== true);
}

/** Why a broken node is out of service. Undefined while it still serves, as under pressure. */
export function nodeCause(
  { name, ready, lacksNetwork, isBroken }: NodeRow,
  components: readonly ComponentRow[],
): NodeCause | undefined {
  if (isOff(name, components)) return 'machine-off';
  if (ready === 'True' || isBroken === false) return undefined;
  if (components.some((row) => row.name === `kubelet/${name}` && !row.up)) return 'kubelet-stopped';
  if (ready === 'Unknown') return 'silent';
  return lacksNetwork === true ? 'no-network' : 'not-ready';
}

function isOff(machine: string, components: readonly ComponentRow[]): boolean {
  const own = components.filter(({ host }) => host === machine);
  return own.length > 0 && own.every(({ up }) => !up);
}
