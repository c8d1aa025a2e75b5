// Reads the files of the repository and their imports, for the tidy tests.
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');

export interface Source {
  /** Path from the root, with forward slashes. */
  readonly file: string;
  readonly text: string;
  readonly isTest: boolean;
}

export interface Import {
  /** The imported file as a path from the root, or the name of the package or built-in module. */
  readonly target: string;
  readonly isOurs: boolean;
  readonly isTypeOnly: boolean;
}

/** All files that .gitignore does not name. It needs no Git, which a downloaded copy may lack. */
export function listFiles(): readonly string[] {
  // Our patterns are names or paths, with `*` as the only wildcard.
  const patterns = ['.git', ...readFileSync(path.join(root, '.gitignore'), 'utf8').trim().split(/\r?\n/)];
  const sources = patterns.map((pattern) => pattern.replace(/\/$/, '').replaceAll('.', '\\.').replaceAll('*', '[^/]*'));
  const ignored = new RegExp(`(^|/)(${sources.join('|')})$`);
  const filesIn = (folder: string): readonly string[] =>
    readdirSync(path.join(root, folder), { withFileTypes: true }).flatMap((entry) => {
      const file = path.posix.join(folder, entry.name);
      if (ignored.test(file)) return [];
      return entry.isDirectory() ? filesIn(file) : [file];
    });
  return filesIn('').toSorted();
}

export function readSource(file: string): Source {
  const isTest =
    file.endsWith('.test.ts') ||
    /^(extension\/test|lab-cluster\/testing|webview\/testing)\//.test(file) ||
    file.startsWith('scripts/');
  return { file, text: readFileSync(path.join(root, file), 'utf8'), isTest };
}

/** All TypeScript files, except generated code. */
export function typescriptSources(): readonly Source[] {
  return listFiles()
    .filter((file) => file.endsWith('.ts'))
    .map(readSource);
}

const importStatement =
  /^\s*(?:import|export)\s+(type\s+)?(?:[^'"`;]*?\sfrom\s+)?['"]([^'"]+)['"]|\b(?:import|require)\(\s*['"]([^'"]+)['"]\s*\)/gm;

/**
 * Static imports, re-exports and dynamic imports of a file. Uses regular expressions, so unusual comments or strings
 * may match too.
 */
export function importsOf(source: Source): readonly Import[] {
  const imports: Import[] = [];
  for (const match of source.text.matchAll(importStatement)) {
    const specifier = match[2] ?? match[3] ?? '';
    const isOurs = specifier.startsWith('.');
    const target = isOurs
      ? path.posix.normalize(path.posix.join(path.posix.dirname(source.file), specifier))
      : packageName(specifier);
    imports.push({ target, isOurs, isTypeOnly: match[1] !== undefined });
  }
  return imports;
}

function packageName(specifier: string): string {
  if (specifier.startsWith('node:')) return 'node:*';
  const parts = specifier.split('/');
  return specifier.startsWith('@') ? parts.slice(0, 2).join('/') : (parts[0] ?? specifier);
}

/** Removes comments and the content of strings, so that tests can search for forbidden names. */
export function codeOnly(text: string): string {
  return text
    .replace(/\/\*[\s\S]*?\*\//g, (comment) => comment.replace(/[^\n]/g, ' '))
    .replace(/(^|[^:'"`\\])\/\/.*$/gm, '$1')
    .replace(/'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/g, "''");
}
