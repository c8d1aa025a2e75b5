// Finds the test files. The name of a file gives its kind, and the kind decides which part of the tests runs it.
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { root } from './paths.mjs';

const FOLDERS = ['lab-cluster', 'extension', 'webview', 'walkthroughs', 'scripts'];

/** The first match counts. */
const PATTERNS = {
  // Rules about the text of the source, the manual and the packages.
  rules: /^scripts\/(tidy\/|release\/(?!notices)|generate\/|run\.test)/,
  browser: /\.browser\.test\.ts$/,
  // Generated inputs and combinations.
  sweep: /\.sweep\.test\.ts$/,
  // Written cases that take too long for npm test, or need the build or a real client.
  slow: /\.slow\.test\.ts$/,
  quick: /\.test\.ts$/,
};

const TEST_KINDS = Object.keys(PATTERNS);
/** Playwright Test runs the others. */
const VITEST_KINDS = TEST_KINDS.filter((kind) => kind !== 'browser');

const allFiles = FOLDERS.flatMap((folder) =>
  readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.ts') && !file.includes('node_modules'))
    .map((file) => path.posix.join(folder, file.replaceAll(path.sep, '/'))),
);

const kindOf = (file) => TEST_KINDS.find((kind) => PATTERNS[kind].test(file));

/**
 * Returns the test files whose path contains one of `words`, and which have one of `kinds`. An empty list allows all.
 * @param {readonly string[]} words
 * @param {readonly string[]} kinds
 */
export function testFiles(words, kinds) {
  const wanted = words.map((word) => path.posix.normalize(word.replaceAll(path.sep, '/')));
  return allFiles
    .filter((file) => wanted.length === 0 || wanted.some((word) => file.includes(word)))
    .filter((file) => kinds.length === 0 || kinds.includes(kindOf(file)))
    .sort();
}

/**
 * Reads the arguments of `npm run unit` that choose files. `flags` has the other arguments.
 * @param {readonly string[]} args
 */
export function readChoice(args) {
  const kinds = VITEST_KINDS.filter((kind) => args.includes(`--${kind}`));
  const exceptions = args.filter((word) => word.startsWith('--except='));
  const ownFlags = [...exceptions, ...kinds.map((kind) => `--${kind}`)];
  const words = args.filter((word) => !ownFlags.includes(word));
  const firstFlag = words.findIndex((word) => word.startsWith('-'));
  const paths = firstFlag < 0 ? words : words.slice(0, firstFlag);
  const leftOut = exceptions.flatMap((word) => testFiles([word.replace('--except=', '')], []));
  return {
    paths,
    files: testFiles(paths, kinds.length > 0 ? kinds : VITEST_KINDS).filter((file) => !leftOut.includes(file)),
    flags: words.slice(paths.length),
  };
}
