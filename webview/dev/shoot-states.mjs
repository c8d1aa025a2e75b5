// Brings live clusters into the typical states of the Application picture, with real traffic, and shoots each in all
// four themes.
//   node webview/dev/shoot-states.mjs OUT [--boutique=FILE] [--themes=dark,light] [STATE …]
// FILE holds the manifests of Google's Online Boutique. Without it, the states boutique, cluster, broken and focus are
// left out.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { servePage } from './serve-page.mjs';

const [out = 'out/states', ...rest] = process.argv.slice(2);
const option = (name) => rest.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3);
const wishes = rest.filter((word) => !word.startsWith('--'));
const themes = (option('themes') ?? 'dark,light,hc,hclight').split(',');
const boutique = option('boutique');
const files = {
  'web.yaml': path.join(import.meta.dirname, 'states/web.yaml'),
  'store.yaml': path.join(import.meta.dirname, 'states/store.yaml'),
  'ingress-nginx.yaml': path.join(import.meta.dirname, '../../walkthroughs/samples/ingress-nginx.yaml'),
  ...(boutique !== undefined && { 'boutique.yaml': boutique }),
};
const shell = (text) => `shell~${encodeURIComponent(text)}`;
const select = (service, app) => shell(`kubectl patch service ${service} -p '{"spec":{"selector":{"app":"${app}"}}}'`);
const curl = shell('kubectl exec client -- curl -s web');
const small = '530x400';

/** One cluster goes through the states of a story. `do` has the actions of live-lab.ts. */
const stories = [
  [
    { name: 'replay', sizes: [small], do: ['file~web.yaml', 'skip~20000'], tab: 'cluster', step: 4 },
    {
      name: 'noservice',
      sizes: [small],
      do: [
        shell('kubectl run client --image=curlimages/curl --env=WEB_URL=http://web --command -- sleep infinity'),
        'skip~20000',
        curl,
        'skip~4000',
      ],
    },
    {
      name: 'selector',
      sizes: [small],
      do: [shell('kubectl expose deployment web --port=80 --selector=app=wbe'), 'skip~15000'],
    },
  ],
  [
    { name: 'preview', sizes: ['1000x700'], do: ['file~ingress-nginx.yaml', 'skip~60000', 'preview~store.yaml'] },
    {
      name: 'shop',
      sizes: ['1400x900'],
      do: [
        'preview',
        'file~store.yaml',
        'skip~60000',
        shell(
          'kubelab traffic start ingress/shop -n shop --rate 20; kubectl set image -n shop deployment/web web=example/web:1.5',
        ),
        'skip~44000',
      ],
    },
  ],
  [
    {
      name: 'boutique',
      sizes: ['1000x700', small],
      do: ['file~boutique.yaml', 'skip~90000', 'traffic~frontend-external', 'skip~10000'],
    },
    { name: 'cluster', sizes: [small], do: [], tab: 'cluster' },
    { name: 'broken', sizes: [small, '1400x900'], do: [select('cartservice', 'cart'), 'skip~40000'] },
    {
      name: 'focus',
      sizes: ['510x640'],
      do: [
        select('cartservice', 'cartservice'),
        shell(`kubectl patch service emailservice -p '{"spec":{"ports":[{"port":5000,"targetPort":5000}]}}'`),
        'traffic~emailservice',
        'skip~65000',
      ],
      focus: 'deployments/default/checkoutservice',
    },
  ],
].slice(0, boutique === undefined ? -1 : undefined);

const site = await servePage(out);
for (const [name, file] of Object.entries(files)) site.addFile(name, readFileSync(file, 'utf8'));
const isWanted = ({ name }) => wishes.length === 0 || wishes.includes(name);
for (const story of stories.filter((states) => states.some(isWanted))) {
  const { page, errors } = await site.open('state=lab&do=&tab=application', { width: 530, height: 400 });
  for (const state of story.slice(0, story.findLastIndex(isWanted) + 1)) {
    await page.evaluate((actions) => globalThis.perform(actions), state.do);
    for (const size of isWanted(state) ? state.sizes : []) await shoot(page, state, size);
  }
  for (const line of errors) console.log(`   ${line}`);
  if (errors.length > 0) process.exitCode = 1;
  await page.close();
}
await site.close();

async function shoot(page, { name, tab = 'application', step = 0, focus = '' }, size) {
  const [width, height] = size.split('x').map(Number);
  await page.setViewportSize({ width, height });
  await page.evaluate(
    (wish) => {
      const { conductor, store } = globalThis.view;
      if (store.state.draft !== undefined) return;
      if (wish.step === 0) globalThis.live.send({ type: 'showLive' });
      conductor.chooseTab(wish.tab);
      conductor.setDrawing({ focus: wish.focus });
      if (wish.step > 0) conductor.goToStep(wish.step);
    },
    { tab, step, focus },
  );
  await page.waitForTimeout(1200);
  // Cards keep their places when the panel changes its size.
  await page.evaluate(() => /** @type {Element & { fit(): void }} */ (document.querySelector('kl-application'))?.fit());
  for (const theme of themes) {
    await page.evaluate((chosen) => globalThis.applyTheme(chosen, 1, false), theme);
    await page.waitForTimeout(300);
    const file = path.join(out, `${name}-${theme}-${size}.png`);
    await page.screenshot({ path: file });
    console.log(file);
  }
}
