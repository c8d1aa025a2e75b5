// Who acts in a span, and how. Thousands of spans have the same component, machine and verb, so they share one record
// of these.
import { hashText } from '../text/hash-text.ts';
import type { SpanEnd } from './sim.ts';

/** One verb of one lane. */
export interface Activity {
  readonly component: string;
  readonly host: string;
  readonly verb: string;
  /** Of the component and the verb. */
  readonly hash: number;
  /** How its last span with a decision ended. The next one often decides the same. */
  lastEnd: SpanEnd | undefined;
}

/** Clients choose the verbs of rejected requests, so their number needs a limit. */
const VERB_LIMIT = 64;

/** The component that acts, and its machine. All spans of a process, or of a named part of it, share one lane. */
export class Lane {
  readonly #component: string;
  readonly #host: string;
  readonly #activities = new Map<string, Activity>();

  constructor(component: string, host: string) {
    this.#component = component;
    this.#host = host;
  }

  activity(verb: string): Activity {
    return this.#activities.get(verb) ?? this.#add(verb);
  }

  #add(verb: string): Activity {
    const component = this.#component;
    const activity = {
      component,
      host: this.#host,
      verb,
      hash: hashText(component) ^ hashText(verb),
      lastEnd: undefined,
    };
    if (this.#activities.size >= VERB_LIMIT) this.#activities.clear();
    this.#activities.set(verb, activity);
    return activity;
  }
}
