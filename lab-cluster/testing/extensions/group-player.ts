// Replays the entries of one group in order, and compares each answer with the recorded one.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { orderDifferences } from '../oracle/key-order.ts';
import { differencesAt, Masks } from './comparable.ts';
import { callDifferences, conversionDifferences, type EntryCalls } from './compare-calls.ts';
import {
  type Entry,
  parsedJson,
  type RecordedRequest,
  type Recording,
  type Selection,
  textAt,
  type Until,
  valueAt,
} from './recording.ts';
import type { Answer, Target } from './target.ts';

export interface EntryResult {
  readonly id: string;
  /** Empty if the answers are equal. */
  readonly differences: readonly string[];
  /** Objects whose keys have another order. They still count as equal. */
  readonly reordered: readonly string[];
}

type Comparison = Omit<EntryResult, 'id'>;

/** The recorder's own pauses: after each entry, and after it has opened a watch. */
const ENTRY_MS = 10;
const OPENING_MS = 150;
/** The recorded answers have this number instead of a placeholder. */
const RECORDED_AGGREGATED_PORT = 28_444;
const UNTIL_MS = 15_000;
const MAX_RETRY_MS = 1_000;
const CLOSING_TOLERANCE_MS = 400;

export class GroupPlayer {
  readonly #target: Target;
  readonly #entries: readonly Entry[];
  readonly #masks: Masks;
  readonly #mutating: ReadonlySet<string>;
  /** Our answers so far, by the name of their entry. */
  readonly #answers = new Map<string, unknown>();
  readonly #played: (EntryResult & EntryCalls)[] = [];

  constructor(target: Target, { day }: Recording, entries: readonly Entry[]) {
    const { hooksPort, aggregatedPort, caBundle } = target.servers;
    const text = JSON.stringify(entries)
      .replaceAll('"${agg-port-number}"', String(aggregatedPort))
      .replaceAll(`"port":${RECORDED_AGGREGATED_PORT}`, `"port":${aggregatedPort}`)
      .replaceAll('${agg-port}', String(aggregatedPort))
      .replaceAll('${hooks}', `https://127.0.0.1:${hooksPort}`)
      .replaceAll('${hooks-port}', String(hooksPort))
      .replaceAll('${hooks-ca}', caBundle);
    this.#target = target;
    this.#entries = JSON.parse(text) as Entry[];
    this.#masks = new Masks([day, target.day], [...new Set(matchesOf(text, /"generateName":"([\w-]+)"/g))]);
    const configurations = this.#entries.filter(
      ({ request }) => request?.path.includes('/mutatingwebhookconfigurations') === true,
    );
    this.#mutating = new Set(matchesOf(JSON.stringify(configurations), /"url":"https:\/\/[^/"]*([^"]*)"/g));
  }

  async play(): Promise<readonly EntryResult[]> {
    for (const entry of this.#entries) await this.#playEntry(entry);
    const conversions = conversionDifferences(this.#masks, this.#played);
    return this.#played.map(({ id, differences, reordered }, index) => ({
      id,
      differences: [...differences, ...(conversions[index] ?? [])],
      reordered,
    }));
  }

  async #playEntry(entry: Entry): Promise<void> {
    if (entry.sleepMs !== undefined) return this.#target.wait(entry.sleepMs);
    const before = this.#target.calls.length;
    const { differences, reordered } = await this.#compare(entry);
    await this.#target.wait(ENTRY_MS);
    const calls = { recorded: entry.hooks ?? [], ours: this.#target.calls.slice(before) };
    const all = [...differences, ...callDifferences(this.#masks, calls, this.#mutating)];
    this.#played.push({ id: entry.id, differences: all, reordered, ...calls });
    if (entry.thenWaitMs !== undefined) await this.#target.wait(entry.thenWaitMs);
  }

  #compare(entry: Entry): Promise<Comparison> {
    if (entry.request === undefined) return this.#kubectl(entry);
    const text = JSON.stringify(entry.request).replace(
      /\$\{([\w-]+)#([^}]*)\}/g,
      (_whole, name: string, pointer: string) => String(valueAt(this.#answers.get(name), pointer)),
    );
    const request = JSON.parse(text) as RecordedRequest;
    return entry.watch === undefined ? this.#request(entry, request) : this.#watch(entry, request);
  }

  async #request(entry: Entry, request: RecordedRequest): Promise<Comparison> {
    const { until = {}, pick } = entry;
    let answer = await this.#target.send(request);
    for (let waitedMs = 0; !isMet(until, answer) && waitedMs < (until.maxMs ?? UNTIL_MS);) {
      const ms = Math.min(MAX_RETRY_MS, Math.max(20, waitedMs));
      await this.#target.wait(ms);
      waitedMs += ms;
      answer = await this.#target.send(request);
    }
    const whole = parsedJson(answer.text);
    this.#answers.set(entry.id.slice(entry.id.indexOf('/') + 1), whole);
    const json = pick === undefined ? whole : picked(whole, pick);
    const masks = this.#masks;
    const body =
      entry.json === undefined
        ? differencesAt('text', masks.text(entry.text ?? ''), masks.text(answer.text))
        : differencesAt('json', masks.json(entry.json), masks.json(json ?? answer.text));
    return { differences: this.#withHead(entry, answer, body), reordered: orderDifferences(entry.json, json, 'json') };
  }

  async #watch({ watch = [], during = [] }: Entry, request: RecordedRequest): Promise<Comparison> {
    const closed = this.#target.watch(request);
    if (during.length > 0) await this.#target.wait(OPENING_MS);
    for (const entry of during) await this.#playEntry(entry);
    const answer = await closed();
    const recorded = watch.flatMap(({ line, text }) => line ?? text?.trimEnd() ?? []);
    const ours = answer.text.split('\n').flatMap((line) => (line === '' ? [] : (parsedJson(line) ?? line)));
    const typesOf = (lines: readonly unknown[]): string =>
      lines.map((line) => textAt(line, '/type') ?? 'body').join(' ');
    const types = differencesAt('events', typesOf(recorded), typesOf(ours));
    const events =
      types.length > 0 ? types : differencesAt('events', this.#masks.json(recorded), this.#masks.json(ours));
    const timeoutMs = Number(/timeoutSeconds=(\d+)/.exec(request.path)?.[1]) * 1000;
    const end = differencesAt(
      'closed',
      closingOf(watch.at(-1)?.closedAtMs ?? 0, timeoutMs),
      closingOf(answer.closedAtMs, timeoutMs),
    );
    return {
      differences: this.#withHead(watch[0] ?? {}, answer, [...events, ...end]),
      reordered: orderDifferences(recorded, ours, 'events'),
    };
  }

  async #kubectl({ kubectl = [], stdin = '', exit, stdout = '', stderr = '' }: Entry): Promise<Comparison> {
    const ours = await this.#target.kubectl(kubectl, typeof stdin === 'string' ? stdin : JSON.stringify(stdin));
    const masks = this.#masks;
    const differences = [
      ...differencesAt('exit', exit, ours.exit),
      ...differencesAt('stderr', masks.output(stderr), masks.output(ours.stderr)),
      ...differencesAt('stdout', masks.output(stdout), masks.output(ours.stdout)),
    ];
    return { differences, reordered: [] };
  }

  /** With another status, the other differences would only distract. */
  #withHead(
    { status, headers = {} }: Pick<Entry, 'status' | 'headers'>,
    answer: Answer,
    body: readonly string[],
  ): readonly string[] {
    const said = (textAt(parsedJson(answer.text), '/message') ?? answer.text).trimEnd();
    if (status !== answer.status) return [`status: real ${status} ours ${answer.status} ${said.slice(0, 300)}`];
    return [
      ...differencesAt(
        'headers',
        this.#masks.headers(headers, 'response'),
        this.#masks.headers(answer.headers, 'response'),
      ),
      ...body,
    ];
  }
}

function matchesOf(text: string, pattern: RegExp): readonly string[] {
  return [...text.matchAll(pattern)].map(([, found = '']) => found);
}

function isMet({ status, at, is, text = [], absent }: Until, answer: Answer): boolean {
  if (status !== undefined && status !== answer.status) return false;
  if (
    ![text].flat().every((part) => answer.text.includes(part)) ||
    (absent !== undefined && answer.text.includes(absent))
  )
    return false;
  if (at === undefined) return true;
  const value = valueAt(parsedJson(answer.text), at);
  return is === undefined ? value !== undefined : value === is;
}

function picked(json: unknown, { at, by, is }: Selection): unknown {
  const part = valueAt(json, at);
  if (Array.isArray(part)) return part.filter((item) => is.includes(String(valueAt(item, by))));
  return isPlainObject(part) ? Object.fromEntries(is.flatMap((key) => (key in part ? [[key, part[key]]] : []))) : json;
}

function closingOf(atMs: number, timeoutMs: number): string {
  if (atMs < CLOSING_TOLERANCE_MS) return 'at once';
  if (Math.abs(atMs - timeoutMs) < CLOSING_TOLERANCE_MS) return 'at its timeout';
  return atMs < timeoutMs ? 'before its timeout' : 'after its timeout';
}
