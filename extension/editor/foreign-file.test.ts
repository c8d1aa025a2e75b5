// Tests that the YAML files of other tools start no worker.
import { expect, test } from 'vitest';
import { configMapText } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';

const foreign = {
  'compose.yaml': 'services:\n  web:\n    image: nginx\n',
  'skaffold.yaml': 'apiVersion: skaffold/v4beta6\nkind: Config\n',
  'templates/page.html': '<p>Hello</p>\n',
};

test('the first worker starts with the first manifest', () =>
  withUser({ files: { ...foreign, 'own.yaml': configMapText('own') }, hasCluster: false }, async (user) => {
    for (const name of Object.keys(foreign)) await user.opens(name);
    await user.waits(2);
    expect(user.threads.map(({ methods }) => methods)).toEqual([]);
    await user.opens('own.yaml');
    await user.waits(1);
    expect(user.app.reader.isStarted).toBe(true);
  }));
