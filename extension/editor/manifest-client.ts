// Sends requests to the worker that reads YAML. The worker starts with the first request, and again after a crash.
import { WorkerChannel } from '../lab/worker-channel.ts';
import type { ManifestMethod, ManifestMethods } from './manifest-protocol.ts';
import type { ReleaseChoice } from '../../lab-cluster/index.ts';
import { Emitter } from '../lab/emitter.ts';

export class ManifestClient {
  readonly #file: string;
  #channel: WorkerChannel<never> | undefined;
  #release: ReleaseChoice = {};
  readonly #starts = new Emitter<void>();

  readonly onStart = this.#starts.event;

  /** `file`: the built worker. */
  constructor(file: string) {
    this.#file = file;
  }

  get isStarted(): boolean {
    return this.#channel !== undefined;
  }

  async call<M extends ManifestMethod>(
    method: M,
    params: ManifestMethods[M]['params'],
  ): Promise<ManifestMethods[M]['result']> {
    return (await this.#open().call(method, params)) as ManifestMethods[M]['result'];
  }

  /** It starts no worker. Each new worker gets the release before all other requests. */
  setRelease(release: ReleaseChoice): void {
    this.#release = release;
    this.#channel?.call('setRelease', release).catch(() => undefined);
  }

  dispose(): void {
    void this.#channel?.dispose();
    this.#channel = undefined;
  }

  #open(): WorkerChannel<never> {
    if (this.#channel !== undefined) return this.#channel;
    const channel = new WorkerChannel<never>(this.#file, 'The manifest reader');
    channel.onGone(() => {
      if (this.#channel === channel) this.#channel = undefined;
    });
    this.#channel = channel;
    this.setRelease(this.#release);
    this.#starts.fire();
    return channel;
  }
}
