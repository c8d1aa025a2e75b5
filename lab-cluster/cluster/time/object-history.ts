// The history of one object: each kept version with its writer, the reasons for the write, and what it changed.
import type { Catalog } from '../../api/catalog.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import { diffObjects } from '../../explain/view-model/diff.ts';
import type { DiffLine, SpanRow } from '../../explain/view-model/picture-types.ts';
import { causesOf } from '../../explain/view-model/reasons.ts';
import { storedRow, type TraceReader } from '../../explain/view-model/span-row.ts';
import { actorTitle } from '../../explain/view-model/titles.ts';
import type { ClusterParts } from '../cluster-types.ts';
import type { ObjectVersion } from '../observe/observe-store.ts';

export interface VersionRow {
  readonly revision: number;
  /** The revision of the version before. 0 if no earlier version is kept. */
  readonly previous: number;
  readonly timeUs: Micros;
  /** `kept`: the oldest version that is kept, of an object that is older. */
  readonly change: 'created' | 'changed' | 'deleted' | 'kept';
  /** Whether the write changed only the status, or fields that the diff leaves out. An undo sets neither. */
  readonly isStatusOnly: boolean;
  /** `You`, a component, or a field manager. Empty if unknown. */
  readonly who: string;
  /** The causes of the write, nearest first. Empty if the trace no longer has them. */
  readonly why: readonly string[];
  /** The step of the commit in the trace, or 0. */
  readonly span: SpanId;
  readonly diff: readonly DiffLine[];
}

/** The newest `limit` versions, newest first, and the number of all kept versions. */
export function objectHistory(
  { store, kernel }: ClusterParts,
  object: string,
  limit: number,
): { readonly versions: readonly VersionRow[]; readonly count: number } {
  const all = store.versionsOf(object);
  const from = Math.max(0, all.length - limit);
  const versions = all
    .slice(from)
    .map((version, at) => rowOf(kernel.trace, version, all[from + at - 1], store.catalog));
  return { versions: versions.reverse(), count: all.length };
}

function rowOf(
  trace: TraceReader,
  version: ObjectVersion,
  previous: ObjectVersion | undefined,
  catalog: Catalog,
): VersionRow {
  const { revision, timeUs, value, isFirst } = version;
  const before = previous?.value;
  const commit = storedRow(trace, version.span);
  const change = value === undefined ? 'deleted' : isFirst ? 'created' : before === undefined ? 'kept' : 'changed';
  return {
    revision,
    previous: previous?.revision ?? 0,
    timeUs,
    change,
    isStatusOnly:
      change === 'changed' &&
      diffObjects({ ...before, status: undefined }, { ...value, status: undefined }).length === 0,
    who: (commit && writerOf(trace, commit)) ?? newestManager(value),
    why: commit === undefined ? [] : causesOf(commit, (id) => storedRow(trace, id), catalog).map(({ text }) => text),
    span: commit?.id ?? 0,
    diff: diffObjects(before, value),
  };
}

/** The sender of the request that caused a commit. */
function writerOf(trace: TraceReader, commit: SpanRow): string | undefined {
  let step = trace.get(commit.cause);
  let user: string | undefined;
  for (; step !== undefined && (step.kind === 'serve' || step.kind === 'commit'); step = trace.get(step.cause)) {
    const detail = (step.end.detail ?? {}) as { readonly user?: string; readonly pod?: string };
    user ??= detail.pod === undefined || detail.pod === '' ? detail.user : `Pod ${detail.pod}`;
  }
  if (step?.kind === 'request') return step.component === 'kubectl' ? 'You' : actorTitle(step.component);
  return step?.kind === 'input' ? 'You' : user;
}

/** Without the trace, the newest entry of `managedFields` names the writer. */
function newestManager(object: KubeObject | undefined): string {
  const entries = object?.metadata.managedFields ?? [];
  return (
    entries.reduce((newest, entry) => ((entry.time ?? '') >= (newest?.time ?? '') ? entry : newest), entries[0])
      ?.manager ?? ''
  );
}
