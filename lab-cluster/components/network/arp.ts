// The addresses besides its own for which a machine answers ARP requests. A program answers them, so they end with it.
import { type Machine, slot } from '../../base/sim/machine.ts';

/** By address: the process that answers. */
export function arpAnswers(machine: Machine): Map<string, string> {
  return slot(machine.kernel, 'arp-answers', () => new Map());
}
