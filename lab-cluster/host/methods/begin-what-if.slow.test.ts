// Tests What if on a history that was opened from a file and then rewound.
import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { readSession } from '../../cluster/time/session-format.ts';
import { HostedLab } from '../../testing/fixtures/hosted-lab.ts';
import { WEB_BOX } from '../../testing/fixtures/what-if-lab.ts';

// Its user clicked Delete pod, Retry under load and Retry with preStop. Today's cards lack the last two.
const SESSION = new URL('../../migrations/testdata/saved-by-0.21.0/retry-with-prestop.json.br', import.meta.url);

test('a session with "Retry with preStop" opens, and What if repeats it after a rewind', async () => {
  const lab = new HostedLab();
  await lab.call('start', { workers: 1 }, 1);
  const text = brotliDecompressSync(readFileSync(SESSION)).toString();
  const opened = await lab.ask('openSessionFile', { text });
  expect(opened).toMatchObject({ missing: [] });
  expect(await lab.ask('fork', { timeUs: readSession(text).state.timeUs - 500_000 })).toMatchObject({ isExact: true });
  let state = await lab.ask('beginWhatIf', { address: WEB_BOX, field: 'preStop', value: 'none' });
  while (state.stage !== 'done' && state.stage !== 'refused') state = await lab.ask('continueWhatIf', null);
  expect(state.stage === 'done' ? state.comparison.headline[0]?.text : state).toBe('0 failed requests');
  expect(state).toMatchObject({ comparison: { outcome: 'worse' } });
});
