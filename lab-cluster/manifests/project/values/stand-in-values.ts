// Makes up a value that fits its field, for a placeholder or for a value that a chart's installer gives.
import { base64OfLatin } from '../../../base/text/base64.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';

const REGISTRY = 'registry.example.com';
/** Charts often demand 32 characters. */
const PASSWORD = 'stand-in-0123456789-abcdefghijkl';

/**
 * The patterns test the path of a field or a value, in lower case and without indexes. The first one that matches
 * counts.
 */
const BY_PATH: readonly (readonly [RegExp, string | number | boolean])[] = [
  [/(?:port|port\.number)$/, 8080],
  [
    /(?:replicas|count|instances|parallelism|completions|threshold|limit|minavailable|maxunavailable|maxsurge|weight)$/,
    1,
  ],
  [/(?:seconds|utilization|percentage)$/, 60],
  [/(?:runasuser|runasgroup|fsgroup)$/, 1000],
  [/(?:enabled|create|suspend|readonly|privileged|hostnetwork)$/, false],
  [/requests\.(?:cpu|memory)$/, 0],
  [/cpu$/, 4],
  [/memory$/, '8Gi'],
  [/(?:storage|size)$/, '1Gi'],
  [/pullpolicy$/, 'IfNotPresent'],
  [/(?:^spec|service)\.type$/, 'NodePort'],
  [/accessmodes?$/, 'ReadWriteOnce'],
  [/protocol$/, 'TCP'],
  [/schedule$/, '0 0 * * *'],
  [/timezone$/, 'Etc/UTC'],
  [/clusterips?$/, ''],
  [/(?:\bips?|loadbalancerip|externalips|addresses|nameservers)$/, '192.0.2.1'],
  [/(?:cidrs?|ranges|except)$/, '192.0.2.0/24'],
  [/ur[li]$/, 'https://example.com'],
  [/email$/, 'user@example.com'],
  [/registry$/, REGISTRY],
  [/tag$/, 'latest'],
  [/(?:password|token|key|secret)$/, PASSWORD],
];

/**
 * A chart puts its values into names. `userhome-name` would look like an object of the user, and `userhome-unset-name`
 * does not.
 */
export function markedStandIn(path: FieldPath): string | number | boolean {
  return standInValue(path, path.join('.'), 'unset-');
}

/** For a whole field. `name` is the placeholder, or what else names the value. */
export function standInValue(path: FieldPath, name: string, mark = ''): string | number | boolean {
  const key = path
    .filter((step) => typeof step === 'string')
    .join('.')
    .toLowerCase();
  const word = mark + wordOf(name);
  if (/(?:labels|selector)\./.test(key)) return word;
  if (key.startsWith('data.')) return base64OfLatin(key.includes('.docker') ? '{}' : PASSWORD);
  if (key.includes('dockerconfig') && !key.endsWith('name')) return '{}';
  if (key.endsWith('nodeport')) return 0;
  // It must not be below the minimum, which may be a real number.
  if (key.endsWith('maxreplicas')) return 100;
  if (key.endsWith('sizelimit')) return '1Gi';
  if (/(?:image|repository|image\.name)$/.test(key)) return standInOfImagePart(name, '', '');
  if (/(?:hosts?|hostnames|dnsnames|domain)$/.test(key)) return `${word}.example.com`;
  if (/(?<!sub)path$/.test(key)) return `/${word}`;
  return BY_PATH.find(([pattern]) => pattern.test(key))?.[1] ?? word;
}

/** A value such as `existingSecret` is filled like a password, but names an object. */
export function shownName(name: string): string {
  return name.replace(PASSWORD, '<name from your values>');
}

/** `before` and `after` are the rest of the image. */
export function standInOfImagePart(name: string, before: string, after: string): string {
  if (/@(?:sha256:)?$/.test(before)) return `${before.endsWith('@') ? 'sha256:' : ''}${'0'.repeat(64)}`;
  if (before.endsWith(':')) return after.includes('/') ? '5000' : 'latest';
  const word = wordOf(name).replace(/-image(?:-\w+)?$|^image-(?!name|tag|ur[il])/, '');
  if (before !== '' || after.startsWith('.')) return word;
  if (after.startsWith('/')) return REGISTRY;
  return /^\w/.test(after) ? `${REGISTRY}/` : `${REGISTRY}/${word}`;
}

/** `${APP_NAME}` gives `app-name`, so that all uses of a placeholder still match. */
export function wordOf(name: string): string {
  const word = (name.toLowerCase().match(/[a-z][a-z\d]*/g) ?? []).join('-').slice(0, 24).replace(/-$/, '');
  return /^(?:|y|n|yes|no|on|off|true|false|null)$/.test(word) ? 'value' : word;
}
