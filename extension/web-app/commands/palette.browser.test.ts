// Tests the commands of the palette that need the page's own editor.
import { expect } from '@playwright/test';
import { message, ready, runCommand } from '../../test/web-app/file-steps.ts';
import { test } from '../../test/web-app/page-tests.ts';

test('F1 creates a Deployment, validates it, and explains a field', async ({ openPage }) => {
  const tab = await ready(openPage('#/playground'));
  await runCommand(tab, 'New Deployment', 'bakery');
  await tab.editor.getByText('name: bakery').first().waitFor();
  await runCommand(tab, 'Validate File');
  await message(tab, 'No problems found').waitFor();
  await tab.editor.getByText('replicas').click();
  await runCommand(tab, 'Explain Field');
  await tab.page.getByText('Number of desired pods').waitFor();
  expect(tab.errors).toEqual([]);
});
