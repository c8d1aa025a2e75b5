// The four ways into the past: look, rewind, restore and fork.
import { vscode } from '../vscode.ts';
import type { BookmarkRow } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { textOf } from '../lab/errors.ts';
import { showInformation } from '../notifications.ts';
import { type Point, pointOf, pointText } from './pick-point.ts';

/** Shorter replays show no notification. */
const noticeAfterMs = 700;

export async function lookAt(app: App, argument?: unknown): Promise<void> {
  const point = await pointOf(app, argument, 'Look at the past', 'kept');
  if (point === undefined) return;
  const { nearest, text, isBeforeRestart } = await app.lab.call('reach', point);
  if (isBeforeRestart) return void offerFork(app, point);
  if ('revision' in point && point.revision > (app.lab.state?.revision ?? 0))
    throw new Error(`Revision ${point.revision} is in the future.`);
  if ('revision' in point && nearest.revision !== point.revision)
    void showInformation(`Revision ${point.revision} is no longer kept, so you see ${nearest.revision}. ${text[0]}`);
  app.clusterView.showPast('timeUs' in point ? point.timeUs : nearest.timeUs);
}

/** The past before a restart is on disk, and only a replay shows it. */
async function offerFork(app: App, point: Point): Promise<void> {
  const text = `The cluster was restarted after ${pointText(point)}. Continuing from there replays that period, and a bookmark keeps the present.`;
  if ((await showInformation(text, 'Continue from There')) !== undefined && app.lab.isRunning)
    await vscode.commands.executeCommand('kubelab.fork', point);
}

export async function rewind(app: App, argument?: unknown): Promise<void> {
  const point = await pointOf(app, argument, 'Rewind time', 'replayed');
  if (point === undefined || (await withReplay(app, 'Rewinding', app.lab.call('rewind', point))) === undefined) return;
  vscode.window.setStatusBarMessage(`$(history) Rewound to ${pointText(point)}`, 5000);
}

export async function restore(app: App, argument?: unknown): Promise<void> {
  const point = await pointOf(app, argument, 'Restore etcd and restart every process', 'kept');
  const result = point && (await withReplay(app, 'Restoring', app.lab.call('restore', point)));
  if (point === undefined || result === undefined) return;
  announceFork(app, `etcd has the state of ${pointText(point)}, and every process has restarted from it.`, result.left);
}

export async function fork(app: App, argument?: unknown): Promise<void> {
  const point = await pointOf(app, argument, 'Fork the timeline', 'replayed');
  const result = point && (await withReplay(app, 'Forking', app.lab.call('fork', point)));
  if (point === undefined || result === undefined) return;
  const how = result.isExact
    ? ''
    : ' The log of inputs ends earlier, so etcd was restored and every process has restarted.';
  const isRepeated = result.state.past?.repeatedUntilUs === result.state.timeUs;
  const past = isRepeated
    ? ' This past was repeated by this version of kubelab, so it may differ from the original.'
    : '';
  announceFork(app, `The cluster continues from ${pointText(point)}.${how}${past}`, result.left);
}

/** Says what happened, and offers the way back. */
export function announceFork(app: App, sentence: string, left: BookmarkRow | undefined): void {
  const text = `${sentence}${left === undefined ? '' : ` The bookmark “${left.name}” keeps the other timeline.`}`;
  app.log(text);
  void showInformation(text, ...(left === undefined ? [] : ['Go Back'])).then((choice) => {
    if (choice !== undefined) void vscode.commands.executeCommand('kubelab.continueFromBookmark', left);
  });
}

/** Waits for work that replays history. If that takes long, the user can cancel it; the result is then undefined. */
export async function withReplay<T>(app: App, title: string, work: Promise<T>): Promise<T | undefined> {
  let isCancelled = false;
  const timer = setTimeout(() => {
    void vscode.window.withProgress(
      { location: vscode.ProgressLocation.Notification, title, cancellable: true },
      (progress, token) => {
        progress.report({ message: 'replaying the history' });
        token.onCancellationRequested(() => {
          isCancelled = true;
          app.lab.call('cancelReplay', null).catch(() => undefined);
        });
        return work.catch(() => undefined);
      },
    );
  }, noticeAfterMs);
  try {
    return await work;
  } catch (error) {
    if (isCancelled) return undefined;
    throw new Error(textOf(error));
  } finally {
    clearTimeout(timer);
  }
}
