// Tests in Chromium that the web app continues with everything that earlier releases left in the browser's storage.
import { readFileSync } from 'node:fs';
import type { BrowserContext, Page } from 'playwright-core';
import { expect } from '@playwright/test';
import { browserStorage, fillStorage, samplePath } from '../../../lab-cluster/testing/sessions/earlier-release.node.ts';
import { openChromiumProfile } from '../../../scripts/lib/chromium.mjs';
import { type Desk, Learner, type Model } from '../../test/life/learner.ts';
import { DRILL, endExam, LESSON } from '../../test/life/parts.ts';
import { testProfile } from '../../test/life/test-profile.ts';
import { playwrightBrowser, WebProfile } from '../../test/life/web-profile.ts';
import { PageTab } from '../../test/web-app/driver.ts';
import { downloaded, message, ready, runCommand, upload } from '../../test/web-app/file-steps.ts';
import { onTestFinished, test } from '../../test/web-app/page-tests.ts';
import { goTo } from '../../test/web-app/window.ts';

async function fillProfile(
  context: BrowserContext,
  url: string,
  sample: ReturnType<typeof browserStorage>,
): Promise<void> {
  const blank = await context.newPage();
  await blank.route('**/*', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await blank.goto(url);
  await blank.evaluate(fillStorage, sample);
  await blank.close();
}

/** The history must be replayed or repeated. If both fail, the message says that only the stored state has opened. */
async function continueWithHistory(tab: PageTab, bookmark: string): Promise<void> {
  await runCommand(tab, 'Continue from a Bookmark', bookmark);
  expect(await message(tab, `continues from “${bookmark}”`).innerText()).not.toMatch(/stored state|Missing/);
}

for (const release of ['0.9.0', '0.39.0']) {
  test(`all that ${release} stored opens: progress, a running exam, hand-ins and bookmarks`, async () => {
    // The parts of the long life made this sample, and `model` is what they expected then.
    const sample = browserStorage(release) as ReturnType<typeof browserStorage> & { model: Model; leftLesson: Desk };
    const { folder, url } = await testProfile();
    const context = await openChromiumProfile(folder);
    onTestFinished(() => context.close());
    await fillProfile(context, url, sample);
    const learner = new Learner(
      await new WebProfile(async () => playwrightBrowser(context), url).openWindow(),
      sample.model,
    );
    await learner.compareDesk();
    await endExam(learner);
    await learner.compareHome();
    for (const step of [LESSON, DRILL, 'exam']) await learner.handIn(step);
    await learner.openStep('lesson/first-pod');
    learner.model.desk = sample.leftLesson;
    await learner.compareDesk();
    await learner.openPlayground();
    const tab = new PageTab(context.pages()[0] as Page);
    await continueWithHistory(tab, 'between');
    expect(await learner.run('kubectl get configmaps -o name | grep note')).toEqual(['configmap/note-100']);
  });
}

test('a running exam, the playground with its bookmark, and a lesson continue after an update', async ({
  openPage,
  profile,
  site,
}) => {
  await fillProfile(await profile(), site.url, browserStorage());
  const tab = await openPage();
  const exam = tab.page.frameLocator('iframe[data-view="kubelab.exam"]');
  await tab.untilTerminalShows('task-1 ');
  await tab.type('cat note; kubectl get configmaps -o name');
  await tab.untilTerminalShows(/my answer.*configmap\/of-exam/);
  await exam.getByRole('button', { name: 'End the exam' }).first().click();
  await tab.page.getByRole('button', { name: 'End Exam' }).click();
  await exam.getByText('You solved 0 of').waitFor();

  await goTo(tab, 'Playground');
  await tab.untilTerminalShows('workspace $');
  await tab.type('cat first-app.yaml; kubectl get configmaps -o name');
  await tab.untilTerminalShows(/grüß dich.*configmap\/after.*configmap\/before/);
  await continueWithHistory(tab, 'between');
  await tab.type('clear; kubectl get configmaps before after -o name');
  await tab.untilTerminalShows('"after" not found');
  await tab.untilTerminalShows('configmap/before');

  await goTo(tab, 'Home');
  await tab.home.getByRole('link', { name: 'Continue' }).click();
  await tab.untilTerminalShows('what-a-cluster-is $');
  await tab.lesson.getByText('Task 2 of 3').waitFor();
  expect(tab.errors).toEqual([]);
});

test('a session from over a year ago opens as a working cluster, and can be saved again', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground', { reducedMotion: 'reduce' }));
  await upload(tab, { 'old.kubelab': readFileSync(samplePath('old-certificates.kubelab')) }, () =>
    runCommand(tab, 'Open a Session File'),
  );
  await message(tab, 'certificates').waitFor();
  await tab.type('ssh control-plane kubectl create configmap new');
  await tab.untilTerminalShows('configmap/new created');
  expect((await downloaded(tab, () => runCommand(tab, 'Save Session'))).name).toBe('session.kubelab');
});
