// Tells the manifests in a folder, also broken ones, from the YAML and JSON files of other tools.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { withReplacementCharacters } from '../../../base/text/file-text.ts';
import { storedResources } from '../../../clients/kubectl/resources.ts';
import { isMap, type JsonMap } from '../../../clients/kubectl/values.ts';
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { kindsWithPods } from '../../application/workload.ts';
import { beginsLikeManifest, isManifest, looksLikeManifest, resemblesManifest } from '../../validation/is-manifest.ts';

const KINDS = storedResources.map(({ kind }) => kind);

export function isMeantForCluster(given: string): boolean {
  // A manifest in the wrong encoding must get its error.
  const text = given.replaceAll('\0', '');
  if (!/apiversion|kind/i.test(text)) return false;
  if (looksLikeManifest(text) || /^kind: ENC\[/m.test(text)) return true;
  return splitDocuments(withReplacementCharacters(text)).some((segment) => {
    const read = readDocument(segment.text);
    if (!read.ok || typeof read.value === 'string') return isBrokenManifest(segment.text);
    return (
      beginsLikeManifest(segment.text) ||
      [read.value].flat().some((value) => isMap(value) && (isManifest(value) || hasWrongType(value)))
    );
  });
}

/**
 * For a file that is not named like a manifest. A page or a script may quote one, and another tool may fill in a
 * template.
 */
export function isOnlyManifest(text: string): boolean {
  const firstLine = /^(?!#|---|\s*$).*/m.exec(text)?.[0] ?? '';
  return /^(?:apiVersion|kind):/.test(firstLine) && !/\{[{%]|\$\{/.test(text);
}

/** `web.yaml.j2` with a workload. Another tool renders it, so its pods can have any labels. */
export function isWorkloadTemplate(path: string, files: SourceFiles): boolean {
  const rendered = /^(.*\.ya?ml)\.(?:j2|jinja2?|erb|gotmpl|tm?pl|template)$/i.exec(path)?.[1];
  if (rendered === undefined || files.text(rendered) !== undefined) return false;
  return (files.text(path)?.match(/(?<=^kind: *)\w+/gm) ?? []).some((kind) => kindsWithPods.includes(kind));
}

function isBrokenManifest(text: string): boolean {
  const kind = /^\W{0,5}kind\W{1,4}(\w+)/im.exec(text)?.[1] ?? '';
  return (
    looksLikeManifest(text) || beginsLikeManifest(text) || (/^\W{0,5}apiVersion/im.test(text) && KINDS.includes(kind))
  );
}

/** Talos, Teleport and many others also have `kind`, with `apiVersion` or `metadata`. */
function hasWrongType(value: JsonMap): boolean {
  if (!resemblesManifest(value) || 'version' in value) return false;
  const {
    apiversion: version,
    kind,
    metadata,
    spec,
  } = Object.fromEntries(Object.entries(value).map(([key, inner]) => [key.trim().toLowerCase(), inner]));
  const hasUsualVersion = typeof version === 'string' && /^(?:v1$|[\w.-]+\/v\d)/i.test(version);
  if (typeof kind !== 'string') return hasUsualVersion;
  if (nearestName(kind, KINDS) !== undefined) return hasUsualVersion || isMap(metadata);
  return isMap(spec) && /^[A-Z]/.test(kind) && (version === undefined || (hasUsualVersion && version.includes('.')));
}
