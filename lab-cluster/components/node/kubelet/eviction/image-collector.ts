// Removes images that no container uses, when the disk of a node is nearly full.
// Models pkg/kubelet/images/image_gc_manager.go.
import type { Context, Micros, Task } from '../../../../base/sim/sim.ts';
import { DISK_BYTES, usedDiskBytes } from '../../disk-use.ts';
import { containerTable, imageStore } from '../../runtime/container-table.ts';
import type { CriImage } from '../../runtime/cri.ts';
import type { Kubelet } from '../kubelet-state.ts';
import { durationUs } from '../settings.ts';

interface ImageRecord {
  readonly detectedUs: Micros;
  readonly usedUs: Micros;
}

export class ImageCollector {
  readonly #kubelet: Kubelet;
  readonly #onRemoved: () => void;
  readonly #records = new Map<string, ImageRecord>();

  constructor(kubelet: Kubelet, onRemoved: () => void) {
    this.#onRemoved = onRemoved;
    this.#kubelet = kubelet;
  }

  /**
   * Frees space down to the low threshold when more than the high one is used. Returns the error, if too few images are
   * unused.
   */
  *collect(ctx: Context): Task<string | undefined> {
    const { machine } = this.#kubelet.sim;
    const { imageGCHighThresholdPercent: high, imageGCLowThresholdPercent: low } = this.#kubelet.settings;
    const used = usedDiskBytes(machine);
    if ((used * 100) / DISK_BYTES < high) {
      this.#note();
      return undefined;
    }
    const wanted = used - Math.floor((DISK_BYTES * low) / 100);
    const freed = yield* this.remove(ctx, wanted, durationUs(this.#kubelet.settings.imageMinimumGCAge));
    if (freed >= wanted) return undefined;
    return (
      'Failed to garbage collect required amount of images. ' +
      `Attempted to free ${wanted} bytes, but only found ${freed} bytes eligible to free.`
    );
  }

  /**
   * Removes unused images, those that were unused longest first, until `wantedBytes` are free. Returns how many bytes
   * it freed.
   */
  *remove(ctx: Context, wantedBytes: number, minimumAgeUs: Micros): Task<number> {
    const { runtime, sim } = this.#kubelet;
    const unused = this.#note();
    const recordOf = ({ name }: CriImage): ImageRecord => this.#records.get(name) ?? { detectedUs: 0, usedUs: 0 };
    const inOrder = unused.toSorted(
      (a, b) => recordOf(a).usedUs - recordOf(b).usedUs || recordOf(a).detectedUs - recordOf(b).detectedUs,
    );
    let freed = 0;
    for (const image of inOrder) {
      if (freed >= wantedBytes) break;
      if (sim.clock.nowUs - recordOf(image).detectedUs < minimumAgeUs) continue;
      const removed = yield* runtime.call(ctx, 'RemoveImage', { image: image.name });
      if (removed.ok) freed += image.sizeBytes;
    }
    if (freed > 0) this.#onRemoved();
    return freed;
  }

  /** Records which images are there and in use. Returns the others. */
  #note(): readonly CriImage[] {
    const { machine, clock } = this.#kubelet.sim;
    const { nowUs } = clock;
    const inUse = new Set<string>();
    for (const { image, state } of containerTable(machine).containers.values())
      if (state !== 'exited') inUse.add(image);
    const images = [...imageStore(machine).values()];
    for (const { name } of images) {
      const known = this.#records.get(name);
      this.#records.set(name, {
        detectedUs: known?.detectedUs ?? nowUs,
        usedUs: inUse.has(name) ? nowUs : (known?.usedUs ?? 0),
      });
    }
    return images.filter(({ name }) => !inUse.has(name));
  }
}
