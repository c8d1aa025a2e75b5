// Reads upstream's descriptions of query parameters from the comments of @kubernetes/client-node.
import { readFileSync } from 'node:fs';

/** A method of the client that has the parameters of each type of options. */
const METHODS = {
  ListOptions: 'listNamespacedConfigMap',
  CreateOptions: 'createNamespacedConfigMap',
  PatchOptions: 'patchNamespacedConfigMap',
};

/** By `options.parameter`. `file` declares the client of the core group. */
export function readRequestParameters(file) {
  const text = readFileSync(file, 'utf8');
  const entries = Object.entries(METHODS).flatMap(([options, method]) => {
    const end = text.indexOf(`\n    ${method}(`);
    const comment = text.slice(text.lastIndexOf('/**', end), end);
    return [...comment.matchAll(/@param _?(\w+) (.+)/g)].map(([, name, description]) => [
      `${options}.${name}`,
      restored(description),
    ]);
  });
  return Object.fromEntries(entries);
}

/** The comments are escaped for HTML, and have a space for each line break. */
function restored(description) {
  return description
    .replace(/&#(x?)(\w+);/g, (_, hex, digits) => String.fromCodePoint(Number.parseInt(digits, hex === '' ? 10 : 16)))
    .replaceAll('&quot;', '"')
    .replace(/\\(['"])/g, '$1')
    .replace(/ {3}/g, '\n  ')
    .replace(/(?<=\.) {2}(?=\S)/g, '\n\n')
    .replace(/(?<=\.) (?=- `)/g, '\n');
}
