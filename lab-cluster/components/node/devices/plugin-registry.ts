// The device drivers that have registered with the kubelet of a machine. It stands for the sockets in
// /var/lib/kubelet/plugins_registry.
import type { AllocatedDevice } from '../../../api/resource/types.ts';
import { slot } from '../../../base/sim/machine.ts';
import type { Sim } from '../../../base/sim/sim.ts';

export type DeviceVariables = ReadonlyMap<string, string>;

interface DevicePlugin {
  isAlive(): boolean;
  /** Returns the variables for the containers that use the device, or an error. */
  prepare(device: AllocatedDevice, claim: string): DeviceVariables | string;
  unprepare(claim: string): void;
}

interface PluginRegistry {
  readonly plugins: Map<string, DevicePlugin>;
  /** The kubelet's listener for drivers that are not in `plugins` yet. */
  onNew?: (driver: string) => void;
}

export function pluginRegistryOf({ machine }: Pick<Sim, 'machine'>): PluginRegistry {
  return slot(machine.kernel, 'device plugins', (): PluginRegistry => ({ plugins: new Map() }));
}

export function registerDevicePlugin(sim: Sim, driver: string, calls: Omit<DevicePlugin, 'isAlive'>): void {
  const { plugins, onNew } = pluginRegistryOf(sim);
  if (!plugins.has(driver)) onNew?.(driver);
  plugins.set(driver, { isAlive: () => sim.isAlive(), ...calls });
}
