// Checks which folders may import which others, and that imports have no cycles.
import { describe, expect, test } from 'vitest';
import { type Import, importsOf, type Source, typescriptSources } from './sources.ts';

interface ImportRule {
  /** Folders or files of this repository that may be imported, besides the folder itself. */
  readonly ours: readonly string[];
  readonly packages: readonly string[];
  /** Folders or files of which only types may be imported. */
  readonly types?: readonly string[];
}

const pure = ['yaml', 'sorted-btree', 'pure-rand', 'rfc6902', 'ipaddr.js', 're2js'];
const labIndex = 'lab-cluster/index.ts';
const protocol = 'lab-cluster/host/protocol.ts';

const behindClient: ImportRule = { ours: ['lab-cluster/sim', 'lab-cluster/api', 'lab-cluster/client'], packages: pure };

/** The most specific entry applies. */
const rules: Readonly<Record<string, ImportRule>> = {
  'lab-cluster/sim': { ours: [], packages: pure },
  'lab-cluster/api': { ours: ['lab-cluster/sim', 'lab-cluster/cel', 'lab-cluster/x509'], packages: pure },
  // Shared code may use the definition of a kind, but no particular kind.
  'lab-cluster/api/shared': { ours: ['lab-cluster/sim', 'lab-cluster/api/kind.ts', 'lab-cluster/api/generated'], packages: pure },
  'lab-cluster/cel': { ours: ['lab-cluster/sim', 'lab-cluster/api/shared'], packages: pure },
  'lab-cluster/x509': { ours: ['lab-cluster/sim', 'lab-cluster/api/shared/text'], packages: pure },
  // What runs in containers knows nothing of Kubernetes. Only the shell uses the parser.
  'lab-cluster/unix': { ours: ['lab-cluster/sim'], packages: pure },
  'lab-cluster/unix/shell': { ours: ['lab-cluster/sim', 'lab-cluster/unix'], packages: [...pure, 'unbash'] },
  'lab-cluster/raft': { ours: ['lab-cluster/sim/invariant.ts'], packages: pure },
  'lab-cluster/etcd': { ours: ['lab-cluster/sim', 'lab-cluster/raft'], packages: pure },
  'lab-cluster/apiserver': {
    ours: ['lab-cluster/sim', 'lab-cluster/api', 'lab-cluster/cel', 'lab-cluster/x509', 'lab-cluster/etcd'],
    packages: pure,
  },
  // Translates etcd's public API for the members. It decodes Kubernetes' objects as the API server does.
  'lab-cluster/etcd-api': {
    ours: ['lab-cluster/sim', 'lab-cluster/api', 'lab-cluster/apiserver', 'lab-cluster/etcd', 'lab-cluster/unix'],
    packages: [],
  },
  'lab-cluster/client': { ours: ['lab-cluster/sim', 'lab-cluster/api'], packages: pure },
  'lab-cluster/view': { ours: ['lab-cluster/sim', 'lab-cluster/api'], packages: pure },
  'lab-cluster/addons': { ours: ['lab-cluster/api'], packages: pure },
  // The view defines the type of the scheduler's table.
  'lab-cluster/scheduler': { ...behindClient, types: ['lab-cluster/view/picture-types.ts'] },
  'lab-cluster/controllers': { ...behindClient, ours: [...behindClient.ours, 'lab-cluster/x509'] },
  'lab-cluster/operators': {
    ...behindClient,
    ours: [...behindClient.ours, 'lab-cluster/cel', 'lab-cluster/x509'],
    types: ['lab-cluster/node/images/field-reader.ts'],
  },
  'lab-cluster/cloud': behindClient,
  // It tries out where the scheduler would put pods, and orders machines from the provider.
  'lab-cluster/autoscaler': { ...behindClient, ours: [...behindClient.ours, 'lab-cluster/scheduler', 'lab-cluster/cloud'] },
  'lab-cluster/node': {
    ...behindClient,
    ours: [...behindClient.ours, 'lab-cluster/unix', 'lab-cluster/operators', 'lab-cluster/etcd-api/load-etcd-api.ts'],
  },
  // The view defines the type of a packet walk.
  'lab-cluster/network': {
    ...behindClient,
    ours: [...behindClient.ours, 'lab-cluster/unix'],
    types: ['lab-cluster/view/picture-types.ts'],
  },
  // kubectl is a program of the user's computer. For dry runs it applies patches as the server does.
  'lab-cluster/kubectl': {
    ...behindClient,
    ours: [...behindClient.ours, 'lab-cluster/unix', 'lab-cluster/x509', 'lab-cluster/apiserver/patch'],
  },
  // The user's computer and the lessons use a whole cluster.
  'lab-cluster/computer': { ours: ['lab-cluster'], packages: pure },
  'lab-cluster/cluster-commands': {
    ours: ['lab-cluster/api', 'lab-cluster/kubectl'],
    types: ['lab-cluster/lab', 'lab-cluster/view', 'lab-cluster/faults'],
    packages: [],
  },
  'lab-cluster/faults': { ours: ['lab-cluster'], packages: pure },
  'lab-cluster/debug': { ours: ['lab-cluster'], packages: [] },
  'lab-cluster/course': { ours: ['lab-cluster'], packages: pure },
  // Checks manifest files with the API server's rules, for the editor and the command.
  'lab-cluster/manifests': { ours: [labIndex, 'lab-cluster/api', 'lab-cluster/kubectl'], packages: ['yaml'] },
  'lab-cluster/manifests/manifest-file.node.ts': { ours: ['lab-cluster/manifests'], packages: ['node:*'] },
  'lab-cluster/host': {
    ours: [labIndex, 'lab-cluster/computer', 'lab-cluster/etcd-api/call-types.ts', 'lab-cluster/lab/machines.ts'],
    packages: [],
  },
  // A method may use every part of a cluster.
  'lab-cluster/host/methods': { ours: ['lab-cluster'], packages: [] },
  'lab-cluster/host/node.ts': { ours: [labIndex, 'lab-cluster/host', 'lab-cluster/serve'], packages: ['node:*'] },
  'lab-cluster/host/node-platform.ts': { ours: ['lab-cluster/host'], packages: ['node:*'] },
  // The command uses the lab host directly, without a worker.
  'lab-cluster/serve': {
    ours: [labIndex, 'lab-cluster/host', 'lab-cluster/kubectl', 'lab-cluster/manifests', 'lab-cluster/cluster-commands', 'package.json'],
    packages: ['node:*', 'yaml'],
  },
  'lab-cluster/serve/etcd': {
    ours: ['lab-cluster/etcd-api', 'lab-cluster/host', 'lab-cluster/serve', labIndex],
    packages: ['node:*', '@grpc/grpc-js'],
  },
  // Operations on a whole cluster: inputs, observation, replay.
  'lab-cluster/lab': { ours: ['lab-cluster'], packages: pure },
  // The composition root.
  'lab-cluster': { ours: ['lab-cluster'], packages: pure },
  extension: {
    ours: [
      labIndex,
      protocol,
      'lab-cluster/kubectl',
      'lab-cluster/manifests',
      'lab-cluster/serve/local-port.ts',
      'webview/protocol.ts',
      'webview/lesson/protocol.ts',
    ],
    packages: ['vscode', '@vscode/debugprotocol', 'node:*', 'yaml'],
  },
  webview: { ours: [], types: [labIndex, protocol], packages: ['lit', 'markdown-it', '@vscode/webview-ui-toolkit'] },
};

const sources = typescriptSources();
const ruledFolders = Object.keys(rules).sort((a, b) => b.length - a.length);
const ruledFolderOf = (file: string): string | undefined => ruledFolders.find((folder) => isIn(file, folder));
const isIn = (file: string, folder: string): boolean => file === folder || file.startsWith(`${folder}/`);

describe('imports', () => {
  test('have a rule for every folder', () => {
    const withoutRule = sources.filter(({ file, isTest }) => !isTest && !/^[^/]+\.ts$/.test(file) && ruledFolderOf(file) === undefined);
    expect(withoutRule.map(({ file }) => file)).toEqual([]);
    const unlisted = sources.filter(({ file, isTest }) => !isTest && ruledFolderOf(file) === 'lab-cluster' && file.split('/').length > 2);
    expect(unlisted.map(({ file }) => file)).toEqual([]);
    expect(sources.length).toBeGreaterThan(20);
  });

  test('follow the rule of their folder', () => {
    let seen = 0;
    const broken: string[] = [];
    for (const source of sources.filter(({ isTest }) => !isTest)) {
      const folder = ruledFolderOf(source.file);
      if (folder === undefined) continue;
      for (const found of importsOf(source)) {
        seen += 1;
        if (!isAllowed(folder, found)) broken.push(`${source.file} imports ${found.target}${found.isTypeOnly ? ' (types)' : ''}`);
      }
    }
    expect(broken).toEqual([]);
    expect(seen).toBeGreaterThan(50);
  });

  test('of the webview toolkit occur in one file only', () => {
    const importers = sources.filter((source) => importsOf(source).some(({ target }) => target === '@vscode/webview-ui-toolkit'));
    expect(importers.map(({ file }) => file).filter((file) => !file.startsWith('webview/theme/'))).toEqual([]);
    expect(importers.length).toBeLessThanOrEqual(1);
  });

  test('have no cycles', () => {
    expect(importCycle(sources)).toEqual([]);
  });
});

function isAllowed(folder: string, { target, isOurs, isTypeOnly }: Import): boolean {
  const rule = rules[folder];
  if (rule === undefined) return false;
  if (!isOurs) return rule.packages.includes(target);
  if (isIn(target, folder)) return true;
  if (rule.ours.some((allowed) => isIn(target, allowed))) return true;
  return isTypeOnly && (rule.types ?? []).some((allowed) => isIn(target, allowed));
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
