// Runs a command of a unit that is no daemon of the simulation, such as a user's script. Its output goes to the
// journal.
import type { Sim } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { OpenFile } from '../../../unix/open-file.ts';
import type { ContainerSystem } from '../../../unix/system/container-system.ts';
import { printToJournal } from '../journal.ts';
import { emptyInput } from '../runtime/client-streams.ts';
import type { Launch } from './launch.ts';

const NOT_EXECUTED = 203;
const MAX_LINE = 48 * 1024;

/** `system` must have no process yet. Returns the function that kills the command with its children. */
export function runUnitCommand(
  sim: Sim,
  system: ContainerSystem,
  { unit, argv, environment, folder, exit }: Launch,
): () => void {
  const program = argv[0]?.replace(/^.*\//, '');
  const log = (line: string): void => printToJournal(sim, unit, () => toText(line.slice(0, MAX_LINE)), program);
  let begun = '';
  const output: OpenFile = {
    ...emptyInput,
    *write(bytes) {
      const lines = (begun + bytes).split('\n');
      begun = lines.pop()?.slice(0, MAX_LINE) ?? '';
      for (const line of lines) log(line);
      return { ok: true, value: bytes.length };
    },
  };
  let isKilled = false;
  const onEnd = (code: number): void => {
    if (begun !== '') log(begun);
    if (!isKilled) sim.clock.after(0, true, () => exit(code, sim.startedBy));
  };
  const started = system.launch({
    argv: argv.map(toBytes),
    environment: new Map([...environment].map(([name, value]) => [name, toBytes(value)])),
    folder: toBytes(folder),
    descriptors: new Map([emptyInput, output, output].entries()),
    onEnd,
  });
  if (!started.ok) onEnd(NOT_EXECUTED);
  return () => {
    isKilled = true;
    system.signalEntry('KILL');
  };
}
