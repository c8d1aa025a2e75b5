// A draft is what the user's files would change in the cluster if they were applied now. Plain data.
import type { Diagram } from '../diagram-types.ts';

/** The application as files describe it. */
export interface Preview {
  /** `shop/` or `web.yaml`. */
  readonly title: string;
  readonly diagram: Diagram;
  /** The names that `Problem.place` and `openFile` use. */
  readonly files: readonly string[];
  readonly objectCount: number;
  /** Says what the picture leaves out, for example a file with an error. */
  readonly notice?: string | undefined;
}

export interface Draft extends Preview {
  /** Absent without a cluster, and for a chart, an overlay or a folder. Every object of the files then counts. */
  readonly forecast?: DraftForecast | undefined;
  /** The title of the quick fix for each mistake that has one, by the key of its problem. */
  readonly fixes?: Readonly<Record<string, string>> | undefined;
  /** The user has run Preview Application. */
  readonly isRequested?: true;
  /** A manifest is half typed, so the files can't be applied. */
  readonly hasError?: true;
}

export interface DraftForecast {
  /** The objects that Apply would create or change. */
  readonly objects: readonly DraftObject[];
  /** Names are between two asterisks. */
  readonly sentence: string;
  readonly caveat?: string | undefined;
  /** `fails`: the server accepts the files, but the new pods won't run. */
  readonly outcome: 'nothing' | 'applies' | 'fails' | 'rejected';
  readonly rows: readonly DraftRow[];
}

export interface DraftObject {
  readonly key: string;
  readonly isNew: boolean;
  readonly scaling?: Scaling | undefined;
}

/** A change of a workload's replicas. */
export interface Scaling {
  readonly from: number;
  readonly to: number;
  /** The names of the pods that its controller would delete. */
  readonly removed: readonly string[];
}

/** One changed field or new object, for the card. */
export interface DraftRow {
  readonly title: string;
  readonly text: string;
  /** Lines are counted from 1. */
  readonly place?: { readonly file: string; readonly line: number } | undefined;
}
