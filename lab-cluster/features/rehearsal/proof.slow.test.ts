// Tests that a report says of each repair whether it works alone.
import { expect, test } from 'vitest';
import { reportOf, weakApplication } from '../../testing/rehearsals/weak-applications.ts';
import { proveRepairs } from './proof.ts';
import { Release } from '../../manifests/project/release.ts';
import { type Size, sizeFor } from './release/sizing.ts';
import { reportLines } from './report-lines.ts';
import { Rounds } from './rounds.ts';
import { rollout } from './scenarios/rollout.ts';
import { variationsFrom } from './variations.ts';

const sound = weakApplication('single-replica').twin;
const bare = sound.replaceAll(/^ +(?:lifecycle|readinessProbe).*\n/gm, '');

test('proves independent repairs one by one', async () => {
  const repair = { isProvenWithOthers: false, proof: 'Proven by a second run.' };
  expect((await reportOf(bare, { only: ['rollout'] })).findings).toMatchObject([{ repair }, { repair }]);
});

test('names the repair without which another one fails', async () => {
  const text = sound.replace('replicas: 2', 'replicas: 1').replace('maxUnavailable: 1', 'minAvailable: 2');
  const lines = reportLines(await reportOf(text, { only: ['drain', 'restart'] })).map((line) => line.text);
  expect(lines.join('\n')).toContain(
    'Proven only together with the repair of single-replica:api. On its own, it was not enough.',
  );
  expect(lines.at(-1)).toContain('(1 only together with the others)');
});

test('says that a repair was not tried alone if the rehearsal has used up its work', async () => {
  const release = new Release([{ path: 'app.yaml', text: bare }], 'default');
  const setup = {
    release,
    previous: undefined,
    size: sizeFor([release.objects]) as Size,
    images: [],
    ignored: [],
    changes: [],
  };
  const rounds = new Rounds(setup, variationsFrom(1), () => 'continue');
  rounds.events = Number.POSITIVE_INFINITY;
  const first = await rounds.play([rollout]);
  const [repair] = (first && (await proveRepairs(rounds, first)))?.values() ?? [];
  expect(repair).toMatchObject({
    isProvenWithOthers: true,
    proof: 'Proven only together with the repair of ready-too-early:api. It was not tried on its own.',
  });
});
