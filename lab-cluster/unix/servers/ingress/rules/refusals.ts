// What ingress-nginx refuses in one Ingress, with its own messages. Models CheckIngress, ValidatePathType and
// Extractor.Extract.
import { type Annotations, invalidAnnotations, PREFIX } from './annotations.ts';
import type { Settings } from './settings.ts';

/** The group that the controller names when it refuses a snippet as too risky. */
const SNIPPET_GROUPS: ReadonlyMap<string, string> = new Map([
  [`${PREFIX}configuration-snippet`, 'ConfigurationSnippet'],
  [`${PREFIX}server-snippet`, 'ServerSnippet'],
  [`${PREFIX}stream-snippet`, 'StreamSnippet'],
  [`${PREFIX}auth-snippet`, 'ExternalAuth'],
  [`${PREFIX}modsecurity-snippet`, 'ModSecurity'],
]);

/** Only the type ImplementationSpecific allows the characters of regular expressions. */
export function pathRefusal(
  { path = '', pathType }: { readonly path?: string; readonly pathType?: string },
  { allowsDotsInPaths }: Pick<Settings, 'allowsDotsInPaths'>,
): string | undefined {
  const plainPath = allowsDotsInPaths ? /^\/[-\w./]*$/ : /^\/[-\w/]*$/;
  const isValid = path === '' || pathType === 'ImplementationSpecific' || plainPath.test(path);
  return isValid ? undefined : `path ${path} cannot be used with pathType ${pathType}`;
}

/** Only the webhook checks this. */
export function snippetRefusal(annotations: Annotations, { allowsSnippets }: Settings): string | undefined {
  const key = allowsSnippets ? undefined : Object.keys(annotations ?? {}).find((each) => each.endsWith('-snippet'));
  return key && `${key} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`;
}

/** The webhook denies such an Ingress. Without the webhook, the controller ignores it. */
export function annotationRefusal(annotations: Annotations, settings: Settings): string | undefined {
  const risky = settings.allowsCriticalRisk ? undefined : Object.keys(annotations ?? {}).find(isSnippet);
  if (risky !== undefined)
    return `annotation group ${SNIPPET_GROUPS.get(risky)} contains risky annotation based on ingress configuration`;
  const invalid = settings.validatesAnnotations ? invalidAnnotations(annotations) : [];
  const [name] = invalid.find(([, { onInvalid }]) => onInvalid === 'rejects') ?? [];
  return name && `annotation ${PREFIX}${name} contains invalid value`;
}

export function isSnippet(key: string): boolean {
  return SNIPPET_GROUPS.has(key);
}
