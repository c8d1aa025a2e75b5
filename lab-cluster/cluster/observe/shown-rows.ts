// Hides the values of Secrets in the rows of steps and pods, which quote the errors of the runtime, of probes and of
// hooks.
import { outcomeOf } from '../../base/sim/decision.ts';
import { withoutValuesOf } from '../../explain/judge/hidden-secrets.ts';
import type { PodRow, SpanRow } from '../../explain/view-model/picture-types.ts';
import { spanRow } from '../../explain/view-model/span-row.ts';
import type { StoreObserver } from './observe-store.ts';
import { secretsAround } from './pod-secrets.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';

/** A delta compares rows by identity. */
const shownPods = new WeakMap<PodRow, PodRow>();

export function mayQuotePod({ kind, object, end }: SpanRecord): boolean {
  return (kind === 'runtime' || kind === 'sync') && object.startsWith('pods/') && outcomeOf(end) === 'failed';
}

export function shownSpan(store: StoreObserver, record: SpanRecord): SpanRow {
  const row = spanRow(record);
  if (!mayQuotePod(record)) return row;
  const secrets = secretsAround(store, store.objectAt(row.object, row.startUs), []);
  const shown = (text: string): string => withoutValuesOf(secrets, text);
  return { ...row, saw: shown(row.saw), decided: shown(row.decided), wrote: shown(row.wrote) };
}

export function shownPod(store: StoreObserver, row: PodRow, timeUs: Micros | undefined): PodRow {
  if (row.reason === '' || row.node === '') return row;
  const known = shownPods.get(row);
  if (known !== undefined) return known;
  const reason = withoutValuesOf(
    secretsAround(store, store.objectAt(`pods/${row.namespace}/${row.name}`, timeUs), []),
    row.reason,
  );
  const shown = reason === row.reason ? row : { ...row, reason };
  shownPods.set(row, shown);
  return shown;
}
