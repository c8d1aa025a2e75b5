// Splits the pages into the passages that the search scores, and makes a hit of one.
import type { Hit, HitKind, Manual, ManualPage } from './manual-types.ts';
import { stemOf, termsOf, WORD } from './search-words.ts';
import { linksIn, plainText, type Section, sectionsOf } from './sections.ts';

/** A paragraph, an item of a list, a row of a table or a block of code. */
export interface Passage {
  readonly kind: HitKind;
  readonly page: ManualPage;
  readonly section: Section;
  readonly place: string;
  /** The first cell of a row, the terms that a lesson defines here, or else the heading. */
  readonly subject: string;
  readonly text: string;
  readonly command?: string;
}

const EXCERPT_LENGTH = 190;
const KINDS: Readonly<Record<string, HitKind>> = {
  answers: 'Answer',
  lesson: 'Lesson',
  drill: 'Drill',
  task: 'Exam task',
};
/** A row of the list of commands, with its title, id and description. */
const COMMAND_ROW = /^ \*\*(.+)\*\*<br>`(kubelab\.\w+)`[^|]*\| (.*)/;
/** These commands need an object, so a hit cannot run them. */
const MENU_COMMANDS = 'only-in-menus-views-and-codelenses';
const BLOCK =
  /^ *(`{3,}).*\n([^]*?)^ *\1$|^\|.*\n\|[-:| ]+$|^\|(.*)\|$|^ *(?:(?:[-*>]|\d+\.) )?(\S.*(?:\n(?! *(?:[-*] |\d+\. |\||```|$)).*)*)/gm;

export function passagesOf(page: ManualPage): readonly Passage[] {
  const kind = KINDS[page.id.replace(/\/.*/, '')] ?? 'Manual';
  return sectionsOf(page).flatMap((section) => {
    const place = section.anchor === '' ? page.id : `${page.id}#${section.anchor}`;
    const empty = { kind, page, section, place, subject: section.heading || page.title, text: '' };
    const passages = [...section.markdown.matchAll(BLOCK)]
      .map((block) => passageOf(block, empty))
      .filter(({ text }) => text !== '');
    return passages.length === 0 ? [empty] : passages;
  });
}

function passageOf([, , code, row, prose = '']: RegExpMatchArray, empty: Passage): Passage {
  // A command of a task says little without its text.
  if (code !== undefined && empty.kind === 'Lesson') return empty;
  const [, title = '', command, description = ''] = COMMAND_ROW.exec(row ?? '') ?? [];
  if (command !== undefined && empty.section.anchor !== MENU_COMMANDS) {
    const section = { ...empty.section, heading: title };
    return { ...empty, kind: 'Action', section, subject: title, text: plainText(description).trim(), command };
  }
  const cells = row?.split(' | ').map(plainText);
  const text = code ?? cells?.join(' · ') ?? plainText(prose);
  const defined = empty.kind === 'Lesson' ? prose.match(/\*\*[^*]+\*\*/g)?.join(' ') : undefined;
  return { ...empty, subject: cells?.[0] ?? defined ?? empty.subject, text: text.replace(/\s+/g, ' ').trim() };
}

export function hitOf(
  { kind, page, section, place, subject, text, command }: Passage,
  terms: ReadonlySet<string>,
): Hit {
  const excerpt = excerptOf(text, terms);
  if (command !== undefined) return { kind, place, title: subject, heading: '', excerpt, command };
  const isStep = kind !== 'Answer' && kind !== 'Manual';
  return { kind, place, title: page.title, heading: section.heading, excerpt, ...(isStep && { step: page.id }) };
}

/** What the contents and the links of other pages call a place. */
export function namesOf({ parts, pages }: Manual): (place: string) => string {
  const names = new Map<string, Set<string>>();
  const add = (place: string, name: string): unknown =>
    names.set(place, (names.get(place) ?? new Set<string>()).add(name));
  for (const { title, entries } of parts.flatMap(({ topics }) => topics))
    for (const { place, label } of entries) add(place, `${title} ${label}`);
  for (const { text, target } of pages.flatMap(({ markdown }) => linksIn(markdown))) add(target, text);
  return (place) => plainText([...(names.get(place) ?? [])].join(' '));
}

function excerptOf(text: string, terms: ReadonlySet<string>): readonly string[] {
  const found = [...text.matchAll(WORD)].filter(([word]) => termsOf(word).some((term) => terms.has(term)));
  const countFrom = (from: number): number =>
    new Set(
      found.flatMap(({ 0: word, index }) =>
        index >= from && index < from + EXCERPT_LENGTH - 20 ? [stemOf(word)] : [],
      ),
    ).size;
  const starts = found.map(({ index }) => text.lastIndexOf(' ', index - 30) + 1);
  const start = starts.reduce((best, from) => (countFrom(from) > countFrom(best) ? from : best), 0);
  const space = text.indexOf(' ', start + EXCERPT_LENGTH);
  const end = space < 0 ? text.length : space;
  const cuts = found
    .filter(({ index }) => index >= start && index < end)
    .flatMap(({ 0: word, index }) => [index, index + word.length]);
  return [start, ...cuts].map(
    (from, at) =>
      `${at === 0 && start > 0 ? '…' : ''}${text.slice(from, cuts[at] ?? end)}${at === cuts.length && space >= 0 ? '…' : ''}`,
  );
}
