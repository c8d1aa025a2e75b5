// Chooses the admission plugins by the flags of the API server, and reads their configuration. Models
// pkg/kubeapiserver/options.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import type { AdmissionPlugin } from '../../apiserver/admission/plugin.ts';
import { podSecuritySettingsOf } from '../../apiserver/admission/pod-security/configuration.ts';
import { admissionPlugins } from '../../apiserver/admission/registry.ts';
import type { ServerSettings } from '../../apiserver/server-settings.ts';
import { defineSettings } from '../../client/settings/table.ts';
import { decodeDocument } from '../documents.ts';
import { fail, fatal, fileOf, type Start } from '../start.ts';
import { namespaceAutoProvision, namespaceExists } from './plugins/namespaces.ts';
import { alwaysPullImages, podNodeSelector } from './plugins/pods.ts';
import { alwaysDeny, denyServiceExternalIps } from './plugins/refusals.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Feature } from '../../../api/shared/releases/release.ts';
import { readPolicyFolder } from './policy-files.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Configuration {
  readonly plugins?: readonly { readonly name?: string; readonly path?: string; readonly configuration?: Fields }[];
}

/** In upstream's order. Those with `+` are on by default. */
const ORDER = `
  AlwaysAdmit NamespaceAutoProvision +NamespaceLifecycle NamespaceExists LimitPodHardAntiAffinityTopology +LimitRanger +ServiceAccount
  NodeRestriction +TaintNodesByCondition AlwaysPullImages ImagePolicyWebhook +PodSecurity PodNodeSelector +Priority
  +DefaultTolerationSeconds PodTolerationRestriction EventRateLimit ExtendedResourceToleration +DefaultStorageClass
  +StorageObjectInUseProtection +PodGroupProtection
  OwnerReferencesPermissionEnforcement +PersistentVolumeClaimResize +RuntimeClass +CertificateApproval
  +CertificateSigning +ClusterTrustBundleAttest +CertificateSubjectRestriction +DefaultIngressClass DenyServiceExternalIPs
  +PodTopologyLabels +PodGroupWorkloadExists +NodeDeclaredFeatureValidator +JobValidation +PodResizeValidator
  +MutatingAdmissionPolicy +MutatingAdmissionWebhook +ValidatingAdmissionPolicy +ValidatingAdmissionWebhook
  +ResourceQuota AlwaysDeny`;
const ALL: readonly string[] = ORDER.match(/\w+/g) ?? [];
const DEFAULTS: readonly string[] = ORDER.match(/(?<=\+)\w+/g) ?? [];
/** Releases without the feature do not know the name. */
const LATER: Readonly<Record<string, Feature>> = {
  NodeDeclaredFeatureValidator: 'DeclaredFeaturesPlugin',
  PodResizeValidator: 'PodResizeValidator',
  PodGroupProtection: 'WorkloadPlugins',
  PodGroupWorkloadExists: 'WorkloadPlugins',
  JobValidation: 'WorkloadPlugins',
};
const OPTIONAL: readonly AdmissionPlugin[] = [
  namespaceAutoProvision,
  namespaceExists,
  alwaysPullImages,
  podNodeSelector,
  denyServiceExternalIps,
  alwaysDeny,
];
const NOT_SIMULATED = ALL.filter(
  (name) => name !== 'AlwaysAdmit' && !DEFAULTS.includes(name) && pluginNamed(name) === undefined,
);
/** These do not start without a configuration. */
const NEEDS = new Map([
  ['ImagePolicyWebhook', 'no config specified'],
  ['EventRateLimit', 'limits: Invalid value: null: must not be empty'],
]);

export const admissionFields = defineSettings({
  program: 'kube-apiserver',
  kind: 'AdmissionConfiguration',
  takesEffect: 'plugins[].name plugins[].path plugins[].configuration:map',
  notSimulated: '',
  remarks: () => ({
    'plugins[].name': 'Only the configurations of PodSecurity and of admission policies take effect.',
  }),
});

const TYPE = {
  table: admissionFields,
  apiVersions: ['apiserver.config.k8s.io/v1', 'apiserver.k8s.io/v1alpha1'],
  scheme: 'pkg/server/options/admission.go:52',
  goTypes: { plugins: 'AdmissionPluginConfiguration' },
};

export function pluginsRemark(): string {
  const others = ALL.filter((name) => !DEFAULTS.includes(name));
  return `On by default, where the release has them: ${DEFAULTS.join(', ')}. Others: ${others.join(', ')}. Of these, not simulated: ${NOT_SIMULATED.join(', ')}.`;
}

export function admissionProblems({ flags, release }: Start): readonly (string | false)[] {
  const isKnown = (name: string): boolean =>
    ALL.includes(name) && (LATER[name] === undefined || release.has(LATER[name]));
  const [enabled = [], disabled = []] = [
    flags.list('enable-admission-plugins'),
    flags.list('disable-admission-plugins'),
  ];
  const both = enabled.filter((name) => disabled.includes(name));
  return [
    ...enabled.map((name) => !isKnown(name) && `enable-admission-plugins plugin ${JSON.stringify(name)} is unknown`),
    ...disabled.map((name) => !isKnown(name) && `disable-admission-plugins plugin ${JSON.stringify(name)} is unknown`),
    both.length > 0 &&
      `[${both.toSorted().join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`,
  ];
}

export function readAdmission(
  start: Start,
): Pick<ServerSettings, 'admissionPlugins' | 'webhookTypes' | 'podSecurity' | 'staticPolicies'> {
  const { flags, notes } = start;
  const [enabled = [], disabled = []] = [
    flags.list('enable-admission-plugins'),
    flags.list('disable-admission-plugins'),
  ];
  const names = ALL.filter((name) => enabled.includes(name) || (DEFAULTS.includes(name) && !disabled.includes(name)));
  const configurations = readConfigurations(start, names);
  const folders: (() => readonly KubeObject[])[] = [];
  for (const name of names) {
    if (NEEDS.has(name) && !configurations.has(name))
      fail(`failed to apply admission: couldn't init admission plugin "${name}": ${NEEDS.get(name)}`);
    const folder = readPolicyFolder(start, name, configurations.get(name));
    if (folder !== undefined) folders.push(folder);
    else if (NOT_SIMULATED.includes(name)) notes.push(`the admission plugin ${name}`);
    else if (configurations.has(name) && name !== 'PodSecurity') notes.push(`the configuration of ${name}`);
  }
  const podSecurity = podSecuritySettingsOf(configurations.get('PodSecurity'));
  if (typeof podSecurity === 'string') fail(`failed to apply admission: ${podSecurity}`);
  return {
    admissionPlugins: names.flatMap((name) => pluginNamed(name) ?? []),
    webhookTypes: (['mutating', 'validating'] as const).filter((type) =>
      names.some((name) => name.toLowerCase() === `${type}admissionwebhook`),
    ),
    podSecurity,
    ...(folders.length > 0 && { staticPolicies: () => folders.flatMap((read) => read()) }),
  };
}

function pluginNamed(name: string): AdmissionPlugin | undefined {
  return [...admissionPlugins, ...OPTIONAL].find((plugin) => plugin.name === name);
}

/** Those of the enabled plugins, by name. */
function readConfigurations(start: Start, names: readonly string[]): ReadonlyMap<string, Fields> {
  const unread = 'failed to apply admission: failed to read plugin config: ';
  const word = (problem: string, path: string): string =>
    `${unread}unable to read admission control configuration from "${path}" [${problem}]`;
  const file = fileOf(start, 'admission-control-config-file', word);
  if (file === undefined) return new Map();
  const decoded = decodeDocument<Configuration>(TYPE, file.text());
  if (typeof decoded === 'string') fail(unread + decoded);
  if (decoded.strictProblem !== undefined) fail(unread + decoded.strictProblem);
  const folder = start.flags.text('admission-control-config-file')?.replace(/[^/]*$/, '');
  const entries = (decoded.value.plugins ?? []).toReversed().flatMap(({ name = '', path = '', configuration }) => {
    if (!names.includes(name) || (configuration === undefined && path === '')) return [];
    return [[name, configuration ?? ownFile(start, name, path.startsWith('/') ? path : `${folder}${path}`)] as const];
  });
  return new Map(entries);
}

function ownFile(start: Start, name: string, path: string): Fields {
  const missing = `Couldn't open admission plugin configuration ${path}: &fs.PathError{Op:"open", Path:"${path}", Err:0x2}`;
  const read = readYaml((start.open(path) ?? fail(missing, fatal(start, 'config.go:145'))).text());
  if (!read.ok) fail(`failed to apply admission: couldn't init admission plugin "${name}": yaml: ${read.problem}`);
  return isPlainObject(read.value) ? read.value : {};
}
