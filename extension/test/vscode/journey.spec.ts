// The one journey that every CI run makes: from the icon of a new installation through Get Started, a lesson and the
// café. It clicks only what is visible, and checks the layout after each step.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, type Frame, type Locator, type Page } from '@playwright/test';
import { card, clusterView, pastBar } from '../drive/cluster-page.ts';
import { untilDrawn } from '../drive/drawn.ts';
import { homePage } from '../drive/home.ts';
import { lessonPage, press, untilText } from '../drive/lesson.ts';
import {
  codeLens,
  editorTab,
  openFile,
  reload,
  runCommand,
  statusItem,
  until,
  webview,
} from '../drive/workbench-actions.ts';
import { configMapText } from '../manifests.ts';
import { test, themes } from './fixtures.ts';

const TOUR = ['Get Started*', 'first-app.yaml*', 'Cluster view*'];
const OWN_FILES = ['first-app.yaml, notes.yaml*', 'Cluster view*'];
const CAFE = ['Milestone*, first-app.yaml, notes.yaml', 'Dockerfile*', 'Cluster view*', 'Kubelab*'];
const UNSAVED = '# not saved yet';

const SMALL = { width: 1366, height: 768 };
const LARGE = { width: 1920, height: 1080 };
const LOOKS = [
  { look: '1366-dark', viewport: SMALL, theme: 'Dark Modern' },
  { look: '1366-light', viewport: SMALL, theme: 'Light Modern' },
  { look: '1920-dark', viewport: LARGE, theme: 'Dark Modern' },
  { look: '1920-light', viewport: LARGE, theme: 'Light Modern' },
];

for (const { look, viewport, theme } of themes === 'all' ? LOOKS : LOOKS.slice(0, 1)) {
  test.describe(look, () => {
    const settings = { 'workbench.colorTheme': theme, 'editor.minimap.enabled': undefined, 'files.autoSave': 'off' };
    test.use({ viewport, settings, workspace: 'empty' });

    test('a new user goes through Get Started, a lesson and the café', async ({ vscode, page, folder }) => {
      let shots = 0;
      const shoot = async (): Promise<void> => {
        if (themes === 'none') return;
        await untilDrawn(page);
        await vscode.shoot(`start-${look}-${String(++shots).padStart(2, '0')}`);
      };
      await takeTour(page, shoot);
      await visitCourse(page, shoot, folder);
    });
  });
}

async function takeTour(page: Page, shoot: () => Promise<void>): Promise<void> {
  await test.step('the welcome view has one button, which opens the guide, the named sample and the cluster view', async () => {
    const icon = page.locator('.part.activitybar a[aria-label^="Kubelab"]');
    await inSight(icon);
    await shoot();
    await click(icon);
    const button = page.locator('.part.sidebar .welcome-view .monaco-button');
    await inSight(button.getByText('Get Started'));
    expect(await button.count()).toBe(1);
    await shoot();
    await click(button);
    await inSight(codeLens(page, 'not in the cluster').first());
    await untilLayout(page, TOUR);
    await inSight((await clusterView(page)).locator('kl-card').getByRole('button', { name: 'Apply', exact: true }));
  });
  await test.step('a second Get Started leaves every tab where it is', async () => {
    await runCommand(page, 'Get Started');
    await untilLayout(page, TOUR);
    await offers(page, 'Apply the Sample', shoot);
  });
  await test.step('the sample gets three ready pods', async () => {
    await inSight(codeLens(page, '3/3 ready').first());
    await offers(page, 'Next Step', shoot);
  });
  await test.step('its lines get notes, and the card explains one of them', async () => {
    await offers(page, 'Explain a Line for Me', shoot);
    await inSight((await clusterView(page)).locator('kl-card').getByText('keeps 3 pods running'));
    await offers(page, 'Next Step', shoot);
  });
  await test.step('its replay plays', async () => {
    await offers(page, 'Play the Replay', shoot);
    await inSight(pastBar(await clusterView(page)));
    await offers(page, 'Next Step', shoot);
  });
  await test.step('its page opens below the manifest, and names the pod that has answered', async () => {
    await offers(page, 'Open the Page', shoot);
    const app = await webview(page, '.app-page');
    await inSight(app.getByRole('button', { name: 'answered by web' }));
    await offers(page, 'Next Step', shoot);
  });
  await test.step('a typo is underlined, and its quick fix corrects it', async () => {
    await offers(page, 'Make a Typo', shoot);
    await page.locator('.monaco-editor .squiggly-error').first().waitFor();
    const fix = page.locator('.action-widget .monaco-list-row').filter({ hasText: 'replicas' }).first();
    await offers(page, 'Show the Quick Fix', shoot);
    await inSight(fix);
    await shoot();
    // VS Code covers the list until the mouse moves.
    await fix.hover({ force: true });
    await click(fix);
    await offers(page, 'Next Step', shoot);
  });
  await test.step('after an edit, the card forecasts two more pods, and the CodeLens adds them', async () => {
    await offers(page, 'Change the Number for Me', shoot);
    await card(await clusterView(page), 'Apply will add 2 pods to web').waitFor();
    await inSight(codeLens(page, /What\sif/).and(page.locator('a')));
    const apply = codeLens(page, /^\s*Apply$/)
      .and(page.locator('a'))
      .first();
    await inSight(apply);
    await shoot();
    await click(apply);
    await inSight(codeLens(page, '5/5 ready').first());
    await offers(page, 'Next Step', shoot);
  });
  await test.step('a pod opens', async () => {
    await offers(page, 'Look Inside a Pod', shoot);
    await inSight((await clusterView(page)).locator('kl-box text', { hasText: 'nginx' }).first());
    await offers(page, 'Next Step', shoot);
  });
  await test.step('kubectl lists the pods beside the tree, and the next step has the tour’s columns again', async () => {
    await untilLayout(page, ['Get Started*, first-app.yaml', 'Cluster view*', 'Kubelab*'], [...TOUR, 'Kubelab*']);
    const button = (await guide(page)).locator('button.main');
    await click(button.filter({ hasText: 'Run kubectl get pods' }));
    await inSight(page.locator('.editor-group-container .xterm-rows').getByText('Running').first());
    await inSight(page.locator('.part.sidebar .monaco-list-row').filter({ hasText: 'web' }).first());
    await inSight(button.filter({ hasText: 'Next Step' }));
    await shoot();
    await click(button.filter({ hasText: 'Next Step' }));
    await untilLayout(page, TOUR);
  });
  await test.step('the application recovers from a node failure', async () => {
    for (const label of ['Switch a Node Off', 'Jump Six Minutes Ahead']) await offers(page, label, shoot);
    await inSight((await guide(page)).getByText('has replaced the lost pods'));
    for (const label of ['Switch the Node On', 'Next Step']) await offers(page, label, shoot);
    await inSight((await guide(page)).getByText('Step 10 of 10'));
  });
  await test.step('a reload keeps the step and the application', async () => {
    await reload(page);
    await inSight(codeLens(page, '5/5 ready').and(page.locator('a')).first());
  });
  await test.step('the last button shows the course in the whole editor area', async () => {
    await offers(page, 'Open the Course', shoot);
    const home = await webview(page, '.small-cluster');
    const areaPx = (): Promise<number> => page.locator('.part.editor').evaluate(({ clientWidth }) => clientWidth);
    await until(
      'the width that Home lacks',
      async () => (await areaPx()) - (await home.evaluate(() => innerWidth)),
      (px) => px < 20,
    );
    await inSight(home.locator('main .button').first());
    await shoot();
  });
}

async function visitCourse(page: Page, shoot: () => Promise<void>, folder: string): Promise<void> {
  await test.step('the first lesson takes the place of Home', async () => {
    await (await homePage(page)).locator('a[href$="#/lesson/what-a-cluster-is"]').first().click();
    await untilText(await lessonPage(page), 'Task 1 of');
    await untilLayout(page, ['Lesson*, first-app.yaml', 'Cluster view*', 'Kubelab*']);
    await shoot();
  });
  await test.step('leaving it brings back the sample and its picture, without Home', async () => {
    await leave(page, ['first-app.yaml*', 'Cluster view*']);
    await inSight(codeLens(page, '5/5 ready').and(page.locator('a')).first());
    await shoot();
  });
  await test.step('the café keeps an unsaved file of the user behind its page', async () => {
    writeFileSync(path.join(folder, 'notes.yaml'), configMapText('notes'));
    await editorTab(page, 'first-app.yaml').click();
    await openFile(page, 'notes.yaml');
    await page.locator('.view-line').filter({ hasText: 'ConfigMap' }).click();
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText(UNSAVED);
    await inSight(page.locator('.tab.dirty'));
    await untilLayout(page, OWN_FILES);
    await runCommand(page, 'Open the Course');
    for (const route of ['paths/project', 'lesson/cafe-pod'])
      await (await homePage(page)).locator(`a[href$="#/${route}"]`).first().click();
    await untilText(await lessonPage(page), 'Task 1 of');
    await untilLayout(page, CAFE);
    await shoot();
  });
  await test.step('after a reload, leaving the café brings back the user’s columns and the unsaved text', async () => {
    await reload(page);
    await untilText(await lessonPage(page), 'Task 1 of');
    await untilLayout(page, CAFE);
    await leave(page, OWN_FILES);
    await inSight(page.locator('.tab.dirty').filter({ hasText: 'notes.yaml' }));
    await inSight(page.locator('.view-line').filter({ hasText: UNSAVED.replaceAll(' ', '\u00a0') }));
    await shoot();
  });
}

async function leave(page: Page, layout: readonly string[]): Promise<void> {
  await press(await lessonPage(page), /^(?:Leave|Back to my files)$/);
  await statusItem(page, 'My cluster').waitFor();
  await untilLayout(page, layout);
  await page.locator('.part.sidebar').waitFor();
}

/**
 * Waits for one of the layouts. Each lists the groups from left to right, and each group its tabs in alphabetical
 * order. The tab in front has a star, and a lesson's number is left out.
 */
function untilLayout(page: Page, ...layouts: readonly (readonly string[])[]): Promise<unknown> {
  const read = (groups: readonly Element[]): readonly string[] =>
    groups.map((group) =>
      [...group.querySelectorAll('.tab')]
        .map(
          (tab) =>
            `${tab.querySelector('.monaco-icon-label-container')?.textContent?.replace(/ \d.*/, '')}${tab.matches('.active') ? '*' : ''}`,
        )
        .sort()
        .join(', '),
    );
  return until(
    `the layout ${layouts[0]?.join(' | ')}`,
    () => page.locator('.editor-group-container').evaluateAll(read),
    (shown) => layouts.some((layout) => layout.join('|') === shown.join('|')),
  );
}

function guide(page: Page): Promise<Frame> {
  return webview(page, 'main.tour');
}

/** Clicks the main button, once it is in sight together with the way on, the manifest and the picture. */
async function offers(page: Page, label: string, shoot: () => Promise<unknown>): Promise<void> {
  const frame = await guide(page);
  const button = frame.locator('button.main').filter({ hasText: label });
  await inSight(button);
  // Above the wide file with its notes, the guide has room for only one step.
  if (await frame.evaluate(() => innerHeight > innerWidth)) await inSight(frame.locator('li').last());
  await inSight(page.locator('.tab.active').filter({ hasText: 'first-app.yaml' }));
  await inSight(
    page
      .locator('.view-line span span')
      .filter({ hasText: /^repli?cas$/ })
      .first(),
  );
  await inSight((await clusterView(page)).locator('.time-bar'));
  await shoot();
  await click(button);
}

async function click(target: Locator): Promise<void> {
  await inSight(target);
  await target.click();
}

/** Playwright would scroll to an element that the user cannot see. */
async function inSight(target: Locator): Promise<void> {
  await target.waitFor();
  const visibleShare = (element: Element): Promise<number> =>
    new Promise((resolve) => {
      const observer = new IntersectionObserver(([entry]) => {
        observer.disconnect();
        resolve(entry?.intersectionRatio ?? 0);
      });
      observer.observe(element);
    });
  await until(
    `the visible share of ${String(target)}`,
    () => target.evaluate(visibleShare),
    (share) => share > 0.9,
  );
}
