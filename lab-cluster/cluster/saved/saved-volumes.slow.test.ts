// Tests that every kind of volume keeps its files in a restart, and what programs see on a full disk.
import { expect, test } from 'vitest';
import { createScript, podWithClaim } from '../../testing/fixtures/large-volume.ts';
import { TypedLab } from '../../testing/sessions/typed-lab.ts';
import type { Cluster } from '../cluster-types.ts';
import { takeSnapshot } from '../time/snapshots/snapshot.ts';
import type { SavedState } from './saved-state.ts';
import { type PackedState, packState, unpackState } from './volumes/packed-state.ts';

const podWith = (volume: object, container: object = { image: 'busybox:1.36', command: ['sleep', 'infinity'] }) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'a' },
  spec: {
    containers: [{ name: 'main', volumeMounts: [{ name: 'data', mountPath: '/data' }], ...container }],
    volumes: [{ name: 'data', ...volume }],
  },
});
const CLAIM = { persistentVolumeClaim: { claimName: 'a' } };
const claimOf = (size: string): object => podWithClaim('a', size)[0] ?? {};
const ON_NODE = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-1'] }] };
const LOCAL = { storageClassName: 'local', accessModes: ['ReadWriteOnce'] };

const KINDS = {
  claim: podWithClaim('a'),
  hostPath: [podWith({ hostPath: { path: '/srv/data' } })],
  emptyDir: [podWith({ emptyDir: {} })],
  'local volume': [
    {
      ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'a' } },
      spec: {
        ...LOCAL,
        capacity: { storage: '1Gi' },
        local: { path: '/mnt' },
        nodeAffinity: { required: { nodeSelectorTerms: [ON_NODE] } },
      },
    },
    { ...claimOf('1Gi'), spec: { ...LOCAL, resources: { requests: { storage: '1Gi' } } } },
    podWith(CLAIM),
  ],
};

async function labWith(objects: readonly object[]): Promise<TypedLab> {
  const lab = await TypedLab.start({ workers: 1 });
  lab.type(createScript(objects));
  return lab;
}

const inPod = (lab: TypedLab, script: string): string =>
  lab.type(
    `until kubectl exec a -- true 2> /dev/null; do sleep 1; done; kubectl exec -i a -- sh 2>&1 <<'END'\n${script}\ntrue\nEND`,
  );

/** Fills 1 GiB, and prints the error. */
const fillUp = (folder: string): string =>
  `for n in 1 2 3 4 5; do dd if=/dev/zero of=${folder}/filler-$n bs=1M count=250 2>&1 | grep -o "No space.*"; done`;

function restarted(state: SavedState | undefined): Promise<TypedLab> {
  const json = JSON.stringify(state && packState(state));
  return TypedLab.start({ workers: 1 }, { resume: unpackState(JSON.parse(json) as PackedState) });
}

test.each(Object.entries(KINDS))(
  'a %s keeps 9 MiB and a note beside them, with owners and links',
  async (_, objects) => {
    const lab = await labWith(objects);
    inPod(
      lab,
      'cd /data; head -c 9437184 /dev/urandom > big; echo keep > note; chown 5:6 note; ln note also; ln -s note link',
    );
    const listing = 'cd /data; md5sum big; cat link; stat -c "%n %u:%g %h %Y" note also';
    const before = inPod(lab, listing);
    expect(before).toMatch(/^[\da-f]{32} {2}big\nkeep\nnote 5:6 2 /);
    expect(inPod(await restarted(lab.cluster.save()), listing)).toBe(before);
  },
);

test('a snapshot shares the list of an unchanged volume, so a bookmark takes no time for it', async () => {
  const lab = await labWith(KINDS.claim);
  inPod(lab, 'echo keep > /data/note');
  const diskOf = (cluster: Cluster) =>
    Object.entries(takeSnapshot(cluster)?.state.volumes ?? {}).find(([name]) => name.startsWith('disk/'));
  const first = diskOf(lab.cluster)?.[1] ?? expect.fail('the disk is not saved');
  lab.wait(30);
  expect(diskOf(lab.cluster)?.[1]).toBe(first);
});

test.each([
  [
    'a claim of 10Gi',
    podWithClaim('a', '10Gi'),
    /10240 +1024 +0 100% \/data\ndf: kubelab limits the files on \/data to 1 GiB/,
  ],
  ['the disk of a node', KINDS.hostPath, / +0 100% \/data/],
])('%s is full at 1 GiB: the write fails, df agrees, and the files stay', async (_, objects, df) => {
  const lab = await labWith(objects);
  expect(inPod(lab, `echo keep > /data/note; ${fillUp('/data')}`)).toBe('No space left on device');
  expect(inPod(lab, 'df -m /data')).toMatch(df);
  expect(inPod(lab, 'echo more >> /data/note; cat /data/note')).toMatch(/No space left on device\nkeep$/);
  expect(inPod(lab, 'rm /data/filler-1; echo more >> /data/note; cat /data/note')).toBe('keep\nmore');
});

test('etcdctl cannot save a snapshot on the full disk of a node, and the cluster keeps its objects', async () => {
  const lab = await TypedLab.start({ workers: 1, preset: 'kubeadm' });
  const pki = '/etc/kubernetes/pki/etcd';
  const save = `etcdctl --cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key snapshot save /srv/backup.db`;
  const printed = lab.type(`ssh control-plane sudo sh 2>&1 <<'END'\n${fillUp('/srv')}; ${save} || echo failed\nEND`);
  expect(printed).toMatch(/backup\.db\.part \(no space left on device\)\nfailed$/);
  // Simplified: the limit is kubelab's, and etcd's own data does not count towards it. The fault `fill-disk` stops
  // etcd.
  lab.type('kubectl create configmap later');
  expect((await restarted(lab.cluster.save())).cluster.objectAt('configmaps/default/later')).toBeDefined();
});

test('df shows the real free space of a large claim that is far from the limit', async () => {
  expect(inPod(await labWith(podWithClaim('a', '10Gi')), 'df -m /data')).toMatch(/10240 +0 +10240 +0% \/data$/);
});

const variables = (values: Readonly<Record<string, string>>) =>
  Object.entries(values).map(([name, value]) => ({ name, value }));
const mountedAt = (mountPath: string) => [{ name: 'data', mountPath }];
const TEXT = 'x'.repeat(3000);
const sql = (client: string) => ({
  first: `${client} "create table notes (s text); insert into notes values ('first')"`,
  large: `${client} "insert into notes values ('${TEXT}')"`,
  count: `${client} "select count(*) from notes"`,
});

const DATABASES = {
  PostgreSQL: {
    container: { image: 'postgres:16', env: variables({ POSTGRES_PASSWORD: 'pw', PGDATA: '/data/pg' }) },
    folder: '/data',
    ...sql('psql -U postgres -Atc'),
    error: 'could not extend file "base/5/16384": No space left on device',
  },
  MySQL: {
    container: {
      image: 'mysql:8.4',
      env: variables({ MYSQL_ALLOW_EMPTY_PASSWORD: '1', MYSQL_DATABASE: 'shop' }),
      volumeMounts: mountedAt('/var/lib/mysql'),
    },
    folder: '/var/lib/mysql',
    ...sql('mysql -N shop -e'),
    error: "ERROR 1030 (HY000) at line 1: Got error 28 - 'No space left on device' from storage engine",
  },
  MongoDB: {
    container: { image: 'mongo:7', volumeMounts: mountedAt('/data/db') },
    folder: '/data/db',
    first: `mongosh --quiet --eval 'db.notes.insertOne({s: "first"})'`,
    large: `mongosh --quiet --eval 'db.notes.insertOne({s: "${TEXT}"})'`,
    count: `mongosh --quiet --eval 'db.notes.countDocuments()'`,
    error: 'MongoServerError[OutOfDiskSpace]: 28: No space left on device',
  },
};

test.each(Object.entries(DATABASES))(
  '%s reports a write to a full disk, and keeps its earlier rows',
  async (_, database) => {
    const { container, folder, first, large, count, error } = database;
    const lab = await labWith([claimOf('1Gi'), podWith(CLAIM, container)]);
    lab.wait(30);
    inPod(lab, `${first}; ${fillUp(folder)}`);
    expect(inPod(lab, large)).toContain(error);
    expect(inPod(lab, count)).toBe('1');
    inPod(lab, `rm ${folder}/filler-*`);
    const next = await restarted(lab.cluster.save());
    next.wait(60);
    expect(inPod(next, `${count}; ${large} > /dev/null; ${count}`)).toBe('1\n2');
  },
);

test('Redis refuses writes and SAVE on a full disk, and logs the rest when there is room again', async () => {
  const lab = await labWith([claimOf('1Gi'), podWith(CLAIM, { image: 'redis:7', args: ['--appendonly', 'yes'] })]);
  lab.wait(5);
  inPod(lab, `redis-cli set first 1; ${fillUp('/data')}`);
  const refusal = 'MISCONF Errors writing to the AOF file: No space left on device';
  const answers = inPod(
    lab,
    `redis-cli set large ${TEXT}; redis-cli set refused 1; redis-cli save; redis-cli get first`,
  );
  expect(answers.split(/\n+/)).toEqual([refusal, refusal, 'ERR', '1']);
  expect(inPod(lab, 'rm /data/filler-*; redis-cli set last 1')).toBe('OK');
  const next = await restarted(lab.cluster.save());
  next.wait(60);
  expect(inPod(next, 'redis-cli keys "*" | sort')).toBe('first\nlarge\nlast');
});
