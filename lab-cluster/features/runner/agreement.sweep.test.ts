// Tests on random applications that try, try --from, the start of a rehearsal and a milestone agree on whether an edit
// works.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { lessonOf } from '../../testing/course/course.ts';
import { type EditedApplication, INSTALL_INGRESS, randomApplication } from '../../testing/random-applications.ts';
import { reportOf } from '../../testing/rehearsals/weak-applications.ts';
import { sampleSeeds, sliceOf } from '../../testing/slice.ts';
import { triedChange } from '../change/testing.ts';
import { loadMilestones } from '../course/milestone/load-milestones.ts';
import { triedFiles } from '../try/testing.ts';

const seeds = sliceOf('agreement', sampleSeeds('agreement', Number(process.env['KUBELAB_APPLICATIONS'] ?? 40)), 5);
const drawn = seeds.map((seed) => ({
  seed,
  ...randomApplication(createRng(0, createRng(seed, 'application').uuid())),
}));

function passesMilestone({ hasIngress, after }: EditedApplication): boolean {
  const entrance = hasIngress
    ? { prepare: INSTALL_INGRESS, entrance: 'http://shop.example.com' }
    : { entrance: 'service/front' };
  const lesson = lessonOf({
    project: 'shop',
    rehearsal: { ...entrance, tiers: [{ name: 'front', image: 'nginx' }] },
    tasks: [{ title: 'Open the shop', goals: [{ title: 'The shop answers', rehearse: [{ visit: '/' }] }] }],
  });
  return loadMilestones().checkMilestone(lesson, { 'app.yaml': after }).hasPassed;
}

test.each(drawn)('all four agree on $title (seed $seed)', async (application) => {
  const { before, after, works } = application;
  const outcome = works ? 'passed' : 'failed';
  expect({
    try: (await triedFiles({ 'app.yaml': [after] })).outcome,
    from: (await triedChange({ 'app.yaml': before }, { 'app.yaml': after }, { cluster: {} })).outcome,
    test: (await reportOf(after, { only: ['start'] })).outcome,
    milestone: passesMilestone(application) ? 'passed' : 'failed',
  }).toEqual({ try: outcome, from: outcome, test: outcome, milestone: outcome });
});

test.each(drawn.slice(0, Math.ceil(drawn.length / 4)))(
  'a commit that changes no object has no effects (seed $seed)',
  async ({ after }) => {
    const reordered = `# Only the order is new.\n${after.split('\n---\n').toReversed().join('\n---\n')}`;
    expect((await triedChange({ 'app.yaml': after }, { 'app.yaml': reordered }, { cluster: {} })).lines).toEqual([]);
  },
);
