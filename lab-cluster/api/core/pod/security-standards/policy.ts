// Reads a namespace's pod security labels: a level and a version each for rejecting, auditing and warning.
// Models k8s.io/pod-security-admission/api.
import { type FieldError, invalid } from '../../../shared/errors/field-errors.ts';

const LEVELS = ['privileged', 'baseline', 'restricted'] as const;
export type Level = (typeof LEVELS)[number];

export interface LevelVersion {
  readonly level: Level;
  /** The minor version of the rules, or `latest`. */
  readonly version: number | 'latest';
}

export interface Policy {
  readonly enforce: LevelVersion;
  readonly audit: LevelVersion;
  readonly warn: LevelVersion;
}

const PREFIX = 'pod-security.kubernetes.io/';
const OPEN: LevelVersion = { level: 'privileged', version: 'latest' };
/** The defaults of a server without a configuration file: everything is allowed. */
export const DEFAULTS: Policy = { enforce: OPEN, audit: OPEN, warn: OPEN };

export function annotationKey(name: 'enforce-policy' | 'audit-violations' | 'error' | 'exempt'): string {
  return PREFIX + name;
}

interface ReadPolicy {
  readonly policy: Policy;
  readonly errors: readonly FieldError[];
}

const UNLABELLED: ReadPolicy = { policy: DEFAULTS, errors: [] };
/** Caches the result, because every new pod needs it. Labels of stored objects never change. */
const policies = new WeakMap<Readonly<Record<string, string>>, ReadPolicy>();

/** Returns a policy in every case, and the errors in the labels. Models PolicyToEvaluate. */
export function policyOf(labels: Readonly<Record<string, string>> | undefined, defaults: Policy): ReadPolicy {
  if (defaults !== DEFAULTS) return readPolicy(labels ?? {}, defaults);
  if (labels === undefined) return UNLABELLED;
  let known = policies.get(labels);
  if (known === undefined) policies.set(labels, (known = readPolicy(labels, defaults)));
  return known;
}

function readPolicy(labels: Readonly<Record<string, string>>, defaults: Policy): ReadPolicy {
  const errors: FieldError[] = [];
  const read = (mode: 'enforce' | 'audit' | 'warn', fallback: Level): LevelVersion => {
    const level = labels[PREFIX + mode];
    const version = labels[`${PREFIX}${mode}-version`];
    const known = level === undefined || isLevel(level);
    if (!known) errors.push(invalid(`metadata.labels[${PREFIX}${mode}]`, level, `must be one of ${LEVELS.join(', ')}`));
    const number = version === undefined ? defaults[mode].version : versionOf(version);
    if (number === undefined)
      errors.push(invalid(`metadata.labels[${PREFIX}${mode}-version]`, version, 'must be "latest" or "v1.x"'));
    return {
      level: level === undefined ? defaults[mode].level : isLevel(level) ? level : fallback,
      version: number ?? 'latest',
    };
  };
  const enforce = read('enforce', 'restricted');
  const audit = read('audit', 'privileged');
  const warn = read('warn', 'privileged');
  // A namespace that enforces a level also warns at that level, because controllers create pods only later.
  const follows =
    labels[`${PREFIX}warn`] === undefined &&
    isLevel(labels[`${PREFIX}enforce`] ?? '') &&
    isStricter(enforce.level, warn.level);
  if (!follows) return { policy: { enforce, audit, warn }, errors };
  const version = labels[`${PREFIX}warn-version`] === undefined ? enforce.version : warn.version;
  return { policy: { enforce, audit, warn: { level: enforce.level, version } }, errors };
}

export function isLevel(text: string): text is Level {
  return (LEVELS as readonly string[]).includes(text);
}

export function versionOf(text: string): number | 'latest' | undefined {
  if (text === 'latest') return 'latest';
  const match = /^v1\.(\d|[1-9]\d*)$/.exec(text);
  return match === null ? undefined : Number(match[1]);
}

export function isStricter(level: Level, other: Level): boolean {
  return LEVELS.indexOf(level) > LEVELS.indexOf(other);
}

export function isSame(left: LevelVersion, right: LevelVersion): boolean {
  return left.level === right.level && left.version === right.version;
}

/** `restricted:v1.30`. */
export function printLevel({ level, version }: LevelVersion): string {
  return `${level}:${version === 'latest' ? version : `v1.${version}`}`;
}
