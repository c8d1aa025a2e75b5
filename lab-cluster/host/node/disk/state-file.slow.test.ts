// Tests the file with the saved cluster: it can be read again, and damage is an error unless a crash explains it.
import { mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { stateOf } from '../../../components/etcd/data.ts';
import { restoreMembers } from '../../../components/etcd/restore.ts';
import type { StateMachine } from '../../../components/etcd/state-machine.ts';
import type { Cluster, KubeObject } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { readStateFile } from './read-state-file.ts';
import { encodeBatch, encodeHead } from './state-format.ts';
import { needsUnix } from '../../../testing/skip.ts';
import { StateFile } from './state-file.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const OLD_STATE = path.join(import.meta.dirname, '../../../migrations/testdata/state-format-1.jsonl');

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'kubelab-state-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function create(cluster: Cluster, name: string, more: object = {}): void {
  let code = 0;
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, ...more };
  cluster.apply({ type: 'api', request: { method: 'POST', path: CONFIG_MAPS, body } }, (output) => {
    if (output.type === 'api') ({ code } = output.response);
  });
  while (code === 0 && cluster.step());
  expect(code).toBe(201);
}

/** Writes `content` to a file and returns the names of the ConfigMaps in the namespace `default`. */
function namesIn(content: string | Buffer): readonly string[] {
  const file = path.join(folder, 'content.jsonl');
  writeFileSync(file, content);
  const prefix = '/registry/configmaps/default/';
  const keys = readStateFile(file)?.state.etcd.keys ?? [];
  return keys.flatMap(({ key }) => (key.startsWith(prefix) ? [key.slice(prefix.length)] : [])).toSorted();
}

const saved = (state: StateFile): Promise<string | undefined> => new Promise((resolve) => state.afterSave(resolve));

describe('a state file', () => {
  const file = (): string => path.join(folder, 'state.jsonl');
  const options = { seed: 4, nodes: 3, isHeld: () => true, report: (message: string) => expect.unreachable(message) };
  let content = '';

  beforeAll(async () => {
    const cluster = bootedCluster({ seed: 4 });
    const state = new StateFile(file(), options);
    state.follow(cluster);
    for (const name of ['one', 'two', 'three']) {
      create(cluster, name);
      expect(await saved(state)).toBeUndefined();
      expect(namesIn(readFileSync(file())), 'what was saved is in the file at once').toContain(name);
    }
    await state.close();
    content = readFileSync(file(), 'utf8');
    expect(readStateFile(file())?.state).toEqual(JSON.parse(JSON.stringify(cluster.save())));
  });

  test.each([1, 30])(
    'holds a restored backup and the %i writes after it, and nothing that the restore undid',
    async (writes) => {
      const cluster = bootedCluster({ workers: 1, etcdMembers: 3 });
      const { etcd } = cluster.parts.machines;
      const restored = path.join(folder, 'restored.jsonl');
      const state = new StateFile(restored, options);
      state.follow(cluster);
      const backup = stateOf(etcd)?.copy() as StateMachine;
      for (const index of [1, 2, 3, 4, 5, 6, 7, 8]) create(cluster, `undone-${index}`);
      await saved(state);
      const processes = ['etcd-0', 'etcd-1', 'etcd-2', 'kube-apiserver'];
      for (const process of processes) cluster.apply({ type: 'kill', process });
      restoreMembers(etcd, backup);
      for (const process of processes) cluster.apply({ type: 'restart', process });
      cluster.runUntil(cluster.nowUs + 2_000_000);
      const names = Array.from({ length: writes }, (_, index) => `new-${index}`);
      for (const name of names) create(cluster, name);
      await saved(state);
      expect(namesIn(readFileSync(restored)).filter((name) => name !== 'kube-root-ca.crt')).toEqual(names.toSorted());
      await state.close();
    },
  );

  test('loses only the last batch when a crash truncates it at any byte', () => {
    const lines = content.trimEnd().split('\n');
    const third = lines.findIndex((line) => line.includes('/registry/configmaps/default/three'));
    const before = lines.slice(0, third).join('\n').length + 1;
    const length = lines[third]?.length ?? 0;
    for (const cut of [0, 1, 19, 20, 21, length >> 1, length - 1])
      expect(namesIn(content.slice(0, before + cut)), `after ${cut} bytes`).toEqual(['kube-root-ca.crt', 'one', 'two']);
    expect(namesIn(content.slice(0, before + length))).toEqual(['kube-root-ca.crt', 'one', 'three', 'two']);
    expect(
      namesIn(`${content.slice(0, before + 100)}${'\0'.repeat(5000)}`),
      'a power failure left zeros',
    ).not.toContain('three');
  });

  test('reports file, line and byte if it is damaged before the last batch', () => {
    const lines = content.trimEnd().split('\n');
    const second = lines.findIndex((line) => line.includes('/registry/configmaps/default/two'));
    const offset = Buffer.byteLength(lines.slice(0, second).join('\n')) + 1;
    const place = new RegExp(`content.jsonl is damaged at line ${second + 1} \\(byte ${offset}\\)`);
    expect(() => namesIn(content.replace('default/two', 'default/owt'))).toThrow(place);
    expect(() => namesIn(lines.toSpliced(second, 1).join('\n')), 'a line is missing').toThrow(place);
    expect(() => namesIn(content.replace('clusterroles', 'clusterrolls'))).toThrow('damaged at line 2');
    expect(namesIn(content.slice(0, offset)), 'cut off there, as the error proposes').toEqual([
      'kube-root-ca.crt',
      'one',
    ]);
  });

  test('is rejected if it is no state file or a newer version wrote it, and an empty one has no cluster', () => {
    expect(() => namesIn('{"something":"else"}\n')).toThrow('does not hold the state of a kubelab cluster');
    expect(() => namesIn(encodeHead({ seed: 1, nodes: 1 }))).toThrow('the cluster in it is not whole');
    const newer = content.split('\n')[0]?.replace('"kubelab":4', '"kubelab":5') ?? '';
    expect(() => namesIn(newer), 'without its checksum').toThrow('does not hold');
    for (const nothing of ['', '\0'.repeat(4096)]) expect(namesIn(nothing)).toEqual([]);
  });

  test('uses a batch of several lines only if all of them are there', () => {
    const about = {
      term: 1,
      index: 1,
      revision: 1,
      timeUs: 1,
      starts: 1,
      leases: { lastId: 0, leases: [] },
      files: {},
    };
    const key = (name: string, value: unknown): Parameters<typeof encodeBatch>[1][number] => ({
      key: `/registry/configmaps/default/${name}`,
      value,
      createRevision: 1,
      modRevision: 1,
      version: 1,
      lease: 0,
    });
    const long = 'x'.repeat(1024 * 1024);
    const first = [
      encodeHead({ seed: 1, nodes: 1, preset: 'kubeadm' }),
      ...encodeBatch({ ...about, batch: 1 }, [key('a', 1)]),
    ];
    const second = [...encodeBatch({ ...about, batch: 2 }, [key('b', long), key('c', long), key('d', 1)])];
    expect(second).toHaveLength(3);
    expect(namesIn(Buffer.concat([...first, ...second]))).toEqual(['a', 'b', 'c', 'd']);
    expect(namesIn(Buffer.concat([...first, ...second.slice(0, 2)]))).toEqual(['a']);
    // The disk may write the end of an unfinished flush before its beginning.
    const unwritten = Buffer.alloc(second[0]?.length ?? 0);
    expect(namesIn(Buffer.concat([...first, unwritten, ...second.slice(1)]))).toEqual(['a']);
    expect(readStateFile(path.join(folder, 'content.jsonl'))).toMatchObject({ seed: 1, nodes: 1, preset: 'kubeadm' });
  });

  test('is rewritten when it is much larger than its cluster, while changes continue', async () => {
    const cluster = bootedCluster({ seed: 4, workers: 1 });
    const state = new StateFile(file(), options);
    state.follow(cluster);
    const body = { data: { text: 'x'.repeat(500_000) } };
    let pending = 0;
    for (let change = 0; change < 100; change++) {
      create(cluster, `change-${change}`, body);
      pending++;
      void saved(state).then(() => pending--);
      const path = `${CONFIG_MAPS}/change-${change}`;
      cluster.apply({ type: 'api', request: { method: 'DELETE', path } });
      await nextTurn();
      if (change % 10 === 0) expect(() => readStateFile(file())).not.toThrow();
    }
    await state.close();
    expect(pending).toBe(0);
    expect(statSync(file()).size).toBeLessThan(100 * 500_000 * 0.5);
    expect(readStateFile(file())?.state).toEqual(JSON.parse(JSON.stringify(cluster.save())));
  });

  // Under Wine, an open file stays until it is closed.
  test(
    'is written again after it was deleted, but not if another process has locked the directory',
    needsUnix,
    async () => {
      const problems: string[] = [];
      let isHeld = true;
      const cluster = bootedCluster({ seed: 4, workers: 1 });
      const state = new StateFile(file(), {
        ...options,
        isHeld: () => isHeld,
        report: (message) => problems.push(message),
      });
      state.follow(cluster);
      expect(await saved(state)).toBeUndefined();
      rmSync(file());
      create(cluster, 'one');
      expect(await saved(state)).toContain('was deleted or replaced by another program');
      await expect.poll(() => state.problem, { timeout: 60_000 }).toBeUndefined();
      expect(namesIn(readFileSync(file()))).toContain('one');
      isHeld = false;
      rmSync(file());
      create(cluster, 'two');
      expect(await saved(state)).toContain('was deleted or replaced by another program');
      await state.close();
      expect(problems).toHaveLength(3);
      expect(state.problem).toContain('another process has taken over the directory');
    },
  );
});

describe('a state file of format 1', () => {
  test('is read completely, and a cluster continues from it', () => {
    const kept = readStateFile(OLD_STATE);
    expect(kept).toMatchObject({ seed: 7, nodes: 1 });
    if (kept === undefined) return;
    const cluster = bootedCluster({ seed: 7, workers: 1, resume: kept.state });
    const wordOf = (object: string): unknown =>
      (cluster.objectAt(object) as (KubeObject & { data?: { word?: string } }) | undefined)?.data?.word;
    const words = ['default/first', 'default/changed', 'default/gone', 'team/uebung'].map((name) =>
      wordOf(`configmaps/${name}`),
    );
    expect(words).toEqual(['first', 'new', undefined, 'Übung 練習']);
    expect(cluster.objectAt('deployments/default/web')?.metadata.uid).toMatch(/^[0-9a-f-]{36}$/);
  });

  test('gains the add-ons, the storage classes and the zones that a new cluster has', () => {
    const resume = readStateFile(OLD_STATE)?.state;
    const cluster = bootedCluster({ seed: 7, workers: 1, addons: true, ...(resume && { resume }) });
    cluster.runUntil(cluster.nowUs + 60_000_000);
    expect(cluster.objectAt('deployments/default/web')).toMatchObject({ status: { readyReplicas: 2 } });
    expect(cluster.objectAt('deployments/kube-system/coredns')).toMatchObject({ status: { readyReplicas: 2 } });
    expect(cluster.objectAt('storageclasses/standard')).toMatchObject({ volumeBindingMode: 'WaitForFirstConsumer' });
    expect(cluster.objectAt('nodes/node-1')?.metadata.labels).toMatchObject({
      'topology.kubernetes.io/zone': 'lab-1a',
    });
  });

  test('loses only an unfinished last batch; damage before it is an error', () => {
    const old = readFileSync(OLD_STATE, 'utf8');
    const whole = namesIn(old);
    expect(whole).toEqual(['changed', 'first', 'kube-root-ca.crt']);
    expect(namesIn(old.slice(0, -10))).toEqual(whole);
    expect(() => namesIn(old.replace('{"commit"', '{"comm'))).toThrow('is damaged at line');
    expect(() => namesIn(old.slice(0, 5000))).toThrow('the cluster in it is not whole');
  });
});
