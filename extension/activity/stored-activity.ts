// Reads the activity that a window has stored, also in the shape of release 0.39 and earlier. Pure.
import type { Example } from '../../webview/lesson/protocol.ts';
import type { NotedLesson } from '../lessons/noted-lesson.ts';
import { type Activity, afterInterruption, NO_CLUSTER, type SittingKind } from './activity.ts';

/** Up to release 0.39, a window stored the folder of its cluster, and whatever the course or a link had added. */
interface Running {
  readonly shelf: 'cluster' | 'lesson-cluster' | 'example-cluster' | 'rehearsal-cluster' | 'link-cluster';
  readonly lesson?: (NotedLesson & { readonly example?: Example }) | { readonly sitting: SittingKind };
  readonly isProject?: true;
  readonly link?: {
    readonly folder: string;
    readonly before?: Running;
    readonly isCopy?: true;
    readonly isOpening?: true;
  };
}

export type StoredActivity = Activity | Running | undefined;

/** The activity with which a reloaded window goes on. */
export function readActivity(stored: StoredActivity): Activity {
  if (stored === undefined) return NO_CLUSTER;
  if (!('kind' in stored)) return translate(stored);
  // The tour begins again if VS Code restores its page. The commands of a recording were only in memory.
  if (stored.kind === 'tour') return { ...stored, kind: 'own' };
  if (stored.kind === 'recording') return { kind: 'scratch', shelf: 'lesson-cluster' };
  return afterInterruption(stored);
}

function translate({ shelf, lesson, isProject, link }: Running): Activity {
  if (link !== undefined) {
    const before = readActivity(link.before);
    // A link that a reload has interrupted has neither its files nor its cluster.
    return link.isOpening
      ? before
      : { kind: 'link', folder: link.folder, before, ...(link.isCopy && { isCopy: true }) };
  }
  if (lesson === undefined)
    return shelf === 'lesson-cluster' ? { kind: 'scratch', shelf } : { kind: 'own', hasCluster: true };
  if ('sitting' in lesson) return { kind: 'exam', sitting: lesson.sitting };
  const { example, ...noted } = lesson;
  if (example !== undefined) return { kind: 'example', lesson: noted, example };
  // A milestone's check was stored as a rehearsal with a lesson.
  const isMilestone = isProject === true || shelf === 'rehearsal-cluster';
  const isSolving = noted.drill !== undefined && noted.drill.end === undefined;
  return {
    kind: 'lesson',
    lesson: noted,
    ...(isMilestone && { isProject: true }),
    ...(isSolving && { puzzle: 'drill' }),
  };
}
