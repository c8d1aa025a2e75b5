// Checks that the links and paths in the manual lead somewhere, and that ARCHITECTURE.md agrees with the rules of
// imports.
import path from 'node:path';
import { describe, expect, test } from 'vitest';
import { TOOLS } from '../lib/tools.mjs';
import { importRules, LAYERS } from './import-rules.ts';
import { listFiles, readSource } from './sources.ts';

interface Manifest {
  readonly scripts: object;
  readonly contributes: {
    readonly colors: readonly { readonly id: string }[];
    readonly commands: readonly { readonly command: string }[];
    readonly configuration: { readonly properties: object };
  };
}

const MAX_ARCHITECTURE_BYTES = 15_000;

const files = listFiles();
const pages = files
  .filter((file) =>
    /^(docs\/.*|media\/details|walkthroughs\/SOURCES|README|ARCHITECTURE|CONTRIBUTING|SECURITY)\.md$/.test(file),
  )
  .map(readSource);
const architecture = readSource('ARCHITECTURE.md').text;
const internals = pages.filter(({ file }) => file.startsWith('docs/internals/'));

const prose = (text: string): string => text.replace(/^```[^]*?^```/gm, '');
const matches = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].map((match) => match[1] ?? '');
const exists = (file: string): boolean =>
  files.some((each) => each === file || each.startsWith(`${file.replace(/\/$/, '')}/`));

function linksOf({ file, text }: { readonly file: string; readonly text: string }): readonly string[] {
  const links = matches(prose(text), /\]\((?!https?:)([^)]+)\)/g);
  return links.map((link) => (link.startsWith('#') ? file + link : path.posix.join(path.posix.dirname(file), link)));
}

function anchorsOf(file: string): readonly string[] {
  const headings = matches(prose(readSource(file).text), /^#+ (.*)$/gm);
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replace(/[^\w -]/g, '')
      .replaceAll(' ', '-'),
  );
}

describe('the manual', () => {
  test('has no broken link or picture', () => {
    const isBroken = ([file = '', anchor]: readonly string[]): boolean =>
      !exists(file) || (anchor !== undefined && !anchorsOf(file).includes(anchor));
    const broken = pages.flatMap((page) =>
      linksOf(page).flatMap((link) => (isBroken(link.split('#')) ? `${page.file}: ${link}` : [])),
    );
    expect(broken).toEqual([]);
    expect(pages.flatMap(linksOf).length).toBeGreaterThan(100);
  });

  test('lists each page in an index', () => {
    const listed = new Set(['docs/README.md', 'ARCHITECTURE.md'].map(readSource).flatMap(linksOf));
    expect(pages.map(({ file }) => file).filter((file) => file.startsWith('docs/') && !listed.has(file))).toEqual([]);
  });

  test('is named by its right paths in code and messages', () => {
    const named = files
      .filter((file) => /\.(ts|mjs)$/.test(file))
      .flatMap((file) => matches(readSource(file).text, /(?<![\w/.-])(docs\/[\w/-]+\.md)/g));
    // The DNS server names the specification of another project.
    expect(named.filter((page) => !exists(page) && page !== 'docs/specification.md')).toEqual([]);
  });

  test('names only source files that exist', () => {
    // A page may leave out the folders that it is about.
    const isKnown = (name: string): boolean => files.some((file) => `/${file}`.endsWith(`/${name}`));
    const unknown = pages.flatMap(({ file, text }) =>
      matches(text, /`(\w[\w./-]*\.(?:ts|mjs))`/g).flatMap((name) => (isKnown(name) ? [] : `${file}: ${name}`)),
    );
    expect(unknown.filter((line) => !/: (NAME\.(\w+\.)?test\.ts|hook\.mjs)$/.test(line))).toEqual([]);
  });

  test('lists only folders that exist on the pages on internals', () => {
    const sections = internals.flatMap(({ text }) =>
      text.split(/^## /m).filter((section) => section.startsWith('Folders')),
    );
    const folders = matches(sections.join(''), /`([\w-]+\/[\w/-]+\/)`/g);
    expect(folders.filter((folder) => !exists(folder) && !exists(`lab-cluster/${folder}`))).toEqual([]);
    expect(folders.length).toBeGreaterThan(30);
  });

  test('names only commands, settings and scripts that exist', () => {
    const { contributes, scripts } = JSON.parse(readSource('package.json').text) as Manifest;
    const text = pages.map((page) => page.text.replaceAll('\n', ' ')).join(' ');
    const ids = [
      ...contributes.commands.map(({ command }) => command),
      ...Object.keys(contributes.configuration.properties),
      ...contributes.colors.map(({ id }) => id),
    ];
    expect(matches(text, /`(kubelab\.(?!html`)[\w.]+)`/g).filter((id) => !ids.includes(id))).toEqual([]);
    expect(matches(text, /npm run ([\w:-]+)/g).filter((name) => !(name in scripts))).toEqual([]);
    expect(matches(text, /npm run tool -- ([a-z][\w-]+)/g).filter((name) => !TOOLS.has(name))).toEqual([]);
  });

  test('names only flags of kubelab that its help lists', () => {
    const sources = files.filter((file) =>
      /^lab-cluster\/(cli\/(usage|etcd-snapshot)|features\/cluster-commands\/[\w-]+)\.ts$/.test(file),
    );
    const help = sources.map((file) => readSource(file).text).join('');
    const commands = pages.flatMap(({ text }) => matches(text, /`(?:npx --no )?(kubelab [^`]*)`/g));
    expect(
      commands.filter((command) => !matches(command, / (--[\w-]+)/g).every((flag) => help.includes(flag))),
    ).toEqual([]);
    expect(commands.length).toBeGreaterThan(50);
  });

  test('names a test for every invariant', () => {
    const invariants = internals.flatMap(({ text }) => matches(text.split('## Invariants')[1] ?? '', /^- (.*)$/gm));
    expect(invariants.filter((line) => !exists(/`([^`]+)`$/.exec(line)?.[1] ?? '?'))).toEqual([]);
    expect(invariants.length).toBeGreaterThan(20);
  });
});

describe('ARCHITECTURE.md', () => {
  const mapped = matches(architecture, /^\| `([\w/-]+)\/` \|/gm).map((folder) =>
    exists(folder) ? folder : `lab-cluster/${folder}`,
  );

  test('is short enough to be read at once', () => {
    expect(Buffer.byteLength(architecture)).toBeLessThanOrEqual(MAX_ARCHITECTURE_BYTES);
  });

  test('has the layers of the rules of imports', () => {
    expect(matches(architecture, /^\| \d+ \| `(\w+)\/`/gm)).toEqual(LAYERS.toReversed());
  });

  test('maps validation, the judge, the request flow and the pictures, and no folder that is gone', () => {
    const main = ['manifests/validation', 'explain/judge', 'explain/request-flow', 'pictures'];
    expect(main.filter((folder) => !mapped.includes(`lab-cluster/${folder}`))).toEqual([]);
    expect(mapped.filter((folder) => !exists(folder))).toEqual([]);
  });

  test('names each component, client and feature, or a page on internals does', () => {
    const text = [architecture, ...internals.map((page) => page.text)].join('\n');
    const parts = matches(
      Object.keys(importRules).join('\n'),
      /^lab-cluster\/((?:components|clients|manifests|features)\/[\w-]+)$/gm,
    );
    expect(parts.filter((folder) => !text.includes(`${folder}/`))).toEqual([]);
    expect(parts.length).toBeGreaterThan(30);
  });
});
