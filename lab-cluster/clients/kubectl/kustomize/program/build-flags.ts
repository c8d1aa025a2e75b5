// The flags that `kustomize build` and `kubectl kustomize` share.
import type { Flags } from '../../cli/flags.ts';

export const buildFlags = {
  output: { type: 'string', short: 'o', help: 'The file to write to. In a folder, each object gets a file.' },
  'load-restrictor': {
    type: 'string',
    default: 'LoadRestrictionsRootOnly',
    values: ['LoadRestrictionsRootOnly', 'LoadRestrictionsNone'],
    help: 'With LoadRestrictionsNone, a kustomization may name files outside its folder.',
  },
  'enable-helm': { type: 'boolean', help: 'Render the entries of helmCharts. Their charts must be in local folders.' },
} as const satisfies Flags;
