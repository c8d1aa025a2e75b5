// Says how well an answer or a lesson fits a query, by comparing the query with each of the questions that it answers.
import type { ManualPage } from './manual-types.ts';
import { stemOf, termsIn, termsOf } from './search-words.ts';
import { plainText } from './sections.ts';
import { coverage, type Vocabulary, type Wish } from './wishes.ts';

interface Word {
  readonly stem: string;
  /** Those of a name such as DiskPressure, which a query may have as two words. */
  readonly parts: readonly string[];
  readonly importance: number;
}

interface Wording {
  readonly words: readonly Word[];
  /** With the parts of names such as ImagePullBackOff. */
  readonly terms: ReadonlySet<string>;
}

export interface IndexedAnswer {
  readonly wordings: readonly Wording[];
  readonly askedTerms: ReadonlySet<string>;
  /** With those of its text. Few queries need them. */
  readonly allTerms: () => ReadonlySet<string>;
}

const SHARES = { wording: 0.47, asked: 0.2, text: 0.33 };
/** The share of its fit that a text loses if it has none of the query's rare words. */
const UNMENTIONED_COST = 0.3;
/** A wording of this importance is recognised whatever surrounds it, as in a pasted message or a chatty title. */
const DISTINCTIVE = 6;
/** Less than this is only words such as "add" and "pod". */
const MIN_FOUND = 2;
const SUBSTANTIAL = 4;
const COMPARISON = stemOf('vs');

export function questionsOf({ title, answer, asked = [] }: ManualPage): readonly string[] {
  return answer === undefined ? asked : [title, ...asked];
}

export function indexAnswer(asked: readonly string[], markdown: string, vocabulary: Vocabulary): IndexedAnswer {
  const wordings = asked.map((text) => {
    const words = vocabulary.wordsIn(text).map((word) => {
      const stem = stemOf(word);
      return { stem, parts: termsOf(word).slice(1), importance: vocabulary.importanceOf(stem) };
    });
    return { words, terms: new Set([...words.map(({ stem }) => stem), ...termsIn(text)]) };
  });
  const askedTerms = new Set(wordings.flatMap(({ terms }) => [...terms]));
  let all: ReadonlySet<string> | undefined;
  return { wordings, askedTerms, allTerms: () => (all ??= new Set([...askedTerms, ...termsIn(plainText(markdown))])) };
}

/** From 0 to 1. */
export function answerFit({ wordings, askedTerms, allTerms }: IndexedAnswer, wishes: readonly Wish[]): number {
  const asked = coverage(wishes, askedTerms);
  if (asked === 0) return 0;
  const wording = Math.max(...wordings.map((each) => wordingFit(each, wishes)));
  const fit = SHARES.wording * wording + SHARES.asked * asked + SHARES.text * coverage(wishes, allTerms());
  return fit * (1 - UNMENTIONED_COST * unmentionedShare(wishes, allTerms()));
}

/** A rare word is often the point of a question, as in "service mesh", although a common one names its subject. */
function unmentionedShare(wishes: readonly Wish[], terms: ReadonlySet<string>): number {
  const byRarity = wishes.map((wish) => ({ ...wish, importance: wish.rarity }));
  return 1 - coverage(byRarity, terms);
}

function wordingFit({ words, terms }: Wording, wishes: readonly Wish[]): number {
  const ofQuery = coverage(wishes, terms);
  if (ofQuery === 0) return 0;
  let [found, all] = [0, 0];
  const weightOf = (term: string): number =>
    wishes.reduce((best, wish) => Math.max(best, wish.terms.get(term) ?? 0), 0);
  for (const { stem, parts, importance } of words) {
    const inParts = parts.length === 0 ? 0 : Math.min(...parts.map(weightOf));
    found += importance * Math.sqrt(Math.max(weightOf(stem), inParts));
    all += importance;
  }
  const ofWording = found / all;
  if (found < MIN_FOUND && ofQuery < 1) return 0;
  // Many questions name pods and Deployments without comparing them.
  const isInPassing = terms.has(COMPARISON) && !wishes.some((wish) => wish.terms.has(COMPARISON));
  const recognised = isInPassing ? 0 : ofWording ** 2 * Math.min(1, found / DISTINCTIVE);
  // "What is a pod?" fits only a query that asks for nothing more.
  const substance = Math.max(ofQuery ** 2, Math.min(1, found / SUBSTANTIAL));
  return substance * Math.sqrt(ofWording * Math.max(ofQuery, (ofQuery + 3 * recognised) / 4));
}
