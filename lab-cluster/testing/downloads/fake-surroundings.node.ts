// A computer for Node's transport that starts no program, reads no file and asks no DNS server.
import type { Surroundings } from '../../host/node/downloads/surroundings.ts';

export function fakeSurroundings(changes: Partial<Surroundings>): Surroundings {
  const nothing = async (): Promise<undefined> => undefined;
  return { platform: 'linux', environment: {}, lookUp: async () => [], outputOf: nothing, textOf: nothing, ...changes };
}
