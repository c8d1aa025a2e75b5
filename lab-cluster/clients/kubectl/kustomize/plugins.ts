// The built-in generators and transformers that a kustomization configures with files of their own. Other plugins are
// refused.
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import { addAffix, addPairs, setNamespace, setReplicas } from './changes/common-fields.ts';
import { changeImages } from './changes/images.ts';
import { applyOldJsonPatch, applyOldMerge, applyPatch } from './changes/patches.ts';
import { applyReplacements } from './changes/replacements.ts';
import { during, fail, refuse } from './failure.ts';
import { absorb, addData, emptyGenerated } from './generators.ts';
import { addChart } from './helm-charts.ts';
import { configuredBy } from './provenance.ts';
import { decode, placed, spotOf, struct } from './reading/decode.ts';
import type { Folder } from './reading/folder.ts';
import {
  type DataGenerator,
  FIELD_SPEC,
  type FieldSpec,
  HELM_CHART,
  IMAGE,
  type ImageChange,
  PATCH,
  type Patch,
  REPLACEMENT,
  REPLICA,
  type Replacement,
  type Replica,
  SECRET_GENERATOR,
} from './reading/kustomization-types.ts';
import { idOf, idText, type Resource, type Resources } from './resources.ts';
import { entriesAt, type Mapping, mapping, nodeAt, textAt } from './tree/nodes.ts';

interface Settings extends Patch {
  readonly prefix?: string;
  readonly suffix?: string;
  readonly patches?: string;
  readonly setRoleBindingSubjects?: string;
  readonly unsetOnly?: boolean;
  readonly fieldSpecs?: readonly FieldSpec[];
  readonly labels?: Labels;
  readonly annotations?: Labels;
  readonly imageTag?: ImageChange;
  readonly replica?: Replica;
  readonly paths?: readonly string[];
  readonly replacements?: readonly Replacement[];
}

const SETTINGS = struct('Plugin', 'prefix suffix patches setRoleBindingSubjects', {
  ...PATCH.fields,
  unsetOnly: 'bool',
  fieldSpecs: [FIELD_SPEC],
  labels: 'pairs',
  annotations: 'pairs',
  imageTag: IMAGE,
  replica: REPLICA,
  paths: ['string'],
  replacements: [REPLACEMENT],
});

function kindOfBuiltIn(plugin: Resource): string {
  const id = idOf(plugin);
  if (id.group === '' && id.version === 'builtin') return id.kind;
  return refuse(
    `cannot run the plugin ${idText(id)}: this kustomize has only the built-in generators and transformers`,
    plugin.node.spot,
    {
      type: 'plugin',
      name: `the plugin ${id.kind}`,
    },
  );
}

function unknownKind(kind: string, role: 'generator' | 'transformer'): never {
  if (kind === 'ValueAddTransformer' || kind === 'IAMPolicyGenerator' || kind === 'HashTransformer')
    refuse(`the built-in ${kind} is not implemented`);
  return fail(`unable to load builtin ${kind}.builtin.[noGrp] as a ${role}`);
}

export function runGenerator(folder: Folder, resources: Resources, plugin: Resource): void {
  const { node } = plugin;
  const kind = kindOfBuiltIn(plugin);
  if (kind === 'HelmChartInflationGenerator')
    return addChart(folder, resources, decode(node, HELM_CHART, 'lenient'), {
      chartHome: textAt(node, 'chartHome'),
      namespace: '',
    });
  if (kind !== 'ConfigMapGenerator' && kind !== 'SecretGenerator') unknownKind(kind, 'generator');
  const named = mapping(node.spot, [...entriesAt(node, 'metadata'), ...node.fields]);
  const generator = decode<DataGenerator>(named, SECRET_GENERATOR, 'lenient');
  const generated = emptyGenerated(kind === 'SecretGenerator' ? 'Secret' : 'ConfigMap', generator, undefined);
  addData(folder, generated, generator);
  generated.provenance = configuredBy(folder, plugin.source, kind, plugin);
  absorb(resources, generated, generator.behavior);
}

export function runTransformer(folder: Folder, resources: Resources, plugin: Resource): void {
  const kind = kindOfBuiltIn(plugin);
  // The patch of a PatchJson6902Transformer is named `jsonOp`.
  const fields = [...plugin.node.fields].map(([key, value]) => [key === 'jsonOp' ? 'patch' : key, value] as const);
  const node = mapping(plugin.node.spot, fields);
  during(node.spot, () => transform(folder, resources, kind, node));
}

function transform(folder: Folder, resources: Resources, kind: string, node: Mapping): void {
  const settings = decode<Settings>(node, SETTINGS, 'lenient');
  const { fieldSpecs = [], prefix = '', suffix = '' } = settings;
  switch (kind) {
    case 'LabelTransformer':
      return addPairs(resources, settings.labels, fieldSpecs);
    case 'AnnotationsTransformer':
      return addPairs(resources, settings.annotations, fieldSpecs);
    case 'PrefixTransformer':
    case 'SuffixTransformer':
    case 'PrefixSuffixTransformer':
      if (settings.fieldSpecs === undefined) fail('fieldSpecs is not expected to be nil');
      if (kind !== 'SuffixTransformer') addAffix(resources, 'prefixes', prefix, spotOf(settings, 'prefix'), fieldSpecs);
      if (kind !== 'PrefixTransformer') addAffix(resources, 'suffixes', suffix, spotOf(settings, 'suffix'), fieldSpecs);
      return;
    case 'NamespaceTransformer': {
      const namespace = nodeAt(node, 'metadata', 'namespace');
      return setNamespace(resources, {
        ...settings,
        fieldSpecs,
        namespace: textAt(namespace),
        spot: (namespace ?? node).spot,
      });
    }
    case 'ImageTagTransformer':
      return changeImages(resources, settings.imageTag === undefined ? [] : [settings.imageTag], fieldSpecs);
    case 'ReplicaCountTransformer':
      return setReplicas(resources, settings.replica ?? fail('the ReplicaCountTransformer has no replica'), fieldSpecs);
    case 'PatchTransformer':
      return applyPatch(folder, resources, settings);
    case 'PatchJson6902Transformer':
      return applyOldJsonPatch(folder, resources, settings);
    case 'PatchStrategicMergeTransformer':
      if (!settings.paths?.length && !settings.patches) fail('empty file path and empty patch content');
      for (const [path, spot] of placed(settings.paths)) applyOldMerge(folder, resources, path, spot);
      if (settings.patches) applyOldMerge(folder, resources, settings.patches, spotOf(settings, 'patches'));
      return;
    case 'ReplacementTransformer':
      for (const replacement of settings.replacements ?? []) applyReplacements(folder, resources, replacement);
      return;
    default:
      unknownKind(kind, 'transformer');
  }
}
