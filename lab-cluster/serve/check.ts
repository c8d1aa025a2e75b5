// `kubelab check`: prints the errors and warnings that the editor shows in manifests.
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { LineCounter } from 'yaml';
import { checkManifest } from '../index.ts';
import { Definitions } from '../manifests/definitions.ts';
import { finished, ManifestReader } from '../manifests/manifest-reader.ts';
import type { Problem, Reading } from '../manifests/manifest-types.ts';
import type { CheckArguments } from './arguments.ts';
import { readText, roleOfFile } from '../manifests/manifest-file.node.ts';
import type { Output } from './run.ts';

/** Limit for the files in one folder. A folder with more is probably not a folder of manifests. */
const MOST_FILES = 10_000;

const SKIPPED_FOLDERS: ReadonlySet<string> = new Set(['node_modules', '.git']);

export interface Finding {
  readonly file: string;
  /** Line number, starting from 1. */
  readonly line: number;
  readonly column: number;
  readonly severity: Problem['severity'];
  readonly message: string;
  /** Titles of the editor's quick fixes. */
  readonly fixes: readonly string[];
}

/** Returns the exit code: 1 if there are errors, or files that cannot be read. */
export function check({ files, format }: CheckArguments, output: Output): 0 | 1 {
  const texts: (readonly [file: string, text: string])[] = [];
  let isComplete = true;
  for (const named of files) {
    try {
      for (const file of manifestFiles(named)) texts.push([file, readText(file)]);
    } catch (error) {
      output.err(`error: the path "${named}" cannot be read: ${error instanceof Error ? error.message : String(error)}`);
      isComplete = false;
    }
  }
  // A custom resource is checked by a definition in any of the files.
  const definitions = new Definitions();
  for (const [file, text] of texts) definitions.setFile(file, text);
  const findings = texts.flatMap(([file, text]) => findingsIn(file, text, definitions));
  if (format === 'json') output.out(JSON.stringify(findings, undefined, 2));
  else for (const finding of findings) output.out(lineOf(finding));
  return isComplete && findings.every(({ severity }) => severity !== 'error') ? 0 : 1;
}

/** Returns the file itself. For a folder, returns its YAML files and those of its subfolders, in order. */
export function manifestFiles(named: string): readonly string[] {
  if (named === '-' || !statSync(named).isDirectory()) return [named];
  const files: string[] = [];
  const collect = (folder: string): void => {
    const entries = readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
    for (const entry of entries) {
      const inside = path.join(folder, entry.name);
      if (entry.isDirectory() && !SKIPPED_FOLDERS.has(entry.name)) collect(inside);
      else if (entry.isFile() && /\.ya?ml$/i.test(entry.name)) files.push(inside);
      if (files.length > MOST_FILES) throw new Error(`it has more than ${MOST_FILES} YAML files`);
    }
  };
  collect(named);
  return files;
}

export function readingOf(file: string, text: string, definitions?: Definitions): Reading {
  return finished(new ManifestReader(checkManifest, definitions).read(file, text, roleOfFile(file)));
}

function findingsIn(file: string, text: string, definitions: Definitions): readonly Finding[] {
  const lines = new LineCounter();
  lines.addNewLine(0);
  for (const { index } of text.matchAll(/\n/g)) lines.addNewLine(index + 1);
  return readingOf(file, text, definitions).problems.map(({ start, severity, message, fixes }) => {
    const { line, col: column } = lines.linePos(start);
    return { file, line, column, severity, message, fixes: fixes.map(({ title }) => title) };
  });
}

function lineOf({ file, line, column, severity, message, fixes }: Finding): string {
  const offered = fixes.map((title) => `\n  quick fix: ${title}`).join('');
  return `${file}:${line}:${column}: ${severity}: ${message}${offered}`;
}
