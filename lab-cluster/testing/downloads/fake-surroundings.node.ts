// A computer for Node's transport that starts no program, reads no file and asks no DNS server.
import type { Surroundings } from '../../host/node/downloads/surroundings.ts';

export function fakeSurroundings(changes: Partial<Surroundings>): Surroundings {
  const nothing = async (): Promise<undefined> => undefined;
  const none = async (): Promise<readonly string[]> => [];
  return {
    platform: 'linux',
    environment: {},
    lookUp: none,
    outputOf: nothing,
    textOf: nothing,
    namesIn: none,
    ...changes,
  };
}
