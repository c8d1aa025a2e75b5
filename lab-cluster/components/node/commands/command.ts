// What a command of a node needs to know of its machine.
import type { Context, Sim } from '../../../base/sim/sim.ts';
import type { Program } from '../../../unix/program.ts';

/** Where such a command runs: the machine, and the request of the user who typed it. */
export interface CommandHost {
  readonly sim: Sim;
  readonly client: Context | undefined;
}

export type NodeCommand = (host: CommandHost) => Program;
