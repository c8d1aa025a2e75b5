// Decides by apiVersion, kind and required fields whether a document is an object for an API server. Some tools use
// similar files that never go to a cluster: kubeconfigs, charts, and the configuration of kind, kubeadm, kustomize or
// Skaffold.
import { isBuiltInGroup, isBuiltInKind, resourceByKind } from '../../clients/kubectl/resources.ts';
import { isMap, type JsonMap, stringAt, valueAt } from '../../clients/kubectl/values.ts';

/** `v1`, `apps/v1` or `example.com/v1beta1`; the versions of a custom resource may have any name. */
const API_VERSION = /^(?:([a-z0-9]+(?:[.-][a-z0-9-]+)*)\/)?(v\d+(?:(?:alpha|beta)\d+)?|[a-z][a-z0-9-]*)$/;

export function isManifest(value: JsonMap): boolean {
  const apiVersion = stringAt(value, 'apiVersion') ?? '';
  const kind = stringAt(value, 'kind') ?? '';
  if (resourceByKind(apiVersion, kind) !== undefined) return true;
  if (Array.isArray(value['items'])) return kind === 'List' || isBuiltInKind(kind.replace(/List$/, ''));
  const hasMetadata = isMap(value['metadata']);
  // A built-in kind under a wrong apiVersion, or without one.
  if (isBuiltInKind(kind)) return hasMetadata || isMap(value['spec']);
  return hasMetadata && couldBeServed(apiVersion);
}

/** True if the author probably meant a manifest, even if its type is too wrong for `isManifest`. */
export function resemblesManifest(value: JsonMap): boolean {
  const keys = new Set(Object.keys(value).map((key) => key.trim().toLowerCase()));
  return ['apiversion', 'kind', 'metadata'].filter((key) => keys.has(key)).length >= 2 && !isForOtherTool(value);
}

/** Only `helm test` creates such an object. */
export function isTestHook(manifest: unknown): boolean {
  const events = stringAt(valueAt(manifest, ['metadata', 'annotations']), 'helm.sh/hook');
  return events?.split(',').every((event) => /^test(?:-success|-failure)?$/.test(event.trim())) === true;
}

/** The files of these tools have the form of a custom resource, so only their group tells them apart. */
const TOOL_GROUPS: ReadonlySet<string> = new Set([
  'apiserver.k8s.io',
  'audit.k8s.io',
  'backstage.io',
  'chainsaw.kyverno.io',
  'cli.kyverno.io',
  'ctlptl.dev',
  'deploy.cloud.google.com',
  'eksctl.io',
  'k0sctl.k0sproject.io',
  'k3d.io',
  'kind.x-k8s.io',
  'kops.k8s.io',
  'kpt.dev',
  'kubeadm.k8s.io',
  'kubekey.kubesphere.io',
  'kuttl.dev',
  'scaffolder.backstage.io',
  'score.dev',
  'skaffold',
  'tanka.dev',
  'viaduct.ai',
]);

function isToolVersion(apiVersion: string): boolean {
  const [group = ''] = apiVersion.split('/');
  return apiVersion === 'builtin' || TOOL_GROUPS.has(group) || group.endsWith('.config.k8s.io');
}

/** True for the settings of a known tool, such as kubectl, kustomize, Backstage or docker-compose. */
export function isForOtherTool(value: JsonMap): boolean {
  const apiVersion = stringAt(value, 'apiVersion');
  const kind = stringAt(value, 'kind');
  if (kind === undefined && apiVersion === undefined)
    return isMap(value['services']) || Array.isArray(value['resources']);
  return kind === 'Config' || kind === 'Kustomization' || isToolVersion(apiVersion ?? '');
}

/** For broken text whose fields are not in the first column: JSON, or YAML that is indented. */
export function beginsLikeManifest(text: string): boolean {
  const head = text.slice(Math.max(0, text.search(/^[ \t]*[^\s#{]|^\{ *"/m))).slice(0, 200);
  return (
    /^[\s{]*"?(?:apiVersion|kind)\b/.test(head) &&
    isBuiltInKind(/\bkind"?[: ]\s*["']?(\w+)/.exec(head)?.[1] ?? '') &&
    text.includes('metadata')
  );
}

/** Like `isManifest`, for text that cannot be parsed. Uses only the fields in the first column. */
export function looksLikeManifest(text: string): boolean {
  const field = (name: string): string | undefined =>
    new RegExp(`^${name}:[ \\t]*["']?([\\w./-]+)`, 'm').exec(text)?.[1];
  const hasMap = (name: string): boolean => new RegExp(`^${name}:[ \\t]*(?:#.*)?\\r?$`, 'm').test(text);
  return isManifest({
    apiVersion: field('apiVersion'),
    kind: field('kind'),
    ...(hasMap('metadata') && { metadata: {} }),
    ...(hasMap('spec') && { spec: {} }),
  });
}

/** Only Kubernetes has groups without a dot. */
function couldBeServed(apiVersion: string): boolean {
  const match = API_VERSION.exec(apiVersion);
  const group = match?.[1];
  if (match === null) return false;
  if (group === undefined) return apiVersion === 'v1';
  if (!group.includes('.')) return isBuiltInGroup(group) || group === 'extensions';
  return !isToolVersion(apiVersion);
}
