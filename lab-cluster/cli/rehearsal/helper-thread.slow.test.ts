// Tests that a thread of the built CLI plays a run of a chart exactly as the main thread does.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { RehearsalArguments } from '../../features/cluster-commands/rehearsal-arguments.ts';
import { ordersOf } from '../../features/rehearsal/rounds.ts';
import type { RunOrder } from '../../features/rehearsal/run/play.ts';
import { restart } from '../../features/rehearsal/scenarios/restart.ts';
import { variationsFrom } from '../../features/rehearsal/variations.ts';
import { loadRehearsal } from '../../index.ts';
import { requireFreshBuild } from '../../testing/fresh-build.ts';
import { needs } from '../../testing/skip.ts';
import { parseArguments } from '../arguments.ts';
import { readRehearsed } from '../change/rehearsed-versions.ts';
import { Threads } from './threads.ts';

const SCRIPT = 'dist/serve/thread.cjs';

test('another thread gets the same result', needs({ 'a build': existsSync(SCRIPT) }), async () => {
  requireFreshBuild(SCRIPT, 'npm run build');
  const { playerFor } = loadRehearsal();
  const args = parseArguments(['test', 'walkthroughs/samples/charts/greeter', '-n', 'shop', '--ignore', 'no-prestop']);
  const { application, data } = readRehearsed(args as RehearsalArguments);
  const [order] = ordersOf([restart], variationsFrom(1), { round: 0, changes: [] }) as [RunOrder];
  const own = await playerFor({ ...application, ignored: data.ignored })?.(order);
  const threads = new Threads(path.resolve(SCRIPT), () => undefined);
  onTestFinished(() => threads.stop());
  expect(own?.observations).toMatchObject([{ cause: 'no-prestop', isIgnored: true }]);
  expect(await threads.add(data)(order)).toEqual(own);
});
