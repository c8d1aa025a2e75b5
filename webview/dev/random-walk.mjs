// Random clicks and keys in a messy cluster. After each, the frame must keep its promises.
import assert from 'node:assert/strict';
import { sampleSeed } from '../../scripts/lib/sample-seed.mjs';
import { shell } from './cluster-stories.mjs';

const moves = 200;
const keys = [
  'ArrowLeft',
  'ArrowRight',
  'ArrowDown',
  'Enter',
  'Escape',
  'Escape',
  'End',
  'Tab',
  'w',
  'w',
  'w',
  't',
  'o',
  'r',
  'f',
  '/',
];
/** A move first chooses one of these groups, so that the many parts of a picture do not crowd out the frame. */
const targets = [
  '.in-picture :is([data-object],[data-component],.box-part)',
  '.in-picture :is([data-object],[data-component],.box-part,button)',
  '.card button',
  '.time-bar :is(.mark,.step,.rail,.to-now)',
  '.header button',
  '.header .more>button',
  '.explain :is(button,summary)',
  '.open-button',
];
/** These would end the history that the walk explores, or run for long. */
const leftOut = /^(?:Continue from here|Restore|Undo|Return to|Speed|Run again|Skip|Save picture)/;

const mess = [
  'file~first-app.yaml',
  'file~shop.yaml',
  'skip~40000',
  shell(`kubectl create deployment typo --image=ngnix:1.27
kubectl create deployment crash --image=busybox -- sh -c 'sleep 3; exit 1'
kubectl create job once --image=busybox -- echo done
kubectl create deployment big --image=nginx && kubectl set resources deployment big --requests=cpu=30
kubectl run client --image=nginx:1.27-alpine
kubectl get pods --as=dev`),
  'skip~40000',
  shell(`kubectl set image deployment/web '*=nginx:1.28'; kubectl exec client -- curl -sm2 http://web:81`),
  'fault~switch-off@node-3',
  'skip~70000',
];

export const walkStory = {
  cluster: 'workers=3',
  states: [{ name: `frame: ${moves} random clicks and keys`, do: mess, tab: 'application', use: walk }],
};

async function walk(page) {
  const seed = sampleSeed();
  const random = seeded(seed);
  const pick = (list) => list[Math.floor(random() * list.length)];
  const done = [];
  const seen = { explained: 0, deepest: 0, clocks: new Set() };
  let before = await observe(page);
  for (let move = 1; move <= moves; move++) {
    const label = await act(page, random, pick);
    done.push(label);
    const now = await observe(page);
    const where = `seed ${seed}, move ${move}: ${done.slice(-8).join(' → ')}`;
    checkFrame(now, where);
    const mayReopen = label.startsWith('.explain') || /Why\?|Explain/.test(label);
    if (before.isExplained && now.isExplained && !mayReopen)
      assert.equal(now.subject, before.subject, `Explain outlived its subject; ${where}`);
    seen.explained += Number(now.isExplained);
    seen.deepest = Math.max(seen.deepest, now.depth);
    seen.clocks.add(now.chip.split(' ')[0]);
    before = move % 25 === 0 ? await goToTop(page, where) : now;
  }
  assert.ok(
    seen.explained > 5 && seen.deepest > 0 && seen.clocks.has('Replay'),
    `the walk saw too little: ${JSON.stringify(seen)}`,
  );
}

async function act(page, random, pick) {
  const isMenuOpen = (await page.getByRole('menu').count()) > 0;
  if (!isMenuOpen && random() < 0.35) {
    const key = pick(keys);
    const focused = await page.evaluate(() => document.activeElement?.closest('.explain') && '.explain');
    await page.keyboard.press(key);
    return `${focused ?? ''} ${key}`.trim();
  }
  const selector = isMenuOpen ? '[role=menuitem]' : pick(targets);
  const all = await page.locator(`${selector}:visible`).all();
  if (all.length === 0) return act(page, random, pick);
  const target = pick(all);
  const name = (await target.evaluate((each) => each.getAttribute('aria-label') ?? each.textContent))
    .trim()
    .slice(0, 40);
  const box = await target.boundingBox();
  if (box !== null && !leftOut.test(name)) await page.mouse.click(box.x + box.width / 2, box.y + box.height / 2);
  return `${selector.split(' ')[0]} "${name}"`;
}

function checkFrame({ counts, chip, truth, hasTabs, hasBack, clipped, isCovered }, where) {
  assert.deepEqual(
    counts,
    { header: 1, card: 1, bar: 1, mainButtons: Math.min(1, counts.mainButtons), rows: Math.min(2, counts.rows) },
    where,
  );
  assert.notEqual(hasTabs, hasBack, `the header has tabs or Back; ${where}`);
  assert.deepEqual([clipped, isCovered], [[], false], where);
  if (truth.kind !== 'past') return assert.equal(chip.split(' · ')[0], truth.kind, where);
  const [, amount = 0, unit = 's'] =
    /^Replay · (?:just now|(\d+) (s|min|h) ago)$/.exec(chip) ?? assert.fail(`the chip says ${chip}; ${where}`);
  assert.equal(Math.floor(truth.agoUs / 1e6 / { s: 1, min: 60, h: 3600 }[unit]), Number(amount), where);
}

async function goToTop(page, where) {
  if ((await page.getByRole('menu').count()) > 0) await page.keyboard.press('Escape');
  let now = await observe(page);
  for (let presses = 0; now.hasBack; presses++) {
    assert.ok(presses < 7, `Back does not reach the top; ${where}`);
    await page.locator('.back').click();
    now = await observe(page);
  }
  return now;
}

/** What the page shows, beside what the picture on screen really is. It waits until the view has its data. */
async function observe(page) {
  // The cluster answers in order, so after this round trip the view has what the last move has asked for.
  await page.evaluate(async () => {
    const nextFrame = () => new Promise((resolve) => requestAnimationFrame(resolve));
    await nextFrame();
    await globalThis.live.call('episodes', { limit: 1 });
    await nextFrame();
  });
  const snapshot = await page.waitForFunction(() => {
    const { store, isUpdatePending } = globalThis.view;
    const { goal, cursor, lab, levels, subject, flow, picture } = store.state;
    const opened = levels.find(({ kind }) => kind === 'box');
    const whatIf = levels.findLast(({ kind }) => kind === 'whatIf' || kind === 'trial');
    const isLoading = opened !== undefined && opened.box?.address.kind !== opened.address.kind;
    if (isUpdatePending || isLoading || JSON.stringify(goal) !== JSON.stringify(cursor)) return undefined;
    const all = (selector) =>
      [...document.querySelectorAll(selector)].filter((each) => each.getClientRects().length > 0);
    const textOf = (selector) => all(selector).map((each) => each.textContent.replace(/\s+/g, ' ').trim());
    const scene = subject.scene ?? subject;
    const request = opened === undefined && (scene.walk?.flow ?? (scene.kind === 'step' && flow?.path && flow));
    const shownStep = Number(document.querySelector('.step[aria-current]')?.getAttribute('data-number'));
    const pastUs = request
      ? request.steps[shownStep - 1]?.atUs
      : cursor.at === 'past' && Math.max(cursor.timeUs, picture.timeUs);
    const present = { kind: whatIf?.state?.comparison || whatIf?.kind === 'trial' ? 'A copy' : 'Now' };
    const [area, explain] = ['.in-picture', '.explain'].map((selector) =>
      document.querySelector(selector)?.getBoundingClientRect(),
    );
    const selected = subject.object ?? subject.component ?? subject.span;
    const moment =
      opened !== undefined || request || selected !== undefined ? '' : [scene.number, scene.timeUs, scene.problem];
    return {
      counts: {
        header: all('.header').length,
        card: all('.card').length,
        bar: all('.time-bar').length,
        mainButtons: all('.main-button').length,
        rows: all('.card dd').length,
      },
      chip: textOf('.clock-chip')[0],
      truth: pastUs === false || present.kind !== 'Now' ? present : { kind: 'past', agoUs: lab.timeUs - pastUs },
      hasTabs: all('[role=tablist]').length > 0,
      hasBack: all('.back').length > 0,
      depth: document.querySelectorAll('.crumb').length,
      isExplained: explain !== undefined,
      isCovered: explain !== undefined && explain.top < area.bottom && explain.left < area.right,
      clipped: all('.card,.header,.time-bar').flatMap((each) =>
        each.scrollWidth > each.clientWidth + 1 || (each.matches('.card') && each.scrollHeight > each.clientHeight + 1)
          ? [each.className]
          : [],
      ),
      subject: JSON.stringify([opened?.box?.title, request?.root, selected, moment, levels.map(({ kind }) => kind)]),
    };
  });
  return snapshot.jsonValue();
}

/** Numbers from 0 to 1, by the Lehmer generator. */
function seeded(seed) {
  let state = (seed * 7919) % 2_147_483_647 || 1;
  return () => (state = (state * 48_271) % 2_147_483_647) / 2_147_483_647;
}
