// Reads the recordings of a real 1.34 API server about custom resources, webhooks and aggregated servers.
// The first element of each file describes its entries, and says which differences do not count.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Caller } from '../oracle/oracle-protocol.ts';

const FILES = ['crd', 'webhooks', 'aggregation'] as const;

/** A header that came several times is a list. */
export type Headers = Readonly<Record<string, string | readonly string[]>>;

export interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly as_: Caller;
}

/** A call of the API server to a webhook or an aggregated server. */
export interface HookCall {
  readonly path: string;
  readonly request: { readonly method: string; readonly headers: Headers; readonly body?: unknown };
  readonly answered?: { readonly status: number; readonly body?: unknown };
}

/** The request is repeated until its response meets all of these. */
export interface Until {
  readonly status?: number;
  readonly at?: string;
  readonly is?: unknown;
  readonly text?: string | readonly string[];
  readonly absent?: string;
  readonly maxMs?: number;
}

/** Only the elements of the list or map `at` count whose `by`, or key, is in `is`. */
export interface Selection {
  readonly at: string;
  readonly by: string;
  readonly is: readonly string[];
}

export interface WatchLine {
  readonly status?: number;
  readonly headers?: Headers;
  readonly line?: unknown;
  readonly text?: string;
  readonly closedAtMs?: number;
}

export interface Entry {
  readonly id: string;
  readonly request?: RecordedRequest;
  readonly status?: number;
  readonly headers?: Headers;
  readonly json?: unknown;
  readonly text?: string;
  readonly until?: Until;
  readonly pick?: Selection;
  readonly thenWaitMs?: number;
  readonly sleepMs?: number;
  readonly watch?: readonly WatchLine[];
  /** The entries that were made while the watch was open. */
  readonly during?: readonly Entry[];
  readonly kubectl?: readonly string[];
  /** An object is sent as JSON. */
  readonly stdin?: unknown;
  readonly exit?: number;
  readonly stdout?: string;
  readonly stderr?: string;
  readonly hooks?: readonly HookCall[];
}

/** How a path of the webhook server answers. */
export interface ServedAnswer {
  readonly status?: number;
  readonly delayMs?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly drop?: boolean;
}

export interface Recording {
  readonly name: string;
  /** The day of the recording. Times of this day differ from run to run. */
  readonly day: string;
  readonly serve: Readonly<Record<string, ServedAnswer>>;
  /** The entries that differed between two runs of the real server. */
  readonly differed: readonly string[];
  /** The entries of a group belong together. Groups do not depend on each other. */
  readonly groups: ReadonlyMap<string, readonly Entry[]>;
}

interface Head extends Partial<Pick<Recording, 'serve' | 'differed'>> {
  readonly server: { readonly recorded: string };
}

export function readRecordings(oracleFolder: string): readonly Recording[] {
  return FILES.map((name) => {
    const file = join(oracleFolder, 'crd', `${name}.json`);
    const [head, ...entries] = JSON.parse(readFileSync(file, 'utf8')) as [Head, ...Entry[]];
    const groups = new Map<string, Entry[]>();
    for (const entry of entries) {
      const [group = ''] = entry.id.split('/');
      groups.set(group, [...(groups.get(group) ?? []), entry]);
    }
    return { name, day: head.server.recorded, serve: head.serve ?? {}, differed: head.differed ?? [], groups };
  });
}

/** The value at a JSON pointer. A step `list[k=v]` is the first element of `list` whose `k` is `v`. */
export function valueAt(document: unknown, pointer: string): unknown {
  const field = (of: unknown, name: string): unknown =>
    (of as Readonly<Record<string, unknown>> | null | undefined)?.[name];
  let value = document;
  for (const step of pointer.split('/').filter((each) => each !== '')) {
    const [, name = '', key, wanted] = /^([^[]*)(?:\[([^=]*)=(.*)\])?$/.exec(step) ?? [];
    value = field(value, name);
    if (key !== undefined) value = Array.isArray(value) ? value.find((each) => field(each, key) === wanted) : undefined;
  }
  return value;
}

export function parsedJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export function textAt(document: unknown, pointer: string): string | undefined {
  const value = valueAt(document, pointer);
  return typeof value === 'string' ? value : undefined;
}
