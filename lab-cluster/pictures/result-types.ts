// What the editor shows at the end of Apply Folder, and after Open if an image has no page to show. Plain data.
import type { RealCommands } from './real-clusters.ts';
import type { Entrance } from './request/entrance-types.ts';

/** The report of `kubelab try`, arranged for a card. */
export interface ProjectResult {
  readonly outcome: 'passed' | 'failed' | 'not-judged';
  /** Such as `The wiring holds`. */
  readonly title?: string;
  /** Only the user's own. */
  readonly workloads: { readonly up: number; readonly all: number; readonly names: ResultFinding['objects'] };
  /** The main one first. */
  readonly addresses: readonly ResultAddress[];
  /** Mistakes, then open questions, then warnings. */
  readonly findings: readonly ResultFinding[];
  readonly needs: readonly { readonly label: string; readonly texts: readonly string[] }[];
  /** Sentences about the needs, such as that a controller is retired. */
  readonly caveats: readonly string[];
  /** The images whose code does not run here. */
  readonly assumedImages: readonly string[];
  /** Sentences about all else that is assumed. */
  readonly assumptions: readonly string[];
  readonly leftOut: readonly string[];
  /** A result that an earlier release has saved has none. */
  readonly commands?: RealCommands | undefined;
}

export interface ResultAddress {
  readonly entrance: Entrance;
  /** A URL, or the name of the object if only the cluster decides its address. */
  readonly text: string;
  /** How a visitor gets there, if `text` doesn't say so: `NodePort 30080`. */
  readonly note: string;
  /** The request of the try has failed. */
  readonly isBroken: boolean;
}

export interface ResultFinding {
  /** A `limit` is an open question. */
  readonly type: 'mistake' | 'limit' | 'warning';
  /** These three are those of `kubelab try`. */
  readonly name: string;
  readonly text: string;
  readonly advice: string;
  readonly places: readonly ResultPlace[];
  readonly objects: readonly {
    readonly kind: string;
    readonly namespace?: string | undefined;
    readonly name: string;
  }[];
  /** Only if the mistake has just one repair, and that repair does no harm. */
  readonly fix?: (LineEdit & { readonly title: string }) | undefined;
  /** If "My cluster has it" answers the question: what `kubelab confirm` takes, and the top of the repository. */
  readonly need?: { readonly key: string; readonly root: string } | undefined;
}

export interface ResultPlace {
  readonly path: string;
  /** The path from the top of the repository. */
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** Where the text of that line begins and ends, from 0. */
  readonly columns: readonly [start: number, end: number];
}

/** Replaces whole lines, so that the file's encoding and line ends don't matter. */
export interface LineEdit {
  readonly path: string;
  /** The first line of `before`, from 1. */
  readonly line: number;
  readonly before: readonly string[];
  readonly after: readonly string[];
}

/** What one request has shown about an application whose page the simulation cannot produce. */
export interface KnownRoute {
  /** The name of the workload whose pod got the request. */
  readonly workload: string;
  readonly image: string;
  readonly port: number;
  /** Names are between two asterisks, and values between backticks. */
  readonly hops: readonly KnownFact[];
  readonly databases: readonly KnownFact[];
}

export interface KnownFact {
  readonly text: string;
  /** The object that the fact is about, as `plural/namespace/name`. */
  readonly object: string;
  /** Where the user has written it. */
  readonly field: { readonly object: string; readonly path: readonly (string | number)[] };
  readonly isFailure?: true;
}
