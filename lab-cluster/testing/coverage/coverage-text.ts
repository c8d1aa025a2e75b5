// Builds docs/reference/coverage.md. Simplified and absent features come first, each with its reason. Faithful features
// are only listed.
import { NEWEST_RELEASE, RELEASES } from '../../api/shared/releases/release.ts';
import { SIMULATED_GATES } from '../../api/shared/releases/simulated-gates.ts';
import { coverage, type CoverageRow } from '../../components/apiserver/coverage/coverage.ts';

const INTRODUCTION = `# What kubelab implements of Kubernetes

[Accuracy](accuracy.md) says how often kubelab agrees with a real cluster.

| state | meaning |
|---|---|
| faithful | behaves like Kubernetes, as far as the recorded responses of a real API server and the upstream code show |
| simplified | implemented, but the listed parts are missing or different |
| absent | not implemented, for the listed reason |
`;

const ORIGIN = `---

\`npm run tool -- coverage\` generates this page from the registries in the code. A test fails when it is out of date.
`;

export function coverageText(): string {
  const rows = coverage();
  const areas = [...new Set(rows.map(({ area }) => area))];
  return [
    INTRODUCTION,
    summary(rows, areas),
    byRelease(rows),
    ...areas.map((area) => section(area, rows)),
    ORIGIN,
  ].join('\n');
}

function summary(rows: readonly CoverageRow[], areas: readonly string[]): string {
  const count = (area: string, state: string): number =>
    rows.filter((row) => row.area === area && row.state === state).length;
  const lines = areas.map(
    (area) => `| ${area} | ${count(area, 'faithful')} | ${count(area, 'simplified')} | ${count(area, 'absent')} |`,
  );
  return `| number of | faithful | simplified | absent |\n|---|---:|---:|---:|\n${lines.join('\n')}\n`;
}

function byRelease(rows: readonly CoverageRow[]): string {
  const parts = RELEASES.map((release) => {
    const added = (area: string): string =>
      namesOf(rows.flatMap((row) => (row.area === area && row.since === release.minor ? row.name : [])));
    const gates = SIMULATED_GATES.filter((gate) => RELEASES.find((one) => one.has(gate)) === release).sort();
    const lines = Object.entries({
      'Compared with a real API server': release.table.isCompared ? 'yes' : 'no',
      'New kinds': added('Kinds'),
      'New admission plugins': added('Admission'),
      'Simulated feature gates that are on from this version': gates.join(', '),
    }).flatMap(([title, text]) => (text === '' ? [] : `- ${title}: ${text}\n`));
    return `### ${release.minor}\n\n${lines.join('')}`;
  });
  return `## By version\n\nThe other sections describe ${NEWEST_RELEASE.minor}. [Versions](../use/versions.md) says how to choose one.\n\n${parts.join('\n')}`;
}

function section(area: CoverageRow['area'], rows: readonly CoverageRow[]): string {
  const ours = rows.filter((row) => row.area === area);
  const kept = faithful(
    area,
    ours.filter(({ state }) => state === 'faithful'),
  );
  const parts = [`## ${area}`, byReason('Simplified', ours), byReason('Absent', ours)];
  return [...parts, `### Faithful\n\n${kept.join('\n')}`].filter((part) => part !== '').join('\n\n') + '\n';
}

/** Groups features by reason. A list, because a table with two long columns is hard to read in a narrow editor. */
function byReason(title: 'Simplified' | 'Absent', rows: readonly CoverageRow[]): string {
  const groups = new Map<string, string[]>();
  for (const { name, how, test, state } of rows) {
    if (state !== title.toLowerCase()) continue;
    const reason = `${sentence(how)}${test === undefined ? '' : ` (\`${test}\`)`}`;
    groups.set(reason, [...(groups.get(reason) ?? []), name]);
  }
  if (groups.size === 0) return '';
  const lines = [...groups].map(([reason, names]) => `- ${namesOf(names)}: ${reason}`);
  return `### ${title}\n\n${lines.join('\n')}`;
}

/** `**StatefulSet, DaemonSet** (apps/v1)`: names come first, because readers search for them. */
function namesOf(names: readonly string[]): string {
  const versions = new Map<string, string[]>();
  for (const name of names) {
    const [, version = '', thing = name] = /^(\S*v\d\S*) (\S+)$/.exec(name) ?? [];
    versions.set(version, [...(versions.get(version) ?? []), thing]);
  }
  const parts = [...versions].map(
    ([version, things]) => `**${things.join(', ')}**${version === '' ? '' : ` (${version})`}`,
  );
  return parts.join(', ');
}

function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}${text.endsWith('.') ? '' : '.'}`;
}

function faithful(area: CoverageRow['area'], rows: readonly CoverageRow[]): readonly string[] {
  switch (area) {
    case 'Protocol':
      return rows.map(({ name, test }) => `- ${name}${test === undefined ? '' : ` (\`${test}\`)`}`);
    case 'Admission':
      return [`- ${rows.map(({ name }) => name).join(', ')}`];
    case 'Kinds':
    case 'Subresources':
      return byVersion(rows);
  }
}

/** `- apps/v1: Deployment, ReplicaSet`. */
function byVersion(rows: readonly CoverageRow[]): readonly string[] {
  const groups = new Map<string, string[]>();
  for (const { name } of rows) {
    const [version = '', thing = ''] = name.split(' ');
    groups.set(version, [...(groups.get(version) ?? []), thing]);
  }
  return [...groups].map(([version, things]) => `- ${version}: ${things.join(', ')}`);
}
