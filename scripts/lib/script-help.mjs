// The help of an npm script is its opening comment. Uses only built-in modules of Node.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './paths.mjs';

/**
 * Adds the comment of the program that gets the script's flags. Returns undefined for a script that answers --help
 * itself.
 */
export function helpOf(script) {
  const text = read(script);
  if (text.includes('--help')) return undefined;
  const passesFlagsOn = /Passes\s+on\s+its\s+(?:other\s+)?flags\./.test(openingComment(text));
  const program = passesFlagsOn ? /'(lab-cluster\/testing\/[\w./-]+\.ts)'/.exec(text)?.[1] : undefined;
  return [text, ...(program === undefined ? [] : [read(program)])].map(openingComment).join('\n\n');
}

function openingComment(text) {
  return /^(?:\/\/.*\r?\n)*/
    .exec(text)[0]
    .replace(/^\/\/ ?/gm, '')
    .trimEnd();
}

function read(file) {
  return readFileSync(path.join(root, file), 'utf8');
}
