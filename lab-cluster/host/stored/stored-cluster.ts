// Opens a cluster in a browser. It sets damaged records aside, and leaves unreadable ones and those of a newer release
// as they are.
import { type SavedState, VolumeSum } from '../../index.ts';
import { migrateVolumeTexts } from '../../migrations/volume-texts.ts';
import type { Platform } from '../pace.ts';
import type { OpenSaved } from '../saved-folder-types.ts';
import { type NotedState, readNotes } from '../saved-notes.ts';
import { historyOf, StateSum } from '../state-sum.ts';
import { isStorageBlocked, isStorageFull, type RecordFolder, storageProblem } from './record-folder.ts';
import { openStoredPast, readStoredPast } from './stored-past.ts';
import { FORMAT, STATE, type StoredBatch, type StoredRecord, StoredState } from './stored-state.ts';

/** Format 1 has its volumes among the texts. */
const FORMATS = [1, FORMAT];

class NewerRecords extends Error {}

interface IntactPart {
  readonly batches: readonly StoredBatch[];
  readonly volumes: SavedState['volumes'];
}

/** `hold` returns undefined if another tab uses the folder. */
export function storedClusters(
  hold: (dir: string) => Promise<RecordFolder | undefined>,
  platform: Platform,
): OpenSaved {
  return async ({ dir, afresh = false, discardsUnreadable = false }, report) => {
    let folder: RecordFolder | undefined;
    try {
      folder = await hold(dir);
      if (folder === undefined)
        return { result: { outcome: 'held', problem: 'another tab is using the saved cluster' } };
      const records = await folder.read(STATE);
      const intact = intactPart(records);
      const kept = afresh ? undefined : sumOf(intact);
      const stored = await readStoredPast(folder);
      const unreadable = [...records, ...(kept ? [...stored.values()].flat() : [])].find(
        (record) => record instanceof Error,
      );
      if (unreadable !== undefined && !afresh && !discardsUnreadable) {
        await folder.close();
        return {
          result: {
            outcome: 'unreadable',
            problem: storageProblem(unreadable),
            ...(kept && { options: kept.options }),
          },
          ...(kept && { kept }),
        };
      }
      const isDamaged = !afresh && (intact.batches.at(-1)?.batch ?? -1) + 1 < records.length;
      if (isDamaged) await folder.write([{ name: 'damaged state', from: 0, values: records.map(String) }]);
      if (kept === undefined && records.length > 0) await folder.write([{ name: STATE, from: 0, values: [] }]);
      const outcome =
        kept === undefined ? 'A new cluster starts.' : 'It continues with what was saved before the damage.';
      const problem = isDamaged && { pastProblem: `The cluster in the browser's storage is damaged. ${outcome}` };
      const { past, ...lostPast } = await openStoredPast(folder, stored, { continued: kept, report });
      return {
        result: { outcome: 'kept', ...(kept && { options: kept.options }), ...lostPast, ...problem },
        ...(past && { past }),
        file: new StoredState(folder, platform, report),
        ...(kept && { kept }),
      };
    } catch (error) {
      await folder?.close();
      const newer =
        error instanceof NewerRecords &&
        `a newer version of kubelab has saved a cluster here (${error.message}), which stays unchanged`;
      const isFinal = newer || afresh || discardsUnreadable || isStorageBlocked(error) || isStorageFull(error);
      return { result: { outcome: isFinal ? 'failed' : 'unreadable', problem: newer || storageProblem(error) } };
    }
  };
}

/** The saves before the first damaged or missing record. */
function intactPart(records: readonly unknown[]): IntactPart {
  const batches: StoredBatch[] = [];
  const sum = new VolumeSum();
  for (const [index, text] of records.entries()) {
    try {
      const record = JSON.parse(String(text)) as Partial<StoredRecord>;
      if (record.format !== undefined && !FORMATS.includes(record.format))
        throw new NewerRecords(`format ${record.format}`);
      if (record.batch !== index) break;
      if ('change' in record) sum.add(record.change);
      else if (!('etcd' in record) || !Array.isArray(record.etcd?.keys)) break;
      else {
        batches.push(record as StoredBatch);
        sum.commit();
      }
    } catch (error) {
      if (error instanceof NewerRecords) throw error;
      break;
    }
  }
  return { batches, volumes: sum.volumes };
}

function sumOf({ batches, volumes }: IntactPart): NotedState | undefined {
  const last = batches.at(-1);
  if (last === undefined) return undefined;
  const sum = new StateSum();
  for (const { etcd } of batches) sum.add(etcd.keys, etcd);
  const history = historyOf(batches.map(({ etcd }) => ({ ...etcd, keys: etcd.history?.versions ?? [] })));
  const { revision, term, index, leases } = last.etcd;
  const files = batches.findLast((batch) => batch.files !== undefined)?.files ?? {};
  const state: SavedState = {
    timeUs: last.timeUs,
    starts: last.starts,
    ...(last.format === 1 ? migrateVolumeTexts({ files }) : { files, volumes }),
    etcd: { revision, term, index, leases, whole: true, keys: sum.present, ...(history && { history }) },
  };
  const kept = readNotes(state, {});
  if (typeof kept === 'string') throw new NewerRecords(kept);
  return kept;
}
