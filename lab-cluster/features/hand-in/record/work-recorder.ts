// Records the inputs of a learner's clusters, with notes between them. It only appends: an undo begins a new run.
import { RELEASE } from '../../../base/release.ts';
import type { Cluster, ClusterOptions } from '../../../cluster/cluster-types.ts';
import { inputEntry } from '../../../cluster/time/session-format.ts';
import { taggedJson } from '../../../cluster/time/session-json.ts';
import { type Begin, type Checkpoint, type Note, type Run, type Work, WORK_FORMAT, WORK_LIMITS } from '../work.ts';
import { aliasesIn } from './aliases.ts';

interface RecordedRun extends Omit<Run, 'entries' | 'to'> {
  /** As JSON, because the record is saved after each command. */
  readonly entries: string[];
  to: Checkpoint;
  /** Equal for runs whose clusters began with the same state. */
  readonly origin: string;
  /** The number of inputs that the cluster had at `from`. */
  readonly firstInput: number;
  /** That of etcd at the beginning. Earlier releases did not save it. */
  readonly revision?: number;
  /** The event of each later input. */
  readonly inputEvents: number[];
}

/** Plain data. */
export interface Recording {
  readonly runs: RecordedRun[];
  characters: number;
  /** Why nothing more is recorded. It continues "because", and is empty after a regular end. */
  end?: string;
}

const TOO_LONG = 'the attempt is too long for a hand-in';
const MAX_LINE = 4000;

export class WorkRecorder {
  readonly #recording: Recording;
  readonly #aliased = new Set<string>();
  #cluster: Cluster | undefined;
  #isMuted = false;

  /** With `cluster`, the last run of `recording` continues in it. */
  constructor(recording: Recording = { runs: [], characters: 0 }, cluster?: Cluster) {
    this.#recording = recording;
    this.#cluster = cluster;
  }

  get recording(): Recording {
    this.#catchUp();
    return this.#recording;
  }

  /** `firstInput`: the learner took over earlier, at this input. */
  begin(begin: Begin, cluster: Cluster, options: ClusterOptions, firstInput = cluster.inputs.length): void {
    const { runs, end } = this.recording;
    if (end !== undefined || runs.length >= WORK_LIMITS.runs) return this.stop(TOO_LONG);
    const first = cluster.inputs[firstInput];
    const from = first === undefined ? checkpointOf(cluster) : ([first.eventCount, first.atUs, ''] as const);
    const own = begin.type === 'rewind' ? {} : learnerOptions(options);
    const { revision } = cluster;
    runs.push({
      begin,
      options: own,
      from,
      entries: [],
      to: from,
      origin: originOf(options),
      firstInput,
      revision,
      inputEvents: [],
    });
    this.#cluster = cluster;
    this.#aliased.clear();
  }

  /** Continues with the cluster that replaces the present one after an undo, a rewind or a restore. */
  follow(cluster: Cluster, options: ClusterOptions): void {
    const { runs } = this.recording;
    const [left, { resume }] = [this.#cluster, options];
    const run = runs.findLastIndex((each) => each.origin === originOf(options) && passesThrough(each, cluster));
    if (run >= 0) return this.begin({ type: 'rewind', run, inputs: cluster.inputs.length }, cluster, options);
    const revision = resume?.etcd.revision ?? 0;
    const atUs = left?.parts.store.archive?.holding(revision)?.timeOf(revision);
    const last = runs.at(-1);
    const [, lastUs = last?.from[1] ?? 0] = JSON.parse(last?.entries.at(-1) ?? '[]') as readonly number[];
    if (
      atUs === undefined ||
      last === undefined ||
      resume === undefined ||
      options.eventsBefore !== last.to[0] ||
      resume.timeUs < lastUs
    )
      return this.stop('its cluster was replaced by one with another history');
    // The clock has moved on since the restore took its state.
    last.to = [last.to[0], resume.timeUs, last.to[2]];
    this.#cluster = undefined;
    this.begin({ type: 'restore', revision, atUs }, cluster, options);
  }

  /**
   * Whether this cluster lacks a part of the state that the learner was given. A reload counts, because it injects the
   * faults again.
   */
  undoesStart({ eventCount, inputs }: Cluster, options: ClusterOptions): boolean {
    const given = this.#recording.runs.filter(({ begin }) => begin.type === 'start' || begin.type === 'reload');
    const own = given.findLast(({ origin }) => origin === originOf(options));
    if (own !== undefined) return eventCount < own.from[0] || inputs.length < own.firstInput;
    return (
      (options.resume?.etcd.revision ?? 0) < (given.findLast(({ begin }) => begin.type === 'start')?.revision ?? 0)
    );
  }

  note(note: Note): void {
    const { runs, end } = this.recording;
    const run = runs.at(-1);
    if (run !== undefined && end === undefined && !this.#isMuted) this.#append(run, entryAt(run, note));
  }

  /** For the command that was still running at `stop`. */
  noteLate(note: Note & { readonly type: 'command' }): void {
    const run = this.#recording.runs.at(-1);
    run?.entries.push(entryAt(run, note));
  }

  /** Records nothing of `act`, because a replay does it by itself. */
  without(act: () => void): void {
    this.#catchUp();
    this.#isMuted = true;
    try {
      act();
    } finally {
      this.#catchUp();
      this.#isMuted = false;
    }
  }

  stop(reason = ''): void {
    this.recording.end ??= reason;
  }

  /** The work text. */
  text(rest: Partial<Omit<Work, 'format' | 'runs'>>): string {
    const [{ runs }, cluster] = [this.recording, this.#cluster];
    const inFiles =
      cluster && rest.files
        ? aliasesIn(JSON.stringify(rest.files), cluster, cluster.nowUs, new Set(this.#aliased))
        : [];
    const texts = runs.map((run) => {
      const { begin, options, from, to, entries } = run;
      const last = run === runs.at(-1) ? inFiles.map((alias) => entryAt(run, alias)) : [];
      return withList({ begin, options, from, to }, 'entries', [...entries, ...last]);
    });
    return withList({ format: WORK_FORMAT, release: RELEASE, ...rest }, 'runs', texts);
  }

  #catchUp(): void {
    const [recording, cluster, run] = [this.#recording, this.#cluster, this.#recording.runs.at(-1)];
    if (cluster === undefined || run === undefined || recording.end !== undefined) return;
    for (const logged of cluster.inputs.slice(run.firstInput + run.inputEvents.length)) {
      const { eventCount, atUs } = logged;
      run.inputEvents.push(eventCount);
      const entry = this.#isMuted ? undefined : inputEntry(logged);
      if (entry === undefined) continue;
      const text = taggedJson(entry);
      for (const alias of aliasesIn(text, cluster, atUs, this.#aliased))
        this.#append(run, JSON.stringify([eventCount, atUs, alias]));
      this.#append(run, text);
    }
    run.to = checkpointOf(cluster);
    if (cluster.inputsEndUs !== undefined) recording.end = TOO_LONG;
  }

  #append(run: RecordedRun, text: string): void {
    const recording = this.#recording;
    recording.characters += text.length;
    if (recording.characters > WORK_LIMITS.characters || run.entries.length >= WORK_LIMITS.entries / 2)
      recording.end = TOO_LONG;
    else run.entries.push(text);
  }
}

/**
 * A recording that continues a work. Its runs have no origin, because their clusters are gone and no rewind can return
 * to them.
 */
export function recordingOf({ runs }: Work, startRevision: number): Recording {
  const recorded = runs.map(({ entries, ...run }) => {
    return {
      ...run,
      entries: entries.map(taggedJson),
      origin: '',
      firstInput: 0,
      revision: startRevision,
      inputEvents: [],
    };
  });
  return {
    runs: recorded,
    characters: recorded.flatMap(({ entries }) => entries).reduce((sum, { length }) => sum + length, 0),
  };
}

/** Leaves out all other options, also of a file that has them. */
export function learnerOptions({ calendarMs, keySecret, rootCertificate }: Run['options']): Run['options'] {
  return Object.fromEntries(
    Object.entries({ calendarMs, keySecret, rootCertificate }).filter(([, value]) => value !== undefined),
  );
}

/** Whether the history of `cluster` ends within the run, or in the starting state before it. */
function passesThrough(
  { begin, from, to, firstInput, inputEvents }: RecordedRun,
  { inputs, eventCount }: Cluster,
): boolean {
  if (eventCount > to[0] || (begin.type === 'rewind' && (eventCount < from[0] || inputs.length < firstInput)))
    return false;
  const own = inputs.slice(firstInput);
  return (
    own.every((input, index) => input.eventCount === inputEvents[index]) &&
    (inputEvents[own.length] ?? eventCount) >= eventCount
  );
}

function originOf({ resume, eventsBefore = 0 }: ClusterOptions): string {
  return `${resume?.starts ?? 0} ${resume?.timeUs ?? 0} ${eventsBefore}`;
}

function checkpointOf({ eventCount, nowUs, traceHash }: Cluster): Checkpoint {
  return [eventCount, nowUs, traceHash];
}

function entryAt({ to: [eventCount, atUs] }: RecordedRun, note: Note): string {
  return taggedJson([
    eventCount,
    atUs,
    note.type === 'command' ? { ...note, line: note.line.slice(0, MAX_LINE) } : note,
  ]);
}

/** `items` are JSON already. */
function withList(head: object, name: string, items: readonly string[]): string {
  return `${JSON.stringify(head).slice(0, -1)},"${name}":[${items.join(',')}]}`;
}
