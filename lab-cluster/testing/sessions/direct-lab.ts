// A lab in this thread, for programs that call its methods and also run its cluster themselves. It works in Node and in
// web workers.
import { LabCalls } from '../../host/lab-calls.ts';
import type { LabExtras } from '../../host/lab-extras.ts';
import { LabHost } from '../../host/lab-host.ts';
import type { Platform } from '../../host/pace.ts';
import type { LabState } from '../../host/protocol.ts';
import type { Cluster, ClusterOptions } from '../../index.ts';
import { invariant } from '../../base/sim/invariant.ts';

/** Real time stands still, so only fast runs make progress. */
export const stoppedPlatform: Platform = {
  nowMs: () => 0,
  dateMs: () => 0,
  after(ms, act) {
    let isCancelled = ms > 0;
    void Promise.resolve().then(() => isCancelled || act());
    return () => void (isCancelled = true);
  },
};

export class DirectLab {
  readonly host: LabHost;
  readonly call: LabCalls['call'];
  state: LabState | undefined;
  /** Those of the running cluster. */
  options: ClusterOptions = {};
  #cluster: Cluster | undefined;

  constructor(extras: LabExtras = {}) {
    const calls = new LabCalls((request) => void this.host.receive(request));
    this.call = (method, params) => calls.call(method, params);
    this.host = new LabHost(
      (message) =>
        'event' in message && message.event === 'state' ? (this.state = message.state) : calls.take(message),
      stoppedPlatform,
      { ...extras, onCluster: (cluster, options) => void ([this.#cluster, this.options] = [cluster, options]) },
    );
  }

  get cluster(): Cluster {
    invariant(this.#cluster !== undefined, () => 'the lab has not started');
    return this.#cluster;
  }
}
