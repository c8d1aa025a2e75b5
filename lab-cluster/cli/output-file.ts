// Writes the output files that a command line names. It replaces only an empty file or an earlier output of the same
// kind. Comparing names is not enough: after `--trace *.yaml`, the first manifest is no longer among the inputs.
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  fstatSync,
  openSync,
  readSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import path from 'node:path';
import { errorCode, reasonOf } from '../host/node/disk/error-code.ts';
import { makeFolder } from '../host/node/disk/make-folder.ts';
import { checkReplaceable, followLinks, replaceFile } from '../host/node/disk/replace-file.ts';
import { processStreams } from '../host/node/shell-streams.ts';
import { OUTPUT_KINDS, type OutputKind } from './output-kinds.ts';

const START_BYTES = 8192;
/** A descriptor that the shell has opened, or a device or pipe of Windows. */
const OPEN_FILE = /^(?:\/dev\/fd\/|\/proc\/self\/fd\/|\\\\\.\\(?![a-z]:))/i;

export interface OutputFile {
  readonly isStandardOutput: boolean;
  /** Throws an error with a sentence for the user. */
  write(content: string | Buffer): void;
}

/**
 * Call this before the long work. It changes nothing, and throws an error with a sentence if the file must not or
 * cannot be written.
 */
export function checkOutput(
  file: string,
  kindName: keyof typeof OUTPUT_KINDS,
  inputs: readonly string[] = [],
): OutputFile {
  const kind: OutputKind = OUTPUT_KINDS[kindName];
  const stream = standardStreamAt(file);
  const isFile = stream === undefined && explained(file, () => !isPipeOrDevice(file));
  if (isFile) explained(file, () => checkFile(file, kind, inputs));
  const write = (content: string | Buffer): void => {
    // Opening the stream again would overwrite the printed lines, or overtake them.
    if (stream !== undefined) return processStreams.write(stream, Buffer.from(content).toString('latin1'));
    if (!isFile) return writeFileSync(file, content);
    // The file may have changed during the work.
    checkFile(file, kind, inputs);
    if (kind.createsFolders) makeFolder(path.dirname(file));
    replaceFile(file, content, { mode: kind.mode });
  };
  return { isStandardOutput: stream === 'stdout', write: (content) => explained(file, () => write(content)) };
}

function checkFile(file: string, kind: OutputKind, inputs: readonly string[]): void {
  const present = checkReplaceable(file);
  if (present === undefined) {
    if (file.endsWith('/') || file.endsWith(path.sep)) throw new Error('it names a folder. Add the name of a file');
    let folder = path.dirname(followLinks(file));
    while (kind.createsFolders && !existsSync(folder) && folder !== path.dirname(folder)) folder = path.dirname(folder);
    if (!statSync(folder).isDirectory()) throw new Error(`${folder} is not a folder`);
    return accessSync(folder, constants.W_OK);
  }
  const identity = identityOf(file);
  if (identity !== undefined && inputs.some((input) => identityOf(input) === identity))
    throw new Error('it is an input of this command. Name another file');
  const start = startOf(file);
  const isEmpty = present.size <= START_BYTES && start.toString().trim() === '';
  if (!isEmpty && !kind.matches(start))
    throw new Error(`it exists and is not ${kind.name}. Write the output to another place`);
}

function standardStreamAt(file: string): 'stdout' | 'stderr' | undefined {
  const streams = ['stdout', 'stderr'] as const;
  const identity = identityOf(file);
  return (
    streams.find((name) => file === `/dev/${name}`) ??
    streams.find((_, at) => identity !== undefined && identity === identityOf(at + 1))
  );
}

function isPipeOrDevice(file: string): boolean {
  if (OPEN_FILE.test(file)) return true;
  const present = statSync(file, { throwIfNoEntry: false });
  return present !== undefined && (present.isFIFO() || present.isCharacterDevice());
}

/** Links, and systems that ignore case, give one file several names. Some file systems do not number their files. */
function identityOf(file: string | number): string | undefined {
  try {
    const { dev, ino } =
      typeof file === 'number' ? fstatSync(file, { bigint: true }) : statSync(file, { bigint: true });
    return ino === 0n ? undefined : `${dev} ${ino}`;
  } catch {
    return undefined;
  }
}

export function startOf(file: string): Buffer {
  const handle = openSync(file, 'r');
  try {
    const bytes = Buffer.alloc(START_BYTES);
    return bytes.subarray(0, readSync(handle, bytes));
  } finally {
    closeSync(handle);
  }
}

function explained<T>(file: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    throw new Error(
      `"${file}" cannot be written: ${errorCode(error) === 'ENOENT' ? 'its folder does not exist' : reasonOf(error)}`,
    );
  }
}
