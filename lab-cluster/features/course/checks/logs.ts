// `logs`: the log of a container has a text.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { loggedBetween } from '../../../components/node/runtime/container-output.ts';
import { containerTable } from '../../../components/node/runtime/container-table.ts';
import { isNoteOnOption } from '../../../base/text/commands/ignored-note.ts';
import { defineCheck } from '../check.ts';
import { absenceOf } from '../misses/absence.ts';
import { contrast, shownLines } from '../misses/shown.ts';
import { pathOf, readSelection, selected } from '../selection.ts';
import { isMatch, plainTextOf, readPattern } from '../pattern.ts';

export const logs = defineCheck({
  key: 'logs',
  read(reader) {
    const selection = readSelection(reader, 'logs', ['pods']);
    const [contains, matches] = [reader.text('contains'), readPattern(reader, 'matches')];
    if (contains === undefined && matches === undefined)
      reader.addProblem('logs', 'needs `contains` or `matches` beside it');
    return {
      selection,
      contains,
      matches,
      container: reader.text('container'),
      isPrevious: reader.flag('previous') ?? false,
    };
  },
  test({ selection, contains = '', matches = '', ...which }, { cluster }, words) {
    const pods = selected<Pod>(cluster, selection);
    const found = pods.find((pod) =>
      logsOf(cluster, pod, which).some((log) => log.includes(contains) && isMatch(matches, log)),
    );
    const pod = found ?? pods[0];
    if (pod === undefined) return { holds: false, ...absenceOf(cluster, selection) };
    const log = `${which.isPrevious ? 'previous ' : ''}log of ${which.container === undefined ? '' : `container ${which.container} in `}Pod ${pod.metadata.name}`;
    const lines = logsOf(cluster, pod, which).flatMap((each) => each.split('\n').filter(Boolean));
    if (found !== undefined) {
      const actual = shownLines([
        lines.findLast((line) => line.includes(contains) && isMatch(matches, line)) ?? lines.at(-1) ?? '',
      ]);
      return {
        holds: true,
        text: `The ${log} has ${actual}.`,
        miss: { about: `the ${log}`, wanted: 'no such line', actual },
      };
    }
    const part = contains === '' || lines.join('\n').includes(contains) ? plainTextOf(matches) : contains;
    const wanted = words.wanted ?? (part === undefined ? 'the line that the task describes' : `a line with "${part}"`);
    const miss = { about: `the ${log}`, wanted, actual: shownLines(lines.slice(-1)), suspect: pathOf(selection, pod) };
    return {
      holds: false,
      text: contrast(`The ${log} ${lines.length === 0 ? 'is empty' : `ends with ${miss.actual}`}`, miss),
      miss,
    };
  },
});

/** A real container would not print these lines, so they must not decide a goal. */
function isOwnNote(line: string): boolean {
  return isNoteOnOption(line) || line.startsWith('df: kubelab limits ');
}

function logsOf(
  cluster: Cluster,
  pod: Pod,
  which: { readonly container: string | undefined; readonly isPrevious: boolean },
): readonly string[] {
  const { kernel } = cluster.parts;
  const machine = kernel.machines.find(({ name }) => name === pod.spec.nodeName);
  if (machine === undefined) return [];
  const table = containerTable(machine);
  return [...(pod.status.containerStatuses ?? []), ...(pod.status.initContainerStatuses ?? [])].flatMap((status) => {
    const id = which.isPrevious ? status.lastState?.terminated?.containerID : status.containerID;
    const record = table.containers.get(id?.replace(/^[\w-]+:\/\//, '') ?? '');
    if (record === undefined || (which.container ?? status.name) !== status.name) return [];
    const lines = loggedBetween(
      table,
      record,
      { name: pod.metadata.name, calendar: kernel.calendar },
      -1,
      kernel.nowUs,
    );
    const printed = lines.flatMap(({ text }) => text.replace(/\n$/, '').split('\n'));
    return [printed.filter((line) => !isOwnNote(line)).join('\n')];
  });
}
