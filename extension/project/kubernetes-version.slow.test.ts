// Tests which version of Kubernetes the editor checks for, starts and shows.
import { expect, test } from 'vitest';
import { NEWEST_RELEASE } from '../../lab-cluster/index.ts';
import { linkWith } from '../../lab-cluster/testing/sessions/bad-links.node.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

/** Before 1.36, the name of a Service must begin with a letter. */
const files = { 'a.yaml': 'apiVersion: v1\nkind: Service\nmetadata: {name: 1st}\nspec: {ports: [{port: 80}]}\n' };

async function isRejected(user: User): Promise<boolean | undefined> {
  await user.waits(3);
  const { manifests } = user.app;
  return manifests.of(user.editor.document as never)?.problems.some(({ severity }) => severity === 'error');
}

test('the checks follow the running cluster, or else the config, or else the setting', () =>
  withUser({ files, hasCluster: false }, async (user) => {
    await user.opens('a.yaml');
    expect(await isRejected(user)).toBe(true);
    user.window.changeSetting('kubelab.kubernetes', 'latest');
    expect(await isRejected(user)).toBe(false);
    await user.writes('.kubelab/config.yaml', 'kubernetes: 1.35\n');
    expect(await isRejected(user)).toBe(true);
    await user.runs('start');
    await user.writes('.kubelab/config.yaml', 'kubernetes: 1.36\n');
    expect([await isRejected(user), user.app.lab.state?.kubernetes?.minor]).toEqual([true, '1.35']);
    await user.runs('stop');
    expect(await isRejected(user)).toBe(false);
    await user.runs('start');
    expect(user.transcript).toContain('Your settings (Kubernetes 1.36) apply to a new cluster');
  }));

test('a saved cluster keeps its version, and the status bar leads to a new one', () =>
  withUser({}, async (user) => {
    user.window.changeSetting('kubelab.kubernetes', 'latest');
    await user.reload();
    await user.waits(1);
    expect(user.window.dialogs.statusBar[0]).toContain(
      `Kubernetes 1.34.9. “Create Cluster from a Preset…” offers ${NEWEST_RELEASE.minor}`,
    );
    expect(user.transcript).not.toContain('Your settings');
    await user.answers('Change the version', 'Kubernetes 1.36', 'managed', 'Replace Cluster').runs('startPreset');
    await user.showsTree('explorer');
    expect(user.tree('explorer').lines().join()).toContain('Control plane · v1.36.3');
  }));

test('a link without a version opens as 1.34, and a reset of its cluster follows the setting', () =>
  withUser({ hasCluster: false, settings: { 'kubelab.kubernetes': 'latest' } }, async (user) => {
    await user.answers('Open Link').runs('openLink', linkWith({ options: { workers: 1 } }));
    expect(user.app.lab.state?.kubernetes?.minor).toBe('1.34');
    await user.runs('reset');
    expect(user.app.lab.state?.kubernetes?.minor).toBe(NEWEST_RELEASE.minor);
  }));
