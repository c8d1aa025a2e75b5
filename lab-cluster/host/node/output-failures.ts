// Decides what a failure of the standard output means for the `kubelab` command.
import { fstatSync, writeFileSync } from 'node:fs';
import { errorCode, reasonOf } from './disk/error-code.ts';
import { terminalOutput } from './terminal-output.ts';

/**
 * Without a reader, a command still finishes its work, and keeps its own exit code. Any other failure gives one line
 * and exit code 1.
 */
export function handleOutputFailures(): void {
  const { stdout, stderr } = process;
  let failure: Error | undefined;
  stdout.on('error', (error: Error) => {
    failure ??= error;
    // Servers and the interactive shell then end properly, as when their terminal closes. Other commands do not listen.
    process.emit('SIGHUP', 'SIGHUP');
  });
  // If a warning cannot be printed, the server must still end properly.
  stderr.on('error', () => {});
  // Node's own stream for a file reports nothing if the disk takes only a part of the last write.
  if (isFile(stdout.fd)) Object.assign(stdout, { _write: writeWholeChunk });
  process.once('exit', (code) => {
    // The event comes too late for a command that exits right after its last write.
    const error = failure ?? stdout.errored;
    if (error === null || isReaderGone(error)) return;
    terminalOutput.err(`error: standard output cannot be written: ${reasonOf(error)}`);
    process.exitCode = code || 1;
  });
}

/**
 * Whether this error of the standard output says that its reader has ended, for example `head`, or that the terminal
 * was closed.
 */
export function isReaderGone(error: unknown): boolean {
  const code = errorCode(error) ?? '';
  return ['EPIPE', 'ECONNRESET', 'ENOTCONN', 'EOF'].includes(code) || (code === 'EIO' && process.stdout.isTTY);
}

/** Wine refuses `fstat` for some outputs that accept writes. */
function isFile(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isFile();
  } catch {
    return false;
  }
}

function writeWholeChunk(chunk: Buffer, _encoding: string, done: (error?: unknown) => void): void {
  try {
    writeFileSync(process.stdout.fd, chunk);
  } catch (error) {
    return done(error);
  }
  done();
}
