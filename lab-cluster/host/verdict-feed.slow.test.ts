// Tests when the lab computes and sends problems and assumptions: for the present, for the past, and for a file that
// arrives in order.
import { afterEach, expect, test, vi } from 'vitest';
import { ApplicationObserver } from '../cluster/observe/observe-application.ts';
import { HostedLab } from '../testing/fixtures/hosted-lab.ts';
import { deploymentManifest, serviceManifest } from '../testing/fixtures/manifests.ts';

const services = '/api/v1/namespaces/default/services';
const deployments = '/apis/apps/v1/namespaces/default/deployments';

afterEach(() => vi.restoreAllMocks());

async function started(): Promise<HostedLab> {
  const lab = new HostedLab();
  await lab.ask('start', { workers: 1 });
  return lab;
}

/** The problems of each event, without repetitions. */
function history(lab: HostedLab): readonly string[] {
  const texts = lab
    .events('verdicts')
    .map(({ verdicts }) => verdicts.problems.map(({ title, isNew }) => `${title}${isNew ? ' (new)' : ''}`).join());
  return texts.filter((text, index) => text !== texts[index - 1]);
}

test('a broken link is a problem from two seconds on until its repair, and the past keeps it', async () => {
  const lab = await started();
  const built = vi.spyOn(ApplicationObserver.prototype, 'at');
  await lab.ask('api', { method: 'POST', path: deployments, body: deploymentManifest('shop', 1, 'example/shop:1') });
  await lab.platform.advance(5000);
  expect(built, 'without a follower').not.toHaveBeenCalled();

  await lab.ask('followVerdicts', { on: true });
  await lab.ask('follow', { on: true });
  expect(
    lab
      .events('picture')
      .at(-1)
      ?.delta.pods?.filter(({ isAssumed }) => isAssumed)
      .map(({ workload }) => workload),
  ).toEqual(['deployments/default/shop']);
  await lab.ask('api', { method: 'POST', path: services, body: serviceManifest('web') });
  await lab.platform.advance(1500);
  expect(history(lab)).toEqual(['', 'Service web (new)']);
  await lab.platform.advance(1000);
  expect(history(lab)).toEqual(['', 'Service web (new)', 'Service web']);
  await lab.platform.advance(1000);
  const { timeUs } = lab.state;
  await lab.platform.advance(1000);
  await lab.ask('api', { method: 'POST', path: deployments, body: deploymentManifest('web', 1) });
  await lab.platform.advance(5000);
  expect(history(lab)).toEqual(['', 'Service web (new)', 'Service web', '']);

  const deltas = lab.events('picture').map(({ delta }) => delta);
  expect(deltas.filter(({ assumptions }) => assumptions !== undefined)).toHaveLength(1);
  await lab.ask('follow', { on: true, cursor: { at: 'past', timeUs } });
  expect(lab.events('picture').at(-1)?.delta.problems).toMatchObject([
    { object: 'services/default/web', isNew: false },
  ]);
  expect(history(lab).at(-1)).toBe('');
});

test('a Service that arrives before its Deployment is never a problem, also in a fast cluster', async () => {
  const lab = await started();
  await lab.ask('followVerdicts', { on: true });
  await lab.ask('speed', { speed: 20 });
  await lab.ask('api', { method: 'POST', path: services, body: serviceManifest('web') });
  await lab.platform.advance(600);
  await lab.ask('api', { method: 'POST', path: deployments, body: deploymentManifest('web', 1) });
  await lab.platform.advance(1000);
  expect(history(lab)).toEqual(['', 'Service web (new)', '']);
});

test('a slow computation is repeated only after a long pause, and then without a further change', async () => {
  const lab = await started();
  const { at } = ApplicationObserver.prototype;
  const built = vi.spyOn(ApplicationObserver.prototype, 'at').mockImplementationOnce(function (
    this: ApplicationObserver,
  ) {
    lab.platform.ms += 200;
    return at.call(this);
  });
  await lab.ask('followVerdicts', { on: true });
  built.mockClear();
  await lab.ask('api', { method: 'POST', path: services, body: serviceManifest('web') });
  await lab.platform.advance(3000);
  expect([built.mock.calls.length, history(lab)]).toEqual([0, ['']]);
  await lab.platform.advance(1000);
  expect(history(lab)).toEqual(['', 'Service web']);
});

test('a paused cluster gets its problems at once, also after a slow computation', async () => {
  const lab = await started();
  const { at } = ApplicationObserver.prototype;
  vi.spyOn(ApplicationObserver.prototype, 'at').mockImplementationOnce(function (this: ApplicationObserver) {
    lab.platform.ms += 200;
    return at.call(this);
  });
  await lab.ask('followVerdicts', { on: true });
  await lab.ask('api', { method: 'POST', path: services, body: serviceManifest('web') });
  await lab.platform.advance(3000);
  await lab.ask('pause', null);
  expect(history(lab)).toEqual(['', 'Service web']);
});
