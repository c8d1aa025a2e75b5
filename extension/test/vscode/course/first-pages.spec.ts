// Opens the two pages that a new user sees first: the extension's details in the Extensions view, and its walkthrough.
import type { Locator } from '@playwright/test';
import { walkthrough } from '../../../window/walkthrough.ts';
import { homePage } from '../../drive/home.ts';
import { takeScreenshots } from '../../drive/vscode-window.ts';
import { runCommand, treeRow, until, webview } from '../../drive/workbench-actions.ts';
import { test } from '../fixtures.ts';

const heading = 'h1:has-text("Learn Kubernetes by watching it work")';

test('the Extensions view shows a page for learners, without a broken picture or link', async ({ vscode, page }) => {
  await runCommand(page, 'View: Show Extensions');
  await treeRow(page, 'Learning Lab for Kubernetes').click();
  const frame = await webview(page, heading);
  await untilLoaded(frame.locator('img'));
  const dead = await frame.locator('a:not([href^="https://"], [href^="#"])').allInnerTexts();
  if (dead.length > 0) throw new Error(`these links lead nowhere: ${dead.join(', ')}`);
  await takeScreenshots(vscode, 'details', async () => (await webview(page, heading)).locator(heading).waitFor());
});

test('each step of the walkthrough shows its picture, and its button opens Home', async ({ vscode, page, shoot }) => {
  await runCommand(page, 'Welcome: Open Walkthrough...', walkthrough.title);
  await runCommand(page, 'View: Toggle Primary Side Bar Visibility');
  for (const { id, title, media } of walkthrough.steps) {
    await page.locator('.getting-started-step .step-title').getByText(title).click();
    const picture = page.locator('.getting-started-media').getByAltText(media.altText);
    await picture.waitFor();
    await untilLoaded(picture);
    if (id === 'open') await takeScreenshots(vscode, `walkthrough-${id}`);
    else await shoot(`walkthrough-${id}-dark`);
  }
  await page.locator('.getting-started-step.expanded').getByText('Open the Course').click();
  await homePage(page);
});

function untilLoaded(pictures: Locator): Promise<unknown> {
  return until(
    'no broken picture',
    () =>
      pictures.evaluateAll((all: HTMLImageElement[]) =>
        all.filter(({ naturalWidth }) => naturalWidth === 0).map(({ alt }) => alt),
      ),
    (broken) => broken.length === 0,
  );
}
