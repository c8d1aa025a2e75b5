// The registers of vi, which hold yanked and deleted text, and macros.
import { checkSize } from './failure.ts';

export type Shape = 'characters' | 'lines' | 'block';

export interface Clip {
  readonly shape: Shape;
  readonly lines: readonly string[];
  /** Of a block, in cells. */
  readonly width?: number;
}

export function clipText({ shape, lines }: Clip): string {
  return lines.join('\n') + (shape === 'lines' ? '\n' : '');
}

export class Registers {
  readonly #clips = new Map<string, Clip>();
  /** The register for which the unnamed one stands. */
  #latest = '0';

  get(name: string): Clip | undefined {
    return this.#clips.get(name === '' || name === '"' ? this.#latest : name.toLowerCase());
  }

  /** An upper-case name appends. The unnamed register stays as it is. */
  set(name: string, clip: Clip): void {
    const old = /[A-Z]/.test(name) ? this.get(name) : undefined;
    this.#clips.set(name.toLowerCase(), old === undefined ? clip : appended(old, clip));
  }

  yank(name: string, clip: Clip): void {
    if (name === '_') return;
    const target = name === '' || name === '"' ? '0' : name;
    this.set(target, clip);
    this.#latest = target.toLowerCase();
  }

  delete(name: string, clip: Clip): void {
    if (name === '_') return;
    if (name !== '') this.yank(name, clip);
    if (clip.shape === 'lines' || clip.lines.length > 1) {
      for (let number = 8; number > 0; number--) {
        const older = this.#clips.get(String(number));
        if (older !== undefined) this.#clips.set(String(number + 1), older);
      }
      this.#clips.set('1', clip);
      if (!/[A-Z]/.test(name)) this.#latest = '1';
    } else if (name === '') this.yank('-', clip);
  }
}

function appended(old: Clip, clip: Clip): Clip {
  checkSize(clipText(old).length + clipText(clip).length);
  if (old.shape === 'characters' && clip.shape !== 'lines')
    return { ...old, lines: (clipText(old) + clipText(clip)).split('\n') };
  return { ...old, shape: clip.shape === 'lines' ? 'lines' : old.shape, lines: [...old.lines, ...clip.lines] };
}
