// Rehearses an application: runs each scenario with each variation, proves the repairs, and writes the report.
import { withoutSecrets } from '../../explain/judge/report-filter.ts';
import { nearestName } from '../../api/shared/names/nearest-name.ts';
import { chosenRelease, releaseTitle } from '../../api/shared/releases/choice.ts';
import { meaningOf } from '../../base/causes/catalogue.ts';
import { ignorableNames, isIgnorable, nameInEntry } from '../../base/causes/ignored.ts';
import { invariant } from '../../base/sim/invariant.ts';
import { listed } from '../../base/text/phrases.ts';
import { withoutUnreadValues } from '../../base/text/quoted-input.ts';
import { definitionsIn, explainRefusal, refusalText } from '../../manifests/project/refused-file.ts';
import { Release } from '../../manifests/project/release.ts';
import { resultOf } from '../runner/result/result.ts';
import { assumptionsOf } from './assumptions.ts';
import { type TriedChange, triedChange } from './change/tried-change.ts';
import { isWeakness, withChange } from './change/with-change.ts';
import { proveRepairs } from './proof.ts';
import { questionsOf } from './questions.ts';
import { sizeFor } from './release/sizing.ts';
import { type Reported, type Round, Rounds, type StartHelpers } from './rounds.ts';
import { createPlayer, type Player } from './run/play.ts';
import type { Setup } from './run/rehearsal-run.ts';
import { scenarios } from './scenarios/registry.ts';
import type { Scenario } from './scenarios/scenario.ts';
import { variationsFrom } from './variations.ts';
import type * as Types from './rehearsal-types.ts';

interface Judged extends Pick<Round, 'played' | 'caveats'>, Pick<Types.Report, 'change'> {
  readonly seen: readonly Reported[];
}

export async function rehearse(
  request: Types.RehearsalRequest,
  beforeRun: Types.BeforeRun = () => 'continue',
  startHelpers?: StartHelpers,
): Promise<Types.RehearsalResult> {
  const { only = [], seed = 1, notes = [] } = request;
  const setup = setupOf(request);
  if ('errors' in setup) return { type: 'refused', errors: setup.errors };
  const { release, previous, size } = setup;
  const objects = [...release.objects, ...(previous?.objects ?? [])];
  const hide = <Shown>(shown: Shown): Shown => withoutSecrets(shown, objects);
  const variations = variationsFrom(seed);
  const chosen = scenarios.filter(({ name, startsWithPrevious }) =>
    only.length > 0 ? only.includes(name) : !startsWithPrevious || previous,
  );
  const tried = previous && (await changeOf(request, chosen, chosen.length * variations.length, beforeRun));
  if (tried !== undefined && 'type' in tried) return tried;
  let judged: Judged | undefined = undefined;
  let hasAnnounced = false;
  const announce = (): Pick<Types.Progress, 'found'> => {
    if (judged === undefined || hasAnnounced) return {};
    hasAnnounced = true;
    return {
      found: hide(resultsOf(judged, release, new Map(), []).findings.map(({ instant: _, ...remark }) => remark)),
    };
  };
  const judge = (round: Round, old: Round['seen'] = []): Judged => ({
    ...round,
    ...(tried && withChange(round, tried, setup.ignored, old)),
  });
  const rounds = new Rounds(
    setup,
    variations,
    (run, soFar) => beforeRun({ ...run, ...standingOf(judged ?? judge(soFar), chosen), ...announce() }),
    startHelpers,
  );
  const round = await rounds.play(chosen);
  if (round === undefined) return { type: 'cancelled' };
  const old = await inPreviousVersion(round, setup, variations, (run) =>
    beforeRun({ ...run, ...standingOf(judge(round), chosen) }),
  );
  if (old === undefined) return { type: 'cancelled' };
  judged = judge(round, old);
  // What the report leaves out needs no repair, and refutes none.
  const reported = new Set(judged.seen.map(({ key }) => key));
  const seen = round.seen.map((each) => (reported.has(each.key) ? each : { ...each, isIgnored: true }));
  const repairs = await proveRepairs(rounds, { ...round, seen });
  if (repairs === undefined) return { type: 'cancelled' };
  const kubernetes = chosenRelease(request.choice ?? {});
  const ofRuns = new Set([...round.assumptions, ...(tried?.assumptions ?? [])]);
  const assumptions = [
    ...notes,
    `The cluster runs ${releaseTitle(kubernetes)}.`,
    ...assumptionsOf(size, variations),
    ...ofRuns,
  ];
  // The report of a change has the questions that the change raises.
  const questions = previous === undefined ? questionsOf(setup, judged.seen) : [];
  const results = resultsOf(judged, release, repairs, questions);
  return {
    type: 'report',
    report: hide({ ...results, assumptions, variations, kubernetes: kubernetes.version, root: request.root }),
  };
}

/** Plays the scenarios that have failed with the previous version too. Undefined if the caller has cancelled. */
async function inPreviousVersion(
  { played, seen }: Round,
  setup: Setup,
  variations: readonly Types.Variation[],
  beforeRun: (run: Pick<Types.Progress, 'done' | 'total' | 'text'>) => ReturnType<Types.BeforeRun>,
): Promise<Round['seen'] | undefined> {
  const { previous } = setup;
  const failed = new Set(seen.filter(isWeakness).flatMap((each) => each.scenarios));
  const chosen = played.flatMap(({ scenario }) =>
    failed.has(scenario.name) && !scenario.startsWithPrevious ? scenario : [],
  );
  if (previous === undefined || previous.errors.length > 0 || chosen.length === 0) return [];
  const rounds = new Rounds({ ...setup, release: previous, previous: undefined }, variations, (run) =>
    beforeRun({ ...run, text: `the previous version: ${run.text}` }),
  );
  return (await rounds.play(chosen))?.seen;
}

async function changeOf(
  { sides, seed = 1, ignored = [] }: Types.RehearsalRequest,
  chosen: readonly Scenario[],
  total: number,
  beforeRun: Types.BeforeRun,
): Promise<TriedChange | Types.RehearsalResult> {
  invariant(sides !== undefined, () => 'an upgrade needs the files of both versions');
  const standing = {
    done: 0,
    total,
    text: 'the effects of the change',
    ...standingOf({ played: [], seen: [], caveats: [] }, chosen),
  };
  if ((await beforeRun(standing)) === 'cancel') return { type: 'cancelled' };
  const tried = await triedChange({
    ...sides,
    cluster: { seed, images: sides.images },
    accepted: ignored,
    progress: () => undefined,
  });
  return 'errors' in tried ? { type: 'refused', errors: tried.errors } : tried;
}

/** Plays a part of the rehearsal of the same request, in another thread. Undefined if the request has errors. */
export function playerFor(request: Types.RehearsalRequest): Player | undefined {
  const setup = setupOf(request);
  return 'errors' in setup ? undefined : createPlayer(setup);
}

function setupOf(request: Types.RehearsalRequest): Setup | { readonly errors: readonly string[] } {
  const { ignored = [], namespace = 'default', images = [], leftOut = [], needs, composed, choice } = request;
  const release = new Release(request.sources, namespace);
  const previous = request.from && new Release(request.from, namespace);
  const removesAll = release.isEmpty && previous !== undefined && previous.objects.length > 0;
  const errors = [...nameErrors(request), ...(removesAll ? [] : fileErrors(release, choice)).map(withoutUnreadValues)];
  if (errors.length > 0)
    return { errors: [...errors, ...(release.objects.length === 0 ? leftOut.map(({ text }) => `note: ${text}`) : [])] };
  const size = sizeFor([release.objects, previous?.objects ?? []]);
  return typeof size === 'string'
    ? { errors: [`error: ${size}`] }
    : {
        release,
        previous,
        size,
        images,
        ignored,
        leftOut,
        needs,
        composed,
        choice,
        suppliesPlatform: true,
        changes: [],
      };
}

function fileErrors(release: Release, choice: Setup['choice']): readonly string[] {
  const unreadable = release.parts.filter(({ isUnreadable }) => isUnreadable);
  if (unreadable.length === 0) return release.errors;
  const definitions = definitionsIn(release, chosenRelease(choice ?? {}));
  return unreadable.flatMap((part) => {
    const refused = explainRefusal({ part }, release, definitions);
    const { place, problems } = refused;
    const first = `${place === undefined ? part.path : `${place.path}:${place.line}`}: error: ${refusalText(refused)}`;
    return [first, ...problems.slice(1).map(({ path, line, sentence }) => `${path}:${line}: error: ${sentence}`)];
  });
}

function ignoreError(name: string): string | undefined {
  if (isIgnorable(name)) return undefined;
  if (meaningOf(name) !== undefined) return `error: ${name} is not a finding, so it cannot be ignored`;
  const near = nearestName(name, ignorableNames);
  return `error: no cause has the name "${name}". ${near === undefined ? 'Each finding has its name in square brackets' : `Did you mean "${near}"?`}`;
}

function nameErrors({ only = [], ignored = [], from }: Types.RehearsalRequest): readonly string[] {
  const names = scenarios.map(({ name }) => name);
  const lacking = scenarios.filter(
    ({ name, startsWithPrevious }) => startsWithPrevious && from === undefined && only.includes(name),
  );
  const usesPrevious =
    only.length === 0 || scenarios.some(({ name, startsWithPrevious }) => startsWithPrevious && only.includes(name));
  return [
    ...(from === undefined || usesPrevious
      ? []
      : ['error: --from is for the scenario upgrade, which --only leaves out']),
    ...only
      .filter((name) => !names.includes(name))
      .map((name) => `error: no scenario has the name "${name}". There are ${listed(names, Infinity)}`),
    ...ignored.flatMap((entry) => ignoreError(nameInEntry(entry)) ?? []),
    ...lacking.map(({ name }) => `error: the scenario ${name} needs the previous version. Name it with --from`),
  ];
}

function resultsOf(
  round: Judged,
  release: Release,
  repairs: ReadonlyMap<string, Types.ProvenRepair>,
  questions: readonly Omit<Types.Remark, 'scenarios'>[],
): Omit<Types.Report, 'assumptions' | 'variations' | 'kubernetes'> {
  const remarkOf = ({
    cause,
    scenarios: names,
    what,
    because,
    advice,
    object,
    field,
    place,
    isOfChange,
    madeUp,
    otherPlace,
  }: Reported): Types.Remark => {
    const remark = {
      cause,
      scenarios: names,
      what,
      because,
      advice,
      object,
      field,
      ...(madeUp && { madeUp }),
      ...(otherPlace && { otherPlace }),
    };
    return isOfChange
      ? { ...remark, place, isOfChange }
      : { ...remark, place: place ?? (object && release.placeOf(object, field)) };
  };
  const findingOf = (seen: Reported): Types.Finding => ({
    ...remarkOf(seen),
    repair: repairs.get(seen.key),
    instant: seen.instant,
  });
  const having = (wanted: Reported['verdict']): readonly Reported[] =>
    round.seen.filter(({ verdict }) => verdict === wanted);
  const findings = having('finding')
    .filter((seen) => !seen.isIgnored)
    .map(findingOf)
    .sort(byPlace);
  const names = round.played.map(({ scenario }) => scenario.name);
  const questioned = names.includes('start') ? ['start'] : names;
  const unclear = having('not-judged').filter((seen) => !seen.isIgnored);
  const notJudged = [
    ...questions.map((question) => ({ ...question, scenarios: questioned })),
    ...unclear.map(remarkOf),
  ];
  const results = scenarioResults(round, questions.length > 0 ? questioned : []);
  const ledger = [
    ...notJudged.map(() => ({ type: 'unclear-failure', objects: [] }) as const),
    // Nothing was tried if no scenario applies.
    ...(results.every(({ outcome }) => outcome === 'skipped') ? [{ type: 'pending', objects: [] } as const] : []),
    ...round.caveats,
  ];
  return {
    ...resultOf({ failures: findings, ledger }),
    scenarios: results,
    findings,
    ignored: round.seen.filter((seen) => seen.isIgnored).map(findingOf),
    unavoidable: having('unavoidable').map((seen) => ({
      ...remarkOf(seen),
      seconds: seen.seconds,
      isOpenEnded: seen.isOpenEnded,
    })),
    notJudged,
    ...(round.change && { change: round.change }),
  };
}

/** `questioned`: the scenarios that an open question of the files keeps from passing. */
function scenarioResults(
  { played, seen }: Judged,
  questioned: readonly string[] = [],
): readonly Types.ScenarioResult[] {
  return played.map(({ scenario: { name, summary }, runs, seconds, isSkipped }) => {
    const own = seen.filter((each) => each.scenarios.includes(name) && !each.isIgnored);
    const failures = own.filter(({ verdict }) => verdict === 'finding');
    const isOpen = questioned.includes(name) || own.some(({ verdict }) => verdict === 'not-judged');
    const { outcome } = resultOf({ failures, ledger: isOpen ? [{ type: 'unclear-failure', objects: [] }] : [] });
    return { name, summary, runs, seconds, outcome: outcome === 'passed' && isSkipped ? 'skipped' : outcome };
  });
}

function standingOf(round: Judged, chosen: readonly Scenario[]): Pick<Types.Progress, 'scenarios' | 'findings'> {
  const ended = scenarioResults(round);
  const findings = round.seen.filter((seen) => seen.verdict === 'finding' && !seen.isIgnored);
  return {
    scenarios: chosen.map(
      ({ name, summary }, index) =>
        ended[index] ?? { name, summary, outcome: index === ended.length ? 'running' : 'waiting' },
    ),
    findings: findings.map(({ what, because, isOfChange }) => ({ what, because, ...(isOfChange && { isOfChange }) })),
  };
}

function byPlace({ place: a }: Types.Remark, { place: b }: Types.Remark): number {
  return a?.path === b?.path ? (a?.line ?? 0) - (b?.line ?? 0) : (a?.path ?? '') < (b?.path ?? '') ? -1 : 1;
}
