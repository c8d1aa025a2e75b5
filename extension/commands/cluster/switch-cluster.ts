// Switches between the user's own cluster and that of a lesson, an exam task or a link. The one that stops is saved,
// and waits.
import { host } from '#host';
import { valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import type { App } from '../../app.ts';
import { ownerLabel, ownerOf } from '../../lab/cluster-owner.ts';
import type { Running } from '../../lab/running.ts';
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
    const { running } = app.keeper;
    const choices = choicesOf(app);
    const placeHolder =
      choices.length === 1 ? 'No other cluster is waiting. Lessons, exams and links get their own.' : fateText(app);
    const choice = await vscode.window.showQuickPick(choices, { title: 'Switch cluster', placeHolder });
    // A link that opens has its own Cancel button.
    if (ownerOf(app.keeper.running) === ownerOf(running) && app.keeper.running?.link?.isOpening !== true)
      await choice?.go();
  },
});

/** All switches lead to or from the user's own cluster, whose files and layout are the way back. */
function choicesOf(app: App): readonly Choice[] {
  const { keeper, lab, clusterView } = app;
  const choiceOf = (running: Running | undefined, state: string, go: Choice['go']): Choice => {
    const title = valueAt(running?.lesson, ['title']);
    return {
      label: ownerLabel(ownerOf(running), running),
      description: typeof title === 'string' ? `${title} · ${state}` : state,
      go,
    };
  };
  const show = async (): Promise<unknown> => (await app.ensureCluster()) && !lab.hasExam && clusterView.show();
  const present = choiceOf(keeper.running, lab.state === null ? 'stopped' : 'running now', show);
  if (ownerOf(keeper.running) !== 'user')
    return [choiceOf(undefined, 'back to my files', () => returnToOwn(app)), present];
  return [
    ...keeper.waiting.map((other) => choiceOf(other, 'continue where you left off', () => resume(app, other))),
    present,
  ];
}

function fateText({ keeper, lab }: App): string {
  if (lab.state === null) return 'Which cluster should continue?';
  if (ownerOf(keeper.running) === 'example') return 'The example ends when you switch';
  const isSaved = ownerOf(keeper.running) !== 'rehearsal' && (keeper.isKept || lab.hasExam);
  return isSaved
    ? 'The running cluster is saved, so you can switch back'
    : 'The running cluster is not saved, and ends when you switch';
}

export async function returnToOwn(app: App): Promise<void> {
  const { keeper, starter, terminals } = app;
  const { link, shelf } = keeper.running ?? {};
  if (link !== undefined) {
    terminals.close();
    keeper.setAside({ shelf: 'link-cluster', link });
    await starter.stop();
    await Promise.all([app.ensureCluster(), app.links().screen.showOwn?.()]);
    return;
  }
  if (shelf === 'rehearsal-cluster') await starter.stop();
  if (shelf === 'lesson-cluster' || shelf === 'example-cluster' || keeper.beforeRehearsal?.lesson !== undefined)
    await app.course.load().leave();
  await app.ensureCluster();
}

async function resume(app: App, other: Running): Promise<void> {
  const { keeper, starter, terminals } = app;
  const { lesson, link } = other;
  if (lesson !== undefined) return app.course.load().resume(lesson);
  // A terminal of the user's own folder must not work with a stranger's objects.
  if (link !== undefined) terminals.close();
  await starter.stop({ ...other, ...(link && { link: { ...link, before: keeper.running } }) });
  if ((await app.ensureCluster()) && link !== undefined)
    await app.links().screen.show(host.uriOf(link.folder), undefined);
}
