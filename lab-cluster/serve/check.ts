// `kubelab check`: prints the errors and warnings that the editor shows in manifests, and says what it has not checked.
import { LineCounter } from 'yaml';
import { checkManifest } from '../index.ts';
import { isBinary } from '../kubectl/yaml-text.ts';
import { Definitions } from '../manifests/definitions.ts';
import { readText, roleOfFile } from '../manifests/manifest-file.node.ts';
import { finished, ManifestReader } from '../manifests/manifest-reader.ts';
import type { Problem, Reading } from '../manifests/manifest-types.ts';
import { uncheckedProblems } from '../manifests/unchecked-documents.ts';
import type { CheckArguments } from './arguments.ts';
import { manifestFiles } from './manifest-folder.ts';
import type { Output } from './run.ts';

/** All files are in memory together, because any of them may have a definition. */
const MOST_CHARACTERS = 256_000_000;

const NOT_TEXT = 'This file is not text in UTF-8, or in UTF-16 with a byte order mark, so it is not checked.';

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

interface Source {
  readonly file: string;
  readonly text: string;
  /** The argument that led to the file: the file itself, or a folder. */
  readonly named: string;
}

interface Checked {
  readonly problems: readonly Problem[];
  readonly objects: number;
}

/** Returns the exit code: 1 if there are errors, or input that should have been checked and was not. */
export function check({ files, format, unchecked }: CheckArguments, output: Output): 0 | 1 {
  const { sources, errors } = readSources(files);
  // A custom resource is checked by a definition in any of the files.
  const definitions = new Definitions();
  for (const { file, text } of sources) definitions.setFile(file, text);
  const withoutObjects = new Set(files);
  const findings = sources.flatMap((source) => {
    const { problems, objects } = checkSource(source, definitions);
    if (objects > 0) withoutObjects.delete(source.named);
    return problems.map(createLocator(source)).map((finding) => (unchecked === 'error' ? withoutNote(finding) : finding));
  });
  if (format === 'json') output.out(JSON.stringify(findings, undefined, 2));
  else for (const finding of findings) output.out(lineOf(finding));
  const hasErrors = errors.length > 0 || findings.some(({ severity }) => severity === 'error');
  // A file without objects has its own finding. It may be one of several that a pattern matched.
  const isFile = new Set(sources.map(({ file }) => file));
  const empty = [...withoutObjects].filter((named) => !isFile.has(named) || withoutObjects.size === new Set(files).size);
  for (const error of hasErrors ? errors : empty.map((named) => `"${named}" has no Kubernetes object to check`))
    output.err(`error: ${error}`);
  return hasErrors || empty.length > 0 ? 1 : 0;
}

/** Explains in plain words why kubectl cannot read the YAML of a file. */
export function syntaxLines(file: string, text: string): readonly string[] {
  const source = { file, text, named: file };
  const problems = checkSource(source, new Definitions()).problems.filter(({ code, severity }) => code === 'yaml' && severity === 'error');
  return problems
    .slice(0, 1)
    .map(createLocator(source))
    .map((finding) => lineOf({ ...finding, fixes: [] }));
}

/** What the editor shows of a file. */
export function readingOf(file: string, text: string): Reading {
  return finished(new ManifestReader(checkManifest).read(file, text, roleOfFile(file)));
}

function readSources(files: readonly string[]): { readonly sources: readonly Source[]; readonly errors: readonly string[] } {
  const sources: Source[] = [];
  const errors: string[] = [];
  const attempt = <T>(file: string, read: (file: string) => T): T | undefined => {
    try {
      return read(file);
    } catch (error) {
      errors.push(`the path "${file}" cannot be read: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    }
  };
  let characters = 0;
  for (const named of new Set(files)) {
    for (const file of attempt(named, manifestFiles) ?? []) {
      const text = attempt(file, readText);
      // Most JSON files in a folder belong to other tools.
      if (text === undefined || (file !== named && /\.json$/i.test(file) && !/"(?:apiVersion|kind)"/.test(text))) continue;
      characters += text.length;
      if (characters > MOST_CHARACTERS) return { sources: [], errors: ['the files have more than 256 MB together. Check them in parts'] };
      sources.push({ file, text, named });
    }
  }
  return { sources, errors };
}

function checkSource({ file, text, named }: Source, definitions: Definitions): Checked {
  if (isBinary(text))
    return { objects: 0, problems: [{ start: 0, end: 0, severity: 'error', code: 'file', message: NOT_TEXT, fixes: [] }] };
  const role = roleOfFile(file);
  const reading = finished(new ManifestReader(checkManifest, definitions, 'command').read(file, text, role));
  const problems = [...reading.problems, ...uncheckedProblems({ text, role, isNamed: file === named }, reading)];
  const objects = reading.documents.filter(({ isTemplate, kind, items }) => !isTemplate && (kind !== 'List' || items > 0)).length;
  return { objects, problems: problems.sort((a, b) => a.start - b.start) };
}

/** Every note is about something that was not checked. */
function withoutNote(finding: Finding): Finding {
  return finding.severity === 'information' ? { ...finding, severity: 'error' } : finding;
}

function createLocator({ file, text }: Source): (problem: Problem) => Finding {
  const lines = new LineCounter();
  lines.addNewLine(0);
  for (const { index } of text.matchAll(/\n/g)) lines.addNewLine(index + 1);
  return ({ start, severity, message, fixes }) => {
    const { line, col: column } = lines.linePos(start);
    return { file, line, column, severity, message, fixes: fixes.map(({ title }) => title) };
  };
}

function lineOf({ file, line, column, severity, message, fixes }: Finding): string {
  const offered = fixes.map((title) => `\n  quick fix: ${title}`).join('');
  return `${file}:${line}:${column}: ${severity}: ${message}${offered}`;
}
