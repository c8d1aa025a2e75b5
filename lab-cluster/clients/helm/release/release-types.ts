// One revision of a release, with the names of the JSON that Helm stores. Empty fields are left out, as Helm does.
import type { JsonMap } from '../../kubectl/values.ts';

export type ReleaseStatus =
  | 'unknown'
  | 'deployed'
  | 'uninstalled'
  | 'superseded'
  | 'failed'
  | 'uninstalling'
  | 'pending-install'
  | 'pending-upgrade'
  | 'pending-rollback';

export interface Release {
  readonly name: string;
  readonly info: ReleaseInfo;
  readonly chart: StoredChart;
  /** The values that the user supplied. */
  readonly config?: JsonMap | undefined;
  readonly manifest?: string | undefined;
  readonly hooks?: readonly Hook[] | undefined;
  /** The revision. */
  version: number;
  readonly namespace: string;
  /** Helm 3 writes none, and applies on the client. */
  readonly apply_method?: 'ssa' | 'csa';
  /** Those of its Secret. They are no part of the JSON. */
  readonly labels: Readonly<Record<string, string>>;
}

/** Times are in the format of RFC 3339. */
export interface ReleaseInfo {
  readonly first_deployed?: string | undefined;
  readonly last_deployed?: string | undefined;
  deleted?: string | undefined;
  description?: string | undefined;
  status: ReleaseStatus;
  readonly notes?: string | undefined;
}

/** Helm stores no subcharts. */
export interface StoredChart {
  readonly metadata: StoredMetadata;
  readonly lock: unknown;
  readonly templates: readonly StoredFile[] | null;
  readonly values: JsonMap | null;
  /** In base64. */
  readonly schema: string | null;
  readonly files: readonly StoredFile[] | null;
}

export interface StoredMetadata {
  readonly name: string;
  readonly version: string;
  readonly appVersion?: string | undefined;
  readonly annotations?: Readonly<Record<string, string>> | undefined;
  readonly dependencies?: readonly { readonly name: string }[] | undefined;
}

export interface StoredFile {
  readonly name: string;
  /** In base64. */
  readonly data: string;
}

export interface Hook {
  readonly name: string;
  readonly kind: string;
  /** Its template. */
  readonly path: string;
  readonly manifest: string;
  readonly events?: readonly string[] | undefined;
  last_run?: HookRun;
  readonly weight?: number | undefined;
  delete_policies?: readonly string[] | undefined;
  readonly output_log_policies?: readonly string[] | undefined;
}

export interface HookRun {
  readonly started_at?: string | undefined;
  readonly completed_at?: string | undefined;
  readonly phase: '' | 'Unknown' | 'Running' | 'Succeeded' | 'Failed';
}

/** How an action writes objects and waits for them. */
export interface ActionOptions {
  readonly hasHooks: boolean;
  /** For each hook, and for each wait. */
  readonly timeoutMs: number;
  /** Waits for all objects, and not only for hooks. */
  readonly waits: boolean;
  readonly waitsForJobs?: boolean;
  readonly forcesConflicts?: boolean | undefined;
  readonly replaces?: boolean | undefined;
  /** After a failure, deletes the objects that the action created. */
  readonly cleansUp?: boolean;
  /** `true`, `false`, or `auto` for the method of the earlier revision. */
  readonly serverSide?: string;
  /** 0 or undefined: no limit. */
  readonly maxHistory?: number;
  readonly description?: string;
}

export const DEFAULT_TIMEOUT_MS = 300_000;
export const DEFAULT_MAX_HISTORY = 10;

/** What a chart and its values contribute to a release. */
export type ReleaseContent = Pick<Release, 'chart' | 'config' | 'manifest' | 'hooks'>;
