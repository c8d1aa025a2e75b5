// Tests the cluster view on the development page, without VS Code. Each state must pass axe in two themes and sizes, or
// in one with --slice, with texts of at least 11 px and targets of at least 24 px. The other cases use the view as a
// user does. KUBELAB_SCREENSHOTS=all saves each state in out/view.
import { test as base, expect, type Page } from '@playwright/test';
import { sampleRng } from '../../lab-cluster/testing/slice.ts';
import { mustRun } from '../../scripts/lib/exec.mjs';
import { axeFindings, keepScreenshot, overlapsOnPage, sizesOnPage } from './audit.mjs';
import { act, reach, setLook } from './cluster-stories.mjs';
import { examUses } from './exam-cases.mjs';
import { openState, serveFiles } from './serve-page.mjs';
import { cases } from './view-cases.mjs';

type Step = (page: Page) => Promise<unknown>;

/** The other fields are a `Wish` of show.ts. */
interface Case {
  readonly name: string;
  /** Actions of live-lab.ts. A case begins with those of the earlier cases of its story. */
  readonly do?: readonly string[];
  /** Runs before the view is brought into its state. */
  readonly before?: Step;
  /** Opens a popup before each audit. */
  readonly prepare?: Step;
  /** A case without it is audited. */
  readonly use?: Step;
}

interface Story {
  readonly hash: string;
  readonly states: readonly Case[];
}

const THEMES = ['dark', 'light', 'hc', 'hclight'];
const LARGE = { width: 1240, height: 900 };
/** One panel for each layout: a zoomed window, low, usual, low and wide, and large. */
const PANELS = [
  { width: 304, height: 500 },
  { width: 530, height: 400 },
  { width: 510, height: 660 },
  { width: 940, height: 440 },
  LARGE,
];

const test = base.extend<{ readonly open: (hash: string) => Promise<void> }, { readonly siteUrl: string }>({
  launchOptions: [
    ({ launchOptions }, use) =>
      use({ ...launchOptions, args: [...(launchOptions.args ?? []), '--font-render-hinting=none'] }),
    { scope: 'worker' },
  ],
  siteUrl: [
    async ({}, use) => {
      await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
      const site = await serveFiles('out/view');
      await use(site.url);
      site.close();
    },
    { scope: 'worker' },
  ],
  async open({ page, siteUrl }, use) {
    let errors: readonly string[] = [];
    await use(async (hash) => void (errors = await openState(page, siteUrl, hash)));
    expect(errors, 'errors and warnings on the console').toEqual([]);
  },
});

test.use({ viewport: LARGE });

const stories: readonly Story[] = [...cases, ...examUses.map(({ hash, ...state }) => ({ hash, states: [state] }))];
// The seed chooses which state gets which theme and size.
let turns = sampleRng('cluster view').below(THEMES.length * PANELS.length);

for (const { hash, states } of stories) {
  for (const [index, { name, before, prepare, use, ...wish }] of states.entries()) {
    const turn = turns++;
    test(use === undefined ? `the state "${name}" is accessible` : name, async ({ page, open }) => {
      await open(hash);
      for (const earlier of states.slice(0, index)) await act(page, earlier.do);
      await before?.(page);
      if (hash.startsWith('state=lab')) await reach(page, wish);
      if (use !== undefined) return void (await use(page));
      for (const look of process.env['KUBELAB_SLICE'] === undefined ? [turn, turn + 3] : [turn])
        await audit(page, name, look, prepare);
    });
  }
}

async function audit(page: Page, name: string, look: number, prepare: Step | undefined): Promise<void> {
  const [theme, panel = LARGE] = [THEMES[look % THEMES.length], PANELS[look % PANELS.length]];
  await setLook(page, theme, panel);
  await prepare?.(page);
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  const { texts, targets } = await page.evaluate(sizesOnPage);
  const faults = [
    ...texts.filter(({ size }) => size < 11).map((text) => `text of ${text.size} px: ${text.name}`),
    ...targets
      .filter(({ width, height }) => Math.min(width, height) < 24)
      .map((target) => `target of ${target.width} × ${target.height}: ${target.name}`),
    ...(await axeFindings(page)),
    ...(await page.evaluate(overlapsOnPage)),
  ];
  await keepScreenshot(page, `${name}-${panel.width}`);
  expect.soft(faults, `${theme}, ${panel.width} px wide`).toEqual([]);
  if (prepare !== undefined) await page.keyboard.press('Escape');
}
