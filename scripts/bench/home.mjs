// Measures a first visit to the web app, in turns with an older build of it. Each visit has a new profile.
import { existsSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { launchChromium } from '../lib/chromium.mjs';
import { pageFolder, writePage } from '../lib/page-build.mjs';
import { median } from './median.mjs';

const MAX_HOME_BYTES = 400_000;

/** `olderSite`: the folder that `npm run tool -- page` has written in another version. */
export async function measureHome({ quick, olderSite }) {
  if (olderSite !== undefined && !existsSync(path.join(olderSite, 'index.html')))
    throw new Error(`--site takes the folder of a built web app, and "${olderSite}" has no index.html`);
  await writePage();
  const drive = await import(pathToFileURL(await bundleForNode('extension/test/bench/first-visit.ts')).href);
  const browser = await launchChromium();
  const [own, older] = await Promise.all(
    [pageFolder, olderSite].map((folder) => folder && drive.serveSite(path.resolve(folder))),
  );
  const visit = async (act) => {
    const profile = await drive.newProfile(browser, {
      viewport: { width: 1400, height: 900 },
      reducedMotion: 'reduce',
    });
    return act(await profile.newPage()).finally(() => profile.close());
  };
  const timeAt = (url, measure) => visit((page) => page.goto(url, { waitUntil: 'commit' }).then(() => measure(page)));
  const bytesOf = async (site) => {
    // With a fixed patience, a slow computer would get packs that it does not need.
    const patienceMs = 1000 + 2 * (await timeAt(site.url, drive.usableMs));
    site.sent.length = 0;
    await visit((page) => drive.loadUntilUsable(page, site.url, patienceMs));
    return site.sent.reduce((sum, { bytes }) => sum + bytes.length, 0);
  };
  const roundOf = async (site) => ({
    usable: await timeAt(site.url, drive.usableMs),
    sample: (await timeAt(`${site.url}#/playground`, (page) => drive.firstPod(page, '.lenses button'))).podMs,
    ...(site === own && {
      home: await timeAt(site.url, drive.homePodMs),
      file: await timeAt(site.singleFileUrl, drive.homePodMs),
    }),
  });
  try {
    const bytes = [await bytesOf(own), older && (await bytesOf(older))];
    const rounds = [];
    while (rounds.length < (quick ? 1 : 5)) rounds.push([await roundOf(own), older && (await roundOf(older))]);
    return rowsOf(bytes, rounds);
  } finally {
    await browser.close();
    own.close();
    older?.close();
  }
}

function rowsOf(bytes, rounds) {
  const row = (what, format, own, older) => ({
    what: `web app, ${what}`,
    measured: format(own),
    ...(older && { against: `--site: ${format(older)}`, ratio: `${(own / older).toFixed(2)}×` }),
  });
  const seconds = (ms) => `${(ms / 1000).toFixed(2)} s`;
  const medians = (...keys) =>
    keys.map((key, side) => rounds[0][side] && median(rounds.map((round) => round[side][key])));
  // A release without Home has its first pod in the playground.
  const pod = (what, key, share) => {
    const [own, older] = medians(key, 'sample');
    return { ...row(what, seconds, own, older), ...(older && { aim: `≤ ${share}×`, met: own <= older * share }) };
  };
  return [
    {
      ...row('bytes until it is usable', (count) => `${Math.round(count / 1000)} KB`, ...bytes),
      aim: '≤ 400 KB',
      met: bytes[0] <= MAX_HOME_BYTES,
    },
    row('from opening until it is usable', seconds, ...medians('usable', 'usable')),
    pod('from opening to a running pod on Home (--site: in the playground)', 'home', 0.5),
    row('the same from kubelab.html', seconds, ...medians('file')),
    pod('from opening the playground to a ready pod of its sample', 'sample', 1),
  ];
}
