// Asks the editor in which file and line the field on the card stands. The answer is kept until the card shows another
// field.
import type { ManifestPlace } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { HostLink } from './host-link.ts';

export interface FieldLine {
  readonly file: string;
  readonly line: number;
}

export class FieldLines {
  readonly #host: HostLink;
  readonly #changed: () => void;
  #known: { readonly key: string; found?: FieldLine } = { key: '' };

  constructor(host: HostLink, changed: () => void) {
    this.#host = host;
    this.#changed = changed;
  }

  /** Undefined until the editor has answered, and for an object without a file. */
  of(place: ManifestPlace | undefined): FieldLine | undefined {
    const key = JSON.stringify(place) ?? '';
    if (key === this.#known.key) return this.#known.found;
    this.#known = { key };
    if (place !== undefined) void this.#ask(place, this.#known);
    return undefined;
  }

  async #ask(place: ManifestPlace, asked: { found?: FieldLine }): Promise<void> {
    const [, file, line] = /^(.*):(\d+)$/.exec(await this.#host.extension.findLine({ place })) ?? [];
    if (file === undefined) return;
    asked.found = { file, line: Number(line) };
    this.#changed();
  }
}
