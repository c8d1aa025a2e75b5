// Says which layout belongs to an activity, and when the user's own layout comes back. Pure.
import type { Scene } from '../layout/layout.ts';
import { type Activity, isOwn } from './activity.ts';
import type { Move } from './destination.ts';

/** Undefined for the user's own layout. A link and a rehearsal go on in the columns that they find. */
export function sceneOf(activity: Activity): Scene['place'] | undefined {
  switch (activity.kind) {
    case 'tour':
    case 'exam':
      return activity.kind;
    case 'lesson':
    case 'example':
    case 'check':
      return 'lesson';
    case 'link':
    case 'rehearsal':
      return sceneOf(activity.before);
    case 'own':
    case 'recording':
    case 'scratch':
      return undefined;
  }
}

/**
 * The scene whose page and terminal close in this move. A lesson or an exam takes over the columns of the scene before
 * it. After Stop Cluster, the page stays to offer a new start.
 */
export function sceneToLeave({ from, to, mode }: Move): Scene['place'] | undefined {
  if (mode === 'stop' || mode === 'reset' || !(isOwn(to) || to.kind === 'recording')) return undefined;
  // The page of the lesson that Reset Cluster has ended may still be open.
  const scene = from.kind === 'scratch' ? 'lesson' : sceneOf(from);
  return scene === sceneOf(to) ? undefined : scene;
}
