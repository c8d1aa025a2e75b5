// Runs `kubectl port-forward` for tests, and tells on which port of this computer it listens.
import { spawn } from 'node:child_process';
import type { KubectlOptions } from './kubectl.ts';

export interface Forward {
  readonly port: number;
  /** What kubectl has printed about errors so far. */
  readonly errors: () => string;
  /** Resolves when kubectl has ended by itself. */
  readonly ended: Promise<number | null>;
  stop(): void;
}

export function forwardPort(
  binary: string,
  args: readonly string[],
  { kubeconfig, cacheDir }: Pick<KubectlOptions, 'kubeconfig' | 'cacheDir'>,
): Promise<Forward> {
  const env = { ...process.env, KUBECONFIG: kubeconfig, KUBECACHEDIR: cacheDir };
  const child = spawn(binary, ['port-forward', ...args], { env });
  let out = '';
  let err = '';
  const ended = new Promise<number | null>((resolve) => child.on('close', resolve));
  return new Promise((resolve, reject) => {
    child.stderr.on('data', (part: Buffer) => {
      err += part.toString();
    });
    child.stdout.on('data', (part: Buffer) => {
      out += part.toString();
      const port = Number(/Forwarding from 127\.0\.0\.1:(\d+)/.exec(out)?.[1]);
      if (port > 0) resolve({ port, errors: () => err, ended, stop: () => void child.kill() });
    });
    child.on('error', reject);
    void ended.then(() => reject(new Error(`kubectl port-forward ended: ${err}`)));
  });
}
