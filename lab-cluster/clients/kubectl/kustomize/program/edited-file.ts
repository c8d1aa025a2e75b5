// Rewrites the kustomization of a folder as `kustomize edit` does: the fields keep their order, and comments stay above
// a field.
import { yamlText } from '../../../../api/shared/yaml/yaml-text.ts';
import type { Process } from '../../../../unix/program.ts';
import { fail } from '../../cli/errors.ts';
import { sourceFilesOf, writeText } from '../../cli/files.ts';
import type { Kustomization } from '../reading/kustomization-types.ts';
import { decodeKustomization, KUSTOMIZATION_NAMES } from '../reading/kustomization.ts';
import { type Node, valueOf } from '../tree/nodes.ts';
import { parseDocuments } from '../tree/parse.ts';

export type Edit = (file: Kustomization) => {
  readonly [Field in keyof Kustomization]?: Kustomization[Field] | undefined;
};

export function editKustomization(process: Pick<Process, 'files'>, edit: Edit): void {
  const files = sourceFilesOf(process);
  const path =
    KUSTOMIZATION_NAMES.find((name) => files.text(name) !== undefined) ??
    fail("Missing kustomization file 'kustomization.yaml'.\n");
  const source = { path, text: files.text(path) ?? '' };
  const { bases = [], resources = [], ...file } = decodeKustomization(source);
  const [node] = parseDocuments(source, '1.1');
  const before = { ...file, resources: [...resources, ...bases] };
  const kind = file.kind || 'Kustomization';
  const apiVersion = file.apiVersion || `kustomize.config.k8s.io/${kind === 'Component' ? 'v1alpha1' : 'v1beta1'}`;
  const changed = {
    apiVersion,
    kind,
    ...(bases.length > 0 && { resources: before.resources }),
    bases: undefined,
    ...edit(before),
  };
  const fields = new Map<string, unknown>([...writtenFields(node), ...Object.entries(changed)]);
  const comments = commentsIn(source.text);
  const lines = [...fields].map(([key, value]) => {
    const isEmpty =
      value === undefined ||
      value === null ||
      value === '' ||
      (typeof value === 'object' && Object.keys(value).length === 0);
    return `${comments.get(key) ?? ''}${isEmpty ? '' : yamlText({ [key]: value })}`;
  });
  writeText(process, path, lines.join(''));
}

function writtenFields(node: Node | undefined): readonly (readonly [string, unknown])[] {
  return node?.form === 'map' ? [...node.fields].map(([key, value]) => [key, valueOf(value)] as const) : [];
}

/** By the field that follows them. Empty lines count as comments. */
function commentsIn(text: string): ReadonlyMap<string, string> {
  const comments = new Map<string, string>();
  let pending = '';
  for (const line of text.split(/\r?\n/)) {
    const key = /^(\w+):/.exec(line)?.[1];
    if (/^\s*(?:#|$)/.test(line)) pending += `${line}\n`;
    if (key === undefined) continue;
    comments.set(key, pending);
    pending = '';
  }
  return comments;
}
