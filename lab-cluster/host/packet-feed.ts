// Sends the paths of the requests that users send from shells and from this computer, at a limited rate. Only the
// newest one matters.
import type { Cluster, PacketWalk } from '../index.ts';
import { completeWalk } from '../cluster/observe/observe-request.ts';
import type { LabMessage } from './lab-messages.ts';
import type { Platform } from './pace.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';

const MIN_PAUSE_MS = 250;

export class PacketFeed implements LabFeature {
  readonly #post: (message: LabMessage) => void;
  readonly #platform: Platform;
  readonly #isPreparing: () => boolean;
  #cluster: Cluster | undefined;
  #newest: PacketWalk | undefined;
  #isWaiting = false;

  constructor(lab: Lab) {
    this.#post = lab.post;
    this.#platform = lab.platform;
    this.#isPreparing = () => lab.isPreparing;
  }

  onCluster(cluster: Cluster): void {
    this.#newest = undefined;
    this.#cluster = cluster;
    cluster.onPacket((walk) => {
      // The scripts that make a lesson's starting state are not the user.
      if (this.#isPreparing()) return;
      this.#newest = walk;
      if (this.#isWaiting) return;
      // Most answers follow at once, and then the view shows only those. So does the next query of a look-up.
      if (walk.reply?.result === 'pending' || walk.hops.length === 0) this.#wait();
      else this.#send();
    });
  }

  #send(): void {
    const walk = this.#newest;
    this.#isWaiting = false;
    if (walk === undefined || this.#cluster === undefined) return;
    this.#newest = undefined;
    const complete = completeWalk(this.#cluster, walk);
    if (complete.flow !== undefined) this.#post({ event: 'packet', walk: complete });
    this.#wait();
  }

  #wait(): void {
    this.#isWaiting = true;
    this.#platform.after(MIN_PAUSE_MS, () => this.#send());
  }
}
