// Makes up values for Secrets and ConfigMaps. All passwords are the same, so that a client can log in to its database.
import { STAND_IN_HOST } from '../../../api/shared/object/stand-in.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { createRequest, issueCertificate } from '../../../base/x509/issue.ts';
import { createPrivateKey } from '../../../base/x509/private-key.ts';
import { applyEdit } from '../../application/apply-edit.ts';

/** Keys take a while to compute, and `check` needs none. So these texts hold their places. */
const CERTIFICATE = '(a certificate)';
const PRIVATE_KEY = '(a private key)';

/** The first pattern that matches the name of the key or of its variable decides. */
const VALUES: readonly (readonly [RegExp, string])[] = [
  [/^\.docker(?:configjson|cfg)$|\.json$/, '{}'],
  [/^(?:tls|server|client|ca)\.key$|key\.pem$/, PRIVATE_KEY],
  [/\.(?:crt|pem)$/, CERTIFICATE],
  [/^auth$/, 'standin:{SHA}AAAAAAAAAAAAAAAAAAAAAAAAAAA='],
  [/^nginx\.conf$/, 'events {}\nhttp { server { listen 80; root /usr/share/nginx/html; } }\n'],
  [/^default\.conf$/, 'server { listen 80; root /usr/share/nginx/html; }\n'],
  [/\.sh$/, '#!/bin/sh\n'],
  [/\.(?:conf|cnf|ini|toml|ya?ml|sql|js|py|env|properties)$/, ''],
  [/^PGDATA$/, '/var/lib/postgresql/data/pgdata'],
  [/(?:MYSQL|MARIADB).*PORT$/i, '3306'],
  [/REDIS.*PORT$/i, '6379'],
  [/MAX.?MEMORY.?POLICY$/i, 'noeviction'],
  [/(?:^|REDIS.*)MAX.?MEMORY$/i, '64mb'],
  [/APPEND.?ONLY$/i, 'no'],
  [/MONGO.*PORT$/i, '27017'],
  [/(?:POSTGRES|PG|DB|DATABASE).*PORT$/i, '5432'],
  [/(?:^|[-_.])PORT$/i, '8080'],
  [/(?:URL|URI|ENDPOINT)$/i, `https://${STAND_IN_HOST}`],
  [/(?:HOST|HOSTNAME|ADDR|ADDRESS|SERVERS?|BROKERS?)$/i, STAND_IN_HOST],
  [/PASS|SECRET|TOKEN|KEY|PWD/i, 'StandIn1password'],
];

/** `variables` get the value of the key. */
export function inventedValue(key: string, variables: readonly string[] = []): string {
  return VALUES.find(([pattern]) => [key, ...variables].some((name) => pattern.test(name)))?.[1] ?? 'standin';
}

/** Changes and returns the manifest. */
export function withCertificates<T>(manifest: T): T {
  for (const field of ['stringData', 'data'])
    for (const [key, value] of Object.entries(valueAt(manifest, [field]) ?? {}))
      if (value === CERTIFICATE || value === PRIVATE_KEY)
        applyEdit(manifest, {
          op: 'set',
          path: [field, key],
          value: (keyPair ??= createKeyPair())[value === CERTIFICATE ? 0 : 1],
        });
  return manifest;
}

let keyPair: readonly [certificate: string, key: string] | undefined;

function createKeyPair(): readonly [string, string] {
  const key = createPrivateKey('ECDSA', STAND_IN_HOST);
  const names = {
    commonName: STAND_IN_HOST,
    subject: {},
    dnsNames: [STAND_IN_HOST],
    ipAddresses: [],
    uris: [],
    emailAddresses: [],
  };
  const profile = { isCA: true, usages: ['server auth'], notBeforeMs: 0, notAfterMs: 2_500_000_000_000 };
  return [
    issueCertificate({ ...profile, request: createRequest(key, names).pem, issuerKey: key, issuerCertificate: '' }).pem,
    key,
  ];
}
