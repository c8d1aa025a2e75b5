// The states of a folder's result that view.browser.test.ts checks, and what it does in them as a user.
import assert from 'node:assert/strict';

const button = (page, name) => page.getByRole('button', { name, exact: true });
const sentence = (page, text) => page.locator('.card-sentence').filter({ hasText: text }).waitFor();

/** @type {({ name: string, do?: string[] } & Record<string, unknown>)[]} */
const states = [
  { name: 'result-question', do: ['folder~shop-folder.yaml@question', 'skip~60000'], report: 'result' },
  { name: 'result-mistake', do: ['folder~shop-folder.yaml@mistake', 'skip~90000'], report: 'result' },
  { name: 'result-healthy', do: ['folder~shop-folder.yaml', 'skip~60000'], report: 'result' },
  { name: 'result-explained', report: 'result', open: true },
  { name: 'result-known', do: ['openFolder~shop-folder.yaml', 'skip~1000'], report: 'known' },
  {
    name: 'result-trail: the whole picture is in view, and Back leads from a request and a selection to the result',
    do: ['skip~61000'],
    report: 'known',
    async use(page) {
      await page.setViewportSize({ width: 510, height: 660 });
      await page.locator('.card.report.below').waitFor();
      const overflow = await page
        .locator('.paper')
        .evaluate((paper) => paper.scrollHeight - paper.clientHeight + paper.scrollWidth - paper.clientWidth);
      assert.equal(overflow, 0);
      await button(page, 'Watch the request').click();
      await page.locator('kl-box').waitFor();
      await button(page, 'Back').click();
      await sentence(page, 'got through');
      await button(page, 'Back').click();
      await sentence(page, 'We found no mistakes');
      await page.locator('g[data-part][data-object="services/default/web"]').click();
      await sentence(page, 'Service web');
      await button(page, 'Back').click();
      await sentence(page, 'We found no mistakes');
      await button(page, 'Back').click();
      await sentence(page, 'All 3 workloads');
      await button(page, 'Result of k8s/').click();
      await sentence(page, 'We found no mistakes');
    },
  },
  {
    name: 'result-policy: a call that a policy blocks is named once, and the sentence does not say that all is well',
    do: ['folder~shop-folder.yaml@policy', 'skip~30000'],
    report: 'result',
    async use(page) {
      await sentence(page, 'One open question needs your answer');
      await page.locator('.paper [data-problem]').first().waitFor();
      assert.equal(await page.locator('.report-part', { hasText: 'NetworkPolicy db' }).count(), 1);
    },
  },
];

export const resultStory = { cluster: 'workers=2', states };
