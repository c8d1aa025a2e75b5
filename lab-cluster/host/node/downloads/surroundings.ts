// What Node's transport learns from the computer: its variables, its resolver and its proxy settings. Tests pass in their own.
import { execFile } from 'node:child_process';
import { promises as dns } from 'node:dns';
import { readFile } from 'node:fs/promises';
import { decodeText } from '../../../base/text/file-text.ts';

export interface Surroundings {
  readonly platform: NodeJS.Platform;
  readonly environment: NodeJS.ProcessEnv;
  readonly lookUp: (name: string) => Promise<readonly string[]>;
  /** Undefined if the program is missing or exits with an error. Rejects if it hangs or crashes. */
  readonly outputOf: (program: string, args: readonly string[]) => Promise<string | undefined>;
  readonly textOf: (file: string) => Promise<string | undefined>;
  /** The only authority to trust, as PEM. */
  readonly ca?: string;
}

const PROGRAM_TIMEOUT_MS = 10_000;

export const THIS_COMPUTER: Surroundings = {
  platform: process.platform,
  environment: process.env,
  lookUp: async (name) => (await dns.lookup(name, { all: true })).map(({ address }) => address),
  outputOf: (program, args) =>
    new Promise((resolve, reject) => {
      execFile(program, args, { timeout: PROGRAM_TIMEOUT_MS, windowsHide: true }, (error, output) => {
        if (error === null) resolve(output);
        else if (error.code === 'ENOENT' || typeof error.code === 'number') resolve(undefined);
        else reject(new Error(error.message));
      });
    }),
  textOf: (file) => readFile(file).then(decodeText, () => undefined),
};
