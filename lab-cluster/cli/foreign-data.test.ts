// Tests which folders the first start of a saved cluster refuses.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { certificatesIn } from '../host/node/disk/data-directory.ts';
import { kubeconfig } from '../host/node/https/kubeconfig.ts';
import { refuseForeignData } from './foreign-data.ts';

let dir = '';
beforeEach(() => void (dir = mkdtempSync(path.join(tmpdir(), 'kubelab-foreign-'))));
afterEach(() => rmSync(dir, { recursive: true }));

test.each(['ca.key', 'admin.key'])('refuses to replace a %s that it cannot use', (name) => {
  certificatesIn(dir, Date.now());
  expect(() => refuseForeignData(dir)).not.toThrow();
  writeFileSync(path.join(dir, name), 'a key with a passphrase');
  expect(() => refuseForeignData(dir)).toThrow('a new cluster would replace it');
});

test('accepts its own expired keys, but not a kubeconfig that has gained another cluster', () => {
  const { authority, admin } = certificatesIn(dir, Date.UTC(2001, 0));
  const own = kubeconfig({ server: 'https://127.0.0.1:6443', authority: authority.certificate, admin });
  writeFileSync(path.join(dir, 'kubeconfig'), own);
  expect(() => refuseForeignData(dir)).not.toThrow();
  writeFileSync(path.join(dir, 'kubeconfig'), own.replace('contexts:', '- name: prod\n  cluster: {}\ncontexts:'));
  expect(() => refuseForeignData(dir)).toThrow('a kubeconfig that kubelab wrote');
});
