// Clicks through a What if in the web app, up to the edit of the file and its undo.
import { expect, test } from 'vitest';
import { chooseAction } from '../../test/drive/cluster-page.ts';
import { needsPage, usePage } from '../../test/page/page-tests.ts';
import { PLAYGROUND, run, startSample } from '../../test/page/pictures/scene.ts';
import { askAboutRollout } from '../../test/page/what-if-steps.ts';

const { openPage } = usePage();

test('Write to the file makes one edit that keeps comments, applies nothing, and can be undone', needsPage, async () => {
  const tab = await openPage(PLAYGROUND);
  await startSample(tab);
  const before = await tab.copyText();
  await askAboutRollout(tab, 'preStop');
  await chooseAction(tab.cluster, 'Write to first-app.yaml');
  await tab.cluster.getByText('Written to first-app.yaml, but not applied.').waitFor();
  const hook = / +lifecycle:\n +preStop:\n +sleep:\n +seconds: 5\n/;
  const after = await tab.copyText();
  expect([hook.test(after), after.replace(hook, '')]).toEqual([true, before]);
  await run(tab, 'echo hooks=$(kubectl get deployment web -o yaml | grep -c preStop)');
  await tab.untilTerminalShows('hooks=0');
  await tab.editor.press('ControlOrMeta+z');
  expect(await tab.copyText()).toBe(before);
  expect(tab.errors).toEqual([]);
});
