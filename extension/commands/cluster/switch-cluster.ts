// Switches between the user's own cluster and that of a lesson, an exam task or a link. The one that stops is saved,
// and waits.
import { host } from '#host';
import {
  type Activity,
  clusterLabel,
  hasLesson,
  isOwn,
  linkOf,
  NO_CLUSTER,
  slotOf,
  wayBackTo,
} from '../../activity/activity.ts';
import type { Destination } from '../../activity/destination.ts';
import type { App } from '../../app.ts';
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';

interface Choice extends vscode.QuickPickItem {
  readonly go: () => unknown;
}

export const switchCluster = defineCommand({
  id: 'kubelab.switchCluster',
  title: 'Switch Cluster…',
  picker: { name: 'cluster', hint: 'back to my own cluster, a lesson or a link' },
  async run(app) {
    const choices = choicesOf(app);
    const placeHolder =
      choices.length === 1 ? 'No other cluster is waiting. Lessons, exams and links get their own.' : fateText(app);
    const choice = await vscode.window.showQuickPick(choices, { title: 'Switch cluster', placeHolder });
    await choice?.go();
  },
});

/** All switches lead to or from the user's own cluster, whose files and layout are the way back. */
function choicesOf(app: App): readonly Choice[] {
  const { activities, lab, clusterView } = app;
  const { current, waiting } = activities;
  const choiceOf = (activity: Activity, state: string, go: Choice['go']): Choice => {
    const title = hasLesson(activity) ? activity.lesson.title : undefined;
    return { label: clusterLabel(activity), description: title === undefined ? state : `${title} · ${state}`, go };
  };
  const show = async (): Promise<unknown> => (await app.ensureCluster()) && !lab.hasExam && clusterView.show();
  const present = choiceOf(current, lab.state === null ? 'stopped' : 'running now', show);
  if (!isOwn(current)) return [choiceOf(NO_CLUSTER, 'back to my files', () => returnToOwn(app)), present];
  const resume = (other: Activity) => activities.go((from) => toWaiting(app, from, slotOf(other)));
  return [...waiting.map((other) => choiceOf(other, 'continue where you left off', () => resume(other))), present];
}

function fateText({ activities: { current }, keeper, lab }: App): string {
  if (lab.state === null) return 'Which cluster should continue?';
  if (current.kind === 'example') return 'The example ends when you switch';
  const isSaved = slotOf(current) !== 'rehearsal-cluster' && (keeper.isKept || current.kind === 'exam');
  return isSaved
    ? 'The running cluster is saved, so you can switch back'
    : 'The running cluster is not saved, and ends when you switch';
}

function returnToOwn(app: App): Promise<unknown> {
  const own: Destination = { to: { kind: 'own', hasCluster: true }, mode: 'resume' };
  return app.activities.go((from) => {
    if (linkOf(from) === undefined) return own;
    const way = app.links().screen.toPlayground?.(from) ?? own;
    return {
      ...way,
      linkWaits: true,
      prepare() {
        app.terminals.close();
        return way.prepare === undefined ? {} : way.prepare();
      },
    };
  });
}

/** The list may be outdated by the time the user has chosen, so this looks up what waits in the slot now. */
async function toWaiting(app: App, from: Activity, slot: string): Promise<Destination | undefined> {
  const { activities, terminals } = app;
  const other = activities.waiting.find((each) => slotOf(each) === slot);
  if (other?.kind !== 'link') return other && activities.resume(other);
  const show = () => app.links().screen.show(host.uriOf(other.folder), undefined);
  return {
    to: { ...other, before: wayBackTo(from) },
    mode: 'resume',
    prepare() {
      // A terminal of the user's own folder must not work with a stranger's objects.
      terminals.close();
      return { arrange: async (started) => (await started) && show() };
    },
  };
}
