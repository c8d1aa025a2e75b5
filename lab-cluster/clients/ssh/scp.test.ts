// Tests where scp puts the content of a folder.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

test('`a/.` copies what is in the folder to a new or an existing folder, in both directions', () => {
  const runner = new ScriptRunner(bootedCluster({ workers: 1, addons: false }), { files: { 'a/b/f': '', 'c/g': '' } });
  const script = `scp -r a/. node-1:/tmp/new; scp -r c/. node-1:/tmp/new; scp -r node-1:/tmp/new/. back
    scp -r none/. back/none; find back | sort`;
  expect(runner.run(script).output).toBe('scp: none/.: No such file or directory\nback\nback/b\nback/b/f\nback/g\n');
});
