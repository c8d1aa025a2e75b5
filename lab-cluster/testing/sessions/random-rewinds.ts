// Rewinds or forks a recorded session at random points, and compares each result with the original history.
import { createRng } from '../../base/sim/rng.ts';
import { pick } from '../soak/chaos-faults.ts';
import { fingerprintOf, type RecordedSession } from './random-session.ts';

const OTHER_FUTURE = {
  method: 'POST',
  path: '/api/v1/namespaces',
  body: { metadata: { name: 'other-future' } },
} as const;

/**
 * Forks `count - 1` times: each goes another way, and returns by its bookmark. Then it rewinds once, which drops the
 * session. Returns a sentence for each of them that differs from the original.
 */
export async function checkRewinds(
  { lab, moments }: RecordedSession,
  seed: number,
  count: number,
): Promise<readonly string[]> {
  const rng = createRng(seed, 'rewinds');
  const end = fingerprintOf(lab.cluster);
  const problems: string[] = [];
  for (let left = count; left > 0; left--) {
    const { goal, fingerprint } = pick(rng, moments);
    const fork = left > 1;
    const state = await lab.call('rewind', { ...goal, fork });
    const found = [[fingerprintOf(lab.cluster), fingerprint]];
    if (fork) {
      lab.cluster.apply({ type: 'api', request: OTHER_FUTURE });
      lab.cluster.runUntil(lab.cluster.nowUs + 500_000);
      await lab.call('goToBookmark', { id: state.past?.bookmarks.findLast(({ isHere }) => !isHere)?.id ?? 0 });
      found.push([fingerprintOf(lab.cluster), end]);
      for (const { id } of lab.state?.past?.bookmarks ?? []) await lab.call('changeBookmark', { id });
    }
    const [got, expected] = found.find(([one, other]) => one !== other) ?? [];
    if (got !== undefined)
      problems.push(
        `seed ${seed}, ${fork ? 'fork' : 'rewind'} at ${JSON.stringify(goal)}: ${got} instead of ${expected}`,
      );
  }
  return problems;
}
