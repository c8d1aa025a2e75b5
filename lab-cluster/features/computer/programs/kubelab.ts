// The program `kubelab` of the simulated shell: the commands that act on a running cluster.
import {
  type ClusterCommand,
  FAULT_WORDS,
  isClusterCommand,
  MACHINE_ACTIONS,
  parseClusterCommand,
  TRAFFIC_WORDS,
} from '../../cluster-commands/arguments.ts';
import { beginCommand } from '../../cluster-commands/commands.ts';
import { printable } from '../../../base/text/printable.ts';
import type { Page, Printed, Question } from '../../cluster-commands/questions.ts';
import { type FileCommand, whyRefused } from '../../cluster-commands/secrecy.ts';
import { TEST_USAGE } from '../../cluster-commands/rehearsal-arguments.ts';
import { CLUSTER_USAGE } from '../../cluster-commands/usage.ts';
import { withFault } from '../../../cluster/faults/short-form.ts';
import { answerFaults } from '../../../cluster/faults/requests.ts';
import { faultKinds } from '../../../cluster/faults/registry.ts';
import { wrappedRows } from '../../../base/text/wrapped-rows.ts';
import { isSvg } from '../../../base/text/xml.ts';
import { writeText } from '../../../clients/kubectl/cli/files.ts';
import { loadKubeconfig } from '../../../clients/kubectl/config/kubeconfig.ts';
import { stringAt } from '../../../clients/kubectl/values.ts';
import { TOOL_CHOICES } from '../../../manifests/project/delivery/delivery-types.ts';
import { changeableMachines, checkMachineName, setComponent } from '../../../cluster/faults/components.ts';
import { componentsOf } from '../../../cluster/faults/switches.ts';
import { changeControlPlane } from '../../../cluster/wiring/control-plane-changes.ts';
import { changeWorkers } from '../../../cluster/wiring/worker-changes.ts';
import { requestAction } from '../../../cluster/inputs/request-action.ts';
import { completeWalk } from '../../../cluster/observe/observe-request.ts';
import { outcomeWithoutChange, runningTraffic, trafficAction } from '../../../cluster/traffic/traffic-action.ts';
import type { Action } from '../../../cluster/cluster-types.ts';
import { chosenFlow } from '../../../cluster/observe/choose-flow.ts';
import { disclosureOf } from '../../../cluster/observe/secrecy.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import type { ComputerLink } from '../computer-link.ts';
import { printChoices } from './choices.ts';
import { runRehearsal } from './rehearsal.ts';
import { UNDO_FILES, undoFiles } from './undo-files.ts';
import { CONFIRM_USAGE } from '../../cluster-commands/confirm.ts';
import { confirmInShell } from './confirm.ts';
import { EXPLAIN_USAGE } from '../../cluster-commands/explain.ts';
import { explainInShell } from './explain.ts';
import { tryInShell } from './try.ts';
import { TRY_USAGE } from '../../cluster-commands/try-usage.ts';
import { WHAT_IF_USAGE } from '../../cluster-commands/what-if-usage.ts';
import type { WhatIfArguments } from '../../cluster-commands/what-if.ts';
import { whatIfInShell } from './what-if.ts';
import { boxOf } from '../../../cluster/observe/observe-box.ts';
import { isHelpQuery } from '../../manual/help-query.ts';
import { loadHelp } from '../../manual/load-help.ts';
import { shippedManual } from '../../manual/shipped-manual.ts';

const OVERVIEW = `kubelab shows and changes what kubectl cannot reach in the simulated cluster.

  kubelab why KIND/NAME              says why an object is not as you want it
  kubelab what-if FILE…              tries an edit on a copy of the cluster, before you apply it
  kubelab flow [ID|list]             prints what your latest action caused, step by step
  kubelab packet KIND/NAME|URL       sends a request to a Service, pod, Ingress or route, and prints its path
  kubelab traffic ACTION             starts steady requests to a Service, Ingress or route, or stops them
  kubelab machine NODE ACTION        switches a machine off, unplugs it or fills its disk, and brings it back
  kubelab component NAME stop|start  stops a component, such as kube-scheduler, or starts it again
  kubelab fault ACTION               breaks a part of the cluster, says what will happen and what did, and repairs it
  kubelab control-plane add|remove   adds or removes a control-plane node, with the preset stacked or external
  kubelab worker add|remove          adds or removes a worker
  kubelab explain FILE               prints a manifest with a plain note on each line that matters
  kubelab try [FOLDER]               runs a folder in a cluster of its own, and says what a real cluster needs
  kubelab test FILE…                 rehearses a rollout, a drain and failures, in clusters of its own
  kubelab confirm NEED…              answers a question of try or test: your cluster has that object
  kubelab undo-files                 undoes what the last shell command did to your real files
  kubelab help WORDS                 answers a question about Kubernetes or kubelab

"kubelab COMMAND --help" has the details.`;

const FILE_COMMANDS: Readonly<Record<FileCommand, string>> = {
  confirm: CONFIRM_USAGE,
  explain: EXPLAIN_USAGE,
  test: TEST_USAGE,
  try: TRY_USAGE,
  'what-if': WHAT_IF_USAGE,
};
const INIT_ELSEWHERE = `this terminal has no "kubelab init". Run it on your own computer, or open the Compose file in the editor, and choose Create Manifests from Compose`;
const USAGE_FOR_FILES = new Map(Object.entries(FILE_COMMANDS));

export function createKubelab(link: ComputerLink): Tool {
  return defineTool({
    names: ['kubelab'],
    folder: '/usr/local/bin',
    *run(process) {
      const args = process.argv.slice(1).map(toText);
      const [name = 'help', ...rest] = args;
      if (name === '__complete' && rest.at(-2) === '--tool') return yield* printChoices(process, TOOL_CHOICES);
      // Without an answer, the shell completes the names of files.
      if (name === '__complete' && USAGE_FOR_FILES.has(rest[0] ?? '') && rest.length > 1) return 0;
      if (name === '__complete' && ['--sequence', '--picture'].includes(rest.at(-2) ?? '')) return 0;
      if (name === '__complete') return yield* printChoices(process, choicesFor(link, rest.slice(0, -1)));
      if (name === UNDO_FILES) return yield* undoFiles(process, rest);
      if (name === 'help' && rest[0] === UNDO_FILES) return yield* undoFiles(process, ['--help']);
      if (name === 'help' || args.includes('--help') || args.includes('-h')) {
        const topic = name === 'help' ? (rest[0] ?? '') : name;
        const usage = isClusterCommand(topic) ? CLUSTER_USAGE[topic] : USAGE_FOR_FILES.get(topic);
        if (name === 'help' && isHelpQuery(rest, usage)) return yield* printHelp(process, rest.join(' '));
        yield* process.print(toBytes(`${usage ?? OVERVIEW}\n`));
        return 0;
      }
      const refusal = whyRefused(link.cluster, args);
      if (refusal !== undefined) return yield* fail(process, refusal);
      try {
        if (name === 'try') return yield* tryInShell(process, link, rest);
        if (name === 'init') return yield* fail(process, INIT_ELSEWHERE);
        if (name === 'confirm') return yield* confirmInShell(process, rest);
        if (name === 'explain') return yield* explainInShell(process, rest);
        if (name === 'what-if')
          return yield* whatIfInShell(process, link, rest, (parsed) => contextNamespace(process, parsed));
        if (name === 'test') return yield* runRehearsal(process, link, rest);
        if (!isClusterCommand(name))
          return yield* fail(process, `unknown command "${name}" in this terminal\nSee 'kubelab --help' for usage.`);
        const parsed = parseClusterCommand(name, rest);
        if (typeof parsed === 'string')
          return yield* fail(process, `${parsed}\nSee 'kubelab ${name} --help' for usage.`);
        const command = beginCommand(
          parsed,
          contextNamespace(process, parsed),
          process.descriptors.get(1)?.terminal?.columns,
        );
        let step = command.next();
        while (step.done !== true) step = command.next(yield* answer(link, step.value));
        if (step.value.svg !== undefined) writeSvg(process, step.value.svg);
        yield* process.print(toBytes(step.value.lines.map((line) => `${printable(line)}\n`).join('')));
        return step.value.exitCode;
      } catch (error) {
        return yield* fail(process, error instanceof Error ? error.message : String(error));
      }
    },
  });
}

function* printHelp(process: Process, query: string): Task<number> {
  const columns = process.descriptors.get(1)?.terminal?.columns;
  try {
    const lines = loadHelp().manualLines(shippedManual(), query);
    const texts = lines.flatMap(({ text, isProse }) =>
      isProse === true && columns !== undefined ? wrapped(text, columns) : [text],
    );
    yield* process.print(toBytes(`${texts.join('\n')}\n`));
    return 0;
  } catch (error) {
    return yield* fail(process, error instanceof Error ? error.message : String(error));
  }
}

function wrapped(text: string, columns: number): readonly string[] {
  const indent = text.slice(0, text.search(/\S|$/));
  return wrappedRows([{ text }], Math.max(20, columns - indent.length)).map(([piece]) => indent + (piece?.text ?? ''));
}

/** Files in the terminal's folder are the user's real files. */
function writeSvg(process: Process, { path, text }: NonNullable<Printed['svg']>): void {
  const earlier = path.startsWith('/dev/') ? undefined : process.files.readFile(toBytes(path));
  if (earlier?.ok === true && earlier.value.trim() !== '' && !isSvg(earlier.value))
    throw new Error(
      `"${path}" cannot be written: it exists and is not an SVG image. Write the output to another place`,
    );
  writeText(process, path, text);
}

/**
 * Only `why`, `what-if`, `packet` and `traffic` read the kubeconfig, so the other commands also work while it is
 * damaged.
 */
function contextNamespace(process: Process, args: ClusterCommand | WhatIfArguments): string {
  if (!('namespace' in args) || args.namespace !== undefined) return 'default';
  const { contexts, currentContext } = loadKubeconfig(process, args.kubeconfig ?? '');
  return stringAt(contexts.get(args.context ?? currentContext), 'namespace') || 'default';
}

/** What can follow these words. */
function choicesFor(link: ComputerLink, [command, first, ...more]: readonly string[]): readonly string[] {
  const { cluster } = link;
  const { kernel, machines, store } = cluster.parts;
  if (command === undefined) return [...Object.keys(CLUSTER_USAGE), ...USAGE_FOR_FILES.keys(), UNDO_FILES];
  if (command === UNDO_FILES || whyRefused(cluster, [command]) !== undefined) return [];
  if (command === 'fault') return first === undefined ? FAULT_WORDS : faultChoices(cluster, first, more);
  if (command === 'flow') return flowChoices(cluster, more.at(-1) ?? first);
  if (more.length > 0) return [];
  if (command === 'traffic' && first === undefined) return TRAFFIC_WORDS;
  if (command === 'traffic')
    return first === 'list'
      ? []
      : [...namesOf(store, 'service', 'services'), ...namesOf(store, 'ingress', 'ingresses')];
  if (command === 'machine') return first === undefined ? changeableMachines(machines) : [...MACHINE_ACTIONS.keys()];
  if (command === 'control-plane')
    return first === undefined
      ? ['add', 'remove']
      : first === 'remove'
        ? machines.controlPlanes.map(({ name }) => name)
        : [];
  if (command === 'worker')
    return first === undefined ? ['add', 'remove'] : first === 'remove' ? machines.workers.map(({ name }) => name) : [];
  if (command === 'component')
    return first === undefined ? componentsOf(kernel).map(({ name }) => name) : ['start', 'stop'];
  const kinds =
    command === 'why'
      ? ['pod', 'service', 'deployment', 'statefulset', 'daemonset', 'job', 'node']
      : ['pod', 'service', 'ingress'];
  return first === undefined
    ? kinds.flatMap((kind) => namesOf(store, kind, kind === 'ingress' ? 'ingresses' : `${kind}s`))
    : [];
}

function flowChoices(cluster: ComputerLink['cluster'], last: string | undefined): readonly string[] {
  if (last === '--format') return ['text', 'json'];
  const ids = cluster.actions(5).map(({ root }) => String(root));
  return [...(last === undefined ? ['list', ...ids] : []), '--all', '--format', '--sequence', '--picture', '--step'];
}

function namesOf(store: ComputerLink['cluster']['parts']['store'], kind: string, plural: string): readonly string[] {
  return store
    .listAt(plural)
    .flatMap(({ metadata }) => ((metadata.namespace ?? 'default') === 'default' ? [`${kind}/${metadata.name}`] : []));
}

function faultChoices(
  { faults }: ComputerLink['cluster'],
  action: string,
  [name, ...more]: readonly string[],
): readonly string[] {
  if (action === 'backup') return [];
  if (name !== undefined)
    return more.length > 0 ? [] : (faultKinds.find((kind) => kind.name === name)?.targets(faults.world) ?? []);
  if (action !== 'repair' && action !== 'report') return faultKinds.map((kind) => kind.name);
  return [...(action === 'repair' ? faults.active : faults.records).map(({ id }) => String(id)), 'all'];
}

/** No question passes the API server. So the commands work while it is down, and can start it again. */
function* answer(link: ComputerLink, question: Question): Task<unknown> {
  const { cluster } = link;
  if ('path' in question) {
    const { code, body } = cluster.read({ method: 'GET', path: question.path });
    return { code, text: JSON.stringify(body) } satisfies Page;
  }
  switch (question.method) {
    case 'why':
      return disclosureOf(cluster).why(cluster, question.params.object);
    case 'problemReport':
      return cluster.problemReport(question.params.namespace);
    case 'box':
      return boxOf(cluster, question.params.address);
    case 'chooseFlow':
      return chosenFlow(cluster, question.params);
    case 'setComponent':
      return withFault(cluster.faults, () =>
        setComponent(cluster.parts, question.params, (fault) => link.applyFault(fault)),
      );
    case 'setFault':
      return answerFaults(cluster.faults, question.params, (input) => void link.applyFault(input));
    case 'changeControlPlane':
      return changeControlPlane(cluster.parts, question.params.remove, (input) => link.applyFault(input));
    case 'changeWorkers':
      return changeWorkers(cluster.parts, question.params.remove, (input) => link.applyFault(input));
    case 'setMachine':
      checkMachineName(cluster.parts, question.params.machine);
      return withFault(cluster.faults, () => ({ isChanged: link.applyFault({ type: 'machine', ...question.params }) }));
    case 'runningTraffic':
      return runningTraffic(cluster.parts);
    case 'setTraffic':
      return (
        outcomeWithoutChange(cluster.parts, question.params) ?? (yield* resultOf(link, trafficAction(question.params)))
      );
    case 'packet': {
      const { walk } = yield* resultOf(link, requestAction(question.params));
      // The cluster view draws the path, as it does for curl.
      cluster.parts.packets.listener?.(walk);
      return completeWalk(cluster, walk);
    }
  }
}

function* resultOf<Result>(link: ComputerLink, action: Action<Result>): Task<Result> {
  const done = new Promised<Result | Error>();
  link.act(action, (result) => done.settle(result));
  const result = yield* done.wait();
  if (result instanceof Error) throw result;
  return result;
}

function* fail(process: Process, problem: string): Task<number> {
  yield* process.complain(toBytes(`error: ${printable(problem)}\n`));
  return 1;
}
