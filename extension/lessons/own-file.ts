// Asks before one of the user's own files is applied to the cluster of a lesson or an exam task.
import { type Activity, needsCourse } from '../activity/activity.ts';
import { toOwn } from '../activity/own-cluster.ts';
import { host } from '#host';
import type { App } from '../app.ts';
import { globalStorage, hasPath } from '../host/places.ts';
import { choose } from '../notifications.ts';
import type { vscode } from '../vscode.ts';
import { isInside, isOfCourse } from './folder-paths.ts';

const [OWN, HERE] = ['Apply to My Cluster', 'Apply Here'];
/** The choice to stay holds until the cluster stops. */
const allowed = new WeakSet<App['lab']>();

/**
 * False after Cancel. Call it before anything reads the cluster, because it may switch to the user's own. `uri`: a file
 * or folder.
 */
export async function chooseClusterFor(app: App, uri: vscode.Uri | undefined): Promise<boolean> {
  const { lab, keeper, activities, extension } = app;
  const { current } = activities;
  if (uri === undefined || !needsCourse(current)) return true;
  const lesson = current.kind === 'lesson' ? current.lesson : undefined;
  if (hasPath(uri) && isOfCourse(extension, host.pathOf(uri))) return true;
  // During a lesson, a new file is the learner's scratch pad.
  const isOwn = hasPath(uri) ? !isInside(globalStorage(extension), host.pathOf(uri)) : lesson?.isOver === true;
  if (!isOwn || allowed.has(lab)) return true;
  const isExample = current.kind === 'example';
  const kind = nameOf(current);
  const message = `${uri.path.split('/').at(-1)} is not part of this ${kind}. Where should it run?`;
  const detail = `The ${kind}’s cluster is running, and your objects could get in the way of its goals. If you switch to your own cluster, you can ${isExample ? 'open' : 'continue'} the ${kind} later.`;
  const choice = await choose({ message, detail }, OWN, HERE);
  if (choice === HERE) {
    allowed.add(lab);
    const states = lab.onState((state) => state === null && allowed.delete(lab) && states.dispose());
  }
  if (choice !== OWN) return choice === HERE;
  return (await activities.go((from) => toOwn(keeper, from))) === 'arrived';
}

function nameOf(activity: Activity): string {
  if (activity.kind === 'exam') return 'exam task';
  return activity.kind === 'lesson' && activity.lesson.drill !== undefined ? 'drill' : activity.kind;
}
