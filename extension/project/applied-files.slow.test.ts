// Tests that a file stays with the objects of its last Apply, wherever that came from.
import { expect, test } from 'vitest';
import { deploymentText } from '../test/manifests.ts';
import { settings, titles } from '../test/stand-in/lens-steps.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';

const files = { 'k8s/web.yaml': deploymentText('web', 1) };

async function types(user: User, line: string): Promise<void> {
  await user.runs('openKubelabTerminal');
  await user.types(`kubectl create namespace shop; ${line}`);
  await user.waits(8);
}

async function copies(user: User): Promise<readonly string[]> {
  const { items } = (await user.get('/apis/apps/v1/deployments')) as {
    items: { metadata: { name: string; namespace: string } }[];
  };
  return items.filter(({ metadata }) => metadata.name === 'web').map(({ metadata }) => metadata.namespace);
}

test.each([
  'cd k8s; kubectl apply -n shop -f .',
  'kubectl create -n shop -f k8s/web.yaml',
  'cat k8s/web.yaml | kubectl apply -n shop -f -',
])('after "%s" and a reload, the lens, the file and the folder stay in shop, until the user asks for a copy', (line) =>
  withUser({ files, settings }, async (user) => {
    await types(user, line);
    await user.opens('k8s/web.yaml');
    expect(await titles(user)).toMatch(/Apply in shop.*1\/1 ready/);
    await user.reload();
    await user.waits(2);
    await user.runs('applyFile', user.uri('k8s/web.yaml'));
    await user.runs('applySource', user.uri(''));
    expect(await copies(user)).toEqual(['shop']);
    await user.runs('applyFile', user.uri('k8s/web.yaml'), 'default');
    expect(await copies(user)).toEqual(['default', 'shop']);
  }),
);

test('an overlay stays in the namespace of the terminal’s Apply', () =>
  withUser({ files: { ...files, 'k8s/kustomization.yaml': 'resources: [web.yaml]\n' }, settings }, async (user) => {
    await types(user, 'kubectl apply -n shop -k k8s/');
    await user.runs('applyFile', user.uri('k8s/kustomization.yaml'));
    expect(await copies(user)).toEqual(['shop']);
  }));

test('offers to delete an object that was renamed before its file had a lens', () =>
  withUser({ files, settings }, async (user) => {
    await types(user, 'kubectl apply -n shop -f k8s');
    await user.writes('k8s/web.yaml', deploymentText('site', 1));
    await user.opens('k8s/web.yaml');
    expect(await titles(user)).toContain('Deployment web is still in the cluster');
  }));

test('a dry run records nothing, and Apply asks about a namesake with another text', () =>
  withUser({ files, settings }, async (user) => {
    await types(
      user,
      'kubectl apply -n shop -f k8s --dry-run=server; kubectl create deployment web -n shop --image=nginx',
    );
    await user.opens('k8s/web.yaml');
    expect(await titles(user)).toContain('not in the cluster');
    await user.runs('applyFile');
    expect(user.transcript).toContain('dialog: Deployment web already exists in the namespace shop.');
    expect(await copies(user)).toEqual(['shop']);
  }));
