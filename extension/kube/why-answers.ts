// Remembers why the shown objects are in their state, because VS Code asks for CodeLenses at once, and the cluster answers a little later.
import type { Why } from '../../lab-cluster/index.ts';
import { type ObjectRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';
import { Emitter } from '../lab/emitter.ts';

interface Entry {
  answer: Why | undefined;
  /** A question is on its way. */
  isAsked: boolean;
  /** The cluster changed after the last question. */
  isOutdated: boolean;
}

export class WhyAnswers {
  readonly #ask: (object: string) => Promise<Why | undefined>;
  readonly #entries = new Map<string, Entry>();
  readonly #changed = new Emitter<void>();
  /** Fires when an answer differs from the one before. */
  readonly onChange = this.#changed.event;

  constructor(ask: (object: string) => Promise<Why | undefined>) {
    this.#ask = ask;
  }

  /** The last answer. The first call for an object asks the cluster. */
  of(ref: ObjectRef): Why | undefined {
    const object = refText(ref);
    const known = this.#entries.get(object);
    if (known !== undefined) return known.answer;
    const entry: Entry = { answer: undefined, isAsked: false, isOutdated: false };
    this.#entries.set(object, entry);
    void this.#refresh(object, entry);
    return undefined;
  }

  /** Asks again about all objects. Call it after changes in the cluster, since an answer may depend on any object. */
  refresh(): void {
    for (const [object, entry] of this.#entries) void this.#refresh(object, entry);
  }

  clear(): void {
    this.#entries.clear();
  }

  async #refresh(object: string, entry: Entry): Promise<void> {
    entry.isOutdated = true;
    if (entry.isAsked) return;
    entry.isAsked = true;
    while (entry.isOutdated) {
      entry.isOutdated = false;
      // The cluster may end meanwhile.
      const answer = await this.#ask(object).catch(() => undefined);
      const isSame = answer?.text === entry.answer?.text && answer?.next === entry.answer?.next;
      entry.answer = answer;
      if (!isSame && this.#entries.get(object) === entry) this.#changed.fire();
    }
    entry.isAsked = false;
  }
}
