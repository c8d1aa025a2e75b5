// The unchanged replay of the user's history. It notes what each input has meant, so that a changed cluster can repeat
// it.
import type { Micros } from '../../../base/sim/sim.ts';
import type { Input, LoggedInput } from '../../../cluster/cluster-types.ts';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { withOwnVersions } from '../../../cluster/time/own-versions.ts';
import { wordOf } from './census.ts';
import { Counterparts, type Mentions, mentionsIn, withWords } from './counterparts.ts';
import { drainedNode } from './drain.ts';
import type { ReplayStart } from './late-start.ts';
import { CopyRun, type Steps } from './copy-run.ts';

export interface Meaning {
  /** With the names that this run has generated. */
  readonly input: Input;
  readonly mentions: Mentions;
  readonly drainedNode: string | undefined;
  answer?: { readonly atUs: Micros; readonly code: number };
  /** When its session ended. */
  endUs?: Micros;
}

/** An input waits at most this long for the answers that had come before it. */
export const ANSWER_US = 1_000_000;

export class FirstRun extends CopyRun {
  readonly meanings = new Map<LoggedInput, Meaning>();
  readonly counterparts = new Counterparts(this.census);
  readonly start: ReplayStart;
  #unanswered = 0;

  constructor(start: ReplayStart) {
    super(createCluster(start.options), start.inputs);
    this.start = start;
  }

  protected override get isExact(): boolean {
    return this.start.late === undefined;
  }

  protected override *apply(logged: LoggedInput): Steps {
    const { cluster } = this;
    if (!this.isExact) yield* this.advance(logged.atUs + ANSWER_US, () => this.#unanswered === 0);
    const input = this.#ownInput(logged);
    const meaning: Meaning = {
      input,
      mentions: mentionsIn(this.census, input),
      drainedNode: drainedNode(cluster, input),
    };
    this.meanings.set(logged, meaning);
    if (input.type === 'api') this.#unanswered++;
    cluster.apply(input, (output) => {
      if (output.type === 'api') meaning.answer = { atUs: cluster.nowUs, code: output.response.code };
      if (output.type === 'api' && input.type === 'api') this.#unanswered--;
      if (output.type === 'end') meaning.endUs = cluster.nowUs;
    });
  }

  /** After a late start, new objects get other names and versions than in the user's cluster. */
  #ownInput(logged: LoggedInput): Input {
    const mentions = this.start.late?.mentions.get(logged);
    if (mentions === undefined) return logged.input;
    const ownWord = (word: string): string => {
      const original = mentions.get(word);
      const member = original && this.counterparts.of(original);
      return (original && member && wordOf(member, original.kind)) ?? word;
    };
    return withOwnVersions(this.cluster, mentions.size === 0 ? logged.input : withWords(logged.input, ownWord));
  }
}
