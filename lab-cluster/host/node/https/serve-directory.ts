// Serves a Gateway over HTTPS with the certificates of a directory, and writes the kubeconfig into that directory.
import path from 'node:path';
import type { Gateway, Serving } from '../../gateway.ts';
import { type Certificates, certificatesIn, writePrivate } from '../disk/data-directory.ts';
import { holdDirectory } from '../disk/directory-lock.ts';
import type { TimeLimits } from './connections.ts';
import { startHttpsServer } from './https-server.ts';
import { LIMITS } from './limits.ts';
import { kubeconfig } from './kubeconfig.ts';

interface ServeOptions {
  /** 0 or undefined selects a free port. */
  readonly port?: number;
  readonly dir: string;
  /**
   * The name under which the caller locks the directory. If the caller ended without unlocking it, the same name can
   * lock it again.
   */
  readonly holder?: string;
  /** Time limits for quiet connections. */
  readonly timeLimits?: TimeLimits;
  /** Default: those in the directory. */
  readonly certificates?: Certificates;
}

/** Locks the directory while the server runs. */
export async function serveDirectory(gateway: Gateway, options: ServeOptions): Promise<Serving> {
  const release = holdDirectory(options.dir, options.holder);
  try {
    const serving = await serveHeldDirectory(gateway, options);
    return {
      ...serving,
      close: async () => {
        await serving.close();
        release();
      },
    };
  } catch (error) {
    release();
    throw error;
  }
}

/** For callers that have already locked the directory. */
export async function serveHeldDirectory(gateway: Gateway, options: ServeOptions): Promise<Serving> {
  const { port = 0, dir, timeLimits = LIMITS } = options;
  const { authority, server, admin } = options.certificates ?? certificatesIn(dir, Date.now());
  const https = await startHttpsServer(gateway, { port, authority: authority.certificate, pair: server, timeLimits });
  const url = `https://127.0.0.1:${https.port}`;
  const file = path.resolve(dir, 'kubeconfig');
  try {
    // Each start writes it again, so it needs no flush.
    writePrivate(file, kubeconfig({ server: url, authority: authority.certificate, admin }), { flush: false });
  } catch (error) {
    await https.close();
    throw error;
  }
  return {
    authority: authority.certificate,
    server: url,
    kubeconfig: file,
    setOpen: (open) => https.setOpen(open),
    close: () => https.close(),
  };
}
