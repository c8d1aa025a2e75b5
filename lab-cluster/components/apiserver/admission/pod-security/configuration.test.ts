// Tests how the settings of PodSecurity are read from its configuration.
import { expect, test } from 'vitest';
import { DEFAULTS, versionOf } from '../../../../api/core/pod/security-standards/policy.ts';
import { NO_SETTINGS, podSecuritySettingsOf } from './configuration.ts';

const HEAD = { apiVersion: 'pod-security.admission.config.k8s.io/v1', kind: 'PodSecurityConfiguration' };

test('reads default levels and exemptions', () => {
  const given = {
    defaults: { enforce: 'restricted', 'enforce-version': 'v1.30' },
    exemptions: { namespaces: ['free'] },
  };
  expect(podSecuritySettingsOf({ ...HEAD, ...given })).toEqual({
    defaults: { ...DEFAULTS, enforce: { level: 'restricted', version: versionOf('v1.30') } },
    exemptions: { usernames: [], runtimeClasses: [], namespaces: ['free'] },
  });
});

test('has no settings without a configuration', () => {
  expect(podSecuritySettingsOf(undefined)).toEqual(NO_SETTINGS);
});

test.each([
  [{ defaults: { audit: 'strict' } }, 'audit: must be one of privileged, baseline, restricted'],
  [{ defaults: { 'warn-version': '1.3' } }, 'warn-version: must be "latest" or "v1.x"'],
  [{ defaults: { enforced: 'baseline' } }, 'unknown field "defaults.enforced"'],
  [{ defaults: 'baseline' }, 'cannot unmarshal string into Go struct field PodSecurityConfiguration.defaults'],
  [{ exemptions: ['kube-system'] }, 'cannot unmarshal array into Go struct field PodSecurityConfiguration.exemptions'],
  [{ exemptions: { usernames: 'ann' } }, 'exemptions.usernames of type []string'],
])('rejects %j', (given, mistake) => {
  expect(podSecuritySettingsOf({ ...HEAD, ...given })).toContain(mistake);
});
