// Tests that a control-plane node works with the files that the first release installed on it.
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readSession } from '../cluster/time/session-format.ts';
import type { SavedFiles } from '../unix/files/saved-entries.ts';
import { longHistories, samplePath } from '../testing/sessions/earlier-release.node.ts';
import { TypedLab } from '../testing/sessions/typed-lab.ts';
import { migrateNodeSettings } from './node-files.ts';

interface OldSession {
  readonly state: { readonly files: Record<string, string> };
}

const NODE = 'node/control-plane';
const sample = gunzipSync(readFileSync(samplePath('other-history.kubelab'))).toString();
const filesIn = (session: string): SavedFiles =>
  JSON.parse((JSON.parse(session) as OldSession).state.files[NODE] ?? '') as SavedFiles;

/** Without its history, only the stored files can make the cluster work. */
async function openStoredState(files: SavedFiles): Promise<TypedLab> {
  const session = JSON.parse(sample) as OldSession;
  session.state.files[NODE] = JSON.stringify(files);
  const lab = await TypedLab.start({ workers: 1 });
  await lab.call('openSessionFile', { text: JSON.stringify({ ...session, recording: 'left out' }) });
  return lab;
}

test('the controller manager of 0.1.0 creates pods, and the API server reaches the kubelet beside it', async () => {
  const lab = await openStoredState(filesIn(sample));
  expect(lab.type('kubectl create deployment new --image=nginx; kubectl rollout status deployment/new')).toContain(
    'successfully',
  );
  expect(lab.type('kubectl -n kube-system logs kube-scheduler-control-plane')).not.toBe('');
});

test('a control-plane node that was saved without etcdctl and etcdutl gets them', async () => {
  const lab = await openStoredState(filesIn(sample).filter(([path]) => !path.includes('/bin/etcd')));
  expect(lab.type('ssh control-plane "etcdctl version; etcdutl version"')).toMatch(
    /^etcdctl version[^]*etcdutl version/,
  );
});

test('settings that are complete stay as they are', () => {
  const migrated = readSession(sample).state.volumes[NODE] ?? [];
  const current = filesIn(longHistories()['kubeadm-with-a-drain']?.session ?? '');
  expect(migrated).not.toEqual([]);
  expect([migrateNodeSettings(migrated), migrateNodeSettings(current)]).toEqual([migrated, current]);
});
