// Measures how long a cluster with a volume of random bytes takes to save and to open. Argument: the volume's MiB.
// Prints one line of JSON.
import { mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { readSession, writeSession } from '../../cluster/time/session-format.ts';
import { takeSnapshot } from '../../cluster/time/snapshots/snapshot.ts';
import { readStateFile } from '../../host/node/disk/read-state-file.ts';
import { readSessionFile, writeSessionFile } from '../../host/node/disk/session-file.ts';
import { StateLog } from '../../host/node/disk/state-log.ts';
import { createCluster, type SavedState } from '../../index.ts';
import { createScript, MIB, podWithClaim } from '../fixtures/large-volume.ts';
import { TypedLab } from '../sessions/typed-lab.ts';

const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-bench-'));
const [stateFile, sessionFile] = [path.join(dir, 'state.jsonl'), path.join(dir, 'session.kubelab')];

async function timed<Result>(act: () => Result | Promise<Result>): Promise<readonly [Result, number]> {
  const begun = performance.now();
  return [await act(), performance.now() - begun];
}

try {
  const lab = await TypedLab.start({ workers: 1 });
  const { cluster, options } = lab;
  const inPod = (script: string): string => lab.type(`kubectl exec a -- sh -c '${script}'`);
  lab.type(createScript(podWithClaim('a')));
  inPod(`head -c ${Number(process.argv[2]) * MIB} /dev/urandom > /data/large`);
  const [log, saveMs] = await timed(() =>
    StateLog.create(stateFile, { seed: 1, nodes: 1 }, cluster.save() as SavedState),
  );
  const { size } = statSync(stateFile);
  inPod('echo more >> /data/large');
  const [, changeMs] = await timed(() => log.append(cluster.save(log.revision) as SavedState));
  log.close();
  const changeBytes = statSync(stateFile).size - size;
  const [, snapshotMs] = await timed(() => takeSnapshot(cluster));
  const [, openMs] = await timed(() =>
    createCluster({ ...options, resume: readStateFile(stateFile)?.state as SavedState }),
  );
  const [, sessionSaveMs] = await timed(() => writeSessionFile(sessionFile, writeSession(cluster, options, []).text));
  const [, sessionReadMs] = await timed(async () => readSession(await readSessionFile(sessionFile)));
  console.log(JSON.stringify({ saveMs, changeMs, changeBytes, snapshotMs, openMs, sessionSaveMs, sessionReadMs }));
} finally {
  rmSync(dir, { recursive: true, force: true });
}
