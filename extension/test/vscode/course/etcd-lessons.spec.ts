// Takes two lessons with clicks and the terminal: etcd loses its quorum and is restored, and the cluster goes back in
// time.
import type { Frame, Page } from '@playwright/test';
import { chooseAction, clusterPage, clusterView, pastBar, podLabels, returnToLive } from '../../drive/cluster-page.ts';
import { answer, inspect, lessonPage, press, startLesson, typeInTerminal, untilText } from '../../drive/lesson.ts';
import { runCommand, until } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

test.use({ viewport: { width: 1366, height: 768 } });

test('etcd loses its quorum, and is restored', async ({ vscode, page }) => {
  await test.step('with two of three members of etcd stopped, a write is refused while the pods answer', async () => {
    await startLesson(page, 'lessons', 29);
    await runTask(page);
    await untilPrinted(page, /configmap\/today created/);
    await answer(page, 'No, one of three');
    await untilText(await lessonPage(page), 'etcd has no quorum');
    await nextTask(page);
    await typeInTerminal(page, 'clear; kubectl create configmap refused; curl -s 198.51.100.1 | grep title');
    await untilPrinted(page, /etcdserver: request timed out.*Welcome to nginx/s);
    await (await clusterView(page)).locator('.back').click();
    await untilPods(page, 2);
    await inspect(vscode, '13-no-quorum');
    await nextTask(page);
  });
  await test.step('one member brings the quorum back, and no confirmed write is lost', async () => {
    await typeInTerminal(
      page,
      'clear; kubelab component etcd-1 start; sleep 3; kubectl create configmap again; kubectl get configmaps',
    );
    await untilPrinted(page, /again created.*^menu\s.*^today\s/ms);
    await inspect(vscode, '14-quorum-back');
    await nextTask(page);
  });
  await test.step('the restore of an earlier backup brings a deleted object back, and drops the later ones', async () => {
    await typeInTerminal(page, 'clear; kubectl delete configmap menu');
    await untilPrinted(page, /"menu" deleted/);
    await runCommand(page, 'Kubelab: Inject a Fault', { search: 'Restore an etcd backup' }, 'Restore an etcd backup');
    await page.locator('.monaco-dialog-box').getByRole('button', { name: 'Inject Fault' }).click();
    await typeInTerminal(page, 'clear; until kubectl get configmaps 2>/dev/null; do sleep 1; done; echo "end of" list');
    const text = await untilPrinted(page, /^menu\s.*end of list/ms);
    if (/^(?:today|again)\s/m.test(text)) throw new Error(`the restore kept a later ConfigMap:\n${text}`);
    await untilText(await lessonPage(page), 'Lesson passed');
    await untilPods(page, 2);
    await inspect(vscode, '15-restored');
  });
});

test('the cluster goes back in time', async ({ vscode, page }) => {
  await test.step('a rewind, a look at the past and an undo finish the tasks of a lesson', async () => {
    await startLesson(page, 'lessons', 33);
    await goToInstant(page, 'Kubelab: Rewind Time', '1:10');
    await nextTask(page);
    await answer(page, 'Two');
    const cluster = await clusterPage(page);
    const stepBack = (): Promise<readonly string[]> =>
      cluster
        .getByRole('slider')
        .press('ArrowLeft')
        .then(() => podLabels(cluster, 'web'));
    await until('four pods in the past', stepBack, (labels) => labels.length === 4);
    await inspect(vscode, '16-look');
    await typeInTerminal(page, 'kubectl get pods');
    await nextTask(page);
    await runCommand(page, 'Kubelab: Show History', { search: 'menu' }, 'menu', 'created by', 'Undo to This Version');
    await nextTask(page);
  });
  await test.step('a lesson keeps its progress through a restore and a fork', async () => {
    await returnToLive(await clusterPage(page));
    await press(await lessonPage(page), /^Run/);
    await untilPods(page, 0);
    const cluster = await lookBeforeLastAction(page);
    await chooseAction(cluster, 'Restore etcd to this revision');
    await nextTask(page);
    await answer(page, 'A bookmark keeps it');
    await typeInTerminal(page, 'kubectl scale deployment web --replicas=6');
    await untilPods(page, 6);
    await chooseAction(await lookBeforeLastAction(page), 'Continue from here');
    await pastBar(cluster).waitFor({ state: 'detached' });
    await untilPods(page, 2);
    await inspect(vscode, '17-fork');
    // Depending on the timing, the fork has gone back to before the answer.
    const lesson = await lessonPage(page);
    const choice = lesson.getByRole('radio', { name: 'A bookmark keeps it' });
    await choice.or(lesson.getByText('Your prediction:')).waitFor();
    if (await choice.isVisible()) await answer(page, 'A bookmark keeps it');
    await typeInTerminal(page, 'kubectl scale deployment web --replicas=3');
    await nextTask(page);
    await untilText(await lessonPage(page), 'Task 6 of');
  });
});

async function nextTask(page: Page): Promise<void> {
  await press(await lessonPage(page), 'Next task');
}

async function runTask(page: Page): Promise<void> {
  await press(await lessonPage(page), /^Run/);
  await nextTask(page);
}

async function goToInstant(page: Page, command: string, instant: string): Promise<void> {
  await runCommand(page, command, 'Another instant', { prompt: 'A time before', text: instant });
}

async function lookBeforeLastAction(page: Page): Promise<Frame> {
  const cluster = await clusterPage(page);
  await returnToLive(cluster);
  await cluster.getByRole('slider').press('PageUp');
  await untilPods(page, 2);
  await cluster.getByRole('slider').press('ArrowLeft');
  return cluster;
}

async function untilPods(page: Page, count: number): Promise<void> {
  const cluster = await clusterPage(page);
  await until(
    `${count} pods of web`,
    () => podLabels(cluster, 'web'),
    (labels) => labels.length === count,
  );
}

function untilPrinted(page: Page, pattern: RegExp): Promise<string> {
  const read = async (): Promise<string> =>
    (await page.locator('.editor-group-container .xterm-rows > div').allTextContents())
      .join('\n')
      .replaceAll('\u00a0', ' ');
  return until(`the terminal shows ${pattern}`, read, (text) => pattern.test(text));
}
