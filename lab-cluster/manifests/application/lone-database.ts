// Recognises a database server that sets up its own data and copies it from no other server.
import { settingsOf } from './container-settings.ts';
import { imageOf } from './hazards/reading/image-facts.ts';
import { mountsOf } from './hazards/reading/mounts.ts';
import type { Surroundings } from './surroundings.ts';
import type { Workload } from './workload.ts';

export interface LoneDatabase {
  /** The name of the image, without its tag. */
  readonly name: string;
  /** The known values of the variables from which it creates its users and databases. They may be secret. */
  readonly setup: ReadonlyMap<string, string>;
}

/** Undefined if a command, a script, a variable or another container could set up replication. */
export function loneDatabaseOf(workload: Workload, around: Surroundings): LoneDatabase | undefined {
  const [placed, other] = workload.containers;
  if (placed === undefined || other !== undefined) return undefined;
  const { command, args, lifecycle } = placed.container;
  const { name, definition } = imageOf(placed.container, around);
  const setOnce = definition?.data?.setOnce ?? [];
  if (setOnce.length === 0 || (command ?? args ?? lifecycle?.postStart) !== undefined) return undefined;
  const { variables, hasAllVariables } = settingsOf(workload, placed, around);
  if (!hasAllVariables || [...variables.keys()].some((key) => /REPLICA|MASTER|PRIMARY/.test(key))) return undefined;
  if (mountsOf(placed, workload).some(({ at, isProjected }) => isProjected && !at.includes('/run/secrets')))
    return undefined;
  return {
    name,
    setup: new Map([...variables].filter(([key]) => setOnce.includes(key)).map(([key, { text }]) => [key, text])),
  };
}
