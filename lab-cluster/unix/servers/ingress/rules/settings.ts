// The settings of an ingress-nginx controller: the defaults of its release, changed by its flags and its ConfigMap.
// Models internal/ingress/controller/config/config.go.
import { isTrue, PREFIX } from './annotations.ts';

export interface Settings {
  /** Releases before 1.4 read Endpoints instead. */
  readonly readsEndpointSlices: boolean;
  readonly allowsSnippets: boolean;
  /** `annotations-risk-level` is `Critical`, the level of snippets. */
  readonly allowsCriticalRisk: boolean;
  readonly hasStrictPaths: boolean;
  /** Whether a dot is valid in a path of the type Prefix or Exact. */
  readonly allowsDotsInPaths: boolean;
  readonly validatesAnnotations: boolean;
  readonly allowsOtherNamespaces: boolean;
  readonly sendsHsts: boolean;
  readonly tlsVersions: readonly string[] | undefined;
  /** The annotations that apply where an Ingress has none of its own. */
  readonly defaults: Readonly<Record<string, string>>;
}

export interface Installation {
  /** `1.15.1`. Any other text stands for the newest release. */
  readonly release?: string | undefined;
  readonly argv?: readonly string[];
  /** The data of its ConfigMap. */
  readonly data?: Readonly<Record<string, string>> | undefined;
}

/** Keys of the ConfigMap that set the default of the annotation with the same name. */
const DEFAULT_KEYS = [
  'proxy-body-size',
  'proxy-connect-timeout',
  'proxy-read-timeout',
  'ssl-redirect',
  'force-ssl-redirect',
  'whitelist-source-range',
  'denylist-source-range',
];

/** The keys of the ConfigMap that the simulated controller follows. */
export const simulatedKeys: ReadonlySet<string> = new Set([
  ...DEFAULT_KEYS,
  'allow-snippet-annotations',
  'annotations-risk-level',
  'strict-validate-path-type',
  'allow-cross-namespace-resources',
  'hsts',
  'ssl-protocols',
]);

export function settingsOf({ release = '', argv = [], data = {} }: Installation): Settings {
  const [, major, minor] = /^(\d+)\.(\d+)/.exec(release) ?? [];
  const isSince = (first: number): boolean =>
    major === undefined || Number(major) * 1000 + Number(minor) >= 1000 + first;
  const flag = (key: string, unset: boolean): boolean => (data[key] === undefined ? unset : isTrue(data[key]));
  const validation = argv.findLast((word) => word.startsWith('--enable-annotation-validation'));
  const validatesAnnotations = validation === undefined ? isSince(12) : !validation.endsWith('=false');
  const risk = data['annotations-risk-level'] ?? (isSince(12) ? 'High' : 'Critical');
  return {
    readsEndpointSlices: isSince(4),
    allowsSnippets: flag('allow-snippet-annotations', !isSince(9)),
    allowsCriticalRisk: risk.toLowerCase() === 'critical',
    hasStrictPaths: flag('strict-validate-path-type', isSince(12)),
    allowsDotsInPaths: allowsDots(release),
    validatesAnnotations,
    allowsOtherNamespaces: flag('allow-cross-namespace-resources', !isSince(12)),
    sendsHsts: flag('hsts', true),
    tlsVersions: data['ssl-protocols']?.split(/\s+/),
    defaults: Object.fromEntries(
      DEFAULT_KEYS.flatMap((key) => (data[key] === undefined ? [] : [[PREFIX + key, data[key]]])),
    ),
  };
}

/** Paths have been checked since 1.8. Releases 1.12.6 and 1.13.2 added the dot to the valid characters. */
function allowsDots(release: string): boolean {
  return !/^1\.(?:(?:8|9|10|11)\.\d+|12\.[0-5]|13\.[01])(?!\d)/.test(release);
}
