// `kubectl create deployment`, `job` and `cronjob`.
import type { Task } from '../../../base/sim/sim.ts';
import { findObjects } from '../cli/builder.ts';
import type { Context } from '../cli/context.ts';
import { fail, failIfAny } from '../cli/errors.ts';
import type { JsonMap } from '../values.ts';
import { defineGenerator } from './generator.ts';
import { manualJobOf } from './manual-job.ts';

const image = { type: 'string', help: 'The image of the container.' } as const;

export const deployment = defineGenerator({
  name: 'deployment',
  aliases: ['deploy'],
  plural: 'deployments',
  summary: 'Create a deployment with the specified name',
  usage: 'NAME --image=image -- [COMMAND] [args...]',
  example: 'kubectl create deployment web --image=nginx --replicas=3 --port=80',
  required: ['image'],
  flags: {
    image: { type: 'strings', help: 'The image of a container. Repeat the flag for several containers.' },
    replicas: { type: 'int', short: 'r', default: 1, help: 'The number of pods.' },
    port: { type: 'int', default: -1, help: 'The port on which the container listens.' },
  },
  build({ name, command, flags }, ctx) {
    if (flags.image.length > 1 && command.length > 0) fail('cannot specify multiple --image options and command');
    const labels = { app: name };
    const containers = flags.image.map((text, index) => ({
      name: containerName(ctx, text),
      image: text,
      command,
      ports: index === 0 && flags.port >= 0 ? [{ containerPort: flags.port }] : [],
    }));
    const template = { metadata: { labels }, spec: { containers } };
    return { metadata: { labels }, spec: { replicas: flags.replicas, selector: { matchLabels: labels }, template } };
  },
});

/** The last part of the image's name. A name that had to be changed gets a random suffix. */
function containerName(ctx: Context, text: string): string {
  const [name = ''] = text.slice(text.lastIndexOf('/') + 1).split(/[:@]/);
  return /[_.]/.test(name) ? `${name.replace(/[_.]/g, '-')}-${ctx.process.system.rng.suffix(5)}` : name;
}

export const job = defineGenerator({
  name: 'job',
  plural: 'jobs',
  summary: 'Create a job with the specified name',
  usage: 'NAME --image=image [--from=cronjob/name] -- [COMMAND] [args...]',
  example: 'kubectl create job hello --image=busybox -- echo hello\nkubectl create job now --from=cronjob/backup',
  flags: { image, from: { type: 'string', help: 'The CronJob whose template to use: cronjob/NAME.' } },
  build({ name, command, flags }, ctx) {
    if ((flags.image === '') === (flags.from === '')) fail('either --image or --from must be specified');
    if (flags.from === '') return { spec: jobSpec({ name, image: flags.image, command }, 'Never') };
    return command.length > 0 ? fail('cannot specify --from and command') : fromCronJob(ctx, flags.from);
  },
});

function* fromCronJob(ctx: Context, from: string): Task<JsonMap> {
  const { targets, errors } = yield* findObjects(ctx, { args: [from] });
  failIfAny(errors);
  const object = targets[0]?.object ?? fail('from must be an existing cronjob');
  return object.kind === 'CronJob' ? manualJobOf(object) : fail(`unknown object type *v1.${object.kind}`);
}

export const cronJob = defineGenerator({
  name: 'cronjob',
  aliases: ['cj'],
  plural: 'cronjobs',
  summary: 'Create a cron job with the specified name',
  usage: "NAME --image=image --schedule='0/5 * * * ?' -- [COMMAND] [args...]",
  example: "kubectl create cronjob tick --image=busybox --schedule='*/5 * * * *' -- date",
  required: ['image', 'schedule'],
  flags: {
    image,
    schedule: { type: 'string', help: 'When to run, in the format of cron.' },
    restart: {
      type: 'string',
      values: ['OnFailure', 'Never'],
      help: 'The restart policy of the pods: OnFailure or Never.',
    },
  },
  build({ name, command, flags }) {
    const spec = jobSpec({ name, image: flags.image, command }, flags.restart || 'OnFailure');
    return { spec: { schedule: flags.schedule, jobTemplate: { metadata: { name }, spec } } };
  },
});

function jobSpec(container: JsonMap, restartPolicy: string): JsonMap {
  return { template: { spec: { containers: [container], restartPolicy } } };
}
