// `kubectl wait`: waits until objects have a condition or a value, exist, or are gone.
// Models kubectl/pkg/cmd/wait.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import type { Task } from '../../../base/sim/sim.ts';
import {
  allNamespacesFlag,
  fieldSelectorFlag,
  fileFlags,
  findObjects,
  itemsOf,
  pathOf,
  selectorFlag,
  type Target,
} from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { caught, fail, failIfAny, KubectlError } from '../cli/errors.ts';
import { watchQuery } from '../cli/watch.ts';
import { Fields } from '../describe/fields.ts';
import { plainText } from '../../../api/shared/go/go-values.ts';
import { findResults } from '../../../api/shared/jsonpath/jsonpath.ts';
import { parseJsonPath, relaxedJsonPath } from '../../../api/shared/jsonpath/jsonpath-parse.ts';
import { createPrinter, printFlags } from '../print/printer.ts';

/** `object` is undefined while it does not exist. */
type Goal = (object: KubeObject | undefined, target: Target) => boolean;

const WEEK_MS = 7 * 24 * 3_600_000;
const POLL_MS = 500;

export const wait = defineCommand({
  name: 'wait',
  summary: 'Wait for a specific condition on one or many resources',
  usage:
    "(-f FILENAME | TYPE/NAME | TYPE [-l label | --all]) --for=create|delete|condition=NAME[=VALUE]|jsonpath='{PATH}'[=VALUE]",
  example: `# Wait until a pod is ready
kubectl wait --for=condition=Ready pod/web --timeout=60s

# Wait until a Service has an external address
kubectl wait --for=jsonpath='{.status.loadBalancer.ingress}' service/web`,
  completes: 'objects',
  flags: {
    ...printFlags,
    ...fileFlags,
    ...selectorFlag,
    ...fieldSelectorFlag,
    ...allNamespacesFlag,
    all: { type: 'boolean', help: 'Select all objects of the type in the namespace.' },
    for: {
      type: 'string',
      values: ['condition=Ready', 'condition=Available', 'condition=Complete', 'create', 'delete', 'jsonpath='],
      help: 'What to wait for.',
      since: ['WaitForSeveral', { type: 'array', help: 'What to wait for. Repeat the flag to wait for each in turn.' }],
    },
    timeout: {
      type: 'duration',
      default: 30_000,
      help: 'How long to wait. 0 checks once, and a negative time waits for a week.',
    },
  },
  *run(ctx, { args, flags }) {
    const printer = createPrinter(ctx, flags);
    const written = [flags.for].flat();
    if (written.length === 0) fail('unrecognized condition: []');
    const goals = written.map(goalOf);
    const [isForCreate, isForDelete] = ['create', 'delete'].map((word) =>
      written.some((text) => text.toLowerCase() === word),
    );
    const deadlineMs = ctx.dateMs + (flags.timeout < 0 ? WEEK_MS : flags.timeout);
    const isMissing = (error: KubectlError): boolean => error.status?.reason === 'NotFound';
    let found = yield* findObjects(ctx, { ...flags, args });
    while (isForCreate && found.errors.every(isMissing) && (found.errors.length > 0 || found.targets.length === 0)) {
      if (ctx.dateMs >= deadlineMs) fail('timed out waiting for the condition');
      yield* ctx.process.sleep(POLL_MS);
      found = yield* findObjects(ctx, { ...flags, args });
    }
    const errors = found.errors.filter((error) => !isForDelete || !isMissing(error));
    for (const target of found.targets) {
      try {
        for (const goal of goals) {
          const last =
            goal(target.object, target) && found.targets.length === 1 && goals.length === 1
              ? target.object
              : yield* waitFor(ctx, target, goal, deadlineMs, flags.timeout);
          yield* ctx.print(printer(last, 'condition met'));
        }
      } catch (error) {
        errors.push(caught(error));
      }
    }
    failIfAny(errors);
    if (found.targets.length === 0 && !isForDelete) fail('no matching resources found');
  },
});

function* waitFor(ctx: Context, target: Target, goal: Goal, deadlineMs: number, timeoutMs: number): Task<KubeObject> {
  const collection = { ...target, name: undefined };
  const what = `${target.resource.plural}/${target.name}`;
  for (;;) {
    const list = yield* ctx.request<ObjectList>({
      method: 'GET',
      path: pathOf(collection),
      query: { fieldSelector: `metadata.name=${target.name}` },
    });
    const [object] = itemsOf(collection, list);
    if (goal(object, target)) return object ?? target.object;
    if (timeoutMs === 0) fail(`condition not met for ${what}`);
    if (ctx.dateMs >= deadlineMs) throw new KubectlError(`timed out waiting for the condition on ${what}`);
    const changes = yield* watchQuery(ctx, target, { query: { resourceVersion: list.metadata.resourceVersion } });
    const timer = ctx.process.system.after(Math.max(1, deadlineMs - ctx.dateMs), () => changes.close());
    try {
      for (let change = yield* changes.next(); change !== undefined; change = yield* changes.next())
        if (goal(change.type === 'DELETED' ? undefined : change.object, target)) return change.object;
    } finally {
      timer.cancel();
      changes.close();
    }
  }
}

function goalOf(text: string): Goal {
  if (text.toLowerCase() === 'delete') return (object, target) => object?.metadata.uid !== target.object.metadata.uid;
  if (text.toLowerCase() === 'create') return (object) => object !== undefined;
  if (/^condition=/i.test(text)) {
    const [type = '', value = 'true'] = text.slice('condition='.length).toLowerCase().split('=');
    return (object) => {
      const fields = new Fields(object);
      const condition = fields.list('status.conditions').find((one) => one.text('type').toLowerCase() === type);
      const observed = condition?.text('observedGeneration') || fields.text('status.observedGeneration');
      return (
        condition?.text('status').toLowerCase() === value &&
        (observed === '' || Number(observed) >= fields.number('metadata.generation'))
      );
    };
  }
  return text.startsWith('jsonpath=')
    ? jsonPathGoal(text.slice('jsonpath='.length))
    : fail(`unrecognized condition: ${JSON.stringify(text)}`);
}

function jsonPathGoal(text: string): Goal {
  const [path = '', written, ...more] = text.split(/(?<![=!<>])=(?!=)/);
  if (more.length > 0)
    fail(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    );
  if (path === '') fail('jsonpath expression cannot be empty');
  if (written === '')
    fail("jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3");
  const parsed = parseJsonPath(relaxedJsonPath(path));
  return (object) => {
    const values = object === undefined ? [] : (findResults(parsed, object)[0] ?? []);
    if (values.length > 1) fail('given jsonpath expression matches more than one value');
    if (values.length === 0 || written === undefined) return values.length > 0;
    if (typeof values[0] === 'object' && values[0] !== null)
      fail('jsonpath leads to a nested object or list which is not supported');
    return plainText(values[0]).trim() === written.replace(/^['"]+|['"]+$/g, '').trim();
  };
}
