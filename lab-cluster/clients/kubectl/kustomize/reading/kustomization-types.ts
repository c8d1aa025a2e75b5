// The fields of a kustomization, as types and as shapes for the decoder.
import type { Labels } from '../../../../api/shared/selectors/selector.ts';
import type { Id, Type } from '../resources.ts';
import type { Node } from '../tree/nodes.ts';
import { type Struct, struct } from './decode.ts';

type Texts<Key extends string> = { readonly [key in Key]?: string };
type Switches<Key extends string> = { readonly [key in Key]?: boolean };

/** A field of the objects of a type. `/` separates the steps of its path, and lists are entered without a step. */
export interface FieldSpec extends Type {
  readonly path?: string;
  readonly create?: boolean;
}
export const FIELD_SPEC = struct('FieldSpec', 'group version kind path', { create: 'bool' });

export type Selector = Partial<Id> & Texts<'labelSelector' | 'annotationSelector'>;
const SELECTOR = struct('Selector', 'group version kind name namespace labelSelector annotationSelector');

export interface Patch extends Texts<'path' | 'patch'> {
  readonly target?: Selector;
  readonly options?: Switches<'allowNameChange' | 'allowKindChange'>;
}
export const PATCH = struct('Patch', 'path patch', {
  target: SELECTOR,
  options: struct('PatchArgs', '', { allowNameChange: 'bool', allowKindChange: 'bool' }),
});

interface GeneratorOptions extends Switches<'disableNameSuffixHash' | 'immutable'> {
  readonly labels?: Labels;
  readonly annotations?: Labels;
}
const OPTIONS = struct('GeneratorOptions', '', {
  disableNameSuffixHash: 'bool',
  immutable: 'bool',
  labels: 'pairs',
  annotations: 'pairs',
});

export interface DataGenerator extends Texts<'name' | 'namespace' | 'type' | 'behavior' | 'env'> {
  readonly literals?: readonly string[];
  readonly files?: readonly string[];
  readonly envs?: readonly string[];
  readonly options?: GeneratorOptions;
}
const DATA_SOURCES: Struct['fields'] = { literals: ['string'], files: ['string'], envs: ['string'], options: OPTIONS };
export const SECRET_GENERATOR = struct('SecretArgs', 'name namespace behavior env type', DATA_SOURCES);

export type ImageChange = Texts<'name' | 'newName' | 'newTag' | 'tagSuffix' | 'digest'>;
export const IMAGE = struct('Image', 'name newName newTag tagSuffix digest');

export interface Replica {
  readonly name?: string;
  readonly count?: number;
}
export const REPLICA = struct('Replica', 'name', { count: 'int64' });

export interface FieldOptions extends Texts<'delimiter'>, Switches<'create'> {
  readonly index?: number;
}
const FIELD_OPTIONS = struct('FieldOptions', 'delimiter encoding', { index: 'int64', create: 'bool' });

export interface ReplacementTarget {
  readonly select?: Selector;
  readonly reject?: readonly Selector[];
  readonly fieldPaths?: readonly string[];
  readonly options?: FieldOptions;
}

export interface Replacement extends Texts<'path' | 'sourceValue'> {
  readonly source?: Partial<Id> & Texts<'fieldPath'> & { readonly options?: FieldOptions };
  readonly targets?: readonly ReplacementTarget[];
}
export const REPLACEMENT = struct('ReplacementField', 'path sourceValue', {
  source: struct('SourceSelector', 'group version kind name namespace fieldPath', { options: FIELD_OPTIONS }),
  targets: [
    struct('TargetSelector', '', {
      select: SELECTOR,
      reject: [SELECTOR],
      fieldPaths: ['string'],
      options: FIELD_OPTIONS,
    }),
  ],
});

export interface Variable extends Texts<'name'> {
  readonly objref?: Partial<Id> & Texts<'apiVersion'>;
  readonly fieldref?: Texts<'fieldPath'>;
}

export interface HelmChart
  extends Texts<
      | 'name'
      | 'version'
      | 'repo'
      | 'releaseName'
      | 'namespace'
      | 'valuesFile'
      | 'valuesMerge'
      | 'kubeVersion'
      | 'nameTemplate'
    >,
    Switches<'includeCRDs' | 'skipHooks' | 'skipTests'> {
  readonly additionalValuesFiles?: readonly string[];
  readonly apiVersions?: readonly string[];
  readonly valuesInline?: Node;
}
export const HELM_CHART = struct(
  'HelmChart',
  'name version repo releaseName namespace valuesFile valuesMerge kubeVersion nameTemplate',
  {
    additionalValuesFiles: ['string'],
    apiVersions: ['string'],
    valuesInline: 'node',
    includeCRDs: 'bool',
    skipHooks: 'bool',
    skipTests: 'bool',
    debug: 'bool',
    devel: 'bool',
  },
);

export interface SortOptions extends Texts<'order'> {
  readonly legacySortOptions?: { readonly orderFirst?: readonly string[]; readonly orderLast?: readonly string[] };
}

const PATH_LISTS = [
  'resources',
  'bases',
  'components',
  'crds',
  'configurations',
  'generators',
  'transformers',
  'validators',
] as const;

export interface Kustomization
  extends Texts<'apiVersion' | 'kind' | 'namespace' | 'namePrefix' | 'nameSuffix'>,
    Partial<
      Readonly<Record<(typeof PATH_LISTS)[number] | 'patchesStrategicMerge' | 'buildMetadata', readonly string[]>>
    > {
  readonly openapi?: Labels;
  readonly commonLabels?: Labels;
  readonly commonAnnotations?: Labels;
  readonly labels?: readonly (Switches<'includeSelectors' | 'includeTemplates'> & {
    readonly pairs?: Labels;
    readonly fields?: readonly FieldSpec[];
  })[];
  readonly images?: readonly ImageChange[];
  readonly imageTags?: readonly ImageChange[];
  readonly replicas?: readonly Replica[];
  readonly configMapGenerator?: readonly DataGenerator[];
  readonly secretGenerator?: readonly DataGenerator[];
  readonly generatorOptions?: GeneratorOptions;
  readonly patches?: readonly Patch[];
  readonly patchesJson6902?: readonly Patch[];
  readonly replacements?: readonly Replacement[];
  readonly vars?: readonly Variable[];
  readonly sortOptions?: SortOptions;
  readonly helmGlobals?: Texts<'chartHome'>;
  readonly helmCharts?: readonly HelmChart[];
  readonly helmChartInflationGenerator?: Node;
}

export const KUSTOMIZATION = struct('Kustomization', 'apiVersion kind namespace namePrefix nameSuffix', {
  ...Object.fromEntries([...PATH_LISTS, 'patchesStrategicMerge', 'buildMetadata'].map((field) => [field, ['string']])),
  metadata: struct('ObjectMeta', 'name namespace', { labels: 'pairs', annotations: 'pairs' }),
  openapi: 'pairs',
  commonLabels: 'pairs',
  commonAnnotations: 'pairs',
  labels: [
    struct('Label', '', { pairs: 'pairs', includeSelectors: 'bool', includeTemplates: 'bool', fields: [FIELD_SPEC] }),
  ],
  images: [IMAGE],
  imageTags: [IMAGE],
  replicas: [REPLICA],
  configMapGenerator: [struct('ConfigMapArgs', 'name namespace behavior env', DATA_SOURCES)],
  secretGenerator: [SECRET_GENERATOR],
  generatorOptions: OPTIONS,
  patches: [PATCH],
  patchesJson6902: [PATCH],
  replacements: [REPLACEMENT],
  vars: [
    struct('Var', 'name', {
      objref: struct('Target', 'apiVersion group version kind name namespace'),
      fieldref: struct('FieldSelector', 'fieldPath'),
    }),
  ],
  sortOptions: struct('SortOptions', 'order', {
    legacySortOptions: struct('LegacySortOptions', '', { orderFirst: ['string'], orderLast: ['string'] }),
  }),
  helmGlobals: struct('HelmGlobals', 'chartHome configHome'),
  helmCharts: [HELM_CHART],
  helmChartInflationGenerator: 'node',
});
