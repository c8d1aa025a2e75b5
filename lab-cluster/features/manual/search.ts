// The one search: finds answers, steps of the course, actions and sections of the manual for a few words, a question or
// an error.
import { answerFit, questionsOf } from './answer-fit.ts';
import type { Hit, HitKind, Manual, ManualPage } from './manual-types.ts';
import { hitOf, namesOf, type Passage, passagesOf } from './passages.ts';
import { flagsOf, formOf, isAboutProduct, namesKubernetes, type QueryForm, termsIn } from './search-words.ts';
import { plainText } from './sections.ts';
import { type Subject, subjectsOf } from './subjects.ts';
import { indexOf, type Match, matchesOf, type StoredIndex, TermIndex, totals } from './term-index.ts';
import { coverage, Vocabulary, type Wish } from './wishes.ts';
import { flagsIn, phrasesIn, quoteIn, stemsOf, subjectFit } from './wording.ts';

export type Search = (query: string) => readonly Hit[];

export type StoredIndexes = Readonly<Record<keyof Indexes, StoredIndex>>;

interface Texts {
  readonly pages: readonly ManualPage[];
  readonly passages: readonly Passage[];
}

interface Indexes {
  readonly pageIndex: TermIndex;
  readonly passageIndex: TermIndex;
}

interface Library extends Texts, Indexes {
  readonly subjects: readonly Subject[];
  readonly vocabulary: Vocabulary;
}

interface Query {
  readonly text: string;
  readonly wishes: readonly Wish[];
  readonly about: 'kubernetes' | 'product';
  /** It names nothing of Kubernetes, and nothing that the pages lack. */
  readonly mayBeAboutProduct: boolean;
  readonly form: QueryForm;
}

interface Candidate {
  readonly passage: Passage;
  /** From 0 to 1: how well it fits the query. */
  readonly score: number;
}

const MAX_QUERY_LENGTH = 2000;
/** The codes of a terminal's colours. A paste may have lost their first character. */
const COLOUR = /\p{Cc}?\[[\d;]+m/gu;
const MAX_HITS = 12;
const MAX_HITS_OF_KIND: Readonly<Record<HitKind, number>> = {
  Answer: 4,
  Lesson: 4,
  Drill: 2,
  'Exam task': 2,
  Action: 2,
  Manual: 12,
};
const WEAK_WEIGHT = 0.45;
/** The shares of a passage's score. */
const SHARES = { passage: 0.35, section: 0.35, page: 0.3, phrases: 0.1, quote: 0.3, subject: 0.3, flags: 1 };
/**
 * A question about Kubernetes finds teaching first. A guide answers most questions better than a table of the reference
 * does.
 */
const WEIGHTS = {
  kubernetes: { Answer: 1, Lesson: 0.92, Drill: 0.8, 'Exam task': 0.65, Action: 0.8, Manual: 0.8, reference: 0.7 },
  either: { Answer: 0.95, Lesson: 0.9, Drill: 0.8, 'Exam task': 0.65, Action: 1, Manual: 1, reference: 0.9 },
  product: { Answer: 0.7, Lesson: 0.7, Drill: 0.6, 'Exam task': 0.5, Action: 1, Manual: 1, reference: 0.9 },
};
/** A user who asks for a reason or a meaning needs words, not a button. So an action is at most related. */
const ACTION_FOR_EXPLANATION = 0.5;
/** "Why was my pod killed?" has the same words as "Kill a pod", but it asks about a problem. */
const OTHER_ANSWER_FOR_INCIDENT = 0.75;
const REFERENCE_PAGE = /^reference\/|\/curricula$/;
/** Only the best passages are read again for their wording. */
const MAX_CANDIDATES = 150;
/**
 * A passage that has all the words fits this well. It gains more with its score, but a question that was written for
 * the query wins.
 */
const PASSAGE_FIT = { base: 0.3, ofScore: 0.25 };
/** Below the first fit, a hit is only called related. Below the second, it is not shown. */
const FITS = { sure: 0.58, related: 0.34 };
/** A passage must be about this much of the query. */
const MIN_COVERAGE = { product: 0.35, either: 0.52, titled: 0.62, passing: 0.85 };
const MIN_IN_TITLES = 0.25;
const MOSTLY_IN_TITLE = 0.6;

/** With `stored`, which `storedIndexesOf` has made of the same manual, it is ready in half the time. */
export function createSearch(manual: Manual, stored?: StoredIndexes): Search {
  if (stored === undefined) return finished(prepareSearch(manual));
  const indexes = { pageIndex: new TermIndex(stored.pageIndex), passageIndex: new TermIndex(stored.passageIndex) };
  return searchIn(manual, { ...textsOf(manual), ...indexes });
}

export function storedIndexesOf(manual: Manual): StoredIndexes {
  const { pageIndex, passageIndex } = finished(indexesOf(manual, textsOf(manual), new Map()));
  return { pageIndex: pageIndex.toJSON(), passageIndex: passageIndex.toJSON() };
}

/** Builds the index in small steps. `actionWords`: further words for the actions, by their ids. */
export function* prepareSearch(
  manual: Manual,
  actionWords: ReadonlyMap<string, string> = new Map(),
): Generator<void, Search> {
  const texts = textsOf(manual);
  return searchIn(manual, { ...texts, ...(yield* indexesOf(manual, texts, actionWords)) });
}

function finished<Result>(steps: Generator<void, Result>): Result {
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

function textsOf(manual: Manual): Texts {
  const pages = [...manual.pages, ...(manual.steps ?? [])];
  return { pages, passages: pages.flatMap(passagesOf) };
}

function* indexesOf(
  manual: Manual,
  { pages, passages }: Texts,
  actionWords: ReadonlyMap<string, string>,
): Generator<void, Indexes> {
  const names = namesOf(manual);
  const pageIndex = yield* indexOf(
    pages.map(({ id, title, markdown, asked }, at) => ({
      id: at,
      title,
      names: asked?.join(' ') ?? names(id),
      text: plainText(markdown),
    })),
  );
  const passageIndex = yield* indexOf(
    passages.map(({ page, section: { heading }, place, text, command }, id) => ({
      id,
      title: heading || page.title,
      names: command === undefined ? heading && names(place) : `${command} ${actionWords.get(command) ?? ''}`,
      text,
    })),
  );
  return { pageIndex, passageIndex };
}

function searchIn(manual: Manual, indexed: Texts & Indexes): Search {
  const { pages, passages, pageIndex } = indexed;
  const asked = pages.flatMap(questionsOf);
  const askedOfGuides = Object.values(manual.questions ?? {}).flat();
  const headings = new Set(passages.flatMap(({ page, section }) => [page.title, section.heading]));
  const vocabulary = new Vocabulary(pageIndex, asked.join('\n'), [...headings, ...askedOfGuides].join('\n'));
  const library = { ...indexed, subjects: subjectsOf(manual, passages, vocabulary), vocabulary };
  return (text) => find(library, text.slice(0, MAX_QUERY_LENGTH).replace(COLOUR, ''));
}

function find(library: Library, text: string): readonly Hit[] {
  const wishes = library.vocabulary.wishesOf(text);
  const mayBeAboutProduct = !namesKubernetes(text) && wishes.every(({ isKnown }) => isKnown);
  const about = isAboutProduct(text) ? 'product' : 'kubernetes';
  const query: Query = { text, wishes, mayBeAboutProduct, about, form: formOf(text) };
  const ranked = bestFirst([...byQuestions(library, query), ...byWords(library, query)]).filter(
    ({ score }) => score >= FITS.related,
  );
  const terms = new Set(wishes.flatMap((wish) => [...wish.terms.keys()]));
  return varied(ranked).map(({ passage, score }) => ({ ...hitOf(passage, terms), isRelated: score < FITS.sure }));
}

/** The answers, lessons, pages and actions whose own questions resemble the query. */
function byQuestions({ subjects }: Library, query: Query): readonly Candidate[] {
  return subjects.flatMap(({ questions, passages }) => {
    const score = answerFit(questions, query.wishes) * weightOf(passages[0], query);
    return score < FITS.related ? [] : [{ passage: tellingPassage(passages, query.wishes), score }];
  });
}

/** An answer begins with its gist, so a later passage must fit clearly better. */
function tellingPassage(passages: Subject['passages'], wishes: readonly Wish[]): Passage {
  const scored = passages.map((passage, at) => ({
    passage,
    score: coverage(wishes, termsIn(`${passage.page.title} ${passage.text}`)) + (at === 0 ? 0.2 : 0),
  }));
  return bestFirst(scored)[0]?.passage ?? passages[0];
}

/** The passages that have enough of the query's words. */
function byWords({ pages, passages, pageIndex, passageIndex }: Library, query: Query): readonly Candidate[] {
  const { text, wishes } = query;
  const weighted = wishes.map(
    ({ terms, isWeak }) => new Map([...terms].map(([term, weight]) => [term, isWeak ? weight * WEAK_WEIGHT : weight])),
  );
  const inPages = weighted.map((terms) => matchesOf(pageIndex, terms));
  const inPassages = weighted.map((terms) => matchesOf(passageIndex, terms));
  const ofPage = totals(inPages, (id) => pages[id]);
  const ofSection = totals(inPassages, (id) => passages[id]?.section);
  const ofPassage = totals(inPassages, (id) => passages[id]);
  const covered = coverageOfPassages(passages, wishes, inPassages);
  const flags = flagsOf(text);
  // The index lacks a flag that is a filler, such as --all.
  const isFoundByFlag = (passage: Passage): boolean =>
    wishes.every(({ isKnown }) => isKnown) && flagsIn(passage, flags) > 0;
  const matching = passages.filter(
    (passage) => (ofPassage.has(passage) && isRelevant(passage, covered(passage), query)) || isFoundByFlag(passage),
  );
  const candidates = matching.map((passage) => {
    const { page, section } = passage;
    const own = SHARES.passage * (ofPassage.get(passage) ?? 0);
    const score = own + SHARES.section * (ofSection.get(section) ?? 0) + SHARES.page * (ofPage.get(page) ?? 0);
    return { passage, score: score + SHARES.flags * flagsIn(passage, flags) };
  });
  const stems = stemsOf(text);
  const wording = (passage: Passage): number =>
    SHARES.phrases * phrasesIn(passage, wishes) +
    SHARES.quote * quoteIn(passage, stems) +
    SHARES.subject * subjectFit(passage, wishes);
  return bestFirst(candidates)
    .slice(0, MAX_CANDIDATES)
    .map(({ passage, score }) => {
      const share = Math.max(covered(passage), flagsIn(passage, flags));
      const fit = Math.sqrt(share) * (PASSAGE_FIT.base + PASSAGE_FIT.ofScore * (score + wording(passage)));
      return { passage, score: Math.min(1, fit) * weightOf(passage, query) };
    });
}

/** From 0 to 1: how much of the query a passage is about. A word elsewhere in its section or page counts less. */
function coverageOfPassages(
  passages: readonly Passage[],
  wishes: readonly Wish[],
  matches: readonly (readonly Match[])[],
): (passage: Passage) => number {
  const all = wishes.reduce((sum, { rarity }) => sum + rarity, 0);
  const shares = new Map<unknown, number>();
  for (const [at, { rarity }] of wishes.entries()) {
    const having = new Set<unknown>();
    for (const { id } of matches[at] ?? []) having.add(passages[id]).add(passages[id]?.section).add(passages[id]?.page);
    for (const each of having) shares.set(each, (shares.get(each) ?? 0) + rarity / all);
  }
  const shareOf = (part: unknown): number => shares.get(part) ?? 0;
  return (passage) => 0.5 * shareOf(passage) + 0.25 * shareOf(passage.section) + 0.25 * shareOf(passage.page);
}

/**
 * A passage whose titles have little of the query mentions the words only in passing, and so does a table of the
 * reference.
 */
function isRelevant({ page, section }: Passage, share: number, { about, mayBeAboutProduct, wishes }: Query): boolean {
  if (about === 'product') return share >= MIN_COVERAGE.product;
  if (mayBeAboutProduct) return share >= MIN_COVERAGE.either;
  if (share >= MIN_COVERAGE.passing) return true;
  if (share < MIN_COVERAGE.titled || REFERENCE_PAGE.test(page.id)) return false;
  return coverage(wishes, termsIn(`${page.title} ${section.heading}`)) >= MIN_IN_TITLES;
}

function weightOf(passage: Passage, query: Query): number {
  const { kind, page } = passage;
  if (kind === 'Action' && wantsExplanation(query)) return ACTION_FOR_EXPLANATION;
  if (query.form === 'incident' && page.answer?.isProblem === false) return OTHER_ANSWER_FOR_INCIDENT;
  return WEIGHTS[audienceOf(passage, query)][kind === 'Manual' && REFERENCE_PAGE.test(page.id) ? 'reference' : kind];
}

/** An action may well answer "what does Rewind do?". */
function wantsExplanation({ form, about, mayBeAboutProduct }: Query): boolean {
  return form === 'definition' ? about === 'kubernetes' && !mayBeAboutProduct : form !== 'plain';
}

/**
 * Words of Kubernetes can also ask for the action, or the page or section of the manual, that has them in its title.
 */
function audienceOf(
  { kind, page, section }: Passage,
  { about, mayBeAboutProduct, wishes }: Query,
): keyof typeof WEIGHTS {
  if (about === 'product') return about;
  if (mayBeAboutProduct) return 'either';
  if (kind !== 'Manual' && kind !== 'Action') return about;
  const titles = kind === 'Action' ? [section.heading] : [page.title, section.heading];
  return titles.some((title) => coverage(wishes, termsIn(title)) >= MOSTLY_IN_TITLE) ? 'either' : about;
}

function bestFirst<Item extends { readonly score: number }>(items: readonly Item[]): readonly Item[] {
  return items.toSorted((a, b) => b.score - a.score);
}

/** One passage of each section or action, and few of each page and kind. */
function varied(candidates: readonly Candidate[]): readonly Candidate[] {
  const kept: Candidate[] = [];
  for (const candidate of candidates) {
    const { passage } = candidate;
    const ofKind = kept.map((each) => each.passage).filter(({ kind }) => kind === passage.kind);
    const ofPage = ofKind.filter(({ page }) => page === passage.page);
    const hasRoom =
      ofKind.length < MAX_HITS_OF_KIND[passage.kind] && ofPage.length < (passage.kind === 'Lesson' ? 1 : 2);
    const isRepeated = ofPage.some(({ section, command }) =>
      command === undefined ? section === passage.section : command === passage.command,
    );
    if (hasRoom && !isRepeated) kept.push(candidate);
  }
  return kept.slice(0, MAX_HITS);
}
