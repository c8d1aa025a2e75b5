// Reads the kinds, names and images of a part's objects. Usual documents are not parsed for it, because `check` parses
// them itself.
import { POD_PATHS } from '../../application/workload.ts';
import { flattenLists } from '../../../clients/kubectl/apply.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import { entryFileOf } from '../../sources/source-of.ts';
import type { ResourceSet } from '../gitops/resource-sets.ts';
import type { Part } from '../project-types.ts';
import { filledText } from '../values/fills.ts';

export interface Head {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly isWorkload: boolean;
  readonly images: readonly string[];
  /** The file that has it. */
  readonly source: string;
}

type Documents = readonly { readonly text: string; readonly source: string }[];

export function documentsOf(part: Part): Documents {
  const only = part.only && new Set(part.only);
  return only === undefined ? allDocumentsOf(part) : allDocumentsOf(part).filter(({ text }) => only.has(text));
}

/** The files and folders that it depends on. */
export function inputsOf(part: Part): readonly string[] {
  return 'rendered' in part ? part.rendered.paths : [part.path];
}

/** Its only file, its Chart.yaml or its kustomization. */
export function entryOf(part: Part): string {
  return 'rendered' in part ? entryFileOf(part.rendered.source, part.files) : part.path;
}

export function resourceSetsOf(part: Part): readonly ResourceSet[] {
  return 'rendered' in part ? (part.resourceSets ?? []) : [];
}

function allDocumentsOf(part: Part): Documents {
  if ('rendered' in part) return part.rendered.rendering.documents;
  if (part.vendored !== undefined || part.isTemplate) return [];
  return splitDocuments(filledText(part.text, part.fills)).map(({ text }) => ({ text, source: part.path }));
}

export function headsOf(part: Part): readonly Head[] {
  return documentsOf(part).flatMap(({ text, source }) => {
    if (/helm\.sh\/hook"?: "?test/.test(text)) return [];
    const images = Array.from(text.matchAll(/\bimage"?: ?["']?(\w[^\s"',}]*)/g), ([, image = '']) => image);
    return outlinesOf(text).map((outline) => {
      const [kind = '', metadata] = [stringAt(outline, 'kind'), valueAt(outline, ['metadata'])];
      const isWorkload = POD_PATHS.has(kind) || kind === 'Rollout' || kind === 'HelmRelease';
      return {
        kind,
        name: stringAt(metadata, 'name') ?? '',
        namespace: stringAt(metadata, 'namespace') ?? part.namespace,
        isWorkload,
        images,
        source,
      };
    });
  });
}

function outlinesOf(text: string): readonly unknown[] {
  const kind = /^kind: (\w+)/m.exec(text)?.[1];
  const block = /^metadata:\r?\n(?: .*\r?\n?){1,200}/m.exec(text)?.[0] ?? '';
  const [name, namespace] = [/^ {2}name: ["']?([\w.:-]+)/m, /^ {2}namespace: ["']?([\w-]+)/m].map(
    (field) => field.exec(block)?.[1],
  );
  if (kind !== undefined && name !== undefined) return [{ kind, metadata: { name, namespace } }];
  // A map on one line can be read without the rest.
  const line = kind?.endsWith('List') === false ? /^metadata: \{[^*\n]*\}(?=\r?$)/m.exec(text)?.[0] : undefined;
  const read = readDocument(line === undefined ? text : `kind: ${kind}\n${line}`);
  return read.ok && read.value !== null ? flattenLists([read.value]) : [];
}
