// Reads and writes Chart.lock, which names the exact version of each dependency. Its digest is Helm's, so the real helm
// accepts it.
import { jsonText } from '../../../api/shared/go/go-values.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { sha256 } from '../../../base/text/digest.ts';
import { type Chart, type Dependency, fileOf } from '../chart/chart.ts';
import { decodeLock } from '../chart/metadata.ts';
import { timeAt } from '../functions/time/functions.ts';
import { formatTime } from '../functions/time/layout.ts';
import { RFC_3339_NANO } from '../functions/time/time-object.ts';

export interface ChartLock {
  readonly digest: string;
  readonly dependencies: readonly Dependency[];
}

export function lockNameOf({ metadata }: Chart): string {
  return metadata.apiVersion === 'v1' ? 'requirements.lock' : 'Chart.lock';
}

export function readLock(chart: Chart): ChartLock | undefined {
  const file = fileOf(chart, lockNameOf(chart));
  if (file === undefined) return undefined;
  const { digest = '', dependencies = [] } = decodeLock(file);
  return {
    digest,
    dependencies: dependencies.map((each) => ({
      name: each?.name ?? '',
      version: each?.version ?? '',
      repository: each?.repository ?? '',
    })),
  };
}

export function lockOf(wanted: readonly Dependency[], locked: readonly Dependency[]): ChartLock {
  return { digest: `sha256:${hexOf(sha256(`[${listJson(wanted)},${listJson(locked)}]`))}`, dependencies: locked };
}

/** Helm 2 hashed only requirements.yaml, and old charts still have such locks. */
export function isLockOfHelm2({ metadata }: Chart, { digest }: ChartLock): boolean {
  return (
    metadata.apiVersion === 'v1' &&
    digest === `sha256:${hexOf(sha256(`{"dependencies":${listJson(metadata.dependencies ?? [])}}`))}`
  );
}

/** The fields of each dependency must be in the order of Helm's type. */
function listJson(list: readonly Dependency[]): string {
  const fieldsOf = (dependency: Dependency): readonly string[] =>
    Object.entries(dependency).map(([key, value]) => `"${key}":${jsonText(value, 0)}`);
  return `[${list.map((each) => `{${fieldsOf(each).join()}}`).join()}]`;
}

export function lockText(lock: ChartLock, dateMs: number): string {
  return yamlText({ ...lock, generated: timestampOf(dateMs) });
}

export function timestampOf(dateMs: number): string {
  return formatTime(timeAt(dateMs), RFC_3339_NANO);
}
