// Tests the list of the containers on the computer.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

test.each([
  ['nginx:1.27 nginx -v', '"/docker-entrypoint.…"'],
  ['--entrypoint nginx nginx:1.27 -v', '"nginx -v"'],
  ['busybox echo a', '"echo a"'],
])('after docker run %s, docker ps shows the command %s', (words, command) => {
  const runner = new ScriptRunner(bootedCluster({ addons: false, workers: 1 }));
  expect(runner.run(`docker run ${words} >/dev/null 2>&1; docker ps -a --format {{.Command}}`).output).toBe(
    `${command}\n`,
  );
});
