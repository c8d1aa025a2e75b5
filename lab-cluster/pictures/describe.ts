// The Application picture as text: what is broken, which part calls which, and what the simulation only assumes.
import type { Card, Diagram, Line, LineTraffic, PodTile, Problem, Traffic } from './diagram-types.ts';
import { statusWords, tagText } from './paint/card-words.ts';
import { changeText } from './paint/changes.ts';

export interface Description {
  readonly title: string;
  readonly entries: readonly Entry[];
}

export interface Entry {
  /** The key of the card or object. */
  readonly key: string;
  /** `Deployment web` */
  readonly name: string;
  readonly sentences: readonly string[];
}

const verbs: Readonly<Record<Line['role'], string>> = {
  enters: 'Reaches',
  routes: 'Routes to',
  selects: 'Selects the pods of',
  calls: 'Calls',
  needs: 'Needs',
  owns: 'Owns',
};
const presences: Readonly<Record<Card['presence'], string>> = {
  exists: '',
  planned: 'Not applied yet.',
  missing: 'It does not exist.',
  elsewhere: 'It is not in these files.',
};
const draftTexts = { added: ' Apply would add this link.', removed: ' Apply would remove this link.' };
const order: readonly Card['role'][] = ['outside', 'route', 'workload', 'service', 'custom', 'data'];

/** Problems come first, then one section for each namespace, then assumptions. */
export function describeDiagram(diagram: Diagram, traffic: Traffic): readonly Description[] {
  const cards = new Map(diagram.cards.map((card) => [card.key, card]));
  const broken = new Set(diagram.problems.flatMap(({ line, isPlanned }) => (isPlanned ? [] : [line])));
  const links = new Map<string, string[]>();
  for (const line of diagram.lines) {
    const [from, to] = [cards.get(line.from), cards.get(line.to)];
    const isBroken = line.isBroken === true || broken.has(line.key);
    if (from === undefined || to === undefined) continue;
    const target = `${titleOf(to)}${to.namespace === from.namespace || to.namespace === '' ? '' : ` in ${to.namespace}`}`;
    const text = lineText(line, target, traffic[line.key], { isBroken }) + (line.draft ? draftTexts[line.draft] : '');
    if (links.get(line.from)?.push(text) === undefined) links.set(line.from, [text]);
  }
  const sections = new Map<string, Entry[]>([['', []]]);
  for (const { name } of diagram.namespaces.toSorted((a, b) => Number(a.isSystem) - Number(b.isSystem)))
    sections.set(name, []);
  for (const card of diagram.cards.toSorted((a, b) => order.indexOf(a.role) - order.indexOf(b.role))) {
    const sentences = [
      ...factsOf(card),
      ...(links.get(card.key) ?? []),
      ...(card.assumed.length > 0 ? ['Assumed.'] : []),
    ];
    sections.get(card.namespace)?.push({ key: card.key, name: titleOf(card), sentences });
  }
  const entryOf = ({ object, title, sentence, repair, place }: Problem): Entry => {
    // The sentence begins with a kind and a name.
    const name = sentence.split(' ', 2).join(' ');
    const see = place === undefined ? [] : [`See ${place.file}, line ${place.line}.`];
    return { key: object, name, sentences: [title, `It${sentence.slice(name.length)}`, repair, ...see] };
  };
  const problems = diagram.problems.filter(({ isPlanned }) => !isPlanned).map(entryOf);
  const assumed = diagram.cards.flatMap((card) =>
    card.assumed.length > 0 ? [{ key: card.key, name: titleOf(card), sentences: card.assumed }] : [],
  );
  return [
    { title: diagram.source === 'files' ? 'Likely to break' : 'Broken', entries: problems },
    {
      title: 'Likely to break after Apply',
      entries: diagram.problems.filter(({ isPlanned }) => isPlanned).map(entryOf),
    },
    ...[...sections].map(([name, entries]) => ({
      title: name === '' ? 'Cluster-scoped' : `Namespace ${name}`,
      entries,
    })),
    { title: 'Assumed', entries: assumed },
  ].filter(({ entries }) => entries.length > 0);
}

function titleOf({ role, kind, name }: Card): string {
  return role === 'outside' ? name : `${kind} ${name}`;
}

function factsOf({ role, presence, facts, labels, workload, tags, changes = [] }: Card): readonly string[] {
  const state = workload === undefined ? [] : [workload.count, statusWords(workload)[0] ?? ''];
  const own = [...state, ...facts, ...tags.map(tagText)].filter((text) => text !== '');
  return [
    role === 'outside' ? '' : presences[presence],
    own.length === 0 ? '' : `${own.join(', ')}.`,
    labels.length === 0 ? '' : `${role === 'service' ? 'Selector' : 'Labels'}: ${labels.join(', ')}.`,
    presence === 'exists' ? podsText(workload?.pods ?? [], workload?.podCount ?? 0) : '',
    ...changes.map((change) => `${changeText(change)}.`),
  ].filter((text) => text !== '');
}

function podsText(pods: readonly PodTile[], podCount: number): string {
  const counts = new Map<string, number>();
  for (const { state, isOld, isRemoved } of pods) {
    const words = `${state}${isOld ? ' (old version)' : ''}${isRemoved ? ' (Apply would remove it)' : ''}`;
    counts.set(words, (counts.get(words) ?? 0) + 1);
  }
  const parts = [...counts].map(([words, count]) => `${count} ${words}`);
  return parts.length === 0
    ? ''
    : `Pods: ${parts.join(', ')}${podCount > pods.length ? `, and ${podCount - pods.length} more` : ''}.`;
}

function lineText(
  line: Line,
  target: string,
  traffic: LineTraffic | undefined,
  { isBroken }: { readonly isBroken: boolean },
): string {
  if (isBroken && line.role === 'selects') return `Its link to ${target} is broken.`;
  const isOnlyNamed = line.evidence === 'named' && line.role === 'calls' && traffic === undefined;
  const guess = line.isAssumed ? 'Is assumed to call' : isOnlyNamed ? 'May call' : undefined;
  const link =
    guess === undefined
      ? `${verbs[line.role]} ${target}`
      : `${guess} ${target}, because ${line.label || 'a setting'} names it`;
  const failed =
    traffic === undefined || traffic.failed === 0 ? 'none failed' : `${traffic.failed} failed (${traffic.failure})`;
  const early = traffic?.early ? `, not counting ${traffic.early} refused while its pods were starting` : '';
  const counted = traffic === undefined ? '' : `: ${traffic.total} in the last 60 s, ${failed}${early}`;
  return `${link}${counted}.${isBroken ? ' This link is broken.' : ''}`;
}
