// npm run tool -- pictures: renews the pictures in media/ from a real VS Code, and those in media/manual/ from the web
// app. It needs ffmpeg. The pictures have the fonts Inter and JetBrains Mono if those are installed.
//   --only NAME,…   renews only these pictures of media/manual/, without VS Code. "manual" stands for all of them
//   --only pod-inside   renews only media/pod-inside.svg, which needs no browser
//   --packaged      uses the build that exists: the .vsix and dist/page/
import { mkdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { bundleForNode } from '../lib/bundle.mjs';
import { ensureChromium } from '../lib/chromium.mjs';
import { installCodeServer } from '../lib/code-server-install.mjs';
import { mustRun } from '../lib/exec.mjs';
import { out, root } from '../lib/paths.mjs';
import { findProgram } from '../lib/programs.mjs';
import { withVscode } from '../lib/session.mjs';
import { launchBrowser, openWorkbench } from '../lib/workbench.mjs';

const { values: flags } = parseArgs({ options: { only: { type: 'string' }, packaged: { type: 'boolean' } } });
const say = (line) => console.log(line);
const screenshots = path.join(out, 'pictures');
const settings = {
  'breadcrumbs.enabled': false,
  'editor.fontFamily': 'JetBrains Mono, monospace',
  'editor.fontSize': 13,
  'terminal.integrated.fontSize': 12,
  'window.commandCenter': false,
  'window.title': 'Learning Lab for Kubernetes',
  'workbench.layoutControl.enabled': false,
  // The film switches the browser's motion on.
  'workbench.reduceMotion': 'auto',
};

if (flags.only === undefined || flags.only === 'pod-inside') await paintPodInside();
if (flags.only === 'pod-inside') process.exit(0);
if (findProgram('ffmpeg') === undefined) {
  console.error('ffmpeg was not found. Install it, for example with `apt-get install ffmpeg`.');
  process.exit(1);
}
const { scenes, takePicture } = await import(
  pathToFileURL(await bundleForNode('extension/test/web-app/pictures/scenes.ts')).href
);
const names = flags.only === undefined || flags.only === 'manual' ? Object.keys(scenes) : flags.only.split(',');
const unknown = names.find((name) => !Object.hasOwn(scenes, name));
if (unknown !== undefined) {
  console.error(`No scene is named "${unknown}". The scenes are: ${Object.keys(scenes).join(', ')}.`);
  process.exit(1);
}
const withEditor = flags.only === undefined;
if (withEditor) await installCodeServer(say);
if (!flags.packaged)
  for (const script of withEditor ? ['release/package', 'build/page'] : ['build/page'])
    await mustRun(process.execPath, [`scripts/${script}.mjs`]);
if (withEditor) rmSync(screenshots, { recursive: true, force: true });
mkdirSync(path.join(screenshots, 'manual'), { recursive: true });
preferFonts();
// Coloured edges of letters would use up the palette.
const browser = await launchBrowser(await ensureChromium(say), ['--disable-lcd-text', '--font-render-hinting=none']);
try {
  if (withEditor) await shootVscode();
  for (const name of names) await shootScene(name);
} finally {
  await browser.close();
}

async function paintPodInside() {
  await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
  const { readmePicture } = await import(
    pathToFileURL(await bundleForNode('lab-cluster/testing/readme-picture.node.ts')).href
  );
  writeFileSync(path.join(root, 'media', 'pod-inside.svg'), readmePicture());
  say('media/pod-inside.svg written');
}

/** Chromium on Linux reads this file. Other systems have good default fonts. */
function preferFonts() {
  const rule = (from, to) =>
    `<match><test name="family"><string>${from}</string></test><edit name="family" mode="prepend" binding="strong"><string>${to}</string></edit></match>`;
  const rules = [
    ...['system-ui', 'sans', 'sans-serif'].map((name) => rule(name, 'Inter')),
    rule('monospace', 'JetBrains Mono'),
  ];
  process.env.FONTCONFIG_FILE = path.join(screenshots, 'fonts.conf');
  writeFileSync(
    process.env.FONTCONFIG_FILE,
    `<fontconfig><include>/etc/fonts/fonts.conf</include>${rules.join('')}</fontconfig>`,
  );
}

async function shootVscode() {
  const { pictures } = await import(pathToFileURL(await bundleForNode('extension/test/drive/pictures.ts')).href);
  await withVscode({ settings }, async ({ folder, server }) => {
    const { page } = await openWorkbench(browser, server, { folder });
    page.setDefaultTimeout(40_000);
    const shoot = (name) => page.screenshot({ path: path.join(screenshots, `${name}.png`) });
    for (const [name, take] of Object.entries(pictures)) {
      say(name);
      await take({ page, folder, screenshots, themes: 'dark', shoot }).catch(async (error) => {
        await shoot('failed');
        throw error;
      });
    }
    await page.context().close();
  });
  // Browsers slow down a GIF that has more than 50 frames a second, and 20 look smooth.
  const frames = (name) => ['-f', 'concat', '-safe', '0', '-i', `${name}.txt`];
  await encode(frames('first-apply'), 'first-apply.gif', ['-r', '20']);
  await encode(frames('first-lesson'), 'first-lesson.gif', ['-fps_mode', 'vfr']);
  for (const name of ['lesson', 'drill', 'cluster-view', 'terminal', 'fault', 'application', 'editor'])
    await encodeStill(`${name}.png`);
}

/** A scene that fails keeps its old picture, and the others still run. */
async function shootScene(name) {
  const file = `manual/${name}.png`;
  try {
    await takePicture(browser, scenes[name], path.join(screenshots, file));
    await encodeStill(file);
  } catch (error) {
    console.error(`The scene ${name} failed. out/pictures/${file} shows its window.\n${error.message}`);
    process.exitCode = 1;
  }
}

function encodeStill(name) {
  return encode(['-i', name], name, ['-compression_level', '9']);
}

/**
 * A grey border separates the picture from a dark page. 256 colours without dithering keep text sharp and the file
 * small.
 */
async function encode(input, name, options) {
  const file = path.join(root, 'media', name);
  const filters =
    'pad=iw+4:ih+4:2:2:0x6e7681,split[a][b];[a]palettegen=stats_mode=diff[p];[b][p]paletteuse=dither=none:diff_mode=rectangle';
  await mustRun('ffmpeg', ['-y', ...input, '-filter_complex', filters, ...options, file], { cwd: screenshots });
  say(`media/${name}: ${Math.round(statSync(file).size / 1024)} KB`);
}
