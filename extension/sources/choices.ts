// Remembers for a workspace what the user has chosen and applied. It holds paths and names, but no values.
import type { ReleaseName } from '../../lab-cluster/clients/helm/release/release-requests.ts';
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';
import { keyText } from '../kube/owners.ts';
import { Emitter } from '../lab/emitter.ts';
import type { Choice, ReleaseOrigin } from './plan.ts';

/** `fingerprint` changes with the chart's name and the values of the release. */
export type KnownOrigin = ReleaseOrigin & { readonly fingerprint: string };

interface Saved {
  readonly choices: Readonly<Record<string, Choice>>;
  readonly origins: Readonly<Record<string, KnownOrigin>>;
  /** The overlays that were applied, the latest last. */
  readonly overlays: readonly string[];
}

/** Of each list, the oldest entries are dropped. */
const MAX_ENTRIES = 100;

export class Choices {
  readonly #save: (saved: unknown) => void;
  readonly #changes = new Emitter<void>();
  #saved: Saved;

  constructor(saved: unknown, save: (saved: unknown) => void) {
    this.#save = save;
    this.#saved = { choices: {}, origins: {}, overlays: [], ...(isMap(saved) && saved) };
  }

  readonly onChange = this.#changes.event;

  get appliedOverlays(): readonly string[] {
    return this.#saved.overlays;
  }

  of(home: string): Choice {
    return this.#saved.choices[home] ?? {};
  }

  set(home: string, choice: Choice): void {
    this.#change({ choices: withEntry(this.#saved.choices, home, choice) });
  }

  /** The chart that has got this file as values. */
  chartWith(path: string): string | undefined {
    const { choices, origins } = this.#saved;
    const chosen = Object.entries(choices).map(([folder, { valueFiles = [] }]) => ({ folder, valueFiles }));
    return [...Object.values(origins), ...chosen].findLast(({ valueFiles }) => valueFiles.includes(path))?.folder;
  }

  originOf(release: ReleaseName): KnownOrigin | undefined {
    return this.#saved.origins[keyText(release)];
  }

  setOrigin(release: ReleaseName, origin: KnownOrigin): void {
    this.#change({ origins: withEntry(this.#saved.origins, keyText(release), origin) });
  }

  noteOverlay(folder: string, verb: 'apply' | 'delete'): void {
    const others = this.#saved.overlays.filter((each) => each !== folder);
    this.#change({ overlays: verb === 'apply' ? [...others, folder].slice(-MAX_ENTRIES) : others });
  }

  #change(part: Partial<Saved>): void {
    this.#saved = { ...this.#saved, ...part };
    this.#save(this.#saved);
    this.#changes.fire();
  }
}

function withEntry<T>(entries: Readonly<Record<string, T>>, key: string, value: T): Readonly<Record<string, T>> {
  return Object.fromEntries(
    [...Object.entries(entries).filter(([each]) => each !== key), [key, value] as const].slice(-MAX_ENTRIES),
  );
}
