// Tests session files: saving, replaying, files of other releases, and files that must be refused.
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { packetAction } from '../../../cluster/inputs/packet-action.ts';
import { parseTaggedJson, taggedJson } from '../../../cluster/time/session-json.ts';
import { fingerprintOf } from '../../../testing/sessions/random-session.ts';
import { TypedLab } from '../../../testing/sessions/typed-lab.ts';
import { runSessionCommand } from '../../../cli/session-commands.ts';
import { readSessionFile, writeSessionFile } from './session-file.ts';
import { version } from '../../../../package.json';
import { RELEASE } from '../../../base/release.ts';
import { samplePath } from '../../../testing/sessions/earlier-release.node.ts';
import { expectMode } from '../../../testing/file-mode.ts';

const FIXTURE = path.join(import.meta.dirname, '../../../migrations/testdata/format-1.kubelab');
const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-session-'));
let lab: TypedLab;
let text = '';
let fingerprint = '';

beforeAll(async () => {
  lab = await TypedLab.start({ seed: 3, runtime: 'cri-o' });
  lab.type('kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80');
  await lab.call('addBookmark', { name: 'exposed' });
  lab.type(
    'kubectl rollout status deployment/web; echo grüß | kubectl exec -i deploy/web -- cat; kubectl create secret generic s --from-literal=a=b',
  );
  lab.cluster.act(packetAction({ service: 'default/web' }));
  lab.wait(1);
  ({ text } = await lab.call('saveSessionFile', null));
  fingerprint = fingerprintOf(lab.cluster);
});
afterAll(() => rmSync(dir, { recursive: true }));

async function replay(content: Buffer | undefined, file = path.join(dir, 'given.kubelab')): Promise<string> {
  if (content !== undefined) writeFileSync(file, content);
  const lines: string[] = [];
  const code = await runSessionCommand(
    { command: 'replay', file },
    { out: (line) => lines.push(line), err: (line) => lines.push(line) },
  );
  return `${code} ${lines.join('\n').replace(file, 'FILE')}`;
}

interface Editable {
  format: number;
  release: string;
  options: { workers: number };
  state: { etcd: { keys: unknown[] } };
  recording: { inputs: unknown[] };
}

function changed(change: (session: Editable) => unknown): Buffer {
  const session = JSON.parse(text) as Editable;
  change(session);
  return gzipSync(JSON.stringify(session));
}

describe('a session file', () => {
  test('names the version of package.json as its release', () => {
    expect([RELEASE, JSON.parse(text).release]).toEqual([version, version]);
  });

  test('is small and private, and replays to the same hash with its bookmarks', async () => {
    const file = path.join(dir, 'own.kubelab');
    expect(await writeSessionFile(file, text)).toBeLessThan(100_000);
    expectMode(file, 0o600);
    const other = await TypedLab.start({ preset: 'kubeadm' });
    expect(await other.call('openSessionFile', { text: await readSessionFile(file) })).toMatchObject({
      outcome: 'replayed',
      secrets: 1,
    });
    expect(fingerprintOf(other.cluster)).toBe(fingerprint);
    expect(other.bookmarks.map(({ name, isHere }) => `${name} ${isHere}`).sort()).toEqual([
      'Before opening 1 false',
      'exposed true',
    ]);
    await other.call('goToBookmark', { id: other.bookmarks.find(({ name }) => name === 'exposed')?.id ?? 0 });
    expect(other.type('kubectl get secrets,services -o name')).toBe('service/kubernetes\nservice/web');
    expect(await replay(undefined, file)).toMatch(new RegExp(`^0 hash ${lab.cluster.traceHash}: `));
  });

  test('of format 1 from an earlier release opens, and says that it does not replay exactly', async () => {
    const other = await TypedLab.start();
    const opened = await other.call('openSessionFile', { text: await readSessionFile(FIXTURE) });
    expect(opened.text).toMatch(/^The session does not replay exactly, because kubelab 0\.1\.0-format1 wrote it/);
    const script =
      'sleep 20; kubectl rollout status deployment/web >/dev/null; kubectl get secret password -o jsonpath={.data.word} | base64 -d';
    expect(other.type(script)).toBe('example');
  });

  test('of another release keeps its history and bookmarks if it replays to the same hash', async () => {
    const other = await TypedLab.start();
    const opened = await other.call('openSessionFile', {
      text: JSON.stringify({ ...JSON.parse(text), release: '0.0.1' }),
    });
    expect([opened.outcome, fingerprintOf(other.cluster)]).toEqual(['replayed', fingerprint]);
    expect(other.bookmarks.map(({ name }) => name)).toContain('exposed');
  });

  test('of another release does not fail the command if its inputs lead elsewhere or do not run', async () => {
    const stored = /^0 The session does not replay exactly, because kubelab 0\.1\.0 wrote it.* its stored state/;
    expect(await replay(undefined, samplePath('other-history.kubelab'))).toMatch(stored);
    const broken = changed((session) => {
      session.release = '0.1.0';
      session.recording.inputs[0] = [1, 1, { type: 'api' }];
    });
    expect(await replay(broken)).toMatch(stored);
  });

  test('whose inputs lead elsewhere opens, and fails the command', async () => {
    const lost = changed(({ recording }) => recording.inputs.pop());
    expect(await replay(lost)).toMatch(
      /^1 hash .*\nerror: The session .* because its inputs lead to the hash \w+ instead of/,
    );
    const broken = changed(({ recording }) => (recording.inputs[0] = [1, 1, { type: 'api' }]));
    expect(await replay(broken)).toMatch(/^1 error: The session .* because its inputs do not run.* its stored state/);
  });

  test('of a cluster whose log is full has only the stored state', async () => {
    const full = await TypedLab.start({ historyMegabytes: 0 });
    full.type('kubectl create configmap one');
    const saved = await full.call('saveSessionFile', null);
    expect(saved.whyNoInputs).toBe('the log of inputs was full');
    expect(await replay(gzipSync(saved.text))).toMatch(
      /^0 The session opens without its history, because the log of inputs was full.* It runs Kubernetes 1\.34\.$/,
    );
  });

  test.each<[string, () => Buffer]>([
    ['it is not a kubelab session file', () => Buffer.from('')],
    ['it is not a kubelab session file', () => Buffer.from('apiVersion: v1')],
    ['it is not a kubelab session file', () => gzipSync('{"other":1}')],
    ['it is damaged: its end is missing', () => gzipSync(text).subarray(0, 5000)],
    [
      'it is damaged: its checksum or compression is wrong',
      () => gzipSync(text).fill(7, 3000, 3001).fill(8, 3001, 3002),
    ],
    ['it is damaged: its JSON is not valid', () => gzipSync(text.slice(0, 900))],
    [
      'it holds more than 256 MiB',
      () => Buffer.concat(Array.from({ length: 257 }).fill(gzipSync(Buffer.alloc(1 << 20))) as Buffer[]),
    ],
    ['in format 5, and this release reads formats 1 to 4', () => changed((session) => (session.format = 5))],
    ['it is damaged: state.etcd.keys[3] must be', () => changed(({ state }) => (state.etcd.keys[3] = { key: 'a' }))],
    [
      'it is damaged: recording.inputs[0] must be',
      () => changed(({ recording }) => (recording.inputs[0] = [1, 1, { type: 'action' }])),
    ],
    [
      'its option workers must be a whole number from 1 to 5000',
      () => changed(({ options }) => (options.workers = 1e9)),
    ],
  ])('is refused if %s', async (reason, content) => {
    const answer = await replay(content());
    expect(answer).toMatch(/^1 error: cannot open FILE: /);
    expect(answer).toContain(reason);
  });

  test('is refused before it is read if it is too large, missing or a folder', async () => {
    const file = path.join(dir, 'large.kubelab');
    writeFileSync(file, readFileSync(FIXTURE));
    truncateSync(file, 300 * 1024 * 1024);
    expect(await replay(undefined, file)).toBe('1 error: cannot open FILE: it is larger than 256 MiB');
    expect(await replay(undefined, path.join(dir, 'none'))).toBe('1 error: cannot open FILE: no such file or folder');
    expect(await replay(undefined, dir)).toBe('1 error: cannot open FILE: it is a folder');
  });

  test('that is refused leaves the running cluster as it is', async () => {
    const session = JSON.parse(text);
    const damaged = JSON.stringify({
      ...session,
      recording: 'none',
      state: { ...session.state, files: { machines: '{' } },
    });
    await expect(lab.call('openSessionFile', { text: damaged })).rejects.toThrow(
      'it is damaged: its stored state does not start',
    );
    expect(fingerprintOf(lab.cluster)).toBe(fingerprint);
  });

  test('holds bytes, big numbers, and maps that look like their encoding', () => {
    const value = {
      bytes: Uint8Array.of(0, 255),
      big: 2n ** 70n,
      nan: Number.NaN,
      map: { $kubelab: ['bytes', 'AA=='], more: Uint8Array.of(1) },
    };
    expect(parseTaggedJson(taggedJson(value))).toEqual(value);
  });
});
