// Checks that imports point only to lower layers, follow the rule of their folder, and have no cycles.
import { describe, expect, test } from 'vitest';
import { importRules, type ImportRule, LAYERS } from './import-rules.ts';
import { type Import, importsOf, listFiles, type Source, typescriptSources } from './sources.ts';

const MAX_LAB_FOLDERS = 14;

const sources = typescriptSources();
const product = sources.filter(({ file, isTest }) => !isTest && file.includes('/'));
const isIn = (file: string, folder: string): boolean => file === folder || file.startsWith(`${folder}/`);
const ruledFolders = Object.keys(importRules).sort((a, b) => b.length - a.length);
const ruledFolderOf = (file: string): string | undefined => ruledFolders.find((folder) => isIn(file, folder));
const layerOf = (file: string): number => LAYERS.findIndex((layer) => isIn(file, `lab-cluster/${layer}`));

describe('imports', () => {
  test('have a rule for every folder', () => {
    expect(product.filter(({ file }) => ruledFolderOf(file) === undefined).map(({ file }) => file)).toEqual([]);
    expect(ruledFolders.filter((folder) => !product.some(({ file }) => isIn(file, folder)))).toEqual([]);
  });

  test('find only the layers and the helpers for tests in the lab', () => {
    const folders = new Set(listFiles().flatMap((file) => /^lab-cluster\/([^/]+)\//.exec(file)?.[1] ?? []));
    expect(folders).toEqual(new Set([...LAYERS, 'testing']));
    expect(folders.size).toBeLessThanOrEqual(MAX_LAB_FOLDERS);
  });

  test('never point to a higher layer, whatever the rules say', () => {
    const inLayers = product.filter(({ file }) => layerOf(file) >= 0);
    // The lab's door exports parts of all layers below the host.
    const heightOf = (target: string): number =>
      target === 'lab-cluster/index.ts' ? LAYERS.indexOf('host') : layerOf(target);
    const upward = inLayers.flatMap((source) =>
      importsOf(source)
        .filter(({ target }) => heightOf(target) > layerOf(source.file) || isIn(target, 'lab-cluster/testing'))
        .map(({ target }) => `${source.file} imports ${target}`),
    );
    expect(upward).toEqual([]);
    expect(inLayers.length).toBeGreaterThan(1000);
  });

  test('follow the rule of their folder', () => {
    const broken = product.flatMap((source) => {
      const folder = ruledFolderOf(source.file) ?? '';
      const rule = importRules[folder];
      return importsOf(source)
        .filter((found) => rule === undefined || !isAllowed(folder, rule, found))
        .map(({ target, isTypeOnly }) => `${source.file} imports ${target}${isTypeOnly ? ' (types)' : ''}`);
    });
    expect(broken).toEqual([]);
  });

  test('of the webview toolkit occur in one file only', () => {
    const importers = sources.filter((source) =>
      importsOf(source).some(({ target }) => target === '@vscode/webview-ui-toolkit'),
    );
    expect(importers.map(({ file }) => file).filter((file) => !file.startsWith('webview/theme/'))).toEqual([]);
    expect(importers.length).toBeLessThanOrEqual(1);
  });

  test('have no cycles', () => {
    expect(importCycle(sources)).toEqual([]);
  });
});

function isAllowed(folder: string, rule: ImportRule, { target, isOurs, isTypeOnly }: Import): boolean {
  if (!isOurs) return rule.packages.includes(target);
  if (rule.matching?.test(target)) return true;
  const allowed = [folder, ...rule.ours, ...(isTypeOnly ? (rule.types ?? []) : [])];
  return allowed.some((path) => isIn(target, path)) && !(rule.except ?? []).some((path) => isIn(target, path));
}

/** The first cycle of imports found, as the files along it. Type imports count: a reader follows them too. */
function importCycle(all: readonly Source[]): readonly string[] {
  const edges = new Map(all.map((source) => [source.file, importsOf(source).filter(({ isOurs }) => isOurs)]));
  const finished = new Set<string>();
  const visit = (file: string, trail: readonly string[]): readonly string[] => {
    if (trail.includes(file)) return [...trail.slice(trail.indexOf(file)), file];
    if (finished.has(file)) return [];
    for (const { target } of edges.get(file) ?? []) {
      const cycle = visit(target, [...trail, file]);
      if (cycle.length > 0) return cycle;
    }
    finished.add(file);
    return [];
  };
  for (const file of edges.keys()) {
    const cycle = visit(file, []);
    if (cycle.length > 0) return cycle;
  }
  return [];
}
