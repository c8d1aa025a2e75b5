// Lists all that the search finds by its own questions: answers, lessons, actions and some pages of the manual.
import { indexAnswer, type IndexedAnswer, questionsOf } from './answer-fit.ts';
import type { Manual, ManualPage } from './manual-types.ts';
import type { Passage } from './passages.ts';
import type { Vocabulary } from './wishes.ts';

export interface Subject {
  readonly questions: IndexedAnswer;
  /** A hit shows one of them. */
  readonly passages: readonly [Passage, ...Passage[]];
}

export function subjectsOf(
  { questions = {} }: Manual,
  passages: readonly Passage[],
  vocabulary: Vocabulary,
): readonly Subject[] {
  const actions = new Map<string, Passage>();
  const pages = new Map<ManualPage, [Passage, ...Passage[]]>();
  for (const passage of passages) {
    if (passage.command !== undefined) actions.set(passage.command, passage);
    else if (pages.has(passage.page)) pages.get(passage.page)?.push(passage);
    else pages.set(passage.page, [passage]);
  }
  const ofActions = [...actions].map(([id, passage]): Subject => {
    return {
      questions: indexAnswer([passage.subject, ...(questions[id] ?? [])], passage.text, vocabulary),
      passages: [passage],
    };
  });
  const ofPages = [...pages].flatMap(([page, own]): readonly Subject[] => {
    const asked = questions[page.id]
      ? [page.title, ...(questions[page.id] ?? [])]
      : [...questionsOf(page), ...lessonNames(page)];
    return asked.length === 0 ? [] : [{ questions: indexAnswer(asked, page.markdown, vocabulary), passages: own }];
  });
  return [...ofActions, ...ofPages];
}

/** People look for a lesson by its subject, which its id names more plainly than its title does. */
function lessonNames({ id }: ManualPage): readonly string[] {
  return id.startsWith('lesson/') ? [id.replace('lesson/', '').replaceAll('-', ' ')] : [];
}
