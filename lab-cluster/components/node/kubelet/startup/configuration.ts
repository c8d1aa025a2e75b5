// The settings of a kubelet: the defaults, then its configuration file, its drop-in files and its flags.
// Models staging/src/k8s.io/kubelet/config/v1beta1/types.go and NewKubeletCommand of cmd/kubelet/app/server.go.
import { isPlainObject } from '../../../../api/shared/object/plain-object.ts';
import type { GateSwitches, Release } from '../../../../api/shared/releases/release.ts';
import { featureGatesProblem, gateNotes } from '../../../client/settings/feature-gates.ts';
import { decodeConfiguration, type Decoded, fieldAt, type Fields } from '../../component-configuration.ts';
import { defaultSettings, durationUs, type KubeletConfiguration } from '../settings.ts';
import type { CommandLine } from './command-line.ts';
import { validationProblem } from './settings-rules.ts';
import { kubeletFormat } from './tables.ts';

export interface KubeletFiles {
  /** That of the kubelet's program file, with its default gates. */
  readonly release: Release;
  /** Undefined if the file is missing. */
  readonly read: (path: string) => string | undefined;
  /** Undefined if the folder is missing. */
  readonly list: (folder: string) => readonly string[] | undefined;
}

export interface Configured {
  /** With the gates of the files and flags. */
  readonly release: Release;
  readonly settings: KubeletConfiguration;
  /** All given fields, also those without an effect. */
  readonly fields: Fields;
  readonly notSimulated: readonly string[];
  readonly warnings: readonly string[];
}

/** Flags have older defaults than the file. */
const WITHOUT_FILE: Fields = {
  authentication: { anonymous: { enabled: true }, webhook: { enabled: false } },
  authorization: { mode: 'AlwaysAllow' },
  readOnlyPort: 10_255,
};

/** Returns the error if the kubelet cannot start. An error that begins with `panic:` is a crash. */
export function readConfiguration({ flags, overrides }: CommandLine, files: KubeletFiles): Configured | string {
  const gates = featureGatesProblem(gatesIn(overrides), files.release);
  if (gates !== undefined) return `failed to set feature gates from initial flags-based config: ${gates}`;
  const path = flags.text('config') ?? '';
  const main = path === '' ? { fields: WITHOUT_FILE, notSimulated: [], warning: undefined } : readFile(files, path);
  if (typeof main === 'string')
    return `failed to load kubelet config file, path: ${path}, error: failed to load Kubelet config file ${path}, error ${main}`;
  const dropIns = readDropIns(files, flags.text('config-dir') ?? '');
  if (typeof dropIns === 'string') return `failed to merge kubelet configs: ${dropIns}`;
  const all = [main, ...dropIns];
  const ofFiles = withoutUnset(all.reduce<Fields>((sum, each) => merged(sum, each.fields), {}));
  const unknown = featureGatesProblem(gatesIn(ofFiles), files.release.withGates(gatesIn(overrides)));
  if (unknown !== undefined)
    return `panic: failed to merge global and in-flight KubeletConfiguration while setting defaults, error: ${unknown}`;
  const fields = Object.entries(overrides).reduce(
    (sum, [field, value]) => withField(sum, field.split('.'), value),
    ofFiles,
  );
  const format = (fieldAt(fields, 'logging.format') as string | undefined) ?? '';
  if (!['', 'text', 'json'].includes(format))
    return `initialize logging: logging.format: Invalid value: "${format}": Unsupported log format`;
  const settings = withDefaults(fields);
  const release = files.release.withGates({ ...gatesIn(ofFiles), ...gatesIn(overrides) });
  const problem = validationProblem({ ...fields, ...settings }, release);
  if (problem !== undefined)
    return `failed to validate kubelet configuration, error: ${problem}, path: &TypeMeta{Kind:,APIVersion:,}`;
  const notSimulated = [
    ...new Set([...flags.notSimulated, ...all.flatMap((each) => each.notSimulated), ...gateNotes(release)]),
  ];
  return { release, settings, fields, notSimulated, warnings: all.flatMap(({ warning }) => warning ?? []) };
}

function gatesIn({ featureGates = {} }: Fields): GateSwitches {
  return featureGates as GateSwitches;
}

function readFile(files: KubeletFiles, path: string): Decoded | string {
  const text = files.read(path);
  if (text === undefined) {
    const error =
      files.list(path) === undefined ? `open ${path}: no such file or directory` : `read ${path}: is a directory`;
    return `failed to read kubelet config file "${path}", error: ${error}`;
  }
  return text === ''
    ? `kubelet config file "${path}" was empty`
    : decodeConfiguration(kubeletFormat, text, files.release);
}

function readDropIns(files: KubeletFiles, folder: string): readonly Decoded[] | string {
  const names = folder === '' ? [] : files.list(folder);
  const failed = (why: string): string => `failed to walk through kubelet dropin directory "${folder}": ${why}`;
  if (names === undefined) return failed(`lstat ${folder}: no such file or directory`);
  const found: Decoded[] = [];
  for (const path of names.filter((name) => name.endsWith('.conf')).map((name) => `${folder}/${name}`)) {
    const read = readFile(files, path);
    if (typeof read === 'string') return failed(`failed to load kubelet dropin file, path: ${path}, error: ${read}`);
    found.push(read);
  }
  return found;
}

function merged(base: Fields, more: Fields): Fields {
  const entries = Object.entries(more).map(([key, value]) => {
    const old = base[key];
    return [key, isPlainObject(old) && isPlainObject(value) ? merged(old, value) : value] as const;
  });
  return { ...base, ...Object.fromEntries(entries) };
}

function withField(fields: Fields, [key = '', ...rest]: readonly string[], value: unknown): Fields {
  const old = fields[key];
  return { ...fields, [key]: rest.length === 0 ? value : withField(isPlainObject(old) ? old : {}, rest, value) };
}

/** Go cannot tell zero from a missing value. kubeadm writes `0s` for each duration that it does not set. */
function withoutUnset(fields: Fields): Fields {
  const isUnset = ([name, value]: readonly [string, unknown]): boolean => {
    if (name === 'resolvConf') return value === null;
    if (value === 0) return /^(?:maxPods|nodeLeaseDurationSeconds|port)$/.test(name);
    return (
      value === null ||
      value === '' ||
      (/Frequency$|Period$|Age$/.test(name) && typeof value === 'string' && durationUs(value) === 0)
    );
  };
  return Object.fromEntries(Object.entries(fields).filter((entry) => !isUnset(entry)));
}

/** Models SetDefaults_KubeletConfiguration. */
function withDefaults(fields: Fields): KubeletConfiguration {
  const given: Partial<KubeletConfiguration> = Object.fromEntries(
    Object.entries(fields).filter(([name]) => Object.hasOwn(defaultSettings, name)),
  );
  const { nodeStatusUpdateFrequency: update, evictionHard, mergeDefaultEvictionSettings } = given;
  const authority = fieldAt(fields, 'authentication.x509.clientCAFile');
  return {
    ...defaultSettings,
    ...(update === undefined ? {} : { nodeStatusReportFrequency: update }),
    ...given,
    ...(evictionHard &&
      mergeDefaultEvictionSettings === true && { evictionHard: { ...defaultSettings.evictionHard, ...evictionHard } }),
    authentication: {
      anonymous: { enabled: fieldAt(fields, 'authentication.anonymous.enabled') === true },
      x509: { clientCAFile: (authority as string | undefined) ?? '' },
    },
    authorization: {
      mode: (fieldAt(fields, 'authorization.mode') as string | undefined) || defaultSettings.authorization.mode,
    },
  };
}
