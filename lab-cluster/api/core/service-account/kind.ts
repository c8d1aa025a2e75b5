// ServiceAccount: the identity of a pod at the API server.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import type { ObjectReference } from '../../shared/object/object-reference.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { Editable } from '../../shared/object/writable.ts';

export interface ServiceAccount extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'ServiceAccount';
  readonly secrets?: readonly ObjectReference[];
  readonly imagePullSecrets?: readonly { readonly name?: string }[];
  readonly automountServiceAccountToken?: boolean;
}

export const serviceAccounts: Kind<ServiceAccount> = defineKind<ServiceAccount>({
  group: '',
  version: 'v1',
  kind: 'ServiceAccount',
  plural: 'serviceaccounts',
  singular: 'serviceaccount',
  shortNames: ['sa'],
  categories: [],
  namespaced: true,
  showsDeleted: true,
  subresources: ['token'],
  prepareForCreate: keepNamesOfSecrets,
  prepareForUpdate: keepNamesOfSecrets,
  warnings: warningsOfServiceAccount,
  columns: [
    nameColumn,
    {
      ...column<ServiceAccount>('Secrets', 'The number of its secrets.', (account) => account.secrets?.length ?? 0),
      isIn: (release) => !release.has('NoSecretsColumn'),
    },
    ageColumn,
  ],
});

/** A reference to a secret has only a name. The other fields of its type are removed. */
function keepNamesOfSecrets(account: Editable<ServiceAccount>): void {
  if (account.secrets !== undefined)
    account.secrets = account.secrets.map(({ name }) => (name === undefined ? {} : { name }));
}

const MOUNTABLE_SECRETS = 'kubernetes.io/enforce-mountable-secrets';

function warningsOfServiceAccount({ metadata }: ServiceAccount, previous?: ServiceAccount): readonly string[] {
  if (
    metadata.annotations?.[MOUNTABLE_SECRETS] === undefined ||
    previous?.metadata.annotations?.[MOUNTABLE_SECRETS] !== undefined
  )
    return [];
  const warning = 'deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets';
  return [`metadata.annotations[${MOUNTABLE_SECRETS}]: ${warning}`];
}
