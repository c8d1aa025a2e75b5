// What Node's transport learns from the computer: its variables, its resolver, its programs and its files. Tests pass
// in their own.
import { execFile } from 'node:child_process';
import { promises as dns } from 'node:dns';
import { readdir, readFile } from 'node:fs/promises';
import * as tls from 'node:tls';
import { shownText } from '../../../base/text/file-text.ts';

export interface Surroundings {
  readonly platform: NodeJS.Platform;
  readonly environment: NodeJS.ProcessEnv;
  readonly lookUp: (name: string) => Promise<readonly string[]>;
  /** Undefined if the program is missing or exits with an error. Rejects if it hangs or crashes. */
  readonly outputOf: (program: string, args: readonly string[]) => Promise<string | undefined>;
  readonly textOf: (file: string) => Promise<string | undefined>;
  /** Empty if the folder cannot be read. */
  readonly namesIn: (folder: string) => Promise<readonly string[]>;
  /** The authorities that the operating system trusts, as PEM. Node has this from 22.15 on. */
  readonly storeOfSystem?: () => readonly string[];
  /** An authority, as PEM, that takes the place of Node's own. */
  readonly ca?: string;
}

const PROGRAM_LIMITS = { timeout: 10_000, maxBuffer: 16e6 };
const getCertificates = Reflect.get(tls, 'getCACertificates') as ((type: 'system') => readonly string[]) | undefined;

export const THIS_COMPUTER: Surroundings = {
  platform: process.platform,
  environment: process.env,
  lookUp: async (name) => (await dns.lookup(name, { all: true })).map(({ address }) => address),
  outputOf: (program, args) =>
    new Promise((resolve, reject) => {
      execFile(program, args, { ...PROGRAM_LIMITS, windowsHide: true }, (error, output) => {
        if (error === null) resolve(output);
        else if (error.code === 'ENOENT' || typeof error.code === 'number') resolve(undefined);
        else reject(new Error(error.message));
      });
    }),
  textOf: (file) => readFile(file).then(shownText, () => undefined),
  namesIn: (folder) => readdir(folder).catch(() => []),
  ...(getCertificates && { storeOfSystem: () => getCertificates('system') }),
};

export function queryRegistry(
  { outputOf, environment }: Surroundings,
  ...words: readonly string[]
): Promise<string | undefined> {
  // Without the full path, Windows would first look in the current folder.
  return outputOf(`${environment['SystemRoot'] ?? 'C:\\Windows'}\\System32\\reg.exe`, ['query', ...words]);
}
