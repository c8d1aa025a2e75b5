// Tests the order of the parts in a field's hover, and what a drill takes out of it.
import { expect, test } from 'vitest';
import type * as api from 'vscode';
import { deploymentText, serviceText } from '../test/manifests.ts';
import { finish } from '../test/stand-in/clock.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { hides } from '../test/stand-in/secrets.ts';
import type { User } from '../test/stand-in/user.ts';

async function hoverOn(user: User, text: string): Promise<readonly string[]> {
  const position = user.rangeOf(text).start.translate(0, 1);
  const hover = await finish(
    user.window.languages.ask<{ contents: api.MarkdownString[] }>('provideHover', user.editor.document, position),
  );
  return hover?.contents.map(({ value }) => value) ?? [];
}

const files = {
  'web.yaml': deploymentText('web', 3, 'nginx:1.27', '          workingDir: /![a](https://b.example)\n'),
  'service.yaml': serviceText('front', 'ClusterIP'),
};

test('the hover begins with our sentence, and Kubernetes’ text follows', () =>
  withUser({ hasCluster: false, files }, async (user) => {
    await user.opens('web.yaml');
    const parts = await hoverOn(user, 'replicas');
    expect(parts[0]).toBe('Deployment web keeps 3 pods running. If you delete one, a new one takes its place.');
    expect(parts.at(-1)).toContain('Number of desired pods');
    expect(await hoverOn(user, 'web\n    spec')).toEqual([expect.stringContaining('Service front looks for it.')]);
    expect((await hoverOn(user, 'workingDir'))[0]).toContain(String.raw`/!\[a\](https\://b.example)`);
  }));

test('a problem on the line comes first', () =>
  withUser({ hasCluster: false, files }, async (user) => {
    await user.opens('web.yaml');
    await user.replaces('replicas: 3', 'replicas: -3');
    const parts = await hoverOn(user, 'replicas');
    expect(parts[0]).toContain('**Problem on this line:**');
    expect(parts.join()).not.toContain('pods running');
  }));

test.each(['causes', 'answer'] as const)(
  'while the window hides the %s, the hover has only Kubernetes’ text',
  (hidden) =>
    withUser({ hasCluster: false, files }, async (user) => {
      await user.opens('web.yaml');
      hides(user, hidden);
      const text = (await hoverOn(user, 'replicas')).join();
      expect(text).toContain('Number of desired pods');
      expect(text).not.toContain('keeps 3 pods');
    }),
);
