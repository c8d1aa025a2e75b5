// npm run tool -- walkthrough: paints the pictures of VS Code's walkthrough into media/walkthrough/, one for each step
// and theme.
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { manifest } from '../lib/manifest.mjs';
import { root } from '../lib/paths.mjs';

await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
const { walkthroughPainters } = await import(
  pathToFileURL(await bundleForNode('webview/testing/walkthrough-pictures.ts')).href
);
const painters = walkthroughPainters();
for (const { media } of manifest.contributes.walkthroughs[0].steps) {
  const name = path.basename(media.image.dark, '-dark.svg');
  for (const [theme, file] of Object.entries(media.image)) writeFileSync(path.join(root, file), painters[name](theme));
}
console.log('media/walkthrough/ written');
