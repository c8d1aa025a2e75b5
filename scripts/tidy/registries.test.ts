// Checks that each definition is listed in the registry of its folder, so that an addition needs one file and one line.
import { describe, expect, test } from 'vitest';
import { importsOf, readSource, typescriptSources } from './sources.ts';

interface Registry {
  readonly folder: string;
  readonly registry: string;
  /** Matches the text of a file that contains a definition. */
  readonly mark: RegExp;
}

const registries: readonly Registry[] = [
  {
    folder: 'lab-cluster/explain/request-flow/step-rules',
    registry: 'lab-cluster/explain/request-flow/step-rules/registry.ts',
    mark: /= defineStepRule\(/,
  },
  {
    folder: 'lab-cluster/api',
    registry: 'lab-cluster/api/registry.ts',
    mark: /= defineKind\s*[<(]/,
  },
  {
    folder: 'lab-cluster/components/controllers',
    registry: 'lab-cluster/components/controllers/registry.ts',
    mark: /= defineController\s*[<(]/,
  },
  {
    folder: 'lab-cluster/components/scheduler/plugins',
    registry: 'lab-cluster/components/scheduler/registry.ts',
    mark: /= definePlugin\s*[<(]|: \w*Plugin = /,
  },
  {
    folder: 'lab-cluster/components/apiserver/subresources',
    registry: 'lab-cluster/components/apiserver/subresources/registry.ts',
    mark: /= defineSubresource\s*\(/,
  },
  {
    folder: 'lab-cluster/components/apiserver/computed',
    registry: 'lab-cluster/components/apiserver/computed/registry.ts',
    mark: /= defineComputed\s*\(/,
  },
  {
    folder: 'lab-cluster/components/apiserver/admission',
    registry: 'lab-cluster/components/apiserver/admission/registry.ts',
    mark: /: AdmissionPlugin = /,
  },
  { folder: 'lab-cluster/cluster/presets', registry: 'lab-cluster/cluster/presets/registry.ts', mark: /: Preset = / },
  {
    folder: 'lab-cluster/testing/checkers',
    registry: 'lab-cluster/testing/checkers/registry.ts',
    mark: /: CheckerFactory = /,
  },
  { folder: 'lab-cluster/host', registry: 'lab-cluster/host/feature-registry.ts', mark: / implements LabFeature\b/ },
  { folder: 'lab-cluster/host/methods', registry: 'lab-cluster/host/methods/registry.ts', mark: /= defineMethod\s*\(/ },
  {
    folder: 'lab-cluster/components/node/runtime/products',
    registry: 'lab-cluster/components/node/runtime/products/registry.ts',
    mark: /: RuntimeProduct = /,
  },
  { folder: 'lab-cluster/unix', registry: 'lab-cluster/unix/tools/registry.ts', mark: /= defineTool\s*\(/ },
  { folder: 'lab-cluster/unix/servers', registry: 'lab-cluster/unix/servers/registry.ts', mark: /= defineServer\s*\(/ },
  {
    folder: 'lab-cluster/features/course/checks',
    registry: 'lab-cluster/features/course/checks/registry.ts',
    mark: /= defineCheck\s*[<(]/,
  },
  {
    folder: 'lab-cluster/cluster/faults/kinds',
    registry: 'lab-cluster/cluster/faults/registry.ts',
    mark: /= defineFault\s*\(/,
  },
  {
    folder: 'lab-cluster/explain/judge',
    registry: 'lab-cluster/explain/judge/facts/registry.ts',
    mark: /= defineQuestion\s*[<(]/,
  },
  ...['links', 'hazards', 'assumptions'].map((name) => ({
    folder: `lab-cluster/manifests/application/${name}`,
    registry: `lab-cluster/manifests/application/${name}/registry.ts`,
    mark: /= defineRule\s*</,
  })),
  { folder: 'extension/commands', registry: 'extension/commands/registry.ts', mark: /= defineCommand\s*\(/ },
  { folder: 'extension/ports', registry: 'extension/ports/registry.ts', mark: /= defineCommand\s*\(/ },
  { folder: 'webview/subjects', registry: 'webview/subjects/registry.ts', mark: /= define(Scene|Selection)\s*[<(]/ },
];

const sources = typescriptSources();

describe.each(registries)('$registry', ({ folder, registry, mark }) => {
  const defining = sources.filter(
    ({ file, text }) => file.startsWith(`${folder}/`) && !file.endsWith('.test.ts') && mark.test(text),
  );

  test(`lists everything that is defined in ${folder}`, () => {
    const listed = new Set(importsOf(readSource(registry)).map(({ target }) => target));
    expect(defining.map(({ file }) => file).filter((file) => !listed.has(file))).toEqual([]);
    // An import alone is not enough: the list must contain each imported name.
    const { text } = readSource(registry);
    const body = text.replace(/^import .*$/gm, '');
    const names = [...text.matchAll(/^import \{ (?!type )(\w+) \} from/gm)].map((match) => match[1] ?? '');
    expect(names.filter((name) => !new RegExp(`\\b${name}\\b`).test(body))).toEqual([]);
    expect(defining.length).toBeGreaterThan(0);
  });

  test('defines nothing itself', () => {
    expect(mark.test(readSource(registry).text)).toBe(false);
  });
});
