// Tests the commands of the palette that need the page's own editor.
import { expect, test } from 'vitest';
import { message, ready, runCommand } from '../../test/web-app/file-steps.ts';
import { needsPage, usePage } from '../../test/web-app/page-tests.ts';

const { openPage } = usePage();

test('F1 creates a Deployment, validates it, and explains a field', needsPage, async () => {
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
