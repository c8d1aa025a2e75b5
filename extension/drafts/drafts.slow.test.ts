// Tests which files become a draft, what its card says, and what its buttons do.
import { expect, test } from 'vitest';
import { describeDiagram } from '../../lab-cluster/pictures/describe.ts';
import type { DraftAction } from '../../webview/protocol.ts';
import { configMapText, deploymentText, serviceText, together } from '../test/manifests.ts';
import { callFromPage, messagesToPage, stateInPage } from '../test/stand-in/cluster-page.ts';
import { titles } from '../test/stand-in/lens-steps.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import { hides } from '../test/stand-in/secrets.ts';
import type { User } from '../test/stand-in/user.ts';
import { draftOf, pictureOf } from '../test/stand-in/draft.ts';

const service =
  'apiVersion: v1\nkind: Service\nmetadata:\n  name: web\nspec:\n  selector:\n    app: web\n  ports: [{ port: 80 }]\n';
const secret = 'apiVersion: v1\nkind: Secret\nmetadata:\n  name: login\nstringData:\n  password: first123\n';
const shop = together(deploymentText('web', 3), service, secret);

function acts(user: User, action: DraftAction): Promise<unknown> {
  return user.does(action.type, () => callFromPage(user, { type: 'actOnDraft', action }));
}

function withShop(run: (user: User) => Promise<void>): Promise<void> {
  return withUser({ files: { 'shop.yaml': shop } }, async (user) => {
    await user.opens('shop.yaml');
    await user.runs('applyFile');
    await user.call('skip', { ms: 30_000 });
    await user.does('opens the view', () => user.app.clusterView.show(true));
    expect(await draftOf(user)).toBeUndefined();
    await run(user);
  });
}

async function sentencesOf(user: User): Promise<string> {
  const sections = describeDiagram(await pictureOf(user), {});
  return sections.flatMap(({ title, entries }) => [title, ...entries.flatMap(({ sentences }) => sentences)]).join('\n');
}

test('an edit gets a forecast with its lines, a short lens and a text form, and Apply ends its draft', () =>
  withShop(async (user) => {
    await user.replaces('replicas: 3', 'replicas: 5');
    await user.replaces('1.27', '1.28');
    const { sentence, rows = [] } = (await draftOf(user))?.forecast ?? {};
    expect(sentence).toBe('Apply will replace the 3 pods of **web**, a few at a time, and add 2 more.');
    const lines = user.editor.document.getText().split('\n');
    expect(rows.map(({ title, text, place }) => [title, text, lines[(place?.line ?? 0) - 1]?.trim()])).toEqual([
      ['Replicas', '3 → 5', 'replicas: 5'],
      ['Image', 'nginx:1.27 → nginx:1.28', 'image: nginx:1.28'],
    ]);
    expect(await titles(user)).toMatch(/Apply File.*Apply.*What if\?.*More…/);
    expect(await titles(user)).not.toContain('replaces');
    expect(await sentencesOf(user)).toContain('Pods: 3 ready, 2 planned.\nApply would change replicas 3 to 5.');
    await acts(user, { type: 'whatIf' });
    expect(messagesToPage(user).findLast(({ type }) => type === 'tryEdit')).toMatchObject({
      question: { files: [{ name: 'shop.yaml' }] },
    });
    await acts(user, { type: 'apply' });
    expect(await draftOf(user)).toBeUndefined();
    expect(await user.get('/apis/apps/v1/namespaces/default/deployments/web')).toMatchObject({ spec: { replicas: 5 } });
  }));

test('a typo in a selector is a planned problem, and its fix restores the file', () =>
  withShop(async (user) => {
    await user.replaces('app: web\n  ports', 'app: wbe\n  ports');
    const { problems } = await pictureOf(user);
    expect(problems).toMatchObject([
      { isPlanned: true, line: 'services/default/web>deployments/default/web', wrong: { value: 'app=wbe' } },
    ]);
    expect(await sentencesOf(user)).toMatch(/^Likely to break after Apply/);
    await acts(user, { type: 'fix', problem: problems[0]?.key ?? '' });
    expect([user.editor.document.getText(), await draftOf(user)]).toEqual([shop, undefined]);
  }));

test('a half-typed manifest keeps its last valid draft, and a rejected change draws nothing', () =>
  withShop(async (user) => {
    await user.replaces('replicas: 3', 'replicas: 2');
    expect((await draftOf(user))?.forecast?.sentence).toBe('Apply will remove 1 pod from **web**.');
    await user.replaces('replicas: 2', 'replicas: [2');
    expect(await draftOf(user)).toMatchObject({ hasError: true, forecast: { objects: [{ scaling: { to: 2 } }] } });
    await user.replaces('replicas: [2', 'replicas: 2');
    for (const _ of ['selector', 'template']) await user.replaces('app: web', 'app: shop');
    expect((await draftOf(user))?.forecast).toMatchObject({
      sentence: 'The Apply of Deployment **web** will be rejected: the selector cannot change.',
      objects: [],
    });
    expect(await titles(user)).toContain('Apply will be rejected');
  }));

test('the page never gets the value of an edited Secret', () =>
  withShop(async (user) => {
    await user.replaces('first123', 'other456');
    expect((await draftOf(user))?.forecast?.rows).toMatchObject([{ text: 'password: changed' }]);
    expect(JSON.stringify(stateInPage(user))).not.toMatch(/first123|other456/);
  }));

test('a change in the cluster is no edit, and a drill or an open question hides a draft', () =>
  withShop(async (user) => {
    await user.answers('1').runs('scale', 'object::deployments/default/web');
    expect(await draftOf(user)).toBeUndefined();
    await user.replaces('1.27', '1.28');
    for (const hidden of ['causes', 'answer'] as const) {
      expect(await draftOf(user)).toBeDefined();
      hides(user, hidden);
      expect(await draftOf(user)).toBeUndefined();
      hides(user, 'nothing');
    }
  }));

test('without a cluster, a draft has the visible file and its related files, and comes back after a reload', () => {
  const files = {
    'web.yaml': deploymentText('web', 2),
    'service.yaml': service,
    'other.yaml': together(deploymentText('other', 1), serviceText('other', 'ClusterIP', undefined, 'other')),
    'paint.yaml': configMapText('paint'),
  };
  return withUser({ files, hasCluster: false }, async (user) => {
    for (const _ of ['before the reload', 'after it']) {
      await user.opens('web.yaml');
      await user.does('opens the view', () => user.app.clusterView.show(true));
      expect([(await draftOf(user))?.files, user.app.lab.state]).toEqual([['service.yaml', 'web.yaml'], null]);
      await user.reload();
    }
  });
});

test('a file that the user has not opened may add an object, but never changes one', () => {
  const files = {
    'web.yaml': deploymentText('web', 2, 'nginx', '          envFrom: [{ configMapRef: { name: paint } }]\n'),
    'paint.yaml': configMapText('paint'),
    'service.yaml': service,
  };
  return withUser({ files }, async (user) => {
    await user.runs('applyFile', user.uri('web.yaml'));
    await user.answers('5').runs('scale', 'object::deployments/default/web');
    await user.opens('service.yaml');
    const { forecast, files: drawn } = (await draftOf(user)) ?? {};
    expect(drawn).toEqual(['paint.yaml', 'service.yaml']);
    expect(forecast?.objects.map(({ isNew }) => isNew)).toEqual([true, true]);
    expect(forecast?.caveat).toBe('This comes from paint.yaml and service.yaml.');
  });
});

test('neither does such a file change a Namespace that it repeats', () => {
  const namespace = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: default, labels: { tier: gold } }\n';
  const files = { 'web.yaml': deploymentText('web', 2), 'service.yaml': together(namespace, service) };
  return withUser({ files }, async (user) => {
    await user.opens('web.yaml');
    await user.does('opens the view', () => user.app.clusterView.show(true));
    expect((await draftOf(user))?.files).toEqual(['web.yaml']);
    await acts(user, { type: 'apply' });
    expect(await user.get('/api/v1/namespaces/default')).not.toHaveProperty('metadata.labels.tier');
  });
});

test('a typo in an applied file gets the card, with the words of its error', () =>
  withShop(async (user) => {
    await user.replaces('replicas: 3', 'replica: 3');
    expect(await draftOf(user)).toMatchObject({
      hasError: true,
      notice: expect.stringMatching(/^shop.yaml, line \d+: .*replicas/),
    });
  }));
