// What ingress-nginx records about an Ingress that it has read.
import type { IngressRecord, ReadVersion } from '../../unsimulated.ts';
import type { IngressObject, IngressState } from './objects.ts';
import { ignoredByNginx } from './rules/ignored.ts';
import { authSecretOf } from './rules/passwords.ts';
import type { ControllerOptions } from './state.ts';

export function recordOf(
  { metadata }: IngressObject,
  { secrets, configMap }: IngressState,
  options: ControllerOptions,
): IngressRecord {
  const auth = authSecretOf(metadata.annotations);
  const secretKey = auth && `${auth.namespace ?? metadata.namespace}/${auth.name}`;
  const secret = secretKey === undefined ? undefined : secrets.get(secretKey);
  const others: ReadVersion[] = [];
  if (secretKey !== undefined)
    others.push({ kind: 'Secret', key: secretKey, version: secret?.metadata.resourceVersion });
  if (options.configMap !== undefined)
    others.push({ kind: 'ConfigMap', key: options.configMap, version: configMap?.metadata.resourceVersion });
  return {
    version: metadata.resourceVersion,
    others,
    ignored: ignoredByNginx(metadata.annotations, secret, configMap),
  };
}
