// The lock of a data directory: a file with the number and the start time of the process that holds it. The number
// alone is not enough, because in a container a restarted server has the number of the killed one. Windows does not
// tell the start time, so there the holder keeps the file open.
import { execFileSync } from 'node:child_process';
import { closeSync, linkSync, openSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { errorCode } from './error-code.ts';
import { makeFolder } from './make-folder.ts';

const LOCK = 'holder.pid';
const ATTEMPTS = 5;
const UNKNOWN_START = 'unknown';
const isWindows = process.platform === 'win32';
/** libuv's flag UV_FS_O_EXLOCK. With it, Windows opens only a file that is not open elsewhere. */
const EXCLUSIVE = 0x10000000;

/** Another process holds the lock. */
export class DirectoryHeld extends Error {}

/**
 * Locks the directory for this process and returns a function that releases it. Throws an error that names the process
 * if another one holds the lock. A `holder` can take over its own lock, because a worker thread that was terminated
 * cannot release it.
 */
export function holdDirectory(dir: string, holder = ''): () => void {
  makeFolder(dir, 0o700);
  const lock = path.join(dir, LOCK);
  const temporary = `${lock}.${process.pid}`;
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const release = isWindows ? createAndKeepOpen(lock, lockText(holder)) : create(lock, temporary, lockText(holder));
    if (release !== undefined) return release;
    const text = read(lock);
    const isAbandoned = isWindows && !isOpenElsewhere(lock);
    // The holder has not written its number yet.
    if (isWindows && !isAbandoned && (text ?? '') === '') continue;
    const pid = text === undefined || isAbandoned ? undefined : livingHolder(text, holder);
    if (pid !== undefined) throw new DirectoryHeld(`the data directory ${dir} is held by process ${pid}`);
    removeStale(lock, temporary, text);
  }
  throw new Error(`the data directory ${dir} cannot be locked: other processes take ${lock} again and again`);
}

/** True if this process still holds the lock. */
export function isHeld(dir: string, holder = ''): boolean {
  return read(path.join(dir, LOCK)) === lockText(holder);
}

/** The content of the lock: `PID started:START HOLDER`. */
export function lockText(holder: string): string {
  return `${`${process.pid} started:${startOf(process.pid) ?? UNKNOWN_START} ${holder}`.trimEnd()}\n`;
}

/**
 * Creates the lock together with its text in one step. Returns the function that releases it, or undefined if there is
 * already one.
 */
function create(lock: string, temporary: string, text: string): (() => void) | undefined {
  writeFileSync(temporary, text, { mode: 0o600 });
  try {
    linkSync(temporary, lock);
    return () => rmSync(lock, { force: true });
  } catch (error) {
    // Some file systems do not support links.
    return errorCode(error) === 'EEXIST' ? undefined : createAndKeepOpen(lock, text);
  } finally {
    rmSync(temporary, { force: true });
  }
}

function createAndKeepOpen(lock: string, text: string): (() => void) | undefined {
  let file: number | undefined;
  const release = (): void => {
    if (file === undefined) return;
    closeSync(file);
    file = undefined;
    rmSync(lock, { force: true });
  };
  try {
    file = openSync(lock, 'wx', 0o600);
    writeFileSync(file, text);
    return release;
  } catch (error) {
    release();
    if (errorCode(error) !== 'EEXIST') throw error;
    return undefined;
  }
}

function isOpenElsewhere(lock: string): boolean {
  try {
    closeSync(openSync(lock, EXCLUSIVE));
    return false;
  } catch (error) {
    return errorCode(error) !== 'ENOENT';
  }
}

/** Removes a stale lock. If another process has replaced it in the meantime, the new lock is restored. */
function removeStale(lock: string, temporary: string, judged: string | undefined): void {
  try {
    renameSync(lock, temporary);
    if (read(temporary) !== judged) linkSync(temporary, lock);
  } catch {
    // The next attempt checks the lock again.
  }
  rmSync(temporary, { force: true });
}

function read(file: string): string | undefined {
  try {
    return readFileSync(file, 'utf8');
  } catch {
    return undefined;
  }
}

/** The running process that holds a lock. Undefined if this process holds it for the same `holder`. */
export function livingHolder(text: string, holder: string): number | undefined {
  const [, number = '', started, name = ''] = /^(\d+) started:(\S+)(?: (.*))?$/.exec(text.trim()) ?? [];
  const pid = Number(number);
  if (pid === 0) return undefined;
  if (pid === process.pid && holder !== '' && name === holder) return undefined;
  if (!isAlive(pid)) return undefined;
  const now = startOf(pid);
  return started === UNKNOWN_START || now === undefined || started === now ? pid : undefined;
}

/** True if the process runs, also if it belongs to another user. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return errorCode(error) === 'EPERM';
  }
}

const starts = new Map<number, string | undefined>();

/**
 * A text that identifies the start of a process, so that it differs between processes with the same number. Undefined
 * if unknown.
 */
function startOf(pid: number): string | undefined {
  if (pid !== process.pid) return readStart(pid);
  if (!starts.has(pid)) starts.set(pid, readStart(pid));
  return starts.get(pid);
}

function readStart(pid: number): string | undefined {
  try {
    if (process.platform === 'linux') {
      // The 22nd field is the start in ticks since boot. The second field is in brackets and can contain any character.
      const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
      const [state, ...fields] = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
      // The process was killed, but its parent has not read its exit status yet.
      if (state === 'Z' || state === 'X') return 'ended';
      return `${readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim()}/${fields[18]}`;
    }
    if (isWindows) return undefined;
    const env = { ...process.env, LC_ALL: 'C', TZ: 'UTC' };
    return execFileSync('ps', ['-o', 'lstart=', '-p', String(pid)], { encoding: 'utf8', env })
      .trim()
      .replaceAll(/\s+/g, '-');
  } catch {
    return undefined;
  }
}
