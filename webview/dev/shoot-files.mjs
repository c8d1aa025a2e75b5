// Applies YAML files to a live cluster, and takes screenshots of the view. One cluster serves all themes and sizes of a
// file.
//   node webview/dev/shoot-files.mjs OUT [--themes=dark,light] [--sizes=530x400,1000x700] [--do=skip~60000]
//     [--hash=tab=cluster] FILE|FOLDER …
// FILE+FILE applies several to one cluster. --do: the actions after Apply (live-lab.ts). --hash: more settings of the
// page (dev.ts).
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { servePage } from './serve-page.mjs';

const [out = 'out/webview', ...rest] = process.argv.slice(2);
const option = (name, usual) => rest.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3) ?? usual;
const site = await servePage(out);

for (const wish of rest.filter((word) => !word.startsWith('--'))) {
  const names = wish.split('+').map((place) => {
    const name = `${path.parse(place).name.replace(/[^\w.-]/g, '_')}.yaml`;
    site.addFile(name, textOf(place));
    return name;
  });
  const actions = [...names.map((name) => `file~${name}`), option('do', 'skip~90000,pause')];
  const hash = `state=lab&do=${actions.join(',')}&${option('hash', '')}&tab=application`;
  const { page, errors } = await site.open(hash, { width: 1000, height: 700 });
  for (const size of option('sizes', '1000x700').split(',')) {
    const [width, height] = size.split('x').map(Number);
    await page.setViewportSize({ width, height });
    await page.waitForTimeout(300);
    // Cards keep their places when the panel changes its size.
    await page.evaluate(() =>
      /** @type {Element & { fit(): void }} */ (document.querySelector('kl-application'))?.fit(),
    );
    for (const theme of option('themes', 'dark').split(',')) {
      await page.evaluate((chosen) => globalThis.applyTheme(chosen, 1, false), theme);
      await page.waitForTimeout(300);
      const file = path.join(out, `${path.parse(names.at(-1)).name}-${theme}-${size}.png`);
      await page.screenshot({ path: file });
      console.log(file);
    }
  }
  for (const line of errors) console.log(`   ${line}`);
  await page.close();
}
await site.close();

function textOf(place) {
  if (!statSync(place).isDirectory()) return readFileSync(place, 'utf8');
  const files = readdirSync(place, { recursive: true, encoding: 'utf8' }).filter((name) => /\.ya?ml$/.test(name));
  return files
    .sort()
    .map((name) => readFileSync(path.join(place, name), 'utf8'))
    .join('\n---\n');
}
