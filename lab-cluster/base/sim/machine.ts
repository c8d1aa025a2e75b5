// A simulated machine, with the state that outlives its processes. The disk survives a reboot, the kernel state does
// not.

export interface Machine {
  readonly name: string;
  /** Address of the machine, for example 10.0.0.11. */
  readonly address: string;
  /** Files, which survive processes and reboots: etcd's data, a kubelet's checkpoint. */
  readonly disk: Map<string, unknown>;
  /** State that survives processes but no reboot: netfilter rules, network namespaces, running containers. */
  readonly kernel: Map<string, unknown>;
}

/** Reads a named slot of a machine's disk or kernel state. Creates it with `make` when it does not exist. */
export function slot<T, Key = string>(store: Map<Key, unknown>, name: Key, make: () => T): T {
  const known = store.get(name);
  if (known !== undefined) return known as T;
  const made = make();
  store.set(name, made);
  return made;
}

/** Disk slot with the number of times that the machine was switched on. */
export const BOOTS = 'boots';

export function bootsOf({ disk }: Machine): number {
  const boots = disk.get(BOOTS);
  return typeof boots === 'number' ? boots : 1;
}
