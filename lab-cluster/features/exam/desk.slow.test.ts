// Tests that a task of an exam that an earlier release was running continues after an update.
import { expect, test } from 'vitest';
import { browserStorage, releasesWith } from '../../testing/sessions/earlier-release.node.ts';
import { ScriptRunner } from '../computer/script-runner.ts';
import { restoreDesk, saveDesk } from './desk.ts';

const saved = browserStorage().page.find(({ key }) => key.endsWith('/exam/task-1.json'))?.value.bytes ?? '';

test.each([
  ['with its history', saved, true],
  [
    'from its stored state if an input does not run',
    saved.replace('"inputs":[', '"inputs":[[1,1,{"type":"api"}],'),
    false,
  ],
])('a task of an earlier release continues %s', (_, text, isReplayed) => {
  const { cluster, options, files } = restoreDesk(text);
  expect(options.resume === undefined).toBe(isReplayed);
  expect(cluster.parts.store.release.version).toBe('v1.34.9');
  expect(cluster.objectAt('configmaps/default/of-exam')).toBeDefined();
  expect(JSON.stringify(files)).toContain('my answer');
});

test.each(releasesWith('browser-storage.json.br'))(
  'each opened task of the exam that %s was running keeps its objects',
  (release) => {
    const tasks = browserStorage(release).page.filter(({ key }) => /\/exam\/task-\d+\.json$/.test(key));
    expect(tasks).not.toEqual([]);
    for (const { value } of tasks) {
      const { cluster } = restoreDesk(value.bytes ?? '');
      const names = cluster.parts.store.listAt('configmaps').map(({ metadata }) => metadata.name);
      expect(names).toContainEqual(expect.stringMatching(/^(?:of-exam|note-\d+)$/));
    }
  },
);

test('a task keeps a large file on a node when it restarts, and then saves that file only once', () => {
  const desk = restoreDesk(saved);
  new ScriptRunner(desk.cluster).run("sleep 30; ssh node-1 'head -c 9000000 /dev/urandom > /mnt/large'", 180_000);
  const restarted = restoreDesk(saveDesk(desk).replace('"inputs":[', '"inputs":[[1,1,{"type":"api"}],'));
  const text = saveDesk(restarted);
  const { output } = new ScriptRunner(restoreDesk(text).cluster).run("ssh node-1 'wc -c < /mnt/large'", 180_000);
  expect([output.trim(), text.length < 14_000_000]).toEqual(['9000000', true]);
});
