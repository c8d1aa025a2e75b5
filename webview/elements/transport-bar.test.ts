// Tests the bar at the top and its menu: what they show in each state and width, and what their buttons ask of the cluster.
import { html } from 'lit';
import { describe, expect, test } from 'vitest';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import { labState } from '../dev/scene.ts';
import { button, click, draw, enter, find, fire, focused, press, texts } from '../testing/browser.ts';
import { connect, type View } from '../testing/open-view.ts';
import { Story } from '../testing/outline.ts';
import { smallScene } from '../testing/pictures.ts';

interface Options {
  readonly lab?: Partial<LabState> | null;
  readonly width?: number;
  readonly agoUs?: number;
  readonly playing?: boolean;
  readonly textView?: boolean;
  readonly canExplain?: boolean;
}

function show({ conductor }: View, options: Options = {}): Promise<void> {
  const { lab = {}, width = 800, agoUs, playing = false, textView = false, canExplain = false } = options;
  return draw(html`<div class="panel"><kl-transport .conductor=${conductor} .lab=${lab && labState({ revision: 1203, ...lab })}
    .revision=${1200} .clock=${'00:04:31'} .past=${agoUs !== undefined} .agoUs=${agoUs ?? 0} .playing=${playing} .textView=${textView}
    .canExplain=${canExplain} .width=${width}></kl-transport><p>The picture</p></div>`);
}

async function open(options: Options = {}): Promise<View> {
  const view = await connect(smallScene, { answers: { addBookmark: () => ({ revision: 421, timeUs: 0 }), rewind: () => smallScene.lab } });
  await show(view, options);
  return view;
}

describe('the transport bar', () => {
  test('shows the state of the cluster, and leaves out parts as it gets narrower', async () => {
    const view = await open();
    const story = new Story();
    const scenes: Record<string, Options> = {
      running: {},
      'paused, at an unusual speed, with the text view': { lab: { paused: true, speed: 1000 }, textView: true },
      'a client waits': { lab: { paused: true, speed: 1000, waiting: ['POST /api/v1/pods from kubectl'] }, textView: true },
      'no cluster': { lab: null },
      starting: { lab: { phase: 'starting' } },
      '799 px': { width: 799, lab: { speed: 'max' } },
      '379 px': { width: 379 },
      'the past': { agoUs: 1000 },
      'a replay at 799 px': { agoUs: 999, width: 799, playing: true },
      'the past at 500 px': { agoUs: 65_000_000, width: 500 },
      'the past at 499 px': { agoUs: 65_000_000, width: 499 },
    };
    for (const [title, options] of Object.entries(scenes)) {
      await show(view, options);
      story.changes(title, '.transport');
    }
    await story.matches(import.meta.dirname, 'transport');
  });

  test('pauses, skips, changes the speed and undoes', async () => {
    const view = await open();
    for (const name of ['Pause cluster', '+10 s', 'Undo last change']) await click(button(name));
    for (const speed of ['1', '60', 'max']) await enter('vscode-radio-group', speed);
    await show(view, { width: 600 });
    await enter('vscode-dropdown', '0.1');
    const speeds = ['60', '"max"', '0.1'].map((speed) => `speed {"speed":${speed}}`);
    expect(view.asked()).toEqual(['pause', 'skip {"ms":10000}', 'rewind {"timeUs":266626999}', ...speeds]);
  });

  test('opens the text view and the past requests', async () => {
    const view = await open();
    await click(button('Text view'));
    await click(button('Past requests'));
    expect([view.state.textView, view.state.requests.isOpen]).toEqual([true, true]);
  });
});

describe('the menu "More"', () => {
  const choose = async (name: string) => {
    await click(button('More'));
    await click(button(name, '.menu'));
  };

  test('has the actions of the live cluster or those of the past, with their keys', async () => {
    const view = await open();
    await click(button('More'));
    const story = new Story();
    story.add('live', texts('[role=menuitem]'));
    story.skip('[role=menuitem]');
    await show(view, { agoUs: 1, textView: true, canExplain: true });
    story.changes('in the past, with the text view and an explanation that can be closed', '[role=menuitem]');
    await story.matches(import.meta.dirname, 'more-menu');
  });

  test('runs the action of an item, closes, and gives the focus back', async () => {
    const view = await open();
    for (const name of [
      'Advance ten',
      'Run one event',
      'Speed 0.01×',
      'Speed 0.1×',
      'Speed 1000×',
      'All bookmarks',
      'Text view',
      'Past requests',
    ]) {
      await choose(name);
    }
    expect(view.asked()).toEqual(['skip {"ms":10000}', 'step', ...[0.01, 0.1, 1000].map((speed) => `speed {"speed":${speed}}`)]);
    expect([view.sent(), view.state.textView, view.state.requests.isOpen]).toEqual([[{ type: 'showBookmarks' }], true, true]);
    expect([texts('.menu'), focused()]).toEqual([[], 'More']);
  });

  test('moves the focus with the arrow keys, Home and End, and keeps other keys from the view', async () => {
    await open();
    const reached: string[] = [];
    addEventListener('keydown', ({ key }) => reached.push(key));
    await click(button('More'));
    const seen = [focused()];
    for (const key of ['ArrowUp', 'ArrowDown', 'ArrowDown', 'End', 'ArrowUp', 'Home']) {
      expect(await press(key)).toBe(true);
      seen.push(focused());
    }
    expect(seen).toEqual(['Text viewT', 'Speed 1000×', 'Text viewT', 'Past requests/', 'Speed 1000×', 'Speed 0.1×', 'Text viewT']);
    const prevented = [await press('t'), await press('F1'), await press('p', { ctrlKey: true }), await press('k', { metaKey: true })];
    expect([prevented.includes(true), reached, texts('.menu [tabindex="0"]')]).toEqual([false, ['F1', 'p', 'k'], ['Text viewT']]);
  });

  test.each(['Escape', 'Tab'])('covers the rest of the view until %s closes it', async (key) => {
    await open();
    await click(button('More'));
    expect([find('.panel>p').inert, find('kl-transport').inert]).toEqual([true, false]);
    await press(key);
    expect([texts('.menu'), find('.panel>p').inert]).toEqual([[], false]);
  });

  test('closes when the focus leaves it', async () => {
    await open();
    for (const relatedTarget of [null, find('.play-button')]) {
      await click(button('More'));
      await fire('[role=menuitem]', 'focusout', { relatedTarget: button('Speed 0.1', '.menu') });
      expect(texts('.menu')).toHaveLength(1);
      await fire('[role=menuitem]', 'focusout', { relatedTarget });
      expect(texts('.menu')).toEqual([]);
    }
  });
});
