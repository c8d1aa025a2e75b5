// Maps recorded values to ours: resource versions, continue tokens, entity tags. Learns them from responses and
// replaces them in later requests.

const TOKEN = /^[A-Za-z0-9_-]{40,}$/;
/** Recorded requests use versions above this because they do not exist. */
const FUTURE = 99_999_999;

export interface Token {
  readonly rv: number;
  readonly start: string;
}

export function readContinueToken(text: string): Token | undefined {
  if (!TOKEN.test(text)) return undefined;
  try {
    const token = JSON.parse(Buffer.from(text, 'base64url').toString('utf8')) as Partial<Token>;
    return typeof token.rv === 'number' && typeof token.start === 'string'
      ? { rv: token.rv, start: token.start }
      : undefined;
  } catch {
    return undefined;
  }
}

export class ValueMapping {
  readonly #versions = new Map<string, string>();
  readonly #texts = new Map<string, string>();
  #oldest = Number.POSITIVE_INFINITY;

  /** Maps values at the same place in two responses to the same request. An existing mapping of a version remains. */
  learn(recorded: unknown, ours: unknown): void {
    if (typeof recorded !== 'object' || recorded === null || typeof ours !== 'object' || ours === null) return;
    for (const [key, value] of Object.entries(recorded)) {
      const mine = (ours as Record<string, unknown>)[key];
      if (typeof value === 'string' && typeof mine === 'string') this.#learnText(key, value, mine);
      else this.learn(value, mine);
    }
  }

  learnHeader(recorded: string | undefined, ours: string | undefined): void {
    if (recorded !== undefined && ours !== undefined) this.#texts.set(recorded, ours);
  }

  /** Replaces recorded values in a text with ours. Unknown versions become `current`, our newest version. */
  translate(text: string, current: string): string {
    let translated = text.replace(/resourceVersion=(\d+)/, (whole, version: string) => {
      if (Number(version) < this.#oldest || Number(version) >= FUTURE) return whole;
      return `resourceVersion=${this.#versions.get(version) ?? current}`;
    });
    for (const [recorded, ours] of this.#texts) translated = translated.replaceAll(recorded, ours);
    return translated;
  }

  #learnText(key: string, recorded: string, ours: string): void {
    if (key === 'continue') this.#texts.set(recorded, ours);
    if (key !== 'resourceVersion' || this.#versions.has(recorded)) return;
    this.#versions.set(recorded, ours);
    this.#oldest = Math.min(this.#oldest, Number(recorded));
  }
}
