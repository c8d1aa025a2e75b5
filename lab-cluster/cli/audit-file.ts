// Writes the audit log of a cluster to a file: one JSON event per line, like kube-apiserver's log backend.
import { createWriteStream, fchmodSync, fstatSync, type WriteStream } from 'node:fs';
import { once } from 'node:events';
import { type Cluster, objectText } from '../index.ts';
import { checkOutput } from './output-file.ts';

/** The log shows everything that users did, so only the owner may read it. */
const OWNER_ONLY = 0o600;
/** If the disk is too slow, events are dropped. Otherwise they would stop the cluster or fill the memory. */
const MAX_BYTES_WAITING = 64 * 1024 * 1024;

export class AuditFile {
  readonly #stream: WriteStream;
  #stop: () => void = () => {};
  #lost = 0;

  /** Opens the file to append to it, and creates it if it does not exist. */
  static async open(path: string, failed: (problem: string) => void): Promise<AuditFile> {
    checkOutput(path, 'auditLog');
    const stream = createWriteStream(path, { flags: 'a', mode: OWNER_ONLY });
    const [file] = (await once(stream, 'open').catch((error: Error) => {
      throw new Error(`the audit log cannot be written: ${error.message}`, { cause: error });
    })) as [number];
    // An existing file may have been readable for all users. The mode of a pipe or a terminal stays as it is.
    if (fstatSync(file).isFile()) fchmodSync(file, OWNER_ONLY);
    stream.on('error', (error) => failed(`the audit log is no longer written: ${error.message}`));
    return new AuditFile(stream);
  }

  private constructor(stream: WriteStream) {
    this.#stream = stream;
  }

  /** Writes the requests of this cluster from now on, and no longer those of the previous one. */
  follow(cluster: Cluster): void {
    this.#stop();
    this.#stop = cluster.onAudit((event) => {
      if (this.#stream.writableLength > MAX_BYTES_WAITING) this.#lost++;
      else this.#stream.write(`${objectText(event)}\n`);
    });
  }

  /** Resolves with the number of dropped events when everything is written. */
  close(): Promise<number> {
    this.#stop();
    return new Promise((resolve) => {
      // A full disk has closed it already.
      if (this.#stream.closed) resolve(this.#lost);
      this.#stream.on('close', () => resolve(this.#lost));
      this.#stream.end();
    });
  }
}
