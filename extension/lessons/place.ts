// Where the learner is in the course, and what the lesson page shows there.
import { type EndPage, entryName, type MomentPage, type Page } from '../../webview/lesson/protocol.ts';
import type { CatalogEntry, LoadedLesson } from './catalog.ts';
import type { ProgressStore } from './progress-store.ts';

/** `lesson` is the running lesson, or a link to Home while none runs. */
export type Place =
  | { readonly at: 'lesson' }
  | {
      readonly at: 'reading';
      readonly entry: CatalogEntry;
      readonly lesson: LoadedLesson['lesson'];
      readonly isPreview?: true;
    }
  | { readonly at: 'moment'; readonly page: MomentPage | EndPage }
  | { readonly at: 'starting'; readonly entry: CatalogEntry }
  | { readonly at: 'broken'; readonly entry: CatalogEntry; readonly problems: readonly string[] };

/** `running`: the title of the unfinished lesson that runs meanwhile. */
export function pageAt(
  place: Exclude<Place, { at: 'lesson' }>,
  progress: ProgressStore,
  running: string | undefined,
): Page {
  switch (place.at) {
    case 'moment':
      return place.page;
    case 'starting':
      return { kind: 'starting', entry: place.entry };
    case 'broken':
      return { kind: 'broken', entry: place.entry, problems: place.problems };
    case 'reading': {
      const { entry, lesson, isPreview } = place;
      const { hasClock, learner } = progress;
      const record = progress.of(entry.id);
      return {
        kind: 'reading',
        entry,
        lesson,
        record,
        hasClock,
        hasClass: learner.hasClass,
        running,
        ...(isPreview && { isPreview }),
      };
    }
  }
}

export function titleOf(page: Page): string {
  return page.kind === 'start' ? 'Lesson' : entryName(page.entry);
}
