// Sends requests to the worker that reads whole projects. That can take seconds, so neither the cluster nor the
// manifest worker does it.
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import { WorkerChannel } from '../lab/worker-channel.ts';
import type { KubernetesVersion } from './kubernetes-version.ts';

type ProjectMethod = Extract<keyof LabMethods, `project${string}`>;

/** An idle worker ends after this time, and frees the files of the project. */
const idleMs = 120_000;

export class ProjectWorker {
  readonly #file: string;
  readonly #version: KubernetesVersion;
  #channel: WorkerChannel<unknown> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #pending = 0;

  /** `file`: the built worker of clusters, which has the builder of images. */
  constructor(file: string, version: KubernetesVersion) {
    this.#version = version;
    this.#file = file;
  }

  async call<M extends ProjectMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']> {
    clearTimeout(this.#timer);
    if (this.#channel === undefined) {
      this.#channel = new WorkerChannel(this.#file, 'The project reader');
      this.#channel.onGone(() => this.dispose());
    }
    const { running, usual } = this.#version;
    const request = { ...params.request, ...running, usual };
    this.#pending++;
    try {
      return (await this.#channel.call(method, { ...params, request })) as LabMethods[M]['result'];
    } finally {
      if (--this.#pending === 0 && this.#channel !== undefined) this.#timer = setTimeout(() => this.dispose(), idleMs);
    }
  }

  dispose(): void {
    clearTimeout(this.#timer);
    void this.#channel?.dispose();
    this.#channel = undefined;
  }
}
