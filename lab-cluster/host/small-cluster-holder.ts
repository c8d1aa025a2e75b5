// Holds Home's small cluster in a worker that waits for its first start. It is not the lab's cluster, so it is never
// saved or served.
import { SmallCluster } from '../features/small-cluster/small-cluster.ts';
import type { LabFeature } from './lab-feature.ts';

export class SmallClusterHolder implements LabFeature {
  #cluster: SmallCluster | undefined;

  get cluster(): SmallCluster {
    return (this.#cluster ??= new SmallCluster());
  }

  beforeStart(): void {
    this.#cluster = undefined;
  }
}
