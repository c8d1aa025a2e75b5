// Spares VS Code the work that no test looks at. Benchmarks and screenshots use the whole VS Code.
import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import path from 'node:path';
import { codeServerEntry } from './code-server-install.mjs';

/** VS Code reads all its own extensions at each load of a window, and starts several. */
const USED_EXTENSIONS =
  /^(yaml|json|shellscript|docker|log|markdown-(basics|language-features)|simple-browser|theme-(defaults|monokai|seti|modern-icons))$/;

/** Returns flags for code-server. */
export function leanServerFlags(profile) {
  const all = path.join(codeServerEntry, '../../../lib/vscode/extensions');
  const used = path.join(profile.folder, 'built-in');
  const isNew = mkdirSync(used, { recursive: true }) !== undefined;
  for (const name of isNew ? readdirSync(all) : [])
    if (USED_EXTENSIONS.test(name)) symlinkSync(path.join(all, name), path.join(used, name));
  return ['--vscode-option', `builtin-extensions-dir=${used}`];
}

/**
 * Chromium lays out a transparent window and takes its clicks, but computes no pixels. axe runs inside the webviews,
 * which keep their styles.
 */
export async function makeLean(context) {
  await context.setExtraHTTPHeaders({ 'accept-encoding': 'identity' });
  await context.addInitScript(() => {
    if (window !== top) return;
    const sheet = new CSSStyleSheet();
    // The copy of the page in a trace has no scripts, so it stays visible.
    sheet.insertRule('html:has(> head > script) { opacity: 0 }');
    // An endless spinner would need 60 frames a second.
    sheet.insertRule('*, ::before, ::after { animation-iteration-count: 1 !important }');
    document.adoptedStyleSheets = [sheet];
  });
}

/** For a screenshot. A style sheet would break the Content Security Policy. */
export function showLeanWindow(page) {
  return page.evaluate(() => document.documentElement.style.setProperty('opacity', '1'));
}
