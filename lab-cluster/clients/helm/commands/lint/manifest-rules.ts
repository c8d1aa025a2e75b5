// The rules of `helm lint` for what a template renders, and for the files of `crds/`. Models pkg/chart/v2/lint/rules.
import { dns1035Label, dns1123Label, dns1123Subdomain, pathSegment } from '../../../../api/shared/names/names.ts';
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import { quoted } from '../../../go-template/strings.ts';
import { readDocument } from '../../../kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../kubectl/yaml-text.ts';
import { decodeStruct, type Shape } from '../../chart/decode-struct.ts';
import { deprecationOf } from './deprecated-kinds.ts';
import { type Finding, findingsAt, type RuleResult } from './findings.ts';

interface Head {
  readonly apiVersion?: string;
  readonly kind?: string;
  readonly Metadata?: { readonly Name?: string };
}

const HEAD: Shape = {
  type: 'rules.k8sYamlStruct',
  fields: {
    apiVersion: 'string',
    kind: 'string',
    Metadata: { type: 'rules.k8sYamlMetadata', fields: { Name: 'string', Namespace: 'string' } },
  },
};

/** Helm checks no further template after this one. */
export const UNREADABLE = 'unable to parse YAML: ';

export function lintManifest(path: string, text: string, kubeMinor: number): readonly Finding[] {
  const first = text.split('\n').find((line) => line.trim() !== '') ?? '';
  const indent =
    /^[ \t]/.test(first) &&
    `document starts with an illegal indent: ${quoted(first)}, which may cause parsing problems`;
  return findingsAt(path, [
    ['WARNING', indent],
    ...eachDocument(text, ({ apiVersion = '', kind = '', Metadata }, value) => [
      ['WARNING', nameProblem(kind, Metadata?.Name ?? '')],
      ['WARNING', deprecationOf(apiVersion, kind, kubeMinor)],
      [
        'ERROR',
        /^(?:Deployment|ReplicaSet|DaemonSet|StatefulSet)$/.test(kind) &&
          !/matchLabels|matchExpressions/.test(text) &&
          `a ${kind} must contain matchLabels or matchExpressions, and ${quoted(Metadata?.Name ?? '')} does not`,
      ],
      [
        'ERROR',
        kind === 'List' && hasKeptItem(value) && "annotation 'helm.sh/resource-policy' within List objects are ignored",
      ],
    ]),
  ]);
}

export function lintDefinitions(path: string, text: string): readonly Finding[] {
  return findingsAt(
    path,
    eachDocument(text, ({ apiVersion = '', kind }) => [
      ['ERROR', !apiVersion.startsWith('apiextensions.k8s.io') && "apiVersion is not in 'apiextensions.k8s.io'"],
      ['ERROR', kind !== 'CustomResourceDefinition' && "object kind is not 'CustomResourceDefinition'"],
    ]),
  );
}

function eachDocument(
  text: string,
  check: (head: Head, value: unknown) => readonly RuleResult[],
): readonly RuleResult[] {
  const results: RuleResult[] = [];
  for (const segment of splitDocuments(text)) {
    const read = readDocument(segment.text);
    if (!read.ok) return [...results, ['ERROR', UNREADABLE + read.problem]];
    const head = decodeStruct(segment.text, HEAD);
    if (!head.ok) return [...results, ['ERROR', UNREADABLE + head.problem]];
    if (read.value !== null) results.push(...check(head.value, read.value));
  }
  return results;
}

function nameProblem(kind: string, name: string): string | false {
  const lower = kind.toLowerCase();
  if (lower === 'certificatesigningrequest') return false;
  const rule = /^(?:cluster)?role(?:binding)?$/.test(lower)
    ? pathSegment
    : lower === 'service'
      ? dns1035Label
      : lower === 'namespace'
        ? dns1123Label
        : dns1123Subdomain;
  const errors = rule(name).map((reason) => `metadata.name: Invalid value: ${quoted(name)}: ${reason}`);
  const all = errors.length > 1 ? `[${errors.join(', ')}]` : errors[0];
  return all !== undefined && `object name does not conform to Kubernetes naming requirements: ${quoted(name)}: ${all}`;
}

function hasKeptItem(list: unknown): boolean {
  const at = (value: unknown, key: string): unknown => (isPlainObject(value) ? value[key] : undefined);
  const items = at(list, 'items');
  return (
    Array.isArray(items) &&
    items.some((item) => at(at(at(item, 'metadata'), 'annotations'), 'helm.sh/resource-policy') !== undefined)
  );
}
