// `logs`: the log of a container has a text.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { loggedBetween } from '../../../components/node/runtime/container-output.ts';
import { containerTable } from '../../../components/node/runtime/container-table.ts';
import { defineCheck } from '../check.ts';
import { noneText, readSelection, selected } from '../selection.ts';
import { isMatch, readPattern } from '../pattern.ts';

export const logs = defineCheck({
  key: 'logs',
  read(reader) {
    const selection = readSelection(reader, 'logs', ['pods']);
    const [contains, matches] = [reader.text('contains'), readPattern(reader, 'matches')];
    if (contains === undefined && matches === undefined) reader.addProblem('logs', 'needs `contains` or `matches` beside it');
    return { selection, contains, matches, container: reader.text('container'), isPrevious: reader.flag('previous') ?? false };
  },
  test({ selection, contains = '', matches = '', ...which }, { cluster }) {
    const pods = selected<Pod>(cluster, selection);
    const found = pods.find((pod) => logsOf(cluster, pod, which).some((log) => log.includes(contains) && isMatch(matches, log)));
    if (found !== undefined) return { holds: true, text: `The log of Pod ${found.metadata.name} has the text.` };
    const [first] = pods;
    return {
      holds: false,
      text: first === undefined ? noneText(selection) : `The log of Pod ${first.metadata.name} does not show this yet.`,
    };
  },
});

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
    const lines = loggedBetween(table, record, { name: pod.metadata.name, calendar: kernel.calendar }, -1, kernel.nowUs);
    return [lines.map(({ text }) => text.replace(/\n$/, '')).join('\n')];
  });
}
