// Gets the effects of an upgrade from the engine of `kubelab try --from`, with the timeline that replays them.
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { inputEntry } from '../../../cluster/time/session-format.ts';
import type { ChangeEffect, ChangeRequest, Moment, NotJudged, Side } from '../../change/change-types.ts';
import { loadChange } from '../../change/load-change.ts';
import type { RehearsedChange, RehearsedEffect } from '../rehearsal-types.ts';

export interface TriedChange extends Omit<RehearsedChange, 'sharedLosses' | 'sharedWeaknesses'> {
  readonly notJudged: readonly NotJudged[];
  readonly assumptions: readonly string[];
}

export async function triedChange(
  request: Pick<ChangeRequest, Side | 'cluster' | 'accepted' | 'progress'>,
): Promise<TriedChange | { readonly errors: readonly string[] }> {
  const instants = new Map<ChangeEffect, RehearsedEffect['instant']>();
  const { tryChange, worstFirst } = loadChange();
  let instantOf: ((effect: ChangeEffect) => RehearsedEffect['instant']) | undefined;
  const result = await tryChange({
    ...request,
    showPath: (path) => path,
    onRun(cluster, options) {
      const timeline = { scenario: 'upgrade', options, inputs: cluster.inputs.map(inputEntry), endUs: cluster.nowUs };
      // An effect without a moment comes from the files alone, so the timeline does not show it.
      instantOf = ({ moment }) => moment && { ...timeline, ...viewOf(moment, cluster) };
    },
    onReport({ effects }) {
      for (const effect of effects) instants.set(effect, instantOf?.(effect));
      instantOf = undefined;
    },
  });
  if (result.type === 'refused') return result;
  const { environments, notJudged } = result.report;
  const effects = environments.flatMap(({ name, effects: own }) =>
    own.map((effect) => {
      const { moment: _moment, ...facts } = effect;
      return {
        ...facts,
        advice: effect.advice.text,
        environment: environments.length > 1 ? name : undefined,
        instant: instants.get(effect),
      };
    }),
  );
  const shared = [...new Set(environments.flatMap((each) => each.shared))];
  return {
    tools: [...new Set(environments.flatMap(({ applications }) => applications.map(({ tool }) => tool)))],
    effects: worstFirst(effects),
    sharedMistakes: shared.length,
    shared,
    notRun: [...new Set(environments.flatMap(({ notRun }) => notRun.map(({ kind, name }) => `${kind} ${name}`)))],
    notJudged: [...environments.flatMap((each) => each.notJudged), ...notJudged],
    assumptions: [
      'The effects of the upgrade come from a further run with single requests, as in kubelab try --from.',
      ...environments.flatMap(({ assumptions }) => assumptions),
    ],
  };
}

/** An object that is gone at its moment shows in the last instant before its deletion. */
function viewOf(
  { timeUs, object }: Moment,
  cluster: Cluster,
): { readonly timeUs: number; readonly object: string | undefined } {
  const last =
    object === undefined ? undefined : cluster.parts.store.versionsOf(object).findLast((each) => each.timeUs <= timeUs);
  if (last === undefined) return { timeUs, object: undefined };
  return { timeUs: last.value === undefined ? last.timeUs - 1 : timeUs, object };
}
