// Keeps the records of the users' newest requests, and of a few failed requests of steady traffic.
import type { RecordedCall, RequestRecord } from './record-types.ts';

const MAX_OF_USERS = 200;
const MAX_FAILED = 20;
/** After this long without it, the same failure gets a new record. */
const SAME_FAILURE_US = 60_000_000;

export class RequestRecords {
  /** The newest failed request of steady traffic, even if an earlier one stands for it. */
  lastFailed: RequestRecord | undefined;
  /** Oldest first. */
  readonly #ofUsers = new Set<RequestRecord>();
  readonly #failed = new Map<string, { readonly record: RequestRecord; readonly newest: RequestRecord }>();
  #connections = 0;

  /** Newest first. */
  get ofUsers(): readonly RequestRecord[] {
    return [...this.#ofUsers].reverse();
  }

  /** The failure that was seen last comes first. */
  get failed(): readonly RequestRecord[] {
    return [...this.#failed.values()].map(({ record }) => record).reverse();
  }

  /**
   * The newest request of each of them. Its cause may differ from that of the first, if the user has changed an object
   * since.
   */
  get newestFailed(): readonly RequestRecord[] {
    return [...this.#failed.values()]
      .map(({ record, newest }) => ({ ...record, first: newest.first, callCount: newest.callCount }))
      .reverse();
  }

  nextConnection(): number {
    return ++this.#connections;
  }

  add(record: RequestRecord): void {
    this.#ofUsers.add(record);
    const [oldest = record] = this.#ofUsers;
    if (this.#ofUsers.size > MAX_OF_USERS) this.#ofUsers.delete(oldest);
  }

  /** The newest record stands for its repeats. */
  moveToNewest(record: RequestRecord): void {
    if (this.#ofUsers.delete(record)) this.#ofUsers.add(record);
  }

  remove(record: RequestRecord): void {
    this.#ofUsers.delete(record);
  }

  /** Equal failures share the record of the first, so that a lasting one displaces no other. */
  addFailed(record: RequestRecord): void {
    this.lastFailed = record;
    const { service, host, port, startUs } = record.first.request;
    const key = `${service || host} ${port} ${record.client.url} ${failureKey(record.first)}`;
    const known = this.#failed.get(key);
    const kept =
      known !== undefined && startUs - known.newest.first.request.startUs < SAME_FAILURE_US ? known.record : record;
    if (kept !== record) kept.times++;
    this.#failed.delete(key);
    this.#failed.set(key, { record: kept, newest: record });
    const [oldest = key] = this.#failed.keys();
    if (this.#failed.size > MAX_FAILED) this.#failed.delete(oldest);
  }
}

function failureKey({ request: { result, loss, fault }, calls }: RecordedCall): string {
  const last = calls.at(-1);
  return `${result?.failure} ${loss?.type} ${fault?.type} ${last === undefined ? '' : failureKey(last)}`;
}
