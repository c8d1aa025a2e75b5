// Finds the sections of the manual that answer a few words or a whole question. Every host searches with this.
import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';
import type { Manual, ManualPage } from './manual-types.ts';
import { flagsOf, isFiller, isWeak, synonymsOf, termsOf, WORD, wordsOf } from './search-words.ts';
import { linksIn, plainText, type Section, sectionsOf } from './sections.ts';

export interface Hit {
  readonly place: string;
  readonly title: string;
  /** Empty for the top of a page. */
  readonly heading: string;
  /** Every second piece is a word that was searched for. */
  readonly excerpt: readonly string[];
}

/** A paragraph, an item of a list, a row of a table or a block of code. */
interface Passage {
  readonly page: ManualPage;
  readonly section: Section;
  readonly place: string;
  /** The first cell of a row, or else the heading. */
  readonly subject: string;
  readonly text: string;
}

interface Entry {
  readonly id: number;
  readonly title: string;
  /** What the contents and the links of other pages call it. */
  readonly names: string;
  readonly text: string;
}

const MAX_HITS = 12;
const MAX_HITS_OF_PAGE = 2;
const MAX_QUERY_WORDS = 24;
const EXCERPT_LENGTH = 190;
const SYNONYM_WEIGHT = 0.5;
const GUESS_WEIGHT = 0.6;
const WEAK_WEIGHT = 0.45;
/** The shares of a passage's score. */
const SHARES = { passage: 0.35, section: 0.35, page: 0.3, phrases: 0.1, quote: 0.3, subject: 0.3, flags: 1 };
/** A guide answers most questions better than a table does. */
const REFERENCE_WEIGHT = 0.85;
const REFERENCE_PAGE = /^reference\/|\/curricula$/;
/** Only the best passages are read again for their wording. */
const MAX_CANDIDATES = 150;

export function createSearch(manual: Manual): (query: string) => readonly Hit[] {
  const names = namesOf(manual);
  const passages = manual.pages.flatMap(passagesOf);
  const pageIndex = indexOf(
    manual.pages.map(({ id, title, markdown }, at) => ({ id: at, title, names: names(id), text: plainText(markdown) })),
  );
  const passageIndex = indexOf(
    passages.map(({ page, section: { heading }, place, text }, id) => ({
      id,
      title: heading || page.title,
      names: heading && names(place),
      text,
    })),
  );
  return (query) => {
    const wishes = wishesOf(query, pageIndex);
    const inPages = wishes.map((wish) => matchesOf(pageIndex, wish));
    const inPassages = wishes.map((wish) => matchesOf(passageIndex, wish));
    const ofPage = totals(inPages, (id) => manual.pages[id]);
    const ofSection = totals(inPassages, (id) => passages[id]?.section);
    const ofPassage = totals(inPassages, (id) => passages[id]);
    const flags = flagsOf(query);
    // The index lacks a flag that is a filler, such as --all.
    const matching = passages.filter((passage) => ofPassage.has(passage) || flagsIn(passage, flags) > 0);
    const candidates = matching.map((passage) => {
      const own = ofPassage.get(passage) ?? 0;
      const { page, section } = passage;
      const score = SHARES.passage * own + SHARES.section * (ofSection.get(section) ?? 0) + SHARES.page * (ofPage.get(page) ?? 0);
      return { passage, score: score * (REFERENCE_PAGE.test(page.id) ? REFERENCE_WEIGHT : 1) + SHARES.flags * flagsIn(passage, flags) };
    });
    const stems = stemsOf(query).slice(0, MAX_QUERY_WORDS);
    const wording = (passage: Passage): number =>
      SHARES.phrases * phrasesIn(passage, wishes) + SHARES.quote * quoteIn(passage, stems) + SHARES.subject * subjectFit(passage, wishes);
    const ranked = bestFirst(
      bestFirst(candidates)
        .slice(0, MAX_CANDIDATES)
        .map(({ passage, score }) => ({ passage, score: score + wording(passage) })),
    );
    const terms = new Set(wishes.flatMap((wish) => [...wish.keys()]));
    return varied(ranked.map(({ passage }) => passage)).map(({ page, section, place, text }) => ({
      place,
      title: page.title,
      heading: section.heading,
      excerpt: excerptOf(text, terms),
    }));
  };
}

function bestFirst<Item extends { readonly score: number }>(items: readonly Item[]): readonly Item[] {
  return items.toSorted((a, b) => b.score - a.score);
}

/** One passage of each section, and few of each page. */
function varied(passages: readonly Passage[]): readonly Passage[] {
  const kept: Passage[] = [];
  for (const passage of passages) {
    const ofPage = kept.filter(({ page }) => page === passage.page);
    if (ofPage.length < MAX_HITS_OF_PAGE && ofPage.every(({ section }) => section !== passage.section)) kept.push(passage);
  }
  return kept.slice(0, MAX_HITS);
}

function indexOf(entries: readonly Entry[]): MiniSearch<Entry> {
  const index = new MiniSearch<Entry>({
    fields: ['title', 'names', 'text'],
    tokenize: wordsOf,
    processTerm: termsOf,
    searchOptions: {
      boost: { title: 2.5, names: 1 },
      bm25: { k: 1.2, b: 0.85, d: 0.5 },
      tokenize: (term) => [term],
      processTerm: (term) => term,
    },
  });
  index.addAll(entries);
  return index;
}

/** The terms that can stand for one word of the query, with their weights. The word itself is last. */
type Wish = ReadonlyMap<string, number>;

function wishesOf(query: string, index: MiniSearch<Entry>): readonly Wish[] {
  const words = wordsOf(query).slice(0, MAX_QUERY_WORDS);
  // A lone "do" may be the start of "docker".
  const telling = words.length === 1 ? words : words.filter((word) => !isFiller(word));
  const isKnown = (stem: string): boolean => index.search(stem).length > 0;
  // The manual writes "back up" and "config map" as one word.
  const compounds = words.slice(1).flatMap((word, at) => (isFiller(words[at] ?? '') ? [] : [stemmer(`${words[at]}${word}`)]));
  return [...new Set([...compounds.filter(isKnown), ...telling.map(stemmer)])].map((stem, at, all) => {
    const weight = isWeak(stem) ? WEAK_WEIGHT : 1;
    const synonyms = synonymsOf(stem);
    // If the manual never uses the reader's word, its synonyms are all that can match.
    const synonymWeight = isKnown(stem) ? weight * SYNONYM_WEIGHT : weight;
    // An unknown word has a typo, or is not finished yet.
    const guesses =
      isKnown(stem) || synonyms.length > 0 ? [] : index.search(stem, { prefix: at === all.length - 1, fuzzy: stem.length > 4 && 0.2 });
    return new Map([
      ...guesses.flatMap(({ terms }) => terms.map((term) => [term, GUESS_WEIGHT] as const)),
      ...synonyms.map((term) => [term, synonymWeight] as const),
      [stem, weight],
    ]);
  });
}

interface Match {
  readonly id: number;
  readonly score: number;
}

/** MiniSearch judges the rarity of a term for each field, so a common word would count much in a title. Here the whole index decides. */
function matchesOf(index: MiniSearch<Entry>, wish: Wish): readonly Match[] {
  const ofTerms = [...wish].map(([term, weight]) => ({ weight, results: index.search(term) }));
  const ownCount = ofTerms.at(-1)?.results.length ?? 0;
  return ofTerms.flatMap(({ weight, results }) => {
    const rarity = Math.sqrt(Math.log(1 + index.documentCount / Math.max(ownCount, results.length)));
    const best = results[0]?.score ?? 1;
    return results.map(({ id, score }) => ({ id: id as number, score: (weight * rarity * score) / best }));
  });
}

/** Each wish counts once for a group, with its best match. The best group gets the score 1. */
function totals<Group>(ofWishes: readonly (readonly Match[])[], groupOf: (id: number) => Group | undefined): ReadonlyMap<Group, number> {
  const sums = new Map<Group, number>();
  for (const matches of ofWishes) {
    const best = new Map(
      bestFirst(matches)
        .toReversed()
        .map(({ id, score }) => [groupOf(id), score]),
    );
    for (const [group, score] of best) if (group !== undefined) sums.set(group, (sums.get(group) ?? 0) + score);
  }
  const top = Math.max(...sums.values());
  return new Map([...sums].map(([group, sum]) => [group, sum / top]));
}

/** The share of the query's flags that the passage has, letter for letter. */
function flagsIn({ text }: Passage, flags: readonly string[]): number {
  return flags.filter((flag) => flagsOf(text).includes(flag)).length / Math.max(1, flags.length);
}

/** Fillers count here: "has no endpoints" differs from "has endpoints". */
function stemsOf(text: string): readonly string[] {
  return wordsOf(text).map(stemmer);
}

/** 1 if the passage has a query of several words word for word, or else 0. */
function quoteIn({ section, text }: Passage, stems: readonly string[]): number {
  if (stems.length < 2) return 0;
  return Number(` ${stemsOf(`${section.heading} ${text}`).join(' ')} `.includes(` ${stems.join(' ')} `));
}

/** From 0 to 1: the subject has all words of the query, and few others. */
function subjectFit({ subject }: Passage, wishes: readonly Wish[]): number {
  const words = wordsOf(subject).filter((word) => !isFiller(word));
  const found = wishes.filter((wish) => words.flatMap(termsOf).some((term) => wish.has(term))).length;
  return found === 0 ? 0 : (found / wishes.length) ** 2 * Math.sqrt(found / Math.max(found, words.length));
}

/** From 0 to 1: words that are neighbours in the query and in the passage. */
function phrasesIn({ section, text }: Passage, wishes: readonly Wish[]): number {
  const stems = wordsOf(`${section.heading} ${text}`).flatMap((word) => termsOf(word).slice(0, 1));
  const pairs = wishes
    .slice(1)
    .filter((second, at) => stems.some((stem, place) => wishes[at]?.has(stem) && second.has(stems[place + 1] ?? '')));
  return Math.min(1, pairs.length / 2);
}

function namesOf({ parts, pages }: Manual): (place: string) => string {
  const names = new Map<string, Set<string>>();
  const add = (place: string, name: string): unknown => names.set(place, (names.get(place) ?? new Set<string>()).add(name));
  for (const { title, entries } of parts.flatMap(({ topics }) => topics))
    for (const { place, label } of entries) add(place, `${title} ${label}`);
  for (const { text, target } of pages.flatMap(({ markdown }) => linksIn(markdown))) add(target, text);
  return (place) => plainText([...(names.get(place) ?? [])].join(' '));
}

const BLOCK =
  /^ *(`{3,}).*\n([^]*?)^ *\1$|^\|.*\n\|[-:| ]+$|^\|(.*)\|$|^ *(?:(?:[-*>]|\d+\.) )?(\S.*(?:\n(?! *(?:[-*] |\d+\. |\||```|$)).*)*)/gm;

function passagesOf(page: ManualPage): readonly Passage[] {
  return sectionsOf(page).flatMap((section) => {
    const place = section.anchor === '' ? page.id : `${page.id}#${section.anchor}`;
    const empty = { page, section, place, subject: section.heading || page.title, text: '' };
    const passages = [...section.markdown.matchAll(BLOCK)]
      .map(([, , code, row, prose = '']) => {
        const cells = row?.split(' | ').map(plainText);
        const text = code ?? cells?.join(' · ') ?? plainText(prose);
        return { ...empty, subject: cells?.[0] ?? empty.subject, text: text.replace(/\s+/g, ' ').trim() };
      })
      .filter(({ text }) => text !== '');
    return passages.length === 0 ? [empty] : passages;
  });
}

function excerptOf(text: string, terms: ReadonlySet<string>): readonly string[] {
  const found = [...text.matchAll(WORD)].filter(([word]) => termsOf(word).some((term) => terms.has(term)));
  const countFrom = (from: number): number =>
    new Set(found.flatMap(({ 0: word, index }) => (index >= from && index < from + EXCERPT_LENGTH - 20 ? [stemmer(word)] : []))).size;
  const starts = found.map(({ index }) => text.lastIndexOf(' ', index - 30) + 1);
  const start = starts.reduce((best, from) => (countFrom(from) > countFrom(best) ? from : best), 0);
  const space = text.indexOf(' ', start + EXCERPT_LENGTH);
  const end = space < 0 ? text.length : space;
  const cuts = found.filter(({ index }) => index >= start && index < end).flatMap(({ 0: word, index }) => [index, index + word.length]);
  return [start, ...cuts].map(
    (from, at) => `${at === 0 && start > 0 ? '…' : ''}${text.slice(from, cuts[at] ?? end)}${at === cuts.length && space >= 0 ? '…' : ''}`,
  );
}
