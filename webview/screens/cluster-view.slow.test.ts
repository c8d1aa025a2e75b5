// Uses the whole view with a real simulated cluster behind it: a request, its steps, a packet, a search and a problem.
import { expect, test, vi } from 'vitest';
import { HostedLab } from '../../lab-cluster/testing/fixtures/hosted-lab.ts';
import { deploymentRequest, serviceRequest } from '../dev/live-lab.ts';
import type { LabCall } from '../extension-api.ts';
import type { ToView } from '../protocol.ts';
import { button, click, enter, fire, pass, press, texts } from '../testing/browser.ts';
import { choose, offered } from '../testing/frame.ts';
import { openViewOf } from '../testing/open-view.ts';
import { levelOf } from '../store/levels.ts';

async function openOnCluster() {
  const lab = new HostedLab();
  await lab.call('start', { seed: 1, workers: 2, paused: true }, 1);
  const send = (data: ToView) => dispatchEvent(new MessageEvent('message', { data }));
  const passOn = () => {
    // The answers stay in the list, where the lab looks for them.
    const events = lab.messages.filter((message) => 'event' in message);
    lab.messages.splice(0, lab.messages.length, ...lab.messages.filter((message) => !('event' in message)));
    for (const message of events) {
      if (message.event === 'state') send({ type: 'state', state: message.state });
      if (message.event === 'picture') send({ type: 'picture', delta: message.delta, cursor: message.cursor });
    }
  };
  const call = ({ method, params }: LabCall) => lab.send(method, params).finally(passOn);
  const view = await openViewOf(() => ({ api: { call }, start: passOn, send }), {
    width: 600,
    height: 700,
  });
  /** Lets time pass for the cluster, and then for the view. */
  const wait = async (ms = 300) => {
    await lab.platform.advance(ms);
    passOn();
    await pass(1000);
  };
  const apply = async (request: ReturnType<typeof serviceRequest>, ms: number) => {
    void lab.send('api', request);
    await wait(ms);
  };
  await wait();
  await press(' ');
  return { wait, apply, view };
}

/** Pods have random names, and durations depend on the history. */
const answer = () =>
  texts('.card-sentence')[0]
    ?.replace(/\b(web|typo)-\w+-\w{5}\b/g, '$1-…')
    .replace(/node-\d/g, 'node-N')
    .replace(/[\d.]+ m?s after/, 'some time after');

test('the view explains a Deployment step by step, sends a packet, finds who created the pods, and names a wrong image', async () => {
  const { wait, apply } = await openOnCluster();
  expect(answer()).toBe('The cluster is ready. Apply a file to see what happens.');
  await apply(deploymentRequest('web', 2), 10_000);
  expect(answer()).toBe('web is ready. Both pods are running, some time after your request.');
  await click(button('Replay'));
  await press(' ');
  await wait();
  expect([texts('.card-sentence'), texts('.card-number')]).toEqual([
    ['kubectl sent the change, the API server allowed it, and etcd stored it.'],
    ['1–3'],
  ]);
  await click(button('Unfold'));
  await wait();
  const pods = [];
  for (const actor of [
    'kubectl',
    'API server',
    'etcd',
    'Deployment controller',
    'ReplicaSet controller',
    'scheduler',
    'kubelet',
  ]) {
    expect(texts('.card-sentence b')[0]).toBe(actor);
    pods.push(texts('kl-architecture [data-object^="pods/default/web-"]').length);
    await press('ArrowRight');
    await wait();
  }
  expect(pods, 'the step of the scheduler draws only the pod that it places').toEqual([0, 0, 0, 0, 2, 1, 2]);
  await press('End');
  await apply(serviceRequest('web', 'NodePort'), 2000);
  expect(answer()).toBe('Service web sends its traffic to 2 pods.');
  await import('../inside/box-code.ts');
  await choose('Send Request');
  await wait();
  await vi.dynamicImportSettled();
  await wait();
  expect([texts('.crumb-here b'), answer()]).toEqual([['Request to web'], expect.stringContaining('200 OK')]);
  await press('Escape');
  await press('/');
  await enter('input', 'create pod web', 'input');
  await wait();
  expect(texts('.request-text b')).toEqual(['ReplicaSet controller', 'ReplicaSet controller']);
  await press('Escape');
  await apply(deploymentRequest('typo', 1, 'ngnix:1.27'), 5000);
  expect(answer()).toBe('typo cannot start: image ngnix:1.27 does not exist or needs a login.');
  await click(button('Explain'));
  expect(texts('.chain li').length).toBeGreaterThan(3);
});

async function withPod() {
  const opened = await openOnCluster();
  await import('../inside/box-code.ts');
  await opened.apply(deploymentRequest('web', 1), 20_000);
  const crumb = async () => {
    await vi.dynamicImportSettled();
    await opened.wait();
    return texts('.crumb-here b').join();
  };
  return {
    ...opened,
    crumb,
    name: [...opened.view.state.picture.pods.values()].find(({ namespace }) => namespace === 'default')?.name,
  };
}

test('a pod opens, shows the line of a part, runs an action, stays open after its deletion, and closes at the same moment', async () => {
  const { view, wait, apply, crumb, name } = await withPod();
  await fire(`[data-object="pods/default/${name}"]`, 'pointerover');
  await click(button(`Look Inside ${name}`));
  expect(await crumb()).toMatch(/^Pod web-/);
  await click('.box-part[data-id="container/main"]');
  expect(view.sent()).toMatchObject([
    { type: 'noteBox', address: { kind: 'pod', name: `default/${name}` } },
    {
      type: 'showField',
      place: { object: 'deployments/default/web', path: ['spec', 'template', 'spec', 'containers', 0] },
    },
  ]);
  button('Kill', '.card').click();
  await click(button('Kill', '.card'));
  expect(view.asked('cardAction'), 'a double click acts once').toHaveLength(1);
  await wait(20_000);
  expect(levelOf(view.state, 'box')?.box).toMatchObject({ restarts: 1 });
  await apply({ method: 'DELETE', path: `/api/v1/namespaces/default/pods/${name}` }, 40_000);
  expect(levelOf(view.state, 'box')).toMatchObject({ isMissing: false, box: { name, life: 'deleted' } });
  await press('ArrowLeft');
  await wait();
  const { goal } = view.state;
  expect(goal).toEqual({ at: 'past', timeUs: levelOf(view.state, 'box')?.box?.atUs });
  expect(await offered()).toContain('Continue from here');
  view.conductor.savePicture();
  const pictures = [{ kind: 'inside', svg: expect.stringContaining(`Pod ${name}</title>`) }];
  await vi.waitFor(() => expect(view.sent().at(-1)).toMatchObject({ pictures }), 20_000);
  await press('Escape');
  expect([await crumb(), view.state.goal]).toEqual(['', goal]);
});

test('Explain stays open while the user moves through the time of a box', async () => {
  const { view, crumb, name } = await withPod();
  await view.receive({ type: 'showBox', box: `pods/default/${name}` });
  await crumb();
  for (const key of ['w', 'ArrowLeft', 'End']) await press(key).then(crumb);
  expect(texts('.explain-head h2')).toEqual([expect.stringMatching(/^About Pod web-/)]);
});

test('Save Picture refuses a moment at which the open pod did not exist', async () => {
  const { view, crumb, name } = await withPod();
  await view.receive({ type: 'showBox', box: `pods/default/${name}` });
  await crumb();
  view.conductor.lookAt(1_000_000);
  await crumb();
  await view.receive({ type: 'askPicture' });
  expect(view.state.problem).toContain(`The cluster has no record of Pod ${name} at this moment.`);
  expect(view.sent().map(({ type }) => type)).not.toContain('savePicture');
});

test('each step of a replay opens the box in which it happens, at its moment', async () => {
  const { view, crumb } = await withPod();
  const titles = [];
  for (const { number, atUs } of view.state.flow?.steps ?? []) {
    view.conductor.goToStep(number);
    await pass();
    if (texts('.main-button')[0] !== 'Look Inside') continue;
    await click('.main-button');
    titles.push(await crumb());
    const { box } = levelOf(view.state, 'box') ?? {};
    expect(view.state.goal).toEqual({ at: 'past', timeUs: atUs });
    // A controller goes on to the end of the step's pass.
    expect(box).toMatchObject(box?.kind === 'controller' ? { compare: { tally: { have: 0 } } } : { atUs });
    await click(button('Back'));
  }
  expect(titles.join()).toMatch(/^Deployment,ReplicaSet,Scheduler,.*Pod web-/);
});

test("a task's box opens once it exists, and only once; a drill has none", async () => {
  const { view, apply, crumb } = await withPod();
  const box = { kind: 'pod', name: '', follows: 'deployments/default/shop' } as const;
  const strip = { place: 'Task 1', title: 'Run it', hidesCauses: false, box };
  await view.editorState({ lesson: strip });
  expect([await crumb(), view.state.problem]).toEqual(['', '']);
  await apply(deploymentRequest('shop', 1), 2000);
  expect(await crumb()).toMatch(/^Pod shop-/);
  await press('Escape');
  await view.editorState({ lesson: { ...strip, isPageVisible: true } });
  expect(await crumb()).toBe('');
  await view.receive({ type: 'showBox', box: 'kubelet/node-1' });
  expect(await crumb()).toBe('node-1');
  await view.receive({ type: 'showBox', box: 'pods/default/none' });
  expect([await crumb(), levelOf(view.state, 'box')?.address.name]).toEqual(['node-1', 'node-1']);
  expect(view.state.problem).toContain('There is no pod to open');
  await view.editorState({ lesson: { ...strip, hidesCauses: true } });
  await view.receive({ type: 'showBox', box });
  expect([await crumb(), texts('kl-open')]).toEqual(['', []]);
});
