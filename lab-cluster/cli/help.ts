// `kubelab help`: prints the contents of the manual, one of its pages, or the sections that answer a question.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { decodeText } from '../base/text/file-text.ts';
import { INDEXES_FILE, MANUAL_FILE, type Manual } from '../features/manual/manual-types.ts';
import { loadHelp } from '../features/manual/load-help.ts';
import type { StoredIndexes } from '../features/manual/search.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { packageFolder } from './package-folder.ts';
import { RunScreen } from './run-screen.ts';

/** Returns the exit code. */
export function showManual(query: string, output: Output, root = packageFolder()): number {
  const [manual, indexes] = [jsonIn<Manual>(root, MANUAL_FILE), jsonIn<StoredIndexes>(root, INDEXES_FILE)];
  if (manual === undefined) {
    output.err(`error: this installation lacks ${MANUAL_FILE}. In a checkout, run "npm run build"`);
    return 1;
  }
  const { terminal } = output;
  for (const { text, tone = 'plain', isProse } of loadHelp().manualLines(manual, query, indexes)) {
    if (terminal === undefined) output.out(text);
    else if (isProse === true) new RunScreen(terminal).say(text, tone);
    else terminal.write([{ text, tone }]);
  }
  return 0;
}

function jsonIn<Content>(root: string, name: string): Content | undefined {
  const file = path.join(root, name);
  return existsSync(file) ? (JSON.parse(decodeText(readFileSync(file), file)) as Content) : undefined;
}
