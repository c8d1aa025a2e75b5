// Starts `kubelab serve` in a separate process, and connects clients with its kubeconfig.
import { type ChildProcess, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { performance } from 'node:perf_hooks';
import { Client } from 'undici';

export interface ServeProcess {
  readonly child: ChildProcess;
  readonly pid: number;
  readonly readyMs: number;
  /** A connection of the administrator. It sends one request at a time. */
  connect(): Client;
}

/** Resolves when the server reports that it is ready. Rejects if the server ends before. Calls `started` at once with the process. */
export function startServe(
  command: string,
  flags: readonly string[],
  started: (child: ChildProcess) => void = () => {},
): Promise<ServeProcess> {
  const begun = performance.now();
  const child = spawn(process.execPath, [command, 'serve', '--port', '0', ...flags], { stdio: ['ignore', 'pipe', 'inherit'] });
  started(child);
  return new Promise((resolve, reject) => {
    let text = '';
    child.on('exit', (code, signal) => reject(new Error(`the server ended with ${code ?? signal}`)));
    child.stdout.on('data', (part: Buffer) => {
      text += part.toString();
      if (!text.includes('\n')) return;
      const readyMs = performance.now() - begun;
      const { server, kubeconfig, pid } = JSON.parse(text) as { server: string; kubeconfig: string; pid: number };
      resolve({ child, pid, readyMs, connect: connectionsOf(server, kubeconfig) });
    });
  });
}

/** Returns a function that opens a connection of the administrator. */
export function connectionsOf(server: string, kubeconfig: string): () => Client {
  const config = readFileSync(kubeconfig, 'utf8');
  const field = (name: string): Buffer => Buffer.from(new RegExp(`${name}: (.*)`).exec(config)?.[1] ?? '', 'base64');
  const connect = { ca: field('certificate-authority-data'), cert: field('client-certificate-data'), key: field('client-key-data') };
  // Wine lacks the socket option for TCP's own keep-alive, which a connection on one computer does not need.
  return () => new Client(server, { keepAliveTimeout: 600_000, connect: { ...connect, keepAlive: false } });
}

/** Resolves when the process has ended. */
export function endServe(child: ChildProcess, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return Promise.resolve();
  return new Promise((resolve) => {
    child.on('exit', () => resolve());
    child.kill(signal);
  });
}
