// The JSON schema of .kubelab/config.yaml. `npm run tool -- contributes` writes it to a file, for editors.
import { COMPARISON_NOTE, VERSION_NAMES, VERSION_WORDS } from '../../../api/shared/releases/choice.ts';
import { TOOL_CHOICES } from '../delivery/delivery-types.ts';

/** The part of JSON Schema that the config needs. */
export interface ConfigSchema {
  readonly description?: string;
  readonly type: readonly ('string' | 'number' | 'boolean' | 'array' | 'object' | 'null')[];
  readonly pattern?: string;
  readonly patternErrorMessage?: string;
  /** A path from the top of the repository, or a version of Kubernetes. */
  readonly format?: 'path' | 'version';
  /** Editors offer them. */
  readonly examples?: readonly string[];
  readonly items?: ConfigSchema;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, ConfigSchema>>;
  readonly propertyNames?: ConfigSchema;
  readonly additionalProperties?: ConfigSchema | false;
}

const TEXT: ConfigSchema = { type: ['string'] };
const NUMBER: ConfigSchema = { type: ['number'] };
const SWITCH: ConfigSchema = { type: ['boolean'] };
const PATH: ConfigSchema = { ...TEXT, format: 'path' };
const NAME: ConfigSchema = {
  ...TEXT,
  pattern: '^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$',
  patternErrorMessage: 'must be a name of lower-case letters, digits and dashes',
};
const TEXTS: ConfigSchema = { type: ['array'], items: TEXT };
const PAIRS: ConfigSchema = { type: ['object'], additionalProperties: TEXT };

const fields = (properties: Record<string, ConfigSchema>): ConfigSchema => ({
  type: ['object'],
  properties,
  additionalProperties: false,
});
const about = (description: string, schema: ConfigSchema): ConfigSchema => ({ description, ...schema });

const NAMESPACE = about('The namespace of the objects that name none.', NAME);
const VARIABLES = about('The values of placeholders, such as TAG for ${TAG}.', PAIRS);
const TOOL = about('The tool that applies the files, with its flags, such as helm3 --atomic.', {
  ...TEXT,
  pattern: `^(${TOOL_CHOICES.join('|')})( +--[a-z-]+(=[A-Za-z0-9.]+)?)*$`,
  patternErrorMessage: `must be one of ${TOOL_CHOICES.join(', ')}. Flags such as --wait or --timeout=10m may follow`,
  examples: TOOL_CHOICES,
});
const OF_CLUSTERS = { preset: TEXT, runtime: TEXT, nodes: NUMBER, seed: NUMBER, until: TEXT, images: PATH };

export const CONFIG_SCHEMA: ConfigSchema = fields({
  kubernetes: about(`The version of your cluster: ${VERSION_WORDS}. ${COMPARISON_NOTE}`.trim(), {
    type: ['string', 'number'],
    format: 'version',
    examples: VERSION_NAMES,
  }),
  featureGates: about('The feature gates that your cluster switches on or off.', {
    type: ['object'],
    additionalProperties: SWITCH,
  }),
  applications: about('What is applied together. Everything else is only checked.', {
    type: ['array'],
    items: {
      required: ['path'],
      ...fields({
        path: about('A folder, file, chart or overlay.', PATH),
        name: about('Its name in reports.', TEXT),
        namespace: NAMESPACE,
        release: about("The name of a chart's release.", NAME),
        values: about('The values files of a chart.', { type: ['array'], items: PATH }),
        set: about('Values of a chart, as KEY=VALUE.', TEXTS),
        variables: VARIABLES,
        tool: TOOL,
      }),
    },
  }),
  prefer: about('The versions to choose, by path or by a word of it, such as prod.', TEXTS),
  exclude: about('Files and folders that are not searched, as in .gitignore.', TEXTS),
  namespace: NAMESPACE,
  variables: VARIABLES,
  tool: TOOL,
  images: about('For each image, how it is built. With false, no Dockerfile of the repository builds it.', {
    type: ['object'],
    additionalProperties: {
      ...fields({ dockerfile: PATH, context: PATH, target: TEXT, args: PAIRS }),
      type: ['object', 'boolean'],
      required: ['dockerfile'],
    },
  }),
  needs: about('What the real cluster has: true, false, or the keys or the data of a Secret or ConfigMap.', {
    type: ['object'],
    propertyNames: {
      ...TEXT,
      pattern: '^[A-Z][A-Za-z]+(/[^/]+){1,2}$',
      patternErrorMessage: 'must be Kind/name or Kind/namespace/name',
    },
    additionalProperties: {
      type: ['array', 'object', 'boolean'],
      items: TEXT,
      additionalProperties: { type: ['string', 'null'] },
    },
  }),
  // A repository may come from a stranger, so no flag here writes a file or connects to anything.
  flags: about(
    'The usual flags of each command, without their dashes. The command line wins.',
    fields({
      check: fields({ strict: SWITCH, complete: SWITCH, unchecked: TEXT, ignore: TEXTS, schemas: PATH, images: PATH }),
      draw: fields({ level: TEXT, theme: TEXT, size: TEXT, ignore: TEXTS, images: PATH }),
      run: fields(OF_CLUSTERS),
      try: fields({ ...OF_CLUSTERS, ignore: TEXTS }),
      test: fields({ only: TEXTS, ignore: TEXTS, seed: NUMBER, images: PATH }),
    }),
  ),
});
