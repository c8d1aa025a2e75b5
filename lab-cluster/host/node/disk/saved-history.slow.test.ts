// Tests that etcd's old revisions pass through a state file, in its first batch and in later ones.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { stateOf } from '../../../components/etcd/data.ts';
import { type Cluster, createCluster, type SavedState } from '../../../index.ts';
import { readSession, writeSession } from '../../../cluster/time/session-format.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { readStateFile } from './read-state-file.ts';
import { StateLog } from './state-log.ts';

const root = mkdtempSync(path.join(tmpdir(), 'kubelab-history-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const COMPACT = 'etcdctl compact $(etcdctl get x -w json | jq .header.revision)';
const LARGE = 'for n in 1 2 3 4 5 6; do { echo $n; head -c 1000000 /dev/zero | tr "\\0" x; } | etcdctl put large; done';

/** Runs each script, and saves a batch after it. */
async function saveAfter(
  ...scripts: readonly string[]
): Promise<{ readonly cluster: Cluster; readonly resume: SavedState }> {
  const cluster = bootedCluster({ workers: 1 });
  const runner = new ScriptRunner(cluster);
  const file = path.join(mkdtempSync(path.join(root, 'file-')), 'state.jsonl');
  let log: StateLog | undefined;
  for (const script of scripts) {
    expect(runner.run(`set -e; ${script}`)).toMatchObject({ exitCode: 0 });
    const state = cluster.save(log?.revision, 'all') as SavedState;
    if (log === undefined) log = await StateLog.create(file, { seed: 1, nodes: 1 }, state);
    else await log.append(state);
  }
  log?.close();
  return { cluster, resume: readStateFile(file)?.state as SavedState };
}

function historyOf(cluster: Cluster) {
  const store = stateOf(cluster.parts.machines.etcd)?.store ?? expect.unreachable();
  const { revision, compactRevision } = store;
  const events = store.eventsFrom(compactRevision + 1);
  return {
    revision,
    compactRevision,
    versions: store.versions().map(({ commit: _, ...version }) => version),
    events: events.ok && events.value.map(({ key, modRevision }) => [key, modRevision, store.timeOf(modRevision)]),
  };
}

test.each([
  ['without a compaction', ['etcdctl put a 1; etcdctl put a 2', 'etcdctl put a 3; etcdctl del a', 'etcdctl put a 4']],
  [
    'with a compaction before the first batch',
    [`etcdctl put a 1; etcdctl put a 2; ${COMPACT}; etcdctl put a 3`, 'etcdctl del a'],
  ],
  [
    'with a compaction in a later batch',
    ['etcdctl put a 1; etcdctl put b 1', 'etcdctl del b', `${COMPACT}; etcdctl put a 2`],
  ],
])('continues with every version and the instant of its commit, %s', async (_, scripts) => {
  const { cluster, resume } = await saveAfter(...scripts);
  expect(historyOf(createCluster({ workers: 1, resume }))).toEqual(historyOf(cluster));
});

test.each([
  ['the first batch', [LARGE, 'etcdctl put a 1']],
  ['a later batch', ['etcdctl put a 0', LARGE, 'etcdctl put a 1']],
])('counts the oldest versions as compacted if %s has too many', async (_, scripts) => {
  const { cluster, resume } = await saveAfter(...scripts);
  const continued = historyOf(createCluster({ workers: 1, resume }));
  stateOf(cluster.parts.machines.etcd)?.store.compact(continued.compactRevision);
  expect(continued).toEqual(historyOf(cluster));
  expect(continued.versions.filter(({ key }) => key === 'large').map(({ version }) => version)).toEqual([
    2, 3, 4, 5, 6,
  ]);
});

test('a session file keeps the history from which its timeline began, and is rejected if that has a gap', async () => {
  const { resume } = await saveAfter('etcdctl put a 1; etcdctl del a');
  const sessionFrom = (start: SavedState): string =>
    writeSession(createCluster({ workers: 1, resume }), { resume: start }, []).text;
  expect(readSession(sessionFrom(resume)).recording).toMatchObject({ start: resume });
  const history = resume.etcd.history ?? expect.unreachable();
  const withGap = {
    ...resume,
    etcd: {
      ...resume.etcd,
      history: { ...history, versions: history.versions.filter(({ key, version }) => key !== 'a' || version === 0) },
    },
  };
  expect(() => readSession(sessionFrom(withGap))).toThrow('recording.start.etcd.history');
});
