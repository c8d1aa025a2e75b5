// Finds and runs the kubectl programs on this computer, for tests. Each run has its own kubeconfig and cache.
import { spawn } from 'node:child_process';
import { accessSync, constants, realpathSync } from 'node:fs';
import path from 'node:path';

export interface Ran {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** Finds `kubectl.1.33` in KUBECTL_DIR or in the folder of the kubectl in PATH. */
export function findKubectl(version: string): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  const beside = folders.flatMap((folder) => {
    const found = real(path.join(folder, 'kubectl'));
    return found === undefined ? [] : [path.dirname(found)];
  });
  const named = process.env['KUBECTL_DIR'];
  const places = [...(named === undefined ? [] : [named]), ...beside];
  return places.map((folder) => path.join(folder, `kubectl.${version}`)).find((file) => real(file) !== undefined);
}

/** Finds the kubectl in PATH. */
export function findAnyKubectl(): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(path.delimiter);
  return folders.map((folder) => path.join(folder, 'kubectl')).find((file) => real(file) !== undefined);
}

function real(file: string): string | undefined {
  try {
    accessSync(file, constants.X_OK);
    return realpathSync(file);
  } catch {
    return undefined;
  }
}

export interface KubectlOptions {
  readonly kubeconfig: string;
  readonly cacheDir: string;
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Gets all output so far. Returns true to end the command. */
  readonly enough?: (out: string) => boolean;
}

/** Ends a command that hangs. Longer than any command takes on a slow computer. */
const TIMEOUT_MS = 600_000;

export function runKubectl(binary: string, args: readonly string[], options: KubectlOptions): Promise<Ran> {
  const { kubeconfig, cacheDir, input, enough } = options;
  const env = { ...process.env, KUBECONFIG: kubeconfig, KUBECACHEDIR: cacheDir, ...options.env };
  return new Promise((resolve, reject) => {
    const child = spawn(binary, args, { env, timeout: TIMEOUT_MS });
    let out = '';
    let err = '';
    child.stdout.setEncoding('utf8').on('data', (part: string) => {
      out += part;
      if (enough?.(out) === true) child.kill();
    });
    child.stderr.setEncoding('utf8').on('data', (part: string) => {
      err += part;
    });
    child.on('error', reject);
    // On a busy computer, kubectl may be late to expect the first message of a session, which is empty.
    const late = /^E.* Unknown stream id \d, discarding message\n/m;
    child.on('close', (code) => resolve({ code: code ?? -1, out, err: err.replace(late, '') }));
    child.stdin.end(input);
  });
}
