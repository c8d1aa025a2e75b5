// Makes the connections, name lookups and fetches of this process fail, and records them.
import dns from 'node:dns';
import { Socket } from 'node:net';

/** An address for documentation, which counts as public. */
const EVERY_NAME = [{ address: '203.0.113.7', family: 4 }];

/**
 * `allowedPort`: the port of a proxy on 127.0.0.1. With it, downloads get a made-up address for every name.
 * The returned function ends the guard, and gives the attempts.
 */
export function guardNetwork(allowedPort?: number): () => readonly string[] {
  const attempts: string[] = [];
  const block = (target: unknown): never => {
    attempts.push(String(target));
    throw new Error(`a test must not reach ${String(target)}`);
  };
  const connect = Reflect.get(Socket.prototype, 'connect') as (...args: unknown[]) => Socket;
  function guardedConnect(this: Socket, ...args: unknown[]): Socket {
    const { host, port } = args.flat()[0] as { readonly host?: string; readonly port?: number };
    return host === '127.0.0.1' && port === allowedPort ? connect.apply(this, args) : block(`${host}:${port}`);
  }
  const replaced: readonly (readonly [object, string, unknown])[] = [
    [Socket.prototype, 'connect', guardedConnect],
    [dns, 'lookup', block],
    [dns.promises, 'lookup', async (name: string) => (allowedPort === undefined ? block(name) : EVERY_NAME)],
    [globalThis, 'fetch', async (url: unknown) => block(url)],
  ];
  const originals = replaced.map(([owner, name]) => [owner, name, Reflect.get(owner, name) as unknown] as const);
  for (const [owner, name, value] of replaced) Reflect.set(owner, name, value);
  return () => {
    for (const [owner, name, value] of originals) Reflect.set(owner, name, value);
    return attempts;
  };
}
