// Starts and ends the HTTPS server of a lab, and closes its port while the API server is down.
import type { Cluster, ClusterOptions } from '../index.ts';
import type { ServeRequest, Serving } from './gateway.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';

export class HttpsServing implements LabFeature {
  readonly #lab: Lab;
  #serving: Serving | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  get isServing(): boolean {
    return this.#serving !== undefined;
  }

  async start(options: ServeRequest): Promise<Serving> {
    const { serve } = this.#lab.extras;
    if (serve === undefined) throw new Error('the cluster cannot be served in a browser');
    if (this.#lab.isIsolated)
      throw new Error('a cluster from a link cannot open ports on this computer. Use the Kubelab terminal');
    await this.end();
    const serving = await serve(this.#lab.gateway, options);
    this.#serving = serving;
    return serving;
  }

  async end(): Promise<void> {
    const serving = this.#serving;
    this.#serving = undefined;
    await serving?.close();
  }

  /** A new cluster gets the authority of the running server. */
  clusterOptions(): Pick<ClusterOptions, 'rootCertificate'> {
    return this.#serving === undefined ? {} : { rootCertificate: this.#serving.authority };
  }

  afterChange({ apiServer }: Cluster): void {
    // While the API server starts, the port stays as it is, so that no other program takes it.
    if (apiServer !== 'starting') this.#serving?.setOpen(apiServer === 'up');
  }
}
