// The two versions of one release of a chart, and how the files of this folder render them again.
import type { ChartFile } from '../../../clients/helm/chart/chart.ts';
import type { ChartPart } from '../../../manifests/project/installer.ts';
import type { Installation } from '../../../manifests/project/project-types.ts';
import type { Member } from '../touched/members.ts';
import type { Both } from '../touched/versions.ts';

export type Charts = Both<ChartPart>;

export function renderedWith(part: ChartPart, changes: Partial<Installation>): ChartPart {
  const again = part.renderedWith?.(changes);
  return { ...part, ...again, guessedValues: again?.guessedValues ?? part.guessedValues } as ChartPart;
}

export function withPart(member: Member, old: ChartPart, part: ChartPart): Member {
  const { application } = member;
  const parts = application.parts.map((each) => (each === old ? part : each));
  const leftOut = [...application.leftOut.filter((gap) => !old.leftOut?.includes(gap)), ...(part.leftOut ?? [])];
  return { ...member, application: { ...application, parts, leftOut } };
}

/** Also those of its subcharts, and the skipped ones. */
export function templatesOf({ rendered: { chart } }: ChartPart): readonly ChartFile[] {
  return (chart?.parts ?? []).flatMap(({ chart: { raw, templates } }) =>
    raw.length === 0 ? templates : raw.filter(({ name }) => name.startsWith('templates/')),
  );
}

export function skippedIn({ rendered: { request } }: ChartPart): readonly string[] {
  return request.preparation?.skipped ?? [];
}

export function hasFailures({ rendered }: ChartPart): boolean {
  return rendered.rendering.failures.length > 0;
}

/** Equal for a file in both versions, also if the chart has moved. */
export function nameInChart({ rendered: { request } }: ChartPart, path: string): string {
  return path.startsWith(`${request.chart}/`) ? path.slice(request.chart.length + 1) : path;
}

export function pathInChart(
  { rendered: { request } }: ChartPart,
  name: string,
  others: readonly string[],
): string | undefined {
  return [`${request.chart}/${name}`, name].find((path) => others.includes(path));
}
