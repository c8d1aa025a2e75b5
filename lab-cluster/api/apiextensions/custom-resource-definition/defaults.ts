// The defaults of a CustomResourceDefinition, and the zero values that Go prints. Models apiextensions/v1/defaults.go.
import { type WithoutDefaults, writable } from '../../shared/object/writable.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionSpec } from './types.ts';

const HTTPS_PORT = 443;

export function setDefinitionDefaults(definition: WithoutDefaults<CustomResourceDefinition>): void {
  const spec = writable((definition.spec ??= {}));
  const names = (spec.names ??= { plural: '', kind: '' });
  names.plural ??= '';
  names.kind ??= '';
  if (names.kind !== '') {
    names.singular ??= names.kind.toLowerCase();
    names.listKind ??= `${names.kind}List`;
  }
  for (const version of spec.versions ?? []) {
    version.name ??= '';
    version.served ??= false;
    version.storage ??= false;
  }
  const conversion = (spec.conversion ??= { strategy: 'None' });
  const { webhook } = conversion;
  if (webhook?.clientConfig?.service !== undefined) webhook.clientConfig.service.port ??= HTTPS_PORT;
  // The internal type has no struct for the webhook, so an empty one is lost.
  if (webhook !== undefined && webhook.clientConfig === undefined && !webhook.conversionReviewVersions?.length)
    delete conversion.webhook;
  const status = writable((definition.status ??= {}));
  if (!status.storedVersions?.length) status.storedVersions = [...withStorageVersion([], spec)];
}

/** Adds the version in which new objects are stored. Returns `stored` itself if it has that version. */
export function withStorageVersion(
  stored: readonly string[],
  spec: Partial<CustomResourceDefinitionSpec>,
): readonly string[] {
  const name = spec.versions?.find(({ storage }) => storage)?.name;
  return name === undefined || stored.includes(name) ? stored : [...stored, name];
}
