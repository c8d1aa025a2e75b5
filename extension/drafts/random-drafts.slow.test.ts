// Tests on random applications and edits that a draft has what the picture has after Apply, and changes nothing.
import { expect, test } from 'vitest';
import { createRng } from '../../lab-cluster/base/sim/rng.ts';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import { randomApplication } from '../../lab-cluster/testing/random-applications.ts';
import { deploymentText, serviceText, together } from '../test/manifests.ts';
import { callFromPage } from '../test/stand-in/cluster-page.ts';
import { withUser } from '../test/stand-in/scenario.ts';
import type { User } from '../test/stand-in/user.ts';
import { draftOf, pictureOf } from '../test/stand-in/draft.ts';

const SEEDS = Array.from({ length: Number(process.env['KUBELAB_DRAFT_SEEDS'] ?? 6) }, (_, index) => index + 1);

/** What a picture says that the cluster has, or will have. */
function contentOf({ cards, lines }: Diagram) {
  const own = cards.filter(({ namespace, presence }) => namespace === 'default' && /exists|planned/.test(presence));
  const keys = new Set(['outside', ...own.map(({ key }) => key)]);
  // Apply installs a controller for an Ingress, and the way from outside then leads through that.
  const links = lines
    .filter(({ to }) => !to.startsWith('ingresses/'))
    .filter(({ from, to, draft, isGuess }) => keys.has(from) && keys.has(to) && draft !== 'removed' && !isGuess);
  const wanted = own.flatMap(({ kind, name, presence, workload, changes }) => {
    const count = presence === 'planned' ? workload?.podCount : workload?.count.split('/')[1];
    return kind === 'Deployment' ? `${name} ${changes?.find(({ field }) => field === 'replicas')?.to ?? count}` : [];
  });
  const images = own.flatMap(
    ({ images: all, changes }) => changes?.find(({ field }) => field === 'image')?.to ?? all ?? [],
  );
  return { objects: [...keys], links: links.map(({ key }) => key), wanted, images };
}

/** Returns the draft, and the picture after its Apply. */
async function draftAndOutcome(user: User, type: () => Promise<unknown>): Promise<readonly [Diagram, Diagram]> {
  await user.runs('pause');
  const { revision, newest } = user.app.lab.state ?? {};
  await type();
  const draft = await pictureOf(user);
  expect(user.app.lab.state).toMatchObject({ revision, newest });
  const isRejected = (await draftOf(user))?.forecast?.outcome === 'rejected';
  await user.runs('resume');
  await user.does('clicks Apply', () => callFromPage(user, { type: 'actOnDraft', action: { type: 'apply' } }));
  await user.call('skip', { ms: 60_000 });
  expect((await draftOf(user)) !== undefined).toBe(isRejected);
  return [draft, (await user.call('application', {})).diagram];
}

test.each(SEEDS)('with the seed %i, each draft has the objects, links and counts that its Apply brings', (seed) => {
  const rng = createRng(0, createRng(seed, 'draft').uuid());
  const { before, after, title } = randomApplication(rng);
  const extra = (replicas: number) => deploymentText('extra', replicas);
  const [first, second] = [
    together(`${before}\n`, extra(1 + rng.below(4))),
    together(`${after}\n`, extra(rng.below(5))),
  ];
  const edited = rng.below(2) === 0 ? second : together(second, serviceText('extra', 'NodePort', undefined, 'extra'));
  return withUser({ files: { 'app.yaml': '' } }, async (user) => {
    await user.opens('app.yaml');
    await user.does('opens the view', () => user.app.clusterView.show(true));
    for (const [old, text] of [
      ['', first],
      [first, edited],
    ] as const) {
      const [draft, outcome] = await draftAndOutcome(user, () => user.replaces(old, text));
      expect(contentOf(draft), title).toEqual(contentOf(outcome));
      const left = outcome.cards.flatMap(({ workload }) => workload?.pods ?? []).map(({ key }) => key);
      const pods = draft.cards.find(({ name, role }) => name === 'extra' && role === 'workload')?.workload?.pods ?? [];
      for (const { key, isRemoved } of pods.filter(({ state }) => state !== 'planned'))
        expect(left.includes(key), key).toBe(!isRemoved);
    }
  });
});
