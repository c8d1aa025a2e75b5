// Finds steps in the whole course. Pure.
import { nameOf } from '../../../lab-cluster/features/paths/course-index.ts';
import type { CourseIndex, Step } from '../../../lab-cluster/features/paths/course-types.ts';
import { KIND_TITLES } from '../steps/words.ts';

/** The steps that have every word. Those that are about the words come before those that only mention them. */
export function searchSteps({ steps }: CourseIndex, query: string): readonly Step[] {
  const words = wordsOf(query).slice(0, 12).map(singular);
  const titles = new Map(steps.map(({ id, title }) => [id, title]));
  const ranked = steps.flatMap((step) => {
    const fields = [
      `${step.title} ${nameOf(step.id)}`,
      `${step.summary} ${titles.get(step.lesson ?? '') ?? ''} ${nameOf(step.lesson ?? '')} ${KIND_TITLES[step.kind]}`,
      [...step.taskTitles, step.keywords, ...Object.keys(step.domains)].join(' '),
    ].map(termsOf);
    const ranks = words.map((word) => fields.findIndex((terms) => terms.some((term) => term.startsWith(word))));
    return words.length === 0 || ranks.includes(-1) ? [] : [{ step, rank: Math.max(...ranks) }];
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ step }) => step);
}

/** A word must begin a term, or "vi" would find every Service. A term has up to three words, so "NetworkPolicy" finds "Network policy". */
function termsOf(text: string): readonly string[] {
  const parted = wordsOf(text.replaceAll(/(\p{Ll})(\p{Lu})/gu, '$1 $2'));
  // HPA for HorizontalPodAutoscaler.
  const initials = (text.match(/(?:[A-Z][a-z]+){2,}/g) ?? []).map((name) => name.replaceAll(/[a-z]/g, '').toLowerCase());
  return [...initials, ...wordsOf(text), ...parted.map((_, index) => parted.slice(index, index + 3).join(''))];
}

function wordsOf(text: string): readonly string[] {
  return text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
}

function singular(word: string): string {
  return word.length > 3 ? word.replace(/(?:ies|(?<=ss)es|(?<!s)s)$/, '') : word;
}
