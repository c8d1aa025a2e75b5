// What is wrong with the links between machines: cuts, delays and lost packets. Several defects may affect one link.
import type { Micros, Rng } from './sim.ts';

export interface LinkDefect {
  readonly machine: string;
  /** Undefined: all other machines. */
  readonly peer: string | undefined;
  /** The packets that never arrive, as `machine` sees them. */
  readonly cuts?: 'both' | 'out' | 'in';
  /** In each direction. */
  readonly delayUs?: Micros;
  /** The share of the packets that get lost, from 0 to less than 1. */
  readonly loss?: number;
}

/** TCP sends a lost packet again after this time, and doubles it for each further attempt. */
const RETRANSMISSION_US = 200_000;
/** Simplified: the attempt after these always arrives, 25 s late. */
const MAX_RETRANSMISSIONS = 7;
/** After this time, the connections over a link that is cut in one direction have ended, and no handshake succeeds. */
const ONE_WAY_US = 45_000_000;

export class Links {
  /** With the time at which each began. */
  readonly #defects = new Map<LinkDefect, Micros>();
  readonly #now: () => Micros;

  constructor(now: () => Micros) {
    this.#now = now;
  }

  get areSound(): boolean {
    return this.#defects.size === 0;
  }

  add(defect: LinkDefect): void {
    this.#defects.set(defect, this.#now());
  }

  remove(defect: LinkDefect): void {
    this.#defects.delete(defect);
  }

  /** Whether no packet gets from one machine to the other. */
  blocks(from: string, to: string): boolean {
    return this.#between(from, to).some((defect) => {
      const { machine, cuts } = defect;
      if (cuts === 'both' || cuts === (machine === from ? 'out' : 'in')) return true;
      return cuts !== undefined && this.#now() - (this.#defects.get(defect) ?? 0) >= ONE_WAY_US;
    });
  }

  loss(a: string, b: string): number {
    return 1 - this.#between(a, b).reduce((arriving, { loss = 0 }) => arriving * (1 - loss), 1);
  }

  /** The extra time that one message of a TCP connection takes, with its retransmissions. */
  lateUs(a: string, b: string, rng: Rng): Micros {
    let lateUs = this.#between(a, b).reduce((sum, { delayUs = 0 }) => sum + delayUs, 0);
    const loss = this.loss(a, b);
    for (let lost = 0; loss > 0 && lost < MAX_RETRANSMISSIONS && rng.unit() < loss; lost++)
      lateUs += RETRANSMISSION_US << lost;
    return lateUs;
  }

  #between(a: string, b: string): readonly LinkDefect[] {
    return [...this.#defects.keys()].filter((defect) => isBetween(defect, a, b));
  }
}

export function isBetween({ machine, peer }: LinkDefect, a: string, b: string): boolean {
  return a !== b && ((machine === a && (peer ?? b) === b) || (machine === b && (peer ?? a) === a));
}
