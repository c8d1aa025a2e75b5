// Tests what opens above the picture: the menu of an object or component, and the card with the data flow of a
// component.
import { html } from 'lit';
import { describe, expect, test } from 'vitest';
import { button, click, draw, find, fire, focused, measure, pass, press, texts, values } from '../testing/browser.ts';
import { connect, type View } from '../testing/open-view.ts';
import { outline } from '../testing/outline.ts';
import { NEW_POD, smallScene } from '../testing/pictures.ts';

const writes = ['pods', 'a', 'b', 'c', 'd', 'e', 'f'].map((resource) => ({
  component: 'kube-scheduler',
  resource,
  verbs: ['create'],
}));

async function open(): Promise<View> {
  const view = await connect(smallScene, { width: 800, height: 600, answers: { flows: () => writes } });
  await draw(html`<div class="panel">
    <kl-flow .conductor=${view.conductor} .store=${view}></kl-flow>
    <kl-object-menu .conductor=${view.conductor} .store=${view}></kl-object-menu></div>`);
  // A picture that never renders, with only the parts that these elements look at.
  const stage = Object.assign(document.createElement('kl-architecture'), {
    className: 'stage',
    shouldUpdate: () => false,
  });
  const part = (name: string) => `<button id="${name}" data-component="${name}"></button><i data-edge="${name}"></i>`;
  const components = ['kube-scheduler', 'kubectl', 'kube-apiserver', 'internet'].map(part).join('');
  stage.innerHTML = `${components}<button id="pod" data-object="${NEW_POD}"></button>`;
  find('.panel').append(stage);
  return view;
}

describe('the menu of an object', () => {
  const place = () => [find('.menu').style.left, find('.menu').style.top];

  test('opens at the mouse, runs the chosen action, and gives the focus back', async () => {
    const view = await open();
    expect(await fire('#pod', 'contextmenu', { clientX: 30, clientY: 40 })).toBe(true);
    expect([values('.menu', 'aria-label'), place(), focused(), find('.stage').inert]).toEqual([
      ['web-7d9f8c6b5-x2kqp'],
      ['30px', '40px'],
      'Why?',
      true,
    ]);
    await click(button('Follow Logs'));
    expect(view.sent()).toEqual([{ type: 'enter', object: NEW_POD, command: 'followLogs' }]);
    expect([texts('.menu'), focused(), find('.stage').inert]).toEqual([[], NEW_POD, false]);
  });

  test('has eight entries, of which the last opens the rare ones', async () => {
    const view = await open();
    await fire('#pod', 'contextmenu', { clientX: 0, clientY: 0 });
    expect(texts('[role=menuitem]')).toHaveLength(8);
    await click(button('More…'));
    expect(focused()).toBe('Show Events');
    await click(button('Show History'));
    expect(view.sent()).toEqual([{ type: 'enter', object: NEW_POD, command: 'showHistory' }]);
  });

  test('stays inside the window', async () => {
    await open();
    await fire('#pod', 'contextmenu', { clientX: 0, clientY: 0 });
    expect(place()).toEqual(['4px', '4px']);
    measure(find('.menu'), { offsetWidth: 240, offsetHeight: 300 });
    await fire('#pod', 'contextmenu', { clientX: 790, clientY: 590 });
    expect(place()).toEqual(['556px', '296px']);
  });

  test('opens below the part with the focus for M, but not for shortcuts of the editor', async () => {
    await open();
    measure(find('#kube-scheduler'), { left: 16, bottom: 115 });
    find('#kube-scheduler').focus();
    for (const modifier of ['ctrlKey', 'metaKey', 'altKey']) await press('m', { [modifier]: true });
    await press('n');
    expect(texts('.menu')).toEqual([]);
    await press('M');
    expect([values('.menu', 'aria-label'), place(), focused()]).toEqual([
      ['kube-scheduler'],
      ['16px', '115px'],
      'Kill kube-scheduler',
    ]);
  });

  test('explains the pod, and leaves the menu of the editor to parts without actions', async () => {
    const view = await open();
    for (const target of ['#internet', '.panel'])
      expect(await fire(target, 'contextmenu', { clientX: 0, clientY: 0 })).toBe(false);
    await fire('#pod', 'contextmenu', { clientX: 0, clientY: 0 });
    await click(button('Why?'));
    expect(view.state).toMatchObject({ isExplained: true, subject: { kind: 'object', object: NEW_POD } });
  });

  test('closes when the focus leaves it', async () => {
    await open();
    await fire('#pod', 'contextmenu', { clientX: 0, clientY: 0 });
    await fire('#pod', 'focusout', { relatedTarget: null });
    await fire(button('Why?'), 'focusout', { relatedTarget: button('Follow Logs') });
    expect(texts('.menu')).toHaveLength(1);
    await fire(button('Why?'), 'focusout', { relatedTarget: null });
    expect(texts('.menu')).toEqual([]);
  });

  test('no longer listens after it was removed', async () => {
    await open();
    find('kl-object-menu').remove();
    expect(await fire('#pod', 'contextmenu')).toBe(false);
  });
});

describe('the card of a component', () => {
  const point = async (name: string) => {
    await fire(`#${name}`, 'pointerover');
    await pass(700);
  };

  test('opens after the mouse has rested for 0.7 s', async () => {
    await open();
    await fire('#kubectl', 'pointerover');
    await pass(200);
    await fire('#kube-scheduler', 'pointerover');
    await pass(200);
    expect(texts('.flow-card')).toEqual([]);
    await pass(500);
    expect(texts('.flow-card b,.flow-card dt,.flow-card dd')).toEqual([
      'Scheduler',
      'Watches',
      'pods, nodes',
      'Writes',
      'pods (create), a (create), b (create), c (create), d (create), e (create) and 1 more',
      'Seen by',
      'kubelet, Deployment controller, ReplicaSet controller, EndpointSlice controller, Node lifecycle controller, Endpoints controller and 1 more',
    ]);
    expect(values('[data-flowing]', 'data-edge')).toEqual(['kube-scheduler']);
    expect(values('[aria-describedby=flow-card]', 'id')).toEqual(['kube-scheduler']);
    await fire('#kube-scheduler', 'pointerover');
    expect(texts('.flow-card')).toHaveLength(1);
    await point('internet');
    expect(outline('.flow-card,[aria-describedby]')).toEqual([]);
  });

  test.each([
    ['click', {}, false],
    ['keydown', { key: 'Escape' }, false],
    ['keydown', { key: 'ArrowDown' }, true],
    ['pointerout', { relatedTarget: null }, false],
    ['pointerout', { relatedTarget: {} }, true],
    ['focusin', {}, false],
  ])('after %s %j it is still open: %s', async (type, fields, isOpen) => {
    await open();
    await point('kubectl');
    await fire('#kubectl', type, fields);
    expect(texts('.flow-card').length > 0).toBe(isOpen);
  });

  test('opens for the component with the keyboard focus', async () => {
    await open();
    find('#kubectl').focus();
    await pass(705);
    expect(texts('.flow-card b')).toEqual(['kubectl']);
  });

  test.each([
    ['at the right', 372, 50, 30, [476, 50]],
    ['at the left if the right has no room', 373, 50, 30, [49, 50]],
  ])('stands %s', async (_name, left, top, height, expected) => {
    await open();
    measure(find('#kubectl'), { left, right: left + 100, top, bottom: top + height, height });
    await point('kubectl');
    measure(find('.flow-card'), { offsetWidth: 320, offsetHeight: 100 });
    Object.assign(find('kl-flow'), { flows: [] });
    await pass();
    expect([find('.flow-card').style.left, find('.flow-card').style.top]).toEqual(expected.map((px) => `${px}px`));
  });
});
