// The answers in testdata/ are those of helm 4.2. `HELM=PROGRAM npm run unit -- render/recorded -u` records them again.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { it } from 'vitest';
import { parse } from 'yaml';
import { expectCaseFile } from '../../../testing/fixtures/case-file.ts';
import { DEFAULT_CAPABILITIES } from './capabilities.ts';
import { manifestText } from './documents.ts';
import { renderTexts, type Texts, withChartFiles } from './testing.ts';

const VALUES =
  '{big: 1000000, half: 0.5, port: 80, word: héllo, none: "", list: [a, null, 3], map: {b: 2, a: {c: x}, "10": t, "9": f}}';
const { HELM } = process.env;
const RECORDING_MS = 600_000;

function ourAnswer(texts: Texts): string {
  try {
    const { documents, hooks, failures } = renderTexts(texts);
    return failures[0] === undefined
      ? `${manifestText(documents).trim()}\n${manifestText(hooks)}`
      : `Error: ${failures[0].message}`;
  } catch (error) {
    return `Error: ${(error as Error).message}`;
  }
}

function realAnswer(helm: string, texts: Texts): string {
  const home = mkdtempSync(path.join(tmpdir(), 'kubelab-helm-'));
  for (const [name, text] of Object.entries(withChartFiles(texts))) {
    mkdirSync(path.dirname(path.join(home, 'shop', name)), { recursive: true });
    writeFileSync(path.join(home, 'shop', name), text);
  }
  const values = 'mine.yaml' in texts ? ['--values', 'shop/mine.yaml'] : [];
  const args = ['template', 'demo', './shop', '--kube-version', DEFAULT_CAPABILITIES.kubeVersion, ...values];
  const { status, stdout, stderr } = spawnSync(helm, args, {
    cwd: home,
    encoding: 'utf8',
    env: { HOME: home, KUBECONFIG: path.join(home, 'none') },
  });
  rmSync(home, { recursive: true });
  return status === 0 ? stdout : stderr.slice(stderr.indexOf('Error: ')).replace(/\s*Use --debug flag.*/, '');
}

function answer(texts: Texts): string {
  return (HELM === undefined ? ourAnswer(texts) : realAnswer(HELM, texts)).trim();
}

it('runs and rejects templates as helm does', { timeout: RECORDING_MS }, () =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata/templates.txt'), (line) => [
    answer({ 'values.yaml': VALUES, 'templates/a.yaml': `#${line.replaceAll('↵', '\n')}` }).replace(
      /^---\n# Source: .*\n#/,
      '',
    ),
  ]),
);

it('loads, combines and sorts charts as helm does', { timeout: RECORDING_MS }, () =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata/charts.txt'), (line) => [
    answer(parse(line) as Texts).replaceAll('---\n# Source:', '---'),
  ]),
);
