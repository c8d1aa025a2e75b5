// `kubectl auth`: asks the server who the user is, and what the user may do.
// Models kubectl/pkg/cmd/auth.
import type { JsonMap } from '../values.ts';
import { typed } from '../write/typed-object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { allNamespacesFlag, asSent } from '../cli/builder.ts';
import { defineCommand } from '../cli/command.ts';
import type { Context } from '../cli/context.ts';
import { findResource } from '../cli/discovery.ts';
import { fail } from '../cli/errors.ts';
import { Fields } from '../describe/fields.ts';
import { ruleRows } from '../describe/policy-rules.ts';
import { createPrinter, printFlags } from '../print/printer.ts';
import { tableText } from '../print/tab-writer.ts';

const RESOURCE_VERBS =
  'get list watch create update patch delete deletecollection use bind impersonate approve sign escalate attest *'.split(
    ' ',
  );
const URL_VERBS = 'get put post head options delete patch *'.split(' ');

const canI = defineCommand({
  name: 'can-i',
  summary: 'Check whether an action is allowed',
  usage: 'VERB [TYPE | TYPE/NAME | NONRESOURCEURL]',
  example: `# May a service account list the pods of a namespace?
kubectl auth can-i list pods -n shop --as system:serviceaccount:shop:reader

# List everything that I may do in a namespace
kubectl auth can-i --list -n shop`,
  completes: { words: RESOURCE_VERBS.slice(0, 8) },
  flags: {
    ...allNamespacesFlag,
    list: { type: 'boolean', help: 'List all allowed actions.' },
    'no-headers': { type: 'boolean', help: 'Omit the header of --list.' },
    quiet: { type: 'boolean', short: 'q', help: 'Print nothing. The exit code is the answer.' },
    subresource: { type: 'string', help: 'A subresource, such as log or scale.' },
  },
  *run(ctx, { args, flags }) {
    if (flags.list) {
      if (flags.quiet || flags['all-namespaces'] || flags.subresource !== '')
        fail("list option can't be specified with neither quiet, all-namespaces nor subresource options");
      if (args.length > 0) fail('list option must be specified with no arguments');
      const status = (yield* review(ctx, 'authorization', 'SelfSubjectRulesReview', { namespace: ctx.namespace })).at(
        'status',
      );
      const header = flags['no-headers'] ? [] : ['Resources\tNon-Resource URLs\tResource Names\tVerbs'];
      return yield* ctx.print(
        tableText(
          [...header, ...ruleRows([...status.list('resourceRules'), ...status.list('nonResourceRules')])].map((row) => [
            row,
          ]),
        ),
      );
    }
    const [verb = '', target = ''] = args;
    if (args.length !== 2)
      fail(
        "you must specify two arguments: verb resource or verb resource/resourceName.\nSee 'kubectl auth can-i -h' for help and examples.",
      );
    if (flags['no-headers']) fail('--no-headers cannot be set without --list specified');
    const isUrl = target.startsWith('/');
    if (isUrl && flags.subresource !== '') fail('--subresource can not be used with NonResourceURL');
    const namespace = flags['all-namespaces'] ? '' : ctx.namespace;
    const spec = isUrl
      ? { nonResourceAttributes: { verb, path: target } }
      : {
          resourceAttributes: {
            namespace,
            verb,
            subresource: flags.subresource,
            ...(yield* resourceAttributes(ctx, target, namespace)),
          },
        };
    if (!(isUrl ? URL_VERBS : RESOURCE_VERBS).includes(verb)) yield* ctx.warn(`verb '${verb}' is not a known verb\n`);
    const status = (yield* review(ctx, 'authorization', 'SelfSubjectAccessReview', spec)).at('status');
    const refusal = ['no', status.text('reason'), status.text('evaluationError')]
      .filter((part) => part !== '')
      .join(' - ');
    if (!flags.quiet) yield* ctx.print(`${status.flag('allowed') ? 'yes' : refusal}\n`);
    return status.flag('allowed') ? 0 : 1;
  },
});

const whoami = defineCommand({
  name: 'whoami',
  summary: 'Print the user and the groups that the server sees',
  flags: printFlags,
  *run(ctx, { flags }) {
    const answer = yield* review(ctx, 'authentication', 'SelfSubjectReview', undefined);
    if (flags.output === 'kyaml')
      return yield* ctx.print(createPrinter(ctx, flags)(typed(answer.value as JsonMap), '', 'given'));
    if (flags.output !== '') return yield* ctx.print(createPrinter(ctx, flags)(asSent(answer.value as object)));
    const user = answer.at('status.userInfo');
    const extra = user.entries('extra').map(([key, values]) => [`Extra: ${key}`, values]);
    const rows = [
      ['ATTRIBUTE', 'VALUE'],
      ['Username', user.text('username')],
      ['UID', user.text('uid')],
      ['Groups', user.text('groups')],
      ...extra,
    ];
    return yield* ctx.print(tableText(rows.filter(([, value]) => value !== '')));
  },
});

export const auth = defineCommand({ name: 'auth', summary: 'Inspect authorization', subcommands: [canI, whoami] });

function* review(ctx: Context, area: string, kind: string, spec: object | undefined): Task<Fields> {
  const apiVersion = `${area}.k8s.io/v1`;
  return new Fields(
    yield* ctx.request({
      method: 'POST',
      path: `/apis/${apiVersion}/${kind.toLowerCase()}s`,
      body: { apiVersion, kind, ...(spec && { spec }) },
    }),
  );
}

function* resourceAttributes(ctx: Context, target: string, namespace: string): Task<object> {
  const [type = '', ...rest] = target.split('/');
  const name = rest.join('/');
  const resource = type === '*' ? undefined : yield* findResource(ctx, type);
  const inGroup = (group: string): string => (group === '' ? '' : ` in group '${group}'`);
  if (resource === undefined) {
    const [plural = '', ...group] = type.toLowerCase().split('.');
    if (!['*', 'users', 'groups'].includes(type))
      yield* ctx.warn(`the server doesn't have a resource type '${plural}'${inGroup(group.join('.'))}\n`);
    return { resource: type, name };
  }
  if (!resource.namespaced && namespace !== '')
    yield* ctx.warn(`resource '${resource.plural}' is not namespace scoped${inGroup(resource.group)}\n`);
  return { group: resource.group, resource: resource.plural, name };
}
