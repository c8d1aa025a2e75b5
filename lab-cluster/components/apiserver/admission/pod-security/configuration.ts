// Reads the settings of PodSecurity from the API server's AdmissionConfiguration: default levels and exemptions.
// Models k8s.io/pod-security-admission/admission/api.
import {
  DEFAULTS,
  isLevel,
  type LevelVersion,
  type Policy,
  versionOf,
} from '../../../../api/core/pod/security-standards/policy.ts';
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';

export interface PodSecuritySettings {
  /** For namespaces without labels. */
  readonly defaults: Policy;
  readonly exemptions: Readonly<Record<(typeof EXEMPTIONS)[number], readonly unknown[]>>;
}

const EXEMPTIONS = ['usernames', 'runtimeClasses', 'namespaces'] as const;

export const NO_SETTINGS: PodSecuritySettings = {
  defaults: DEFAULTS,
  exemptions: { usernames: [], runtimeClasses: [], namespaces: [] },
};

type Fields = Readonly<Record<string, unknown>>;

const UNREAD = `couldn't init admission plugin "PodSecurity": `;
const INVALID = 'failed to initialize admission plugin "PodSecurity": PodSecurity configuration error: ';
const MODES = ['enforce', 'audit', 'warn'] as const;

/** Returns the settings, or the first mistake. */
export function podSecuritySettingsOf(configuration: Fields | undefined): PodSecuritySettings | string {
  if (configuration === undefined) return NO_SETTINGS;
  const problem = shapeProblem(configuration);
  if (problem !== undefined) return UNREAD + problem;
  const given = fieldsOf(configuration['defaults']);
  const defaults: Record<keyof Policy, LevelVersion> = { ...DEFAULTS };
  for (const mode of MODES) {
    const [level, text] = [given[mode] || 'privileged', given[`${mode}-version`] || 'latest'];
    const version = typeof text === 'string' ? versionOf(text) : undefined;
    if (typeof level !== 'string' || !isLevel(level))
      return `${INVALID}${mode}: must be one of privileged, baseline, restricted`;
    if (version === undefined) return `${INVALID}${mode}-version: must be "latest" or "v1.x"`;
    defaults[mode] = { level, version };
  }
  const exemptions = { ...NO_SETTINGS.exemptions };
  for (const name of EXEMPTIONS) {
    const list = fieldsOf(configuration['exemptions'])[name] ?? [];
    if (!Array.isArray(list))
      return `${UNREAD}json: cannot unmarshal ${typeof list} into Go struct field PodSecurityExemptions.exemptions.${name} of type []string`;
    exemptions[name] = list;
  }
  return { defaults, exemptions };
}

function shapeProblem(configuration: Fields): string | undefined {
  const { kind, apiVersion, defaults, exemptions } = configuration;
  if (typeof kind !== 'string') return `Object 'Kind' is missing in '${JSON.stringify(configuration)}'`;
  if (typeof apiVersion !== 'string') return `Object 'apiVersion' is missing in '${JSON.stringify(configuration)}'`;
  if (
    kind !== 'PodSecurityConfiguration' ||
    !/^pod-security\.admission\.config\.k8s\.io\/v1(?:alpha1|beta1)?$/.test(apiVersion)
  )
    return `no kind "${kind}" is registered for version "${apiVersion}" in scheme "admission/api/scheme/scheme.go:30"`;
  for (const [name, value] of Object.entries({ Defaults: defaults, Exemptions: exemptions })) {
    if (isPlainObject(value ?? {})) continue;
    const found = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    return `json: cannot unmarshal ${found} into Go struct field PodSecurityConfiguration.${name.toLowerCase()} of type v1.PodSecurity${name}`;
  }
  const others = (value: unknown, path: string, known: readonly string[]): readonly string[] =>
    Object.keys(fieldsOf(value)).flatMap((name) => (known.includes(name) ? [] : [`unknown field "${path}${name}"`]));
  const unknown = [
    ...others(configuration, '', ['kind', 'apiVersion', 'defaults', 'exemptions']),
    ...others(defaults, 'defaults.', [...MODES, ...MODES.map((mode) => `${mode}-version`)]),
    ...others(exemptions, 'exemptions.', EXEMPTIONS),
  ];
  return unknown.length === 0 ? undefined : `strict decoding error: ${unknown.join(', ')}`;
}

function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}
