// What all formats say about a change: each effect once, whatever the number of environments, and the sentences around
// them.
import { chosenRelease, releaseTitle } from '../../../api/shared/releases/choice.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import type { RunResult } from '../../runner/result/result.ts';
import { resultOfChange, urgencyOf } from '../change-result.ts';
import {
  type ChangeEffect,
  type ChangeReport,
  type EffectKind,
  effectTitles,
  type NotJudged,
  OFTEN_INTENDED,
  type SideLine,
} from '../change-types.ts';
import { titlesOf } from '../watch/words.ts';
import { type Baseline, baselineText } from './baseline.ts';

export interface Comparison extends ChangeReport {
  readonly from: Baseline;
}

export interface Folded<Item> {
  readonly item: Item;
  readonly places: readonly SideLine[];
  /** Such as `in dev and prod`. Empty if there is only one environment and namespace. */
  readonly scope: string;
}

export interface Summary {
  /** Worst first. */
  readonly groups: readonly { readonly kind: EffectKind; readonly effects: readonly Folded<ChangeEffect>[] }[];
  readonly notJudged: readonly Folded<NotJudged>[];
  readonly assumed: readonly string[];
  readonly compared: string;
  /** A sentence for each tool. */
  readonly tools: readonly string[];
  /** Sentences about the mistakes and the questions that both versions have. */
  readonly shared: readonly string[];
  readonly result: RunResult['title'];
  /** The result in the words of the headline, without an end. */
  readonly verdict: string;
  /** A sentence that says what a pass doesn't prove, or ''. */
  readonly caveat: string;
  /** Such as `2 new objects`. */
  readonly counts: readonly string[];
}

interface Hint {
  readonly lead: string;
  readonly flag: string;
}

type Level = 'fails' | 'question' | 'accepted' | 'risky' | 'harmless';

const SAME_SIDES = 'No object changes: both sides are your current commit. To judge that commit, use --from HEAD~1';
const HARMLESS: ReadonlySet<EffectKind> = new Set(['deleted', 'pods-replaced', 'changed', 'created', 'repaired']);
const COUNTS: Readonly<Record<EffectKind, (count: number) => string>> = {
  'data-deleted': (count) => `${counted(count, 'deletion')} of data`,
  rejected: (count) => counted(count, 'rejection'),
  'fails-now': (count) => counted(count, 'failure'),
  'fails-at-restart': (count) => `${counted(count, 'failure')} at the next restart`,
  unavailable: (count) => counted(count, 'interruption'),
  'old-configuration': (count) => counted(count, 'stale configuration'),
  'may-fail': (count) => counted(count, 'possible failure'),
  'new-need': (count) => counted(count, 'new need'),
  'random-value': (count) => counted(count, 'random value'),
  'left-behind': (count) => `${counted(count, 'object')} left behind`,
  deleted: (count) => counted(count, 'deletion'),
  'pods-replaced': (count) => counted(count, 'rollout'),
  changed: (count) => counted(count, 'update'),
  created: (count) => counted(count, 'new object'),
  repaired: (count) => counted(count, 'repair'),
};

export function levelOf({ fails, isQuestion, isAccepted, kind }: Omit<ChangeEffect, 'advice'>): Level {
  if (fails) return 'fails';
  if (isQuestion) return 'question';
  if (isAccepted) return 'accepted';
  return HARMLESS.has(kind) ? 'harmless' : 'risky';
}

/** The sentence with the flag that accepts an effect, if users may well intend it or know better. */
export function acceptingHint({
  kind,
  reason,
  isQuestion,
  acceptWith,
}: Omit<ChangeEffect, 'advice'>): Hint | undefined {
  if (acceptWith === undefined) return undefined;
  const flag = `--ignore ${acceptWith}`;
  if (isQuestion) return { lead: 'If you know that this works:', flag };
  const mayBeIntended = OFTEN_INTENDED.includes(reason) || kind === 'data-deleted' || kind === 'unavailable';
  return mayBeIntended ? { lead: 'If you intend this:', flag } : undefined;
}

export function placeText({ file, line, side }: SideLine): string {
  return `${file}:${line}${side === 'previous' ? ' (old)' : ''}`;
}

/** `most`: the number of names in a list. */
export function summaryOf(report: Comparison, most = 4): Summary {
  const { environments } = report;
  const effects = foldedEffects(report, most);
  const byKind = grouped(effects, ({ item }) => [item.kind]);
  const groups = (Object.keys(effectTitles) as EffectKind[]).flatMap((kind) => {
    const same = byKind.get(kind)?.toSorted((a, b) => urgencyOf(b.item) - urgencyOf(a.item));
    return same === undefined ? [] : [{ kind, effects: same }];
  });
  const open = [...environments, { name: undefined, notJudged: report.notJudged }].flatMap(({ name, notJudged }) =>
    notJudged.map((item) => ({ item, key: item.text, environment: name })),
  );
  const notJudged = fold(open, environments.length, most);
  const counts = groups.map(({ kind, effects: { length } }) => COUNTS[kind](length));
  return {
    groups,
    notJudged,
    assumed: [
      ...new Set([...report.notes, ...environments.flatMap(({ assumptions }) => assumptions), ...untriedTexts(report)]),
    ],
    compared: comparedText(report),
    tools: toolTexts(report, most),
    shared: sharedTexts(report, most),
    ...headlineOf(report),
    counts: notJudged.length === 0 ? counts : [...counts, `${counted(notJudged.length, 'part')} not judged`],
  };
}

function headlineOf(report: Comparison): Pick<Summary, 'result' | 'verdict' | 'caveat'> {
  const { environments, from } = report;
  const { title, caveat, outcome } = resultOfChange(report);
  if (outcome !== 'passed') return { result: title, verdict: title, caveat };
  if (from.type === 'revision' && from.isSame) return { result: title, verdict: SAME_SIDES, caveat };
  if (environments.length === 0) return { result: title, verdict: 'No object changes', caveat };
  const shared = new Set(environments.flatMap((each) => each.shared));
  const exception = shared.size === 0 ? '' : `, apart from ${counted(shared.size, 'mistake')} that both versions have`;
  return { result: title, verdict: title + exception, caveat };
}

interface Occurrence<Item> {
  readonly item: Item;
  readonly key: string;
  readonly environment: string | undefined;
  readonly namespace?: string | undefined;
}

function foldedEffects({ environments }: Comparison, most: number): readonly Folded<ChangeEffect>[] {
  const all = environments.flatMap(({ name, effects }) => {
    const isSpread = new Set(effects.flatMap(({ object }) => object?.namespace || [])).size > 1;
    return effects.map((item) => {
      const { kind, reason, object, text, advice, acceptWith } = item;
      const namespace = isSpread ? object?.namespace : undefined;
      const key = JSON.stringify([
        kind,
        reason,
        object?.kind,
        object?.name,
        namespace,
        text,
        advice,
        acceptWith,
        levelOf(item),
      ]);
      return { item, key, environment: name, namespace };
    });
  });
  return fold(all, environments.length, most);
}

function fold<Item extends Pick<ChangeEffect, 'place' | 'otherPlace'>>(
  all: readonly Occurrence<Item>[],
  total: number,
  most: number,
): Folded<Item>[] {
  return [...grouped(all, ({ key }) => [key]).values()].flatMap((same) => {
    const names = total < 2 ? [] : [...new Set(same.flatMap(({ environment }) => environment ?? []))];
    const where = names.length === total && total > 2 ? `all ${total} environments` : listed(names, most);
    const lines = same.flatMap(({ item }) => [item.place ?? [], item.otherPlace ?? []].flat());
    const places = new Map(lines.map((place) => [placeText(place), place]));
    return same.slice(0, 1).map(({ item, namespace }) => {
      const scope = [where, namespace ? `namespace ${namespace}` : ''].filter(Boolean).join(', ');
      return { item, places: [...places.values()], scope: scope && `in ${scope}` };
    });
  });
}

function comparedText({ from, environments }: Comparison): string {
  const releases = [
    ...new Set(
      environments
        .filter(({ applications }) => applications.length > 0)
        .map((each) => releaseTitle(chosenRelease(each))),
    ),
  ];
  const cluster = releases.length === 0 ? '. No cluster was started' : `, on simulated ${listed(releases)}`;
  const manual = releases.length === 0 ? '' : ' What every result assumes: `kubelab help use/changes`';
  return `Compared with ${baselineText(from)}${cluster}.${manual}`;
}

function toolTexts({ environments }: Comparison, most: number): readonly string[] {
  const all = environments.flatMap(({ applications }) => applications);
  return [...grouped(all, ({ tool }) => [tool])].map(([tool, same]) => {
    const names = new Set(same.map(({ name }) => (name === '.' || name === '' ? 'the top folder' : name)));
    return `Applied with ${tool}: ${listed([...names], most)}.`;
  });
}

function sharedTexts({ environments }: Comparison, most: number): readonly string[] {
  const mistakes = [...new Set(environments.flatMap(({ shared }) => shared))];
  // Environments mostly repeat each other's questions.
  const questions = Math.max(0, ...environments.map(({ sharedQuestions }) => sharedQuestions));
  const texts: string[] = [];
  if (mistakes.length > 0)
    texts.push(
      `Both versions have ${counted(mistakes.length, 'mistake')}, which kubelab try explains: ${listed(mistakes, most)}.`,
    );
  if (questions > 0) texts.push(`Both versions leave ${counted(questions, 'question')} open, which kubelab try lists.`);
  return texts;
}

function untriedTexts({ environments, outcome }: Comparison): readonly string[] {
  const notRun = environments.flatMap((each) => each.notRun);
  const routes = environments.flatMap((each) => each.untriedRoutes);
  const texts: string[] = [];
  if (notRun.length > 0)
    texts.push(`${titlesOf(notRun)} did not start in either version, so no harm could show there.`);
  if (routes.length > 0 && outcome === 'passed') texts.push(`kubelab could not try all routes of ${titlesOf(routes)}.`);
  return texts;
}
