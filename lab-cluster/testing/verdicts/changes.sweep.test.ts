// Properties of `kubelab try --from` over the pairs of all warnings, in both directions.
import { expect, test } from 'vitest';
import { triedChange } from '../../features/change/testing.ts';
import { triedFiles } from '../../features/try/testing.ts';
import { type Pair, readPairs, repairOf, yamlOf } from '../fixtures/rule-pairs.ts';
import { sliceOf } from '../slice.ts';

const cases = readPairs().map((pair) => [pair.title, pair] as const);

function tried({ release }: Pair, from: readonly string[], to: string): ReturnType<typeof triedChange> {
  // Argo CD deletes what leaves the files, so that the cluster ends as the other twin.
  const config = { '.kubelab/config.yaml': `tool: argocd\nnamespace: shop\nkubernetes: "${release.minor}"\n` };
  return triedChange({ ...config, 'app.yaml': yamlOf(from) }, { 'app.yaml': to });
}

/** Its change also removes a route, which must not hide the warning. */
const always = cases.filter(([title]) => title === 'route-taken');

test.each([...new Set([...always, ...sliceOf('pairs that a change breaks', cases, 11)])])(
  'the change to the broken twin names its mistake: %s',
  async (_, pair) => {
    const { effects, lines } = await tried(pair, pair.working, yamlOf(pair.failing));
    const reasons = effects.flatMap(({ kind, reason }) => (kind === 'repaired' ? [] : reason));
    const isNamed = (name: string): boolean => reasons.some((reason) => reason === name);
    const files = { '.kubelab/config.yaml': ['namespace: shop'], 'app.yaml': [yamlOf(pair.failing)] };
    // In a running cluster, try may have another name for it than check.
    const names = isNamed(pair.name) ? [pair.name] : (await triedFiles(files)).causes.map(({ name }) => name);
    expect(names.filter(isNamed), `${names} in ${lines.join('; ')}`).not.toEqual([]);
  },
);

test.each(sliceOf('pairs that a change repairs', cases, 11))(
  'the quick fix, or else the working twin, does no unannounced harm: %s',
  async (_, pair) => {
    const { effects } = await tried(pair, pair.failing, repairOf(pair).repaired);
    const announced = {
      none: [],
      downtime: ['unavailable'],
      'hides-data': ['data-deleted'],
      'deletes-data': ['data-deleted'],
    }[repairOf(pair).harm] as readonly string[];
    // No file can update an immutable field. The rejection has its own advice, with its own harm.
    const harms = effects.filter(
      ({ fails, kind, reason }) => fails && reason !== 'immutable-field' && !announced.includes(kind),
    );
    expect(harms.map(({ reason, text }) => `${reason}: ${text}`)).toEqual([]);
  },
);
