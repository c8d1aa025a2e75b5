// Turns the inputs of a running cluster into the lines of a timeline's file.
import { type Cluster, type ClusterOptions, historyOptionsOf, inputEntry, RELEASE, taggedJson } from '../../index.ts';
import type { TimelineEntry, TimelineRecord } from './past-store.ts';

const INPUTS_IN_A_LINE = 500;

export class TimelineLog {
  readonly name: string;
  readonly entry: TimelineEntry;
  readonly cluster: Cluster;
  readonly options: ClusterOptions;
  #count = 0;
  #last: TimelineRecord['last'] | undefined;

  constructor(name: string, start: string | undefined, cluster: Cluster, options: ClusterOptions) {
    this.name = name;
    this.entry = { release: RELEASE, ...(start !== undefined && { start }), isComplete: true };
    this.cluster = cluster;
    this.options = options;
  }

  /**
   * The lines for what has happened since the last call. The log ends before an input that the cluster dropped, or that
   * is code.
   */
  takeLines(): readonly string[] {
    const { inputs, inputsEndUs, eventCount, nowUs, traceHash } = this.cluster;
    if (!this.entry.isComplete || (this.#count === inputs.length && this.#last?.eventCount === eventCount)) return [];
    const fresh = inputs.slice(this.#count).map(inputEntry);
    const code = fresh.indexOf(undefined);
    const entries = code < 0 ? fresh : fresh.slice(0, code);
    this.entry.isComplete = code < 0 && inputsEndUs === undefined;
    const lines: string[] = [];
    do {
      const part = entries.splice(0, INPUTS_IN_A_LINE);
      const after = this.#count;
      this.#count += part.length;
      const newest = inputs[this.#count - 1];
      const isPresent = entries.length === 0 && this.entry.isComplete;
      const last = isPresent
        ? { eventCount, atUs: nowUs, hash: traceHash }
        : { eventCount: newest?.eventCount ?? 0, atUs: newest?.atUs ?? 0, hash: '' };
      const head = this.#last === undefined && { options: historyOptionsOf(this.options) };
      lines.push(taggedJson({ ...head, after, inputs: part, last } satisfies TimelineRecord));
      this.#last = last;
    } while (entries.length > 0);
    return lines;
  }
}
