// `helm list` and `helm history`.
import type { RE2JS } from 're2js';
import { goRegex } from '../../../../base/text/user-pattern.ts';
import { parseLabelSelector } from '../../../../api/shared/selectors/label-selector-text.ts';
import { matchesRequirements } from '../../../../api/shared/selectors/selector.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';
import { fail } from '../../../kubectl/cli/errors.ts';
import type { FlagValues } from '../../../kubectl/cli/flags.ts';
import { defineHelmCommand } from '../../cli/command.ts';
import type { HelmFlags } from '../../cli/flags.ts';
import { formatted, outputFlag, tableText } from '../../cli/output.ts';
import { timeText } from '../../release/release-text.ts';
import type { Release } from '../../release/release-types.ts';
import { allReleases, historyOf, nameProblem, newestOf, NOT_FOUND } from '../../release/storage.ts';
import { connectedClient } from './connection.ts';

const STATES = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'] as const;
const GO_TIME = '2006-01-02 15:04:05.999999999 -0700 MST';
const HEADINGS = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION'];

const listFlags = {
  'all-namespaces': { type: 'boolean', short: 'A', help: 'List the releases of all namespaces.' },
  date: { type: 'boolean', short: 'd', help: 'Sort by the time of the last change.' },
  deployed: { type: 'boolean', help: 'List the releases that are deployed.' },
  failed: { type: 'boolean', help: 'List the releases that have failed.' },
  filter: { type: 'string', short: 'f', help: 'A regular expression that the name must contain.' },
  max: { type: 'int', short: 'm', default: 256, help: 'The largest number of releases to list.' },
  'no-headers': { type: 'boolean', help: 'Leave out the headings.' },
  offset: { type: 'int', help: 'The number of releases to skip.' },
  output: outputFlag,
  pending: { type: 'boolean', help: 'List the releases whose last command has not ended.' },
  reverse: { type: 'boolean', short: 'r', help: 'Reverse the order.' },
  selector: { type: 'string', short: 'l', help: 'A selector for the labels of the release, such as team=shop.' },
  short: { type: 'boolean', short: 'q', help: 'Print only the names.' },
  superseded: { type: 'boolean', help: 'List the revisions that a later one has replaced.' },
  'time-format': { type: 'string', help: 'A layout of Go for the times, such as 2006-01-02.' },
  uninstalled: { type: 'boolean', help: 'List the releases that were uninstalled with --keep-history.' },
  uninstalling: { type: 'boolean', help: 'List the releases whose uninstallation has not ended.' },
} as const satisfies HelmFlags;

export const list = defineHelmCommand({
  name: 'list',
  aliases: ['ls'],
  summary: 'List the releases of a namespace',
  flags: listFlags,
  argumentCount: [0, 0],
  completes: ['nothing'],
  *run(ctx, { flags }) {
    const client = yield* connectedClient(ctx);
    const releases = chosen(yield* allReleases(client, flags['all-namespaces'] ? undefined : client.namespace), flags);
    const names = releases.map(({ name }) => name);
    if (flags.short)
      return yield* ctx.print(formatted(flags.output, names, () => names.map((name) => `${name}\n`).join('')));
    const rows = releases.map((release) => {
      const { name, namespace, version, info } = release;
      const updated = info.last_deployed ? timeText(info.last_deployed, flags['time-format'] || GO_TIME) : '-';
      return { name, namespace, revision: String(version), updated, status: info.status, ...chartCells(release) };
    });
    const table = (): string =>
      tableText([...(flags['no-headers'] ? [] : [HEADINGS]), ...rows.map((row) => Object.values(row))]);
    yield* ctx.print(formatted(flags.output, rows, table));
  },
});

export const history = defineHelmCommand({
  name: 'history',
  aliases: ['hist'],
  summary: 'List the revisions of a release',
  usage: 'RELEASE_NAME [flags]',
  flags: { max: { type: 'int', default: 256, help: 'The largest number of revisions to list.' }, output: outputFlag },
  argumentCount: [1, 1],
  completes: ['releases'],
  *run(ctx, { args: [name = ''], flags }) {
    const client = yield* connectedClient(ctx);
    if (nameProblem(name) !== undefined) fail(`release name is invalid: ${name}`);
    const revisions = yield* historyOf(client, name);
    if (revisions.length === 0) fail(NOT_FOUND);
    const rows = revisions.slice(Math.max(0, revisions.length - flags.max)).map((release) => {
      const { last_deployed: updated, status, description = '' } = release.info;
      return { revision: release.version, updated, status, ...chartCells(release), description };
    });
    const cells = rows.map((row) =>
      Object.values({ ...row, revision: String(row.revision), updated: timeText(row.updated) }),
    );
    const headings = ['REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION', 'DESCRIPTION'];
    yield* ctx.print(formatted(flags.output, rows, () => tableText([headings, ...cells])));
  },
});

function chartCells({ chart: { metadata } }: Release): Record<'chart' | 'app_version', string> {
  return { chart: `${metadata.name}-${metadata.version}`, app_version: metadata.appVersion ?? '' };
}

function chosen(all: readonly Release[], flags: FlagValues<typeof listFlags>): readonly Release[] {
  const states = STATES.filter((state) => flags[state]);
  const pattern = compiled(flags.filter);
  const selector = parseLabelSelector(flags.selector);
  if (!selector.ok) return fail(selector.problem);
  const key = ({ name, info }: Release): string | number =>
    flags.date ? Math.floor(parseDateMs(info.last_deployed ?? '') / 1000) : name;
  const sorted = (states.join() === 'superseded' ? all : newestOf(all))
    .filter(({ info }) => states.length === 0 || states.some((state) => state === info.status.replace(/-.*/, '')))
    .filter(({ name, labels }) => pattern.matcher(name).find() && matchesRequirements(selector.value, labels))
    .sort((left, right) => (key(left) < key(right) ? -1 : Number(key(left) > key(right))));
  if (flags.reverse) sorted.reverse();
  const start = Math.max(0, flags.offset);
  return sorted.slice(start, flags.max > 0 ? start + flags.max : undefined);
}

function compiled(pattern: string): RE2JS {
  const regex = goRegex(pattern);
  return typeof regex === 'string' ? fail(regex) : regex;
}
