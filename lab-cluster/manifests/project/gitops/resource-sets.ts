// The objects that a ResourceSet of the Flux Operator makes from its inputs.
import { stringify } from 'yaml';
import { groupOf } from '../../../api/custom/catalog-for.ts';
import { loadHelm } from '../../../clients/helm/load-helm.ts';
import { isMap, stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { parseYaml, readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import { placeOf } from '../../validation/field-ranges.ts';
import type { RenderedDocument } from '../../../clients/rendering/rendering.ts';
import { Declared } from './declared.ts';

export interface ResourceSet {
  readonly name: string;
  readonly source: string;
  /** Undefined if its inputs come from elsewhere, or its templates cannot be rendered. */
  readonly documents: readonly RenderedDocument[] | undefined;
}

const MAX_RENDERINGS = 5000;

/** Simplified: the Kustomization with the set applies and prunes these objects, and they get no `commonMetadata`. */
export function resourceSetIn(document: RenderedDocument): ResourceSet | undefined {
  const { text, source } = document;
  if (!text.includes('fluxcd.controlplane.io/') || !/^kind: ResourceSet$/m.test(text)) return undefined;
  const set = new Declared(valueAt(readDocument(text), ['value']), { path: source, text });
  const isKnown =
    !set.fieldsAt('spec').some((field) => /^(?:inputsFrom|inputStrategy|steps)$/.test(field)) && !isDisabled(set.value);
  return { name: set.name, source, documents: isKnown ? generatedBy(set, document) : undefined };
}

function generatedBy(set: Declared, document: RenderedDocument): ResourceSet['documents'] {
  const templates = [
    ...set
      .list('spec', 'resources')
      .map((each) => stringify(each, { lineWidth: 0, singleQuote: true, version: '1.1' })),
    set.text('spec', 'resourcesTemplate') ?? '',
  ].map(asGoTemplate);
  const inputs = set.list('spec', 'inputs').filter(isMap);
  if (inputs.length * templates.length > MAX_RENDERINGS) return undefined;
  const provider = {
    apiVersion: set.text('apiVersion'),
    kind: set.kind,
    name: set.name,
    namespace: set.text('metadata', 'namespace'),
  };
  const [render, tree] = [loadHelm().createTextRenderer(), parseYaml(document.text)];
  const found = new Map<string, RenderedDocument>();
  for (const [index, input] of (inputs.length > 0 ? inputs : [{}]).entries()) {
    const { start = 0, end = 0 } = placeOf(tree, ['spec', 'inputs', index]).value ?? {};
    const outputs = templates.map((template) => render(template, { inputs: { ...input, provider } }));
    if (outputs.some((output) => output === undefined || output.includes('<no value>'))) return undefined;
    for (const { text } of splitDocuments(outputs.join('\n---\n'))) {
      const read = readDocument(text);
      if (!read.ok) return undefined;
      const metadata = valueAt(read.value, ['metadata']);
      const key = [
        groupOf(stringAt(read.value, 'apiVersion') ?? ''),
        stringAt(read.value, 'kind'),
        stringAt(metadata, 'namespace'),
        stringAt(metadata, 'name'),
      ].join();
      if (metadata === undefined || isDisabled(read.value) || found.has(key)) continue;
      found.set(key, {
        text: text.replace(/^---\n/, ''),
        source: document.source,
        originOf: () => document.originOf(start, end),
      });
    }
  }
  return [...found.values()];
}

function isDisabled(object: unknown): boolean {
  return valueAt(object, ['metadata', 'annotations', 'fluxcd.controlplane.io/reconcile']) === 'disabled';
}

/** Its actions stand between `<<` and `>>`, and `inputs` is a function. */
function asGoTemplate(text: string): string {
  return text.replace(/<<(.{1,1000}?)>>|\{\{/gs, (_, action: string | undefined) =>
    action === undefined ? '{{"{{"}}' : `{{${action.replace(/(?<![\w.$"])inputs\b/g, '$$.inputs')}}}`,
  );
}
