// `npm run tool -- corpus`: checks every YAML file of a folder as the editor does. With a kubeconfig, it also sends
// each manifest to that API server as a dry run. Prints errors that the server does not confirm, rejections that the
// editor misses, and totals.
import { readFileSync } from 'node:fs';
import process from 'node:process';
import { readingOf } from '../../cli/check-file.ts';
import { manifestFiles } from './manifest-files.node.ts';
import { readSource, roleOfFile } from '../../manifests/validation/manifest-file.node.ts';
import type { ManifestOutline, Problem } from '../../manifests/validation/manifest-types.ts';
import { DryRuns, type Verdict } from './dry-runs.ts';

const [folder, flag, kubeconfig] = process.argv.slice(2);
if (folder === undefined || (flag !== undefined && (flag !== '--kubeconfig' || kubeconfig === undefined))) {
  console.error('usage: npm run tool -- corpus FOLDER [--kubeconfig FILE | --beside-yaml OPENAPI_FILE]');
  process.exit(1);
}
const server = kubeconfig === undefined ? undefined : new DryRuns(readFileSync(kubeconfig, 'utf8'));

/** The errors that come before validation: of syntax, kind, type or field name. */
const STOPS_EARLY =
  /yaml: |(?:apiVersion|kind) not set|no matches for kind|cannot be handled as|strict decoding error|rules were not checked/;

const sums = {
  files: 0,
  documents: 0,
  templates: 0,
  errors: 0,
  real: 0,
  'false alarms': 0,
  unconfirmed: 0,
  'not reached': 0,
  'not seen': 0,
};

for (const file of manifestFiles(folder)) {
  const text = readSource(file);
  const role = roleOfFile(file);
  const { documents, problems } = readingOf(file, text);
  sums.files += 1;
  for (const [index, document] of documents.entries()) {
    const end = documents[index + 1]?.start ?? text.length;
    const errors = problems.filter(
      ({ severity, start }) => severity === 'error' && start >= document.start && start < end,
    );
    sums.documents += 1;
    sums.errors += errors.length;
    if (document.isTemplate) sums.templates += 1;
    else if (server !== undefined && role !== 'patch')
      compareWithServer(file, text, document, errors, await server.ask(text.slice(document.start, document.end)));
  }
}
console.log(
  Object.entries(sums)
    .map(([name, count]) => `${name}: ${count}`)
    .join(', '),
);

function compareWithServer(
  file: string,
  text: string,
  document: ManifestOutline,
  all: readonly Problem[],
  verdict: Verdict,
): void {
  // All dry runs use the namespace `default`, so the server cannot confirm this error.
  const errors = all.filter(({ code }) => code !== 'metadata.namespace');
  sums.real += all.length - errors.length;
  const place = `${file}:${text.slice(0, document.start).split('\n').length} ${document.kind}`;
  if (verdict.refusal === undefined) {
    sums['false alarms'] += errors.length;
    for (const { message } of errors) console.log(`FALSE ALARM ${place}: ${message}`);
    return;
  }
  if (errors.length === 0 && !verdict.isAboutCluster) {
    sums['not seen'] += 1;
    console.log(`NOT SEEN ${place}: ${verdict.refusal.replaceAll('\n', ' ')}`);
  }
  const { refusal } = verdict;
  const others = errors.filter(
    ({ message, original = message }) => ![message, ...original.split('\n')].some((each) => isConfirmed(refusal, each)),
  );
  sums.real += errors.length - others.length;
  // The editor goes on after an error at which the server stops, so the server can neither confirm nor refute the
  // others.
  const hasStopped = others.length < errors.length && STOPS_EARLY.test(refusal);
  for (const { message } of others) {
    sums[hasStopped ? 'not reached' : 'unconfirmed'] += 1;
    if (!hasStopped) console.log(`UNCONFIRMED ${place}: ${message}\n    server: ${refusal.replaceAll('\n', ' ')}`);
  }
}

/**
 * Whether the server's message contains the rule that the editor reports. The editor may add a field name and advice.
 */
function isConfirmed(refusal: string, message: string): boolean {
  const quoted = /\((?:yaml: )?([^()]*)\)$/.exec(message)?.[1] ?? message;
  const rule = quoted.replace(/^This document cannot be read: (?:yaml: )?|\.? Did you mean [^?]*\?$/g, '');
  const [field = '', kind = ''] = rule.split(': ');
  const forms = [rule, rule.slice(field.length + 2), kind === 'Required value' ? `${field}: ${kind}` : field];
  // If several values are invalid base64, the server reports any one of them.
  const withoutPlace = (text: string): string => text.replace(/ at input byte \d+/g, '');
  return forms.some((form) => form.includes(' ') && withoutPlace(refusal).includes(withoutPlace(form)));
}
