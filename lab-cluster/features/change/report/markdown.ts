// Writes the report of a change as a comment for a pull request.
import { listed } from '../../../base/text/phrases.ts';
import { utf8ByteText } from '../../../base/text/utf8.ts';
import { type ChangeEffect, type EffectKind, effectTitles } from '../change-types.ts';
import { markdownCode, markdownText } from './markdown-text.ts';
import { acceptingHint, type Comparison, type Folded, levelOf, placeText, summaryOf } from './summary.ts';

/** A workflow finds its earlier comment by this first line. */
const MARKER = '<!-- kubelab-change -->';
/**
 * GitHub takes 65,536 characters. The rest is for the headings, the counts, and a few lines that a workflow may add.
 */
const MAX_ITEM_BYTES = 58_000;
const MAX_OPEN_ITEMS = 8;
const VERDICT_SIGNS = { Broken: '❌', 'Open questions': '❓', 'The wiring holds': '✅', 'It runs': '✅' };
const LEVEL_SIGNS = { fails: '❌', question: '❓', accepted: '☑️ Accepted:', risky: '⚠️', harmless: '✏️' };
const KIND_SIGNS: Partial<Record<EffectKind, string>> = {
  deleted: '➖',
  'pods-replaced': '🔄',
  created: '➕',
  repaired: '✅',
};

interface Section {
  /** Absent for the closing lines. */
  readonly title?: string;
  readonly isCollapsed?: boolean;
  readonly items: readonly string[];
}

export function changeMarkdown(report: Comparison): string {
  const { groups, notJudged, assumed, compared, tools, shared, result, verdict, caveat, counts } = summaryOf(report);
  const ofEffects = groups.map(({ kind, effects }) => ({
    title: effectTitles[kind],
    isCollapsed: effects.length > MAX_OPEN_ITEMS && effects.every(({ item }) => levelOf(item) === 'harmless'),
    items: effects.map(effectItem),
  }));
  const open = { title: 'Not judged', items: notJudged.map((each) => placedItem('❓', each)) };
  const assumptions = {
    title: 'Assumed',
    isCollapsed: true,
    items: assumed.map((text) => `- ≈ ${markdownText(text)}`),
  };
  const closing = { items: [compared, ...tools, ...shared].map(markdownText) };
  const shown = fitting([closing, ...ofEffects, open, assumptions]);
  return [
    `${MARKER}\n### ${VERDICT_SIGNS[result]} kubelab: ${markdownText(verdict)}`,
    ...(counts.length === 0 ? [] : [counts.join(' · ')]),
    ...(caveat === '' ? [] : [markdownText(caveat)]),
    ...[...ofEffects, open, assumptions, closing].flatMap((section) => blocksOf(section, shown.get(section) ?? 0)),
  ].join('\n\n');
}

/** It replaces the comment of an earlier run, which may have passed. */
export function errorMarkdown(errors: readonly string[]): string {
  const section = { items: errors.map((error) => `- ❌ ${markdownText(error)}`) };
  const blocks = blocksOf(section, fitting([section]).get(section) ?? 0);
  return [`${MARKER}\n### ❌ kubelab: This change could not be tried`, ...blocks].join('\n\n');
}

/** How many items of each section fit. All sections get a few, and the earlier ones get the rest. */
function fitting(sections: readonly Section[]): ReadonlyMap<Section, number> {
  const counts = new Map<Section, number>();
  let room = MAX_ITEM_BYTES;
  for (const most of [1, MAX_OPEN_ITEMS, Infinity])
    for (const section of sections)
      for (const item of section.items.slice(counts.get(section), most)) {
        const size = utf8ByteText(item).length + 1;
        if (size > room) break;
        room -= size;
        counts.set(section, (counts.get(section) ?? 0) + 1);
      }
  return counts;
}

function blocksOf({ title, isCollapsed, items }: Section, count: number): readonly string[] {
  if (items.length === 0) return [];
  const rest =
    count < items.length
      ? [`- … and ${items.length - count} more. The text format shows everything with \`--all\`.`]
      : [];
  const list = [...items.slice(0, count), ...rest].join('\n');
  if (title === undefined) return ['---', list];
  return isCollapsed
    ? [`<details><summary><b>${title}</b> (${items.length})</summary>`, list, '</details>']
    : [`#### ${title}`, list];
}

function effectItem(effect: Folded<ChangeEffect>): string {
  const { kind, advice } = effect.item;
  const hint = acceptingHint(effect.item);
  const level = levelOf(effect.item);
  return [
    placedItem((level === 'harmless' ? KIND_SIGNS[kind] : undefined) ?? LEVEL_SIGNS[level], effect),
    ...(advice.text === '' || level === 'accepted' ? [] : [`→ ${markdownText(advice.text)}`]),
    ...(hint === undefined ? [] : [`${hint.lead} ${markdownCode(hint.flag)}`]),
  ].join('<br>');
}

function placedItem(sign: string, { item, places, scope }: Folded<{ readonly text: string }>): string {
  const where = `${listed(places.map((place) => markdownCode(placeText(place))))} ${markdownText(scope)}`.trim();
  return `- ${sign} ${markdownText(item.text)}${where && ` — ${where}`}`;
}
