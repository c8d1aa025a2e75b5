// Tests the ways into the manual in VS Code, and what its tab gets.
import { expect, test } from 'vitest';
import type * as api from 'vscode';
import type { AssumptionRow } from '../../lab-cluster/index.ts';
import { EXTENSION_ID } from '../extension-id.ts';
import { assumedLines } from '../kube/verdict-texts.ts';
import { deploymentText } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { warningCode } from './manual-link.ts';

test('a command, the code of a warning, a terminal and Home lead to their places in one tab', () =>
  withUser({ hasCluster: false }, async (user) => {
    const panel = () => user.window.panels.find('kubelab.manual');
    const expectLast = (message: object) => expect.poll(() => panel()?.received.at(-1)).toEqual(message);
    await user.runs('showCoverage');
    await expectLast({ type: 'show', place: 'reference/coverage' });
    const { path, query } = warningCode('flag-as-command').target;
    await user.runs(path.replace('kubelab.', ''), ...(JSON.parse(query) as unknown[]));
    await expectLast({ type: 'show', place: 'reference/warnings#flag-as-command' });
    const provider = user.window.terminalLinks.get(EXTENSION_ID);
    const line = 'See docs/use/keys.md, not docs/use/helm.md';
    const links =
      (await provider?.provideTerminalLinks({ line } as api.TerminalLinkContext, {} as api.CancellationToken)) ?? [];
    expect(links).toMatchObject([{ startIndex: 4, length: 16 }]);
    for (const link of links) await provider?.handleTerminalLink(link);
    await expectLast({ type: 'show', place: 'use/keys' });
    await user.runs('openLesson', '#/manual/use/try/needs');
    await expectLast({ type: 'show', place: 'use/try#needs' });
    panel()?.fromPage.fire({ type: 'picture', name: 'a.png' });
    await expectLast({ type: 'picture', name: 'a.png', url: 'data:a' });
    expect(panel()?.received.filter((message) => 'manual' in (message as object))).toHaveLength(1);
  }));

test.each([
  [{ place: 'use/try#needs' }, 'use/try#needs'],
  [undefined, ''],
])('after a reload, the tab with the state %j shows "%s"', (state, place) =>
  withUser({ hasCluster: false }, async ({ window: { panels } }) => {
    await panels.restore('kubelab.manual', state);
    await expect.poll(() => panels.find('kubelab.manual')?.received.at(-1)).toEqual({ type: 'show', place });
  }),
);

test('the answer of "Why?" has a button for the page that it names', () =>
  withUser({}, async (user) => {
    await user.has(deploymentText('web', 1, 'acme/unknown:1'));
    await user.begins('why', { plural: 'deployments', namespace: 'default', name: 'web' });
    await user.clicks('Open the Manual');
    await expect
      .poll(() => user.window.panels.find('kubelab.manual')?.received.at(-1))
      .toEqual({ type: 'show', place: 'use/images' });
  }));

test('a tooltip names a page by its subject', () => {
  const row: Partial<AssumptionRow> = { texts: [], next: 'See docs/use/images.md' };
  expect(assumedLines(row as AssumptionRow)).toEqual(['See the manual on container images']);
});
