// Misses a drill in Chromium, and follows its review to a copy of the cluster and to a new attempt.
import { expect } from '@playwright/test';
import { test } from '../../test/web-app/page-tests.ts';
import { audit } from '../../test/web-app/window.ts';

test('a review marks the wrong command, and opens the cluster before it', async ({ openPage }) => {
  const tab = await openPage('#/drill/api-refuses');
  await tab.type('kubectl get service api');
  await tab.untilTerminalShows('ClusterIP');
  await tab.type("kubectl patch service api -p 'spec: {ports: [{port: 80, targetPort: 8081}]}'");
  await tab.untilTerminalShows(/patched.*\$/);
  await tab.press('End and see why');
  await tab.press('Review my attempt');
  await tab.home.locator('.finding[aria-busy=false]').waitFor();
  expect(await tab.home.locator('.yours .wrong, .origin em, .lines .added b').allInnerTexts()).toEqual([
    '8081',
    '8081 came in here',
    '8080',
  ]);
  await audit(tab, 'a review');

  await tab.home.getByRole('button', { name: 'get service api' }).click();
  await tab.page.getByText('This cluster is a copy').waitFor();
  await tab.type("kubectl get service api -o jsonpath='to {.spec.ports[0].targetPort};'");
  await tab.untilTerminalShows('to 80;');
  await tab.page.goBack();
  await tab.home.getByRole('button', { name: 'Try again' }).click();
  await tab.lesson.getByText('End and see why').waitFor();
  expect(tab.errors).toEqual([]);
});
