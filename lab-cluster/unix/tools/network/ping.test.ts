// Tests which users may send pings.
import { expect, test } from 'vitest';
import type { System } from '../../program.ts';
import { runCommand } from '../../testing.ts';
import { defineTool } from '../../tool.ts';
import { ping } from './ping.ts';

/** Runs ping in a container whose kernel allows pings to these users. */
const pingWhere = (pingers: System['pingers']): ReturnType<typeof defineTool> =>
  defineTool({
    names: ['limited-ping'],
    run(process) {
      Object.defineProperty(process.system, 'pingers', { value: pingers });
      return ping.run(process);
    },
  });

test.each([
  ['everyone', 1000, ''],
  ['root', 0, ''],
  ['root', 1000, 'limited-ping: permission denied (are you root?)\n'],
  ['none', 0, 'limited-ping: permission denied (are you root?)\n'],
] as const)('where %s may ping, the user %i gets the error %j', (pingers, uid, stderr) => {
  const { exitCode, ...result } = runCommand(['limited-ping', '-c1', '127.0.0.1'], {
    tools: [pingWhere(pingers)],
    uid,
  });
  expect([result.stderr, exitCode]).toEqual([stderr, Number(stderr !== '')]);
});
