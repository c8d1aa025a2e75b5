// Tests which saves of a lab hold the newest logs: those for a reload and links, but not the routine saves of a running
// cluster.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { isSavedLog } from '../cluster/saved/saved-logs.ts';
import { snapshotIn } from '../cluster/time/session-format.ts';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { readLink } from '../features/links/link-text.ts';
import { writeLink } from '../features/links/write-link.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { ServedLab } from '../testing/fixtures/served-lab.ts';
import { readStateFile } from './node/disk/read-state-file.ts';
import { openSavedFolder } from './node/disk/saved-folder.ts';

const HERE = '/api/v1/namespaces/default';
const ROUNDS = 20;
const logsIn = (files: Readonly<Record<string, string>> = {}): string =>
  Object.entries(files)
    .flatMap(([name, text]) => (isSavedLog(name) ? [text] : []))
    .join();

test('a reload keeps the logs, although not every write saves them again', async () => {
  const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-logs-'));
  onTestFinished(() => rmSync(dir, { recursive: true, force: true }));
  const open = async (): Promise<ServedLab> => {
    const lab = new ServedLab(undefined, {
      openSaved: (wanted, report) => Promise.resolve(openSavedFolder(wanted, report)),
    });
    await lab.call('keep', { dir, holder: 'test' });
    onTestFinished(() => lab.stop());
    return lab.start({ workers: 1 });
  };
  const savedLogs = (): string => logsIn(readStateFile(path.join(dir, 'state.jsonl'))?.state.files);
  const first = await open();
  const spec = { containers: [{ name: 'c', image: 'nginx' }] };
  await first.call('api', { method: 'POST', path: `${HERE}/pods`, body: { metadata: { name: 'web' }, spec } });
  await first.call('skip', { ms: 20_000 });
  const versions = new Set<string>();
  for (let round = 0; round < ROUNDS; round++) {
    await first.request('GET', `${HERE}/pods/web/proxy/request-${round}`);
    await first.call('api', {
      method: 'POST',
      path: `${HERE}/configmaps`,
      body: { metadata: { name: `write-${round}` } },
    });
    versions.add(savedLogs());
  }
  expect(versions.size).toBeLessThan(ROUNDS / 2);
  await first.call('unkeep', null);

  const next = await open();
  expect((await next.request('GET', `${HERE}/pods/web/log`)).text).toContain(`GET /request-${ROUNDS - 1} `);
  await next.call('unkeep', null);
});

test.each([
  ['holds a short log, and warns that it mentions a password', 'echo my password', true],
  [
    'leaves out logs that would make it much longer',
    'echo my password; for i in $(seq 190); do echo $i | sha256sum; done',
    false,
  ],
])('a link %s', (_, command, hasLogs) => {
  const options = { seed: 1, workers: 1, addons: false };
  const cluster = bootedCluster(options);
  new ScriptRunner(cluster).run(`kubectl run p --image=busybox --restart=Never -- sh -c '${command}'; sleep 10`);
  const { fragment, secrets } = writeLink(cluster, options, { files: {}, commands: [] });
  expect(logsIn(snapshotIn(readLink(fragment).result ?? {}, '').state.files).includes('my password')).toBe(hasLogs);
  expect(secrets.includes('a log')).toBe(hasLogs);
});
