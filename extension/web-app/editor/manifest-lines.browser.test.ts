// Tests how the lines of a manifest and the picture lead to each other, in Chromium.
import { expect } from '@playwright/test';
import { ready } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';
import { auditState } from '../../test/web-app/window.ts';

test('the card explains the line under the cursor, and leads to the replay that marks it', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground', { viewport: { width: 1366, height: 768 } }));
  const card = tab.cluster.locator('kl-card');
  const line = (text: string) => tab.editor.locator('.cm-line', { hasText: text });
  await tab.editor.getByRole('button', { name: /^Apply File/ }).click();
  await tab.editor.getByText('3/3 ready').waitFor();
  await tab.cluster.locator('body').press('Escape');
  await tab.cluster.getByRole('tab', { name: 'Application' }).click();

  await line('app: web').last().click();
  await expect(card).toContainText('Right now it has 3 pods behind it.');
  await expect(card).toContainText(/Must match\s*the label in Deployment web, line\s14/);
  await expect(tab.editor).toBeFocused();
  await expect(tab.cluster.locator('[data-part="lit"] rect')).not.toHaveCount(0);
  await card.getByRole('button', { name: 'Watch It Happen' }).waitFor();
  await auditState(tab, 'lines/line');

  await card.getByRole('link', { name: 'EndpointSlice controller' }).press('Enter');
  await expect(tab.cluster.getByRole('tab', { name: 'Architecture' })).toHaveAttribute('aria-selected', 'true');

  // CodeMirror undoes a scroll to the top if it gets the focus in the same frame.
  await line('replicas: 3').hover();
  await line('replicas: 3').click();
  await expect(card).toContainText('keeps 3 pods running');
  await card.getByRole('button', { name: 'Watch It Happen' }).click();
  await tab.editor.getByText('The Deployment controller acts on these lines.').waitFor();
  await card.getByRole('link', { name: /^line\s7$/ }).waitFor();
  await auditState(tab, 'lines/replay');

  // A replay that the user has opened stays.
  await line('image:').click();
  await card.getByRole('button', { name: 'Explain' }).press('ArrowRight');
  await tab.editor.getByText('The ReplicaSet controller acts on these lines.').waitFor();

  await tab.cluster.getByRole('button', { name: 'To now' }).press('Enter');
  await tab.page.getByRole('button', { name: 'Explain This File' }).press('Enter');
  await tab.editor.getByText('Keep 3 pods running.').waitFor();
  await auditState(tab, 'lines/notes');
  expect(tab.errors).toEqual([]);
});

test('a click on a line of the picture marks the lines that make the link', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground', { viewport: { width: 1366, height: 768 } }));
  const link = tab.cluster.locator('[data-part^="line "]', { hasText: 'web selects web' }).locator('path').first();
  const position = await link.evaluate((path: SVGPathElement) => {
    const toScreen = path.getScreenCTM() ?? undefined;
    const { x, y } = path.getPointAtLength(path.getTotalLength() / 2).matrixTransform(toScreen);
    const picture = path.ownerSVGElement?.getBoundingClientRect() ?? { x: 0, y: 0 };
    return { x: x - picture.x, y: y - picture.y };
  });
  await tab.cluster.getByRole('application', { name: 'Application picture' }).click({ position });
  const marked = tab.editor.locator('.cm-line[style]');
  await expect(marked).toHaveText([/app: web/, /containerPort/, /app: web/, /targetPort/]);
});
