// Tests what the editor offers in an empty cluster view.
import { expect, test } from 'vitest';
import { configMapText } from '../test/manifests.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { callFromPage, stateInPage } from '../test/stand-in/cluster-page.ts';

async function offered(user: User): Promise<unknown> {
  await user.waits(2);
  return stateInPage(user).firstStep;
}

test('it offers the sample until that is open, and then its button applies the sample', () =>
  withUser({ hasSamples: true }, async (user) => {
    await user.runs('openClusterView');
    expect(await offered(user)).toEqual({ kind: 'openSample' });
    await user.runs('openSample');
    expect(await offered(user)).toEqual({ kind: 'applyFile', name: 'Untitled-1' });
    await user.does('clicks the button', () => callFromPage(user, { type: 'applyFirst' }));
    await user.waits(2);
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({ kind: 'Deployment' });
  }));

test('it offers the folder while none of its manifests is on screen', () =>
  withUser({ files: { 'a.yaml': configMapText('a') } }, async (user) => {
    await user.opens('a.yaml');
    await user.runs('openClusterView');
    expect(await offered(user)).toEqual({ kind: 'applyFile', name: 'a.yaml' });
    await user.closesTab('a.yaml');
    expect(await offered(user)).toEqual({ kind: 'applyFolder' });
  }));

test('it says that the cluster is saved once that has stopped, and its button continues it', () =>
  withUser({}, async (user) => {
    await user.has(configMapText('own'), 1);
    await user.runs('openClusterView');
    await user.runs('stop');
    await user.waits(2);
    expect(stateInPage(user).isClusterSaved).toBe(true);
    await user.does('clicks the button', () => callFromPage(user, { type: 'startCluster' }));
    await user.waits(2);
    expect(await user.get('/api/v1/namespaces/default/configmaps/own')).toMatchObject({ kind: 'ConfigMap' });
  }));
