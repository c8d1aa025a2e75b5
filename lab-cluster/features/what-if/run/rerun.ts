// Repeats the user's inputs at their times, in a cluster that has a changed field, other random numbers or added
// traffic.
import type { Status } from '../../../api/shared/errors/status.ts';
import { splitActionMark } from '../../../api/shared/requests/action-mark.ts';
import type { ApiResponse } from '../../../api/shared/requests/request.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { Input, LoggedInput } from '../../../cluster/cluster-types.ts';
import { withOwnVersions } from '../../../cluster/time/own-versions.ts';
import { wordOf } from './census.ts';
import type { ChangedCluster } from './changed-cluster.ts';
import { Counterparts, withWords } from './counterparts.ts';
import { DRAIN_RETRY_US, evictionsFrom, isCordoned } from './drain.ts';
import { ANSWER_US, type FirstRun, type Meaning } from './first-run.ts';
import { CopyRun, type Steps } from './copy-run.ts';

/** A command that worked in the user's cluster, and not in this one. */
export type Mismatch = { readonly atUs: Micros; readonly command: string } & (
  | { readonly missing: string }
  | { readonly refusal: string }
);

const CORDON_US = 50_000;
const MAX_CONFLICTS = 3;

export class Rerun extends CopyRun {
  readonly counterparts = new Counterparts(this.census);
  readonly mismatches: Mismatch[] = [];
  /** Something else than the field makes it differ from the first run. */
  isVaried = false;
  readonly #copy: ChangedCluster;
  readonly #first: FirstRun;
  /** The answers that have not come yet, with the times at which they came in the first run. */
  readonly #awaited = new Set<{ readonly atUs: Micros }>();
  readonly #draining = new Set<string>();

  constructor(copy: ChangedCluster, first: FirstRun) {
    super(copy.cluster, first.inputs);
    this.#copy = copy;
    this.#first = first;
  }

  get hasChanged(): boolean {
    return this.#copy.hasChanged;
  }

  protected override get isExact(): boolean {
    return this.#first.start.late === undefined && !this.isVaried && !this.hasChanged;
  }

  protected override *apply(logged: LoggedInput): Steps {
    if (!this.#first.meanings.has(logged)) yield* this.#first.runTo(logged.atUs + ANSWER_US);
    const meaning = this.#first.meanings.get(logged);
    if (meaning === undefined) return;
    if (this.isExact) return this.#send(meaning.input, meaning);
    const due = [...this.#awaited].filter(({ atUs }) => atUs <= logged.atUs);
    yield* this.advance(logged.atUs + ANSWER_US, () => !due.some((each) => this.#awaited.has(each)));
    for (const each of due) this.#awaited.delete(each);
    const node = meaning.drainedNode;
    if (node !== undefined) this.#beginDrain(node);
    const isEviction = node !== undefined && methodOf(logged.input) === 'POST';
    if (!isEviction) this.#send(this.#translated(meaning), meaning);
  }

  #translated({ input, mentions }: Meaning): Input {
    if (mentions.size === 0) return input;
    return withWords(input, (word) => {
      const original = mentions.get(word);
      if (original === undefined) return word;
      const member = this.counterparts.of(original);
      const isNeeded = original.life === 'active' && original.kind === 'name' && methodOf(input) !== 'GET';
      if (member === undefined && isNeeded)
        this.mismatches.push({ atUs: this.cluster.nowUs, command: commandOf(input), missing: word });
      return (member && wordOf(member, original.kind)) ?? word;
    });
  }

  #send(input: Input, meaning: Meaning, conflicts = 0): void {
    const { cluster } = this;
    const { answer, endUs } = meaning;
    const end = { atUs: endUs ?? Infinity };
    const mustSucceed =
      input.type === 'api' && input.request.method !== 'GET' && answer !== undefined && answer.code < 300;
    if (answer !== undefined) this.#awaited.add(answer);
    if (endUs !== undefined) this.#awaited.add(end);
    cluster.apply(mustSucceed && !this.isExact ? forced(withOwnVersions(cluster, input)) : input, (output) => {
      if (output.type === 'end') this.#awaited.delete(end);
      if (output.type !== 'api' || answer === undefined) return;
      // A controller has written the object in between.
      if (mustSucceed && output.response.code === 409 && conflicts < MAX_CONFLICTS)
        return this.at(cluster.nowUs, () => this.#send(input, meaning, conflicts + 1));
      this.#awaited.delete(answer);
      if (mustSucceed) this.#check(input, meaning, output.response);
    });
  }

  #check(input: Input, { mentions }: Meaning, { code, body }: ApiResponse): void {
    // The counterpart of a generated name has been looked for already. It may have gone sooner than in the first run.
    if (code < 300 || (code === 404 && [...mentions.values()].some(({ kind }) => kind === 'name'))) return;
    this.mismatches.push({
      atUs: this.cluster.nowUs,
      command: commandOf(input),
      refusal: (body as Status).message ?? `status ${code}`,
    });
  }

  #beginDrain(node: string): void {
    if (this.#draining.has(node)) return;
    this.#draining.add(node);
    this.at(this.cluster.nowUs + CORDON_US, () => this.#drain(node));
  }

  #drain(node: string): void {
    const { cluster } = this;
    const evictions = isCordoned(cluster, node) ? evictionsFrom(cluster, node) : [];
    for (const eviction of evictions) cluster.apply(eviction);
    if (evictions.length === 0) this.#draining.delete(node);
    else this.at(cluster.nowUs + DRAIN_RETRY_US, () => this.#drain(node));
  }
}

function methodOf(input: Input): string | undefined {
  return input.type === 'api' || input.type === 'open' ? input.request.method : undefined;
}

function commandOf(input: Input): string {
  if (input.type === 'fault') return 'a fault';
  return ('request' in input && splitActionMark(input.request).mark?.command) || 'a command';
}

/** A server-side apply still sends the old value, which must not conflict with the new one. */
function forced(input: Input): Input {
  if (input.type !== 'api' || !input.request.headers?.['content-type']?.includes('apply-patch')) return input;
  return { ...input, request: { ...input.request, query: { ...input.request.query, force: 'true' } } };
}
