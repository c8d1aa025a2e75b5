// Writes a release as `helm install`, `status` and `get all` print it.
import { fromJson } from '../../go-template/values.ts';
import { formatTime, UTC } from '../functions/time/layout.ts';
import { parseTime } from '../functions/time/parse-time.ts';
import { RFC_3339_NANO, ZERO_TIME } from '../functions/time/time-object.ts';
import { yamlOf } from '../functions/yaml-text.ts';
import type { Release } from './release-types.ts';
import { computedValues } from './upgrade.ts';

export interface Parts {
  readonly hasChart?: boolean;
  /** Also shows the hooks and the manifest. */
  readonly hasValues?: boolean;
  readonly hidesNotes?: boolean;
  /** The tables of `helm status`. */
  readonly resources?: string;
}

const ANSIC = 'Mon Jan _2 15:04:05 2006';

/** `layout` is one of Go. The simulated computer is in UTC. */
export function timeText(stored: string | undefined, layout = ANSIC): string {
  const time = parseTime(RFC_3339_NANO, stored ?? '');
  return formatTime(typeof time === 'string' ? ZERO_TIME : { ...time, zone: UTC }, layout);
}

export function releaseText(release: Release, { hasChart, hasValues, hidesNotes, resources }: Parts = {}): string {
  const { name, info, namespace, version, config = null, manifest = '' } = release;
  const { metadata } = release.chart;
  const hasManifest = hasValues || info.description?.toLowerCase() === 'dry run complete';
  const sections = [
    `NAME: ${name}`,
    info.last_deployed && `LAST DEPLOYED: ${timeText(info.last_deployed)}`,
    `NAMESPACE: ${namespace}\nSTATUS: ${info.status}\nREVISION: ${version}`,
    hasChart && `CHART: ${metadata.name}\nVERSION: ${metadata.version}\nAPP_VERSION: ${metadata.appVersion ?? ''}`,
    `DESCRIPTION: ${info.description ?? ''}`,
    resources && `RESOURCES:\n${resources}`,
    ...testLines(release),
    hasValues &&
      `USER-SUPPLIED VALUES:\n${yamlOf(fromJson(config ?? {}))}\nCOMPUTED VALUES:\n${yamlOf(computedValues(release))}`,
    hasManifest && `HOOKS:\n${hooksText(release)}MANIFEST:\n${manifest}`,
    !hidesNotes && info.notes && `NOTES:\n${info.notes.trim()}`,
  ];
  return sections.flatMap((section) => (section ? `${section}\n` : [])).join('');
}

export function hooksText({ hooks = [] }: Release): string {
  return hooks.map(({ path, manifest }) => `---\n# Source: ${path}\n${manifest}\n`).join('');
}

function testLines({ hooks = [] }: Release): readonly string[] {
  const tests = hooks.filter(({ events }) => events?.includes('test'));
  if (tests.length === 0) return ['TEST SUITE: None'];
  return tests.flatMap(({ name, last_run: run }) =>
    run?.started_at === undefined
      ? []
      : [
          `TEST SUITE:     ${name}`,
          `Last Started:   ${timeText(run.started_at)}`,
          `Last Completed: ${timeText(run.completed_at)}`,
          `Phase:          ${run.phase}`,
        ],
  );
}
