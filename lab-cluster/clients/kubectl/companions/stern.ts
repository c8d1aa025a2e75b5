// The program `stern`: prints the logs of all pods that match a query, also of those that start later.
// Simplified: it prints no colours, and its times are in UTC.
import { goRegex } from '../../../base/text/user-pattern.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { TaskGroup } from '../../../base/sim/task-group.ts';
import { namesOf } from '../cli/completion.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail, statusError } from '../cli/errors.ts';
import type { Flags, FlagValues } from '../cli/flags.ts';
import { globalFlags } from '../cli/global-flags.ts';
import { findObject, podsPath, selectorOf } from '../pods/find-pods.ts';
import { type LogSource, printLog } from '../pods/pod-log.ts';
import { type Companion, defineRoot } from './companion.ts';

const FORMATS = ['default', 'raw', 'json'];

const sternFlags = {
  context: globalFlags.context,
  kubeconfig: globalFlags.kubeconfig,
  namespace: {
    ...globalFlags.namespace,
    problem: (value) => (value.includes(',') ? 'several namespaces are not simulated. Use -A' : undefined),
  },
  'all-namespaces': { type: 'boolean', short: 'A', help: 'Look for pods in all namespaces.' },
  color: { type: 'string', help: 'Has no effect: this stern prints no colours.' },
  container: { type: 'string', short: 'c', help: 'A regular expression for the names of the containers.' },
  exclude: { type: 'array', short: 'e', help: 'Leave out the lines that match this regular expression.' },
  'exclude-container': { type: 'array', short: 'E', help: 'Leave out the containers that match.' },
  'exclude-pod': { type: 'array', help: 'Leave out the pods that match.' },
  'field-selector': { type: 'string', help: 'Select pods by their fields.' },
  include: { type: 'array', short: 'i', help: 'Print only the lines that match.' },
  'max-log-requests': { type: 'int', default: 50, help: 'How many logs to follow at once.' },
  'no-follow': { type: 'boolean', help: 'End after the lines that exist now.' },
  'only-log-lines': { type: 'boolean', help: 'Do not say when a log begins or ends.' },
  output: {
    type: 'string',
    short: 'o',
    default: 'default',
    values: FORMATS,
    help: 'The format: default, raw or json.',
    problem: (value) => (FORMATS.includes(value) ? undefined : 'kubelab simulates only default, raw and json'),
  },
  selector: { type: 'string', short: 'l', help: 'Select pods by their labels.' },
  since: { type: 'duration', short: 's', default: 48 * 3_600_000, help: 'Print only lines that are newer than this.' },
  tail: { type: 'int', default: -1, help: 'Begin with this many lines from the end. -1 means all.' },
  timestamps: {
    type: 'string',
    short: 't',
    bare: 'default',
    help: 'Print the time of each line.',
    problem: (value) => (value === 'default' ? undefined : 'kubelab simulates only the default format'),
  },
} as const satisfies Flags;

type SternFlags = FlagValues<typeof sternFlags>;

interface Search {
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  /** The runs of the pod's matching containers that it has not returned before. */
  readonly newSources: (pod: Pod) => readonly LogSource[];
}

export const stern: Companion = {
  gaps: [
    {
      commands: [''],
      flags: `--burst --completion --condition --config --container-colors --container-state --diff-container -d --ephemeral-containers
        --highlight -H --init-containers --node --pod-colors --prompt -p --qps --show-hidden-options --stdin --template --template-file -T
        --timezone --verbosity --version -v`,
      advice: 'leave it out. "stern --help" lists the flags that work',
    },
  ],
  *offers(ctx, flag) {
    return flag === undefined || flag === 'namespace' ? yield* namesOf(ctx, flag ?? 'pods') : [];
  },
  root: defineRoot({
    name: 'stern',
    summary: 'Follow the logs of several pods. The query is a regular expression for their names, or TYPE/NAME',
    usage: 'QUERY [flags]',
    example: 'stern web\nstern deployment/web --tail 5 --no-follow',
    argumentCount: [0, 1],
    flags: sternFlags,
    *run(ctx, { args: [word], flags }) {
      if (word === undefined && flags.selector === '' && flags['field-selector'] === '')
        fail('One of pod-query, --selector or --field-selector is required');
      const search = yield* searchFor(ctx, word ?? '', flags);
      const print = createLogPrinter(ctx, flags);
      if (!flags['no-follow']) return yield* follow(ctx, search, print, flags['max-log-requests']);
      const { items } = yield* ctx.request<{ readonly items: readonly Pod[] }>({
        method: 'GET',
        path: search.path,
        query: search.query,
      });
      for (const source of items.flatMap(search.newSources)) yield* print(source);
    },
  }),
};

function* searchFor(ctx: Context, word: string, flags: SternFlags): Task<Search> {
  const owner = word.includes('/') ? yield* findObject(ctx, { args: [word] }) : undefined;
  const isPod = owner?.kind === 'Pod';
  const wantsPod = createFilter(
    owner === undefined ? [word] : isPod ? [`^${owner.metadata.name}$`] : [],
    flags['exclude-pod'],
  );
  const wantsContainer = createFilter([flags.container], flags['exclude-container']);
  const seen = new Set<string>();
  return {
    path: flags['all-namespaces'] ? '/api/v1/pods' : podsPath(ctx.namespace),
    query: {
      labelSelector: owner === undefined || isPod ? flags.selector : selectorOf(owner, 'logs'),
      fieldSelector: flags['field-selector'],
    },
    newSources(pod) {
      if (!wantsPod(pod.metadata.name)) return [];
      const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod.status ?? {};
      return [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses].flatMap(
        ({ name, containerID }) => {
          if (!containerID || seen.has(containerID) || !wantsContainer(name)) return [];
          seen.add(containerID);
          return [{ pod, container: name }];
        },
      );
    },
  };
}

function* follow(
  ctx: Context,
  { path, query, newSources }: Search,
  print: (source: LogSource) => Task<void>,
  limit: number,
): Task<void> {
  const group = new TaskGroup();
  let open = 0;
  function* followOne(source: LogSource): Task<void> {
    if (++open > limit)
      fail(`stern reached the maximum number of log requests (${limit}), use --max-log-requests to increase the limit`);
    try {
      yield* print(source);
    } catch (error) {
      yield* ctx.complain(`failed to tail: ${caught(error).message}\n`);
    }
    open--;
  }
  function* watchPods(): Task<void> {
    // The server ends every watch after some time.
    for (;;) {
      const watch = yield* ctx.stream({ method: 'GET', path, query: { ...query, watch: 'true' } });
      for (let frame = yield* watch.next(); frame !== undefined; frame = yield* watch.next()) {
        if (!('type' in frame)) continue;
        if (frame.type === 'ERROR') throw statusError(frame.object);
        if (frame.type === 'ADDED' || frame.type === 'MODIFIED')
          for (const source of newSources(frame.object as Pod)) group.spawn(followOne(source));
      }
      watch.close();
    }
  }
  yield* group.run(watchPods());
}

function createLogPrinter(ctx: Context, flags: SternFlags): (source: LogSource) => Task<void> {
  const wantsLine = createFilter(flags.include, flags.exclude);
  const query = {
    sinceSeconds: String(Math.ceil(flags.since / 1000)),
    ...(!flags['no-follow'] && { follow: 'true' }),
    ...(flags.timestamps !== '' && { timestamps: 'true' }),
    ...(flags.tail >= 0 && { tailLines: String(flags.tail) }),
  };
  return function* print(source) {
    const { pod, container } = source;
    const { namespace, name, labels, annotations } = pod.metadata;
    const title = flags['all-namespaces'] ? `${namespace} ${name}` : name;
    const fields = {
      nodeName: pod.spec.nodeName,
      namespace,
      podName: name,
      containerName: container,
      labels,
      annotations,
    };
    if (!flags['only-log-lines']) yield* ctx.complain(`+ ${title} › ${container}\n`);
    yield* printLog(ctx, source, query, (line) => {
      const message = line.replace(/\n$/, '');
      if (!wantsLine(flags.timestamps === '' ? message : message.replace(/^\S+ /, ''))) return '';
      if (flags.output === 'json') return `${JSON.stringify({ message, ...fields })}\n`;
      return flags.output === 'raw' ? `${message}\n` : `${title} ${container} ${message}\n`;
    });
    if (!flags['only-log-lines']) yield* ctx.complain(`- ${title} › ${container}\n`);
  };
}

/** Without `included` patterns, every text passes that is not excluded. */
function createFilter(included: readonly string[], excluded: readonly string[]): (text: string) => boolean {
  const compile = (pattern: string): ((text: string) => boolean) => {
    const regex = goRegex(pattern);
    return typeof regex === 'string'
      ? fail(`failed to compile regular expression: ${regex}`)
      : (text) => regex.matcher(text).find();
  };
  const [wanted, unwanted] = [included.map(compile), excluded.map(compile)];
  return (text) =>
    (wanted.length === 0 || wanted.some((matches) => matches(text))) && !unwanted.some((matches) => matches(text));
}
