// Tests the certificates and the lock in a data directory.
import { spawn } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import {
  closeSync,
  openSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { certificatesIn } from './data-directory.ts';
import { holdDirectory, isHeld } from './directory-lock.ts';

const DAY_MS = 86_400_000;
let dir = '';
beforeEach(() => {
  dir = mkdtempSync(path.join(tmpdir(), 'kubelab-dir-'));
});
afterEach(() => rmSync(dir, { recursive: true, force: true }));

describe('certificates', () => {
  const isSigned = ({ authority, admin, server }: ReturnType<typeof certificatesIn>): boolean =>
    [admin, server].every(({ certificate }) =>
      new X509Certificate(certificate).verify(new X509Certificate(authority.certificate).publicKey),
    );

  test('are kept, and created again if they are empty, truncated, expired or signed by another authority', () => {
    const nowMs = Date.now();
    const first = certificatesIn(dir, nowMs);
    expect(certificatesIn(dir, nowMs)).toEqual(first);
    for (const file of ['admin.crt', 'admin.key', 'apiserver.crt', 'apiserver.key']) {
      for (const length of [0, 100]) {
        truncateSync(path.join(dir, file), length);
        const again = certificatesIn(dir, nowMs);
        expect(again.authority).toEqual(first.authority);
        expect([isSigned(again), certificatesIn(dir, nowMs)]).toEqual([true, again]);
      }
    }
    const later = certificatesIn(dir, nowMs + 400 * DAY_MS);
    expect(new X509Certificate(later.admin.certificate).validTo).not.toBe(
      new X509Certificate(first.admin.certificate).validTo,
    );
    truncateSync(path.join(dir, 'ca.key'), 0);
    const other = certificatesIn(dir, nowMs);
    expect([other.authority.certificate === first.authority.certificate, isSigned(other)]).toEqual([false, true]);
  });

  test('cause an error if the authority of a saved cluster is damaged, because copies of its kubeconfig would stop working', () => {
    certificatesIn(dir, Date.now());
    writeFileSync(path.join(dir, 'state.jsonl'), '');
    truncateSync(path.join(dir, 'ca.crt'), 0);
    expect(() => certificatesIn(dir, Date.now())).toThrow(/ca\.crt or .*ca\.key is damaged: restore a copy of both/);
    for (const file of ['ca.crt', 'ca.key']) rmSync(path.join(dir, file));
    expect(isSigned(certificatesIn(dir, Date.now()))).toBe(true);
  });
});

describe('the lock of a directory', () => {
  const lock = (): string => path.join(dir, 'holder.pid');

  test('is released when its process ends, even if a later process has the same number, as in a container', () => {
    const release = holdDirectory(dir);
    expect(() => holdDirectory(dir)).toThrow(`is held by process ${process.pid}`);
    const text = readFileSync(lock(), 'utf8');
    release();
    // The lock of an earlier process with this number, and a damaged one.
    for (const stale of [text.replace(/\d+\n$/, '1\n'), `${process.pid}\n`]) {
      writeFileSync(lock(), stale);
      holdDirectory(dir)();
    }
    expect(readdirSync(dir)).toEqual([]);
  });

  test('holds as long as its process runs, even if that could not read its own start time', async () => {
    const other = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)']);
    await once(other, 'spawn');
    // On Windows a holder keeps its lock open.
    const held = openSync(lock(), 'w');
    writeFileSync(held, `${other.pid} started:unknown\n`);
    expect(() => holdDirectory(dir)).toThrow(`is held by process ${other.pid}`);
    expect(isHeld(dir)).toBe(false);
    other.kill('SIGKILL');
    await once(other, 'exit');
    closeSync(held);
    const release = holdDirectory(dir);
    expect(isHeld(dir)).toBe(true);
    release();
    expect(isHeld(dir)).toBe(false);
  });
});
