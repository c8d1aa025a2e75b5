// `kubectl set`: changes one aspect of objects, such as their images. `set-env.ts` has the environment.
import { fileFlags, selectorFlag } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import { fail } from '../cli/errors.ts';
import { subjectFlags, subjectsOf } from '../create/rbac.ts';
import { isEqual, type JsonMap, valueAt } from '../values.ts';
import { changeObjects, containersNamed, podSpecIn } from '../write/change-objects.ts';
import { cut, quantitiesOf, selectorOf } from '../write/flag-values.ts';
import { findTargets, localFlag, splitChanges } from '../write/targets.ts';
import { allFlag, createWriter, recordFlag, writeFlags } from '../write/writer.ts';
import { setEnv } from './set-env.ts';

const MANAGER = 'kubectl-set';
const setFlags = { ...writeFlags, ...fileFlags, ...selectorFlag, ...allFlag, ...localFlag, ...recordFlag } as const;

const image = defineCommand({
  name: 'image',
  summary: 'Update the image of a pod template',
  usage: '(-f FILENAME | TYPE NAME) CONTAINER_NAME_1=CONTAINER_IMAGE_1 ... CONTAINER_NAME_N=CONTAINER_IMAGE_N',
  example: 'kubectl set image deployment/web nginx=nginx:1.28',
  completes: 'objects',
  flags: setFlags,
  *run(ctx, line) {
    const writer = yield* createWriter(ctx, line, MANAGER);
    const { objects, changes } = splitChanges(line.args, 'image');
    const images = new Map(
      changes.map((text) => (text.includes('=') ? cut(text, '=') : fail(`invalid image format: ${text}`))),
    );
    const found = yield* findTargets(ctx, { ...line.flags, isTyped: true, args: objects });
    if (found.errors.length === 0 && images.size === 0) fail('at least one image update is required');
    if (images.size > 1 && images.has('*'))
      fail('all containers are already specified by *, but saw more than one container_name=container_image pairs');
    yield* changeObjects(writer, found, {
      operation: 'image updated',
      errorPrefix: 'failed to patch image update to pod template: ',
      edit: (copy, target) =>
        [...images].flatMap(([name, text]) => {
          const containers = containersNamed(podSpecIn(copy, target), '*').filter(
            (one) => name === '*' || one.name === name,
          );
          for (const container of containers) Object.assign(container, { image: text });
          return containers.length > 0 ? [] : [`unable to find container named ${JSON.stringify(name)}`];
        }),
    });
  },
});

const resources = defineCommand({
  name: 'resources',
  summary: 'Update resource requests/limits on objects with pod templates',
  usage: '(-f FILENAME | TYPE NAME) [--limits=LIMITS] [--requests=REQUESTS]',
  example: 'kubectl set resources deployment web --requests=cpu=100m --limits=memory=256Mi',
  completes: 'objects',
  flags: {
    ...setFlags,
    containers: { type: 'string', short: 'c', default: '*', help: 'The containers to change. The name may contain *.' },
    limits: { type: 'string', help: 'The limits, such as cpu=500m,memory=256Mi.' },
    requests: { type: 'string', help: 'The requests, such as cpu=100m,memory=128Mi.' },
  },
  *run(ctx, line) {
    const { args, flags } = line;
    const writer = yield* createWriter(ctx, line, MANAGER);
    const given = (['limits', 'requests'] as const)
      .filter((side) => flags[side] !== '')
      .map((side) => [side, quantitiesOf(flags[side])] as const);
    if (given.length === 0)
      fail('you must specify an update to requests or limits (in the form of --requests/--limits)');
    yield* changeObjects(writer, yield* findTargets(ctx, { ...flags, isTyped: true, args }), {
      operation: 'resource requirements updated',
      errorPrefix: 'failed to patch resources update to pod template ',
      edit(copy, target) {
        const containers = containersNamed(podSpecIn(copy, target), flags.containers);
        for (const container of containers)
          for (const [side, amounts] of given)
            Object.assign(container, {
              resources: { ...container.resources, [side]: { ...container.resources?.[side], ...amounts } },
            });
        return containers.length > 0 ? [] : [`unable to find container named ${flags.containers}`];
      },
    });
  },
});

const serviceAccount = defineCommand({
  name: 'serviceaccount',
  aliases: ['sa'],
  summary: 'Update the service account of a resource',
  usage: '(-f FILENAME | TYPE NAME) SERVICE_ACCOUNT',
  completes: 'objects',
  flags: setFlags,
  *run(ctx, line) {
    const writer = yield* createWriter(ctx, line, MANAGER);
    const serviceAccountName = line.args.at(-1) ?? fail('serviceaccount is required');
    const found = yield* findTargets(ctx, { ...line.flags, isTyped: true, args: line.args.slice(0, -1) });
    yield* changeObjects(writer, found, {
      operation: 'serviceaccount updated',
      errorPrefix: 'failed to patch ServiceAccountName ',
      reportsUnchanged: true,
      edit: (copy, target) => void Object.assign(podSpecIn(copy, target), { serviceAccountName }),
    });
  },
});

const selector = defineCommand({
  name: 'selector',
  summary: 'Set the selector on a resource',
  usage: '(-f FILENAME | TYPE NAME) EXPRESSIONS',
  example: 'kubectl set selector service web app=web,version=2',
  completes: 'objects',
  flags: setFlags,
  *run(ctx, line) {
    const writer = yield* createWriter(ctx, line, MANAGER);
    const { matchLabels, matchExpressions = [] } = selectorOf(line.args.at(-1) ?? fail('one selector is required'));
    const expressions = matchExpressions.map(
      ({ key, operator, values = [] }) => `{${key} ${operator} [${values.join(' ')}]}`,
    );
    yield* changeObjects(
      writer,
      yield* findTargets(ctx, { ...line.flags, isTyped: true, args: line.args.slice(0, -1) }),
      {
        operation: 'selector updated',
        errorPrefix: '',
        reportsUnchanged: true,
        edit(copy) {
          if (copy.kind !== 'Service') fail('setting a selector is only supported for Services');
          if (expressions.length > 0) fail(`match expression [${expressions.join(' ')}] not supported on this object`);
          Object.assign(copy, { spec: { ...(valueAt(copy, ['spec']) as JsonMap), selector: matchLabels } });
        },
      },
    );
  },
});

const subject = defineCommand({
  name: 'subject',
  summary: 'Update the user, group, or service account in a role binding or cluster role binding',
  usage:
    '(-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname]',
  completes: 'objects',
  flags: { ...setFlags, ...subjectFlags },
  *run(ctx, line) {
    const { args, flags } = line;
    const writer = yield* createWriter(ctx, line, MANAGER);
    const sorted = (names: readonly string[]): readonly string[] => [...new Set(names)].sort();
    const added = subjectsOf({
      user: sorted(flags.user),
      group: sorted(flags.group),
      serviceaccount: sorted(flags.serviceaccount),
    });
    if (added.length === 0) fail('you must specify at least one value of user, group or serviceaccount');
    yield* changeObjects(writer, yield* findTargets(ctx, { ...flags, isTyped: true, args }), {
      operation: 'subjects updated',
      errorPrefix: 'failed to patch subjects to rolebinding: ',
      edit(copy, { resource, name }) {
        if (!copy.kind.endsWith('RoleBinding'))
          fail(`${resource.plural}/${name} setting subjects is only supported for RoleBinding/ClusterRoleBinding`);
        const present = (valueAt(copy, ['subjects']) ?? []) as readonly JsonMap[];
        Object.assign(copy, {
          subjects: [...present, ...added.filter((one) => !present.some((other) => isEqual(one, other)))],
        });
      },
    });
  },
});

export const set = defineCommand({
  name: 'set',
  summary: 'Set specific features on objects',
  subcommands: [setEnv, image, resources, selector, serviceAccount, subject],
});
