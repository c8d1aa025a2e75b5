// Tests what the CodeLenses say about a text that differs from the cluster.
import { expect, test } from 'vitest';
import { configMapText, deploymentText, serviceText, together } from '../../test/manifests.ts';
import { clicksLens, lensRowsOf } from '../../test/stand-in/lenses.ts';
import { scenariosIn, withUser } from '../../test/stand-in/scenario.ts';
import { applies, edits, looks, OTHER_LINES, settings, titles } from '../../test/stand-in/lens-steps.ts';

const scenario = scenariosIn(import.meta.dirname, OTHER_LINES);

const web = deploymentText('web', 3, 'nginx:1.27', '          envFrom: [{ configMapRef: { name: paint } }]\n');
const shop = { 'shop.yaml': together(web, configMapText('paint')) };

scenario(
  'edited',
  'only a text that runs has a tick, and Apply names its effect',
  { files: shop, settings },
  async (user) => {
    await user.opens('shop.yaml');
    await applies(user);
    const { timeUs = 0 } = user.app.lab.state ?? {};
    await user.quietly(() => user.runs('pause'));
    await edits(user, '  replicas: 3', '  revisionHistoryLimit: 10 # the default\n  replicas: 3');
    await edits(user, 'replicas: 3', 'replicas: 5');
    await edits(user, 'replicas: 5', 'replicas: [');
    await user.replaces('replicas: [', 'replicas: 3');
    await edits(user, 'red', 'blue');
    await user.does('is in an exam', () => user.app.secrecy.hide('causes'));
    await edits(user, 'blue', 'green');
    await user.does('has left the exam', () => user.app.secrecy.hide('nothing'));
    await user.replaces('green', 'red');
    await user.quietly(() => user.runs('resume'));
    await edits(user, '1.27', '1.277');
    user.answers('Diff');
    await clicksLens(user, 'More…');
    await user.closesTab();
    await user.opens('shop.yaml');
    await applies(user);
    expect(
      lensRowsOf(user)
        .get(0)
        ?.find(({ title }) => title === 'More…')?.arguments?.[1],
    ).toContainEqual(expect.objectContaining({ title: 'Roll Back' }));
    await user.quietly(() =>
      user.runs('undoRollout', { plural: 'deployments', namespace: 'default', name: 'web' }, 'previous'),
    );
    await user.does('has undone the rollout');
    await looks(user, 5);
    await user.does('rewinds to the first version');
    await user.quietly(() => user.call('rewind', { timeUs }));
    await looks(user, 2);
    await edits(user, '1.277', '1.27');
  },
);

test('a click on Apply sends only its manifest, which then is marked as ready', () =>
  withUser(
    { files: { 'web.yaml': together(`# The shop\n${deploymentText('web', 1)}`, configMapText('paint')) }, settings },
    async (user) => {
      await user.opens('web.yaml');
      expect(await titles(user)).toContain('not in the cluster');
      await clicksLens(user, '$(play)');
      await user.call('skip', { ms: 20_000 });
      expect(await titles(user)).toMatch(/\$\(circle-filled\)\s1\/1 ready.*not in the cluster/);
    },
  ));

const single = { 'web.yaml': deploymentText('web', 1), 'note.yaml': configMapText('note', '|\n    red') };

scenario(
  'rejected',
  'announces a rejection, and keeps the last line break of a block',
  { files: single, settings },
  async (user) => {
    await user.opens('web.yaml');
    await applies(user);
    await user.replaces('app: web', 'app: shop');
    await edits(user, 'app: web', 'app: shop');
    await user.opens('note.yaml');
    await applies(user);
  },
);

const pair = { 'shop.yaml': together(configMapText('paint'), serviceText('web', 'ClusterIP')) };

scenario(
  'leftovers',
  'offers to delete what was renamed or removed, also after a reload',
  { files: pair, settings },
  async (user) => {
    await user.opens('shop.yaml');
    await applies(user);
    await edits(user, 'name: paint', 'name: ');
    await edits(user, 'name: ', 'name: colours');
    await user.saves();
    await user.reload();
    await user.quietly(() => user.runs('start'));
    await user.opens('shop.yaml');
    await looks(user, 2);
    await clicksLens(user, 'Delete');
    expect(await user.get('/api/v1/namespaces/default/configmaps/paint')).toMatchObject({ code: 404 });
    await edits(user, serviceText('web', 'ClusterIP'), 'apiVer');
    await edits(user, '---\napiVer', '');
    await user.writes('moved.yaml', serviceText('web', 'ClusterIP'));
    await looks(user, 2);
    await user.writes('moved.yaml', '');
    await looks(user, 2);
    await clicksLens(user, 'Keep');
    await looks(user);
  },
);

const LIST = 'apiVersion: v1\nkind: List\nitems: [{ apiVersion: v1, kind: ConfigMap, metadata: { name: listed } }]\n';
const removed = together(configMapText('a'), configMapText('b'), '');
const three = { 'maps.yaml': removed + LIST, 'other.yaml': configMapText('other') };

scenario(
  'several-leftovers',
  'asks before it deletes several leftovers, and waits for a complete text',
  { files: three, settings },
  async (user) => {
    await user.opens('maps.yaml');
    await applies(user);
    await edits(user, removed, '');
    await clicksLens(user, 'Delete');
    await edits(user, 'name: listed', 'name: listed, labels: 1');
    await edits(user, ', labels: 1', '');
    await user.opens('other.yaml');
    await user.replaces('name: other', 'name: a');
    await user.opens('maps.yaml');
    await looks(user);
    await clicksLens(user, 'Delete');
    await looks(user);
  },
);

test('a new file does not inherit the objects of a closed one with its name', () =>
  withUser({ settings, hasSamples: true }, async (user) => {
    await user.runs('openSample', 'pod.yaml');
    await applies(user);
    const { uri } = user.editor.document;
    const remembered = () => user.app.leftovers.find(String(uri), [], () => undefined);
    expect(remembered()).toHaveLength(1);
    await user.closesTab();
    expect(remembered()).toEqual([]);
  }));
