// Tests that the disks of earlier releases become lists of files.
import { expect, test } from 'vitest';
import { base64OfLatin } from '../base/text/base64.ts';
import { migrateVolumeTexts } from './volume-texts.ts';

const CHANGES_ONLY = ['', 0, 0, 0, 0, 'deleted', ''];
const ROOT = ['/', 0o755, 0, 0, 0, 'folder', ''];
const file = (path: string, content = 'text') => [path, 0o644, 0, 0, 7, 'file', content];
const nodeFiles = (entries: readonly unknown[], more = {}) =>
  migrateVolumeTexts({ files: { 'node/node-1': JSON.stringify(entries), ...more } }).volumes['node/node-1'];

test('takes the files out of the texts of disks, emptyDirs and nodes, and leaves their facts', () => {
  const files = {
    'disk/used': JSON.stringify({ zone: 'a', files: [ROOT, file('/a')] }),
    'disk/unused': '{"zone":"b"}',
    'emptyDir/uid/cache': JSON.stringify({ node: 'node-1', files: [ROOT, file('/b')] }),
    'node/node-1': JSON.stringify([CHANGES_ONLY, file('/c')]),
    other: 'stays',
  };
  expect(migrateVolumeTexts({ files, lostFiles: [] })).toEqual({
    files: {
      'disk/used': '{"zone":"a"}',
      'disk/unused': '{"zone":"b"}',
      'emptyDir/uid/cache': '{"node":"node-1"}',
      other: 'stays',
    },
    volumes: { 'disk/used': [ROOT, file('/a')], 'emptyDir/uid/cache': [ROOT, file('/b')], 'node/node-1': [file('/c')] },
    lostFiles: [],
  });
});

test("a whole disk without the kubelet's configuration has lost it to its user", () => {
  const configuration = '/var/lib/kubelet/config.yaml';
  expect(nodeFiles([ROOT, file('/mine')])).toEqual([ROOT, file('/mine'), [configuration, 0, 0, 0, 0, 'deleted', '']]);
  expect(nodeFiles([ROOT, file(configuration)])).toEqual([ROOT, file(configuration)]);
});

test('descriptions of certificates give way to the installed ones, unless the release had real certificates', () => {
  const entries = [CHANGES_ONLY, file('/etc/kubernetes/pki/etcd/ca.crt', base64OfLatin('kubelab simulates this file'))];
  expect([nodeFiles(entries), nodeFiles(entries, { 'pki/dates': '0 0' })]).toEqual([[], entries.slice(1)]);
});

test("knows which disks were left out only from a snapshot or a bookmark's notes", () => {
  const lost = (files: Record<string, string>) => migrateVolumeTexts({ files }).lostFiles;
  expect([lost({}), lost({ editor: '{"tooLarge":["pvc-1"]}' })]).toEqual(['unknown', ['pvc-1']]);
});

test('rejects files that are not a list of entries', () => {
  expect(() => nodeFiles([['/']])).toThrow('it is damaged');
});
