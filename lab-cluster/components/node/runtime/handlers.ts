// The handlers that a RuntimeClass can name: those of the runtime, and those that its configuration file adds, such as
// runsc.
import type { Machine } from '../../../base/sim/machine.ts';
import { toText } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import type { MachineFacts } from '../../../unix/system/machine.ts';
import { machineFactsOf } from '../node-size.ts';
import { hasHostFiles, hostFiles } from '../pod-volumes.ts';
import type { RuntimeProduct } from './products/product.ts';

/**
 * For the start of the runtime, which reads its file only then. Simplified: the programs of all handlers are installed.
 */
export function readHandlers(
  machine: Machine,
  { handlers, configurationFile, addedHandlers }: RuntimeProduct,
): ReadonlySet<string> {
  // The files of most machines have not been needed yet.
  const content = hasHostFiles(machine)
    ? filesOf(hostFiles(machine), { nowS: 0 }).readFile(configurationFile)
    : undefined;
  return new Set([...handlers, ...(content?.ok === true ? addedHandlers(toText(content.value)) : [])]);
}

/** The kernels of sandboxes, which containers see instead of that of the node. */
const KERNELS: readonly (readonly [RegExp, string])[] = [
  [/^(?:runsc|gvisor)/, '4.4.0'],
  [/^kata/, '6.12.28'],
];

/** What the containers of a handler see of the machine. */
export function machineOf(machine: Machine, handler = ''): MachineFacts {
  const kernelRelease = KERNELS.find(([name]) => name.test(handler))?.[1];
  return { ...machineFactsOf(machine), ...(kernelRelease !== undefined && { kernelRelease }) };
}
