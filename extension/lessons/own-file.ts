// Asks before one of the user's own files is applied to the cluster of a lesson or an exam task.
import { host } from '#host';
import type { App } from '../app.ts';
import { globalStorage, hasPath } from '../host/places.ts';
import { ownerOf } from '../lab/cluster-owner.ts';
import { choose } from '../notifications.ts';
import type { vscode } from '../vscode.ts';
import { isInside, isOfCourse } from './folder-paths.ts';
import { lessonAmong } from './noted-lesson.ts';

const [OWN, HERE] = ['Apply to My Cluster', 'Apply Here'];
/** The choice to stay holds until the cluster stops. */
const allowed = new WeakSet<App['lab']>();

/**
 * False after Cancel. Call it before anything reads the cluster, because it may switch to the user's own. `uri`: a file
 * or folder.
 */
export async function chooseClusterFor(app: App, uri: vscode.Uri | undefined): Promise<boolean> {
  const { lab, keeper, extension } = app;
  const { running } = keeper;
  if (
    uri === undefined ||
    running?.lesson === undefined ||
    !['lesson', 'practice', 'example'].includes(ownerOf(running))
  )
    return true;
  const lesson = lessonAmong([running]);
  if (hasPath(uri) && isOfCourse(extension, host.pathOf(uri))) return true;
  // During a lesson, a new file is the learner's scratch pad.
  const isOwn = hasPath(uri) ? !isInside(globalStorage(extension), host.pathOf(uri)) : lesson?.isOver === true;
  if (!isOwn || allowed.has(lab)) return true;
  const isExample = ownerOf(running) === 'example';
  const other = isExample ? 'example' : 'exam task';
  const kind = lesson === undefined ? other : lesson.drill === undefined ? 'lesson' : 'drill';
  const message = `${uri.path.split('/').at(-1)} is not part of this ${kind}. Where should it run?`;
  const detail = `The ${kind}’s cluster is running, and your objects could get in the way of its goals. If you switch to your own cluster, you can ${isExample ? 'open' : 'continue'} the ${kind} later.`;
  const choice = await choose({ message, detail }, OWN, HERE);
  if (choice === HERE) {
    allowed.add(lab);
    const states = lab.onState((state) => state === null && allowed.delete(lab) && states.dispose());
  }
  if (choice !== OWN) return choice === HERE;
  await app.course.load().leave();
  return ownerOf(keeper.running) === 'user';
}
