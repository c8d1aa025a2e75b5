// Bundles a module with nonsense in place of our sentences, for the test that no verdict depends on them.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { build } from 'esbuild';
import { parseSync, visitorKeys } from 'oxc-parser';
import { root } from './paths.mjs';

/** The judge, the model and the reports. The messages of Kubernetes and of programs come from other folders. */
const WRITERS =
  /^lab-cluster\/(explain\/judge\/(?!kubernetes-messages)|manifests\/application\/|features\/(try|rehearsal)\/|features\/cluster-commands\/why|cli\/(verdict-lines|run|try)\.ts|base\/text\/(repair-harm|further-assumptions))/;
const SEARCHES = /^(includes|startsWith|endsWith|indexOf|lastIndexOf|split|replace|replaceAll|RegExp)$/;
/** A sentence can have only its verb between the values: `has ${count}`. */
const LONE_VERB = /^(has|sets|reports)$/;
const WORD = /(?<![\w\\./=$-])[A-Za-z][a-z]+(?![\w/=-]|\.\w)/g;

/**
 * @param {string} entry
 * @param {string} outfile
 * @param {(file: string, text: string) => string} rewrite changes a source file further
 */
export async function bundleWithNonsense(entry, outfile, rewrite) {
  /** @type {import('esbuild').Plugin} */
  const nonsense = {
    name: 'nonsense',
    setup({ onLoad }) {
      onLoad({ filter: /[\\/](judge|application|features|cli|text)[\\/].*\.ts$/ }, ({ path: whole }) => {
        const file = path.relative(root, whole).replaceAll(path.sep, '/');
        return WRITERS.test(file)
          ? { contents: rewrite(file, scrambled(file, readFileSync(whole, 'utf8'))), loader: 'ts' }
          : undefined;
      });
    },
  };
  await build({
    absWorkingDir: root,
    entryPoints: [entry],
    outfile,
    bundle: true,
    platform: 'node',
    logLevel: 'error',
    plugins: [nonsense],
  });
}

/**
 * Shifts the letters of each literal that is a phrase. A text that the code looks for stays, so that such a search
 * fails.
 */
function scrambled(file, text) {
  const letters = text.split('');
  const visit = (node, parent) => {
    if (!node || isSought(node, parent)) return;
    const parts =
      node.type === 'TemplateLiteral'
        ? node.quasis
        : node.type === 'Literal' && typeof node.value === 'string'
          ? [node]
          : [];
    const words = parts.flatMap(({ start, end }) =>
      [...text.slice(start, end).matchAll(WORD)].map((word) => ({ word, start })),
    );
    const isPhrase = words.length > 1 || words.some(({ word }) => LONE_VERB.test(word[0]));
    if (isPhrase && parts.some(({ start, end }) => text.slice(start, end).includes(' ')))
      for (const { word, start } of words)
        letters.splice(start + word.index, word[0].length, ...word[0].split('').map(shifted));
    for (const key of visitorKeys[node.type] ?? []) for (const child of [node[key]].flat()) visit(child, node);
  };
  visit(parseSync(file, text, { astType: 'js' }).program, {});
  return letters.join('');
}

function isSought(node, { type, callee, arguments: [first] = [], operator, property, test }) {
  if (type === 'TaggedTemplateExpression' || property?.name === 'split') return true;
  if (first === node) return SEARCHES.test(callee.property?.name ?? callee.name ?? '');
  return operator === '===' || operator === '!==' || (type === 'SwitchCase' && test === node);
}

function shifted(letter) {
  return String.fromCharCode(letter.charCodeAt(0) + (/[a-m]/i.test(letter) ? 13 : -13));
}
