// `kubeadm token`: creates, lists and deletes the tokens with which machines join. Models cmd/kubeadm/app/cmd/token.go.
import { TOKEN, TOKEN_TYPE, tokenField } from '../../../api/core/secret/bootstrap-token.ts';
import { secrets } from '../../../api/core/secret/kind.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toText } from '../../../unix/bytes.ts';
import { NAMESPACE } from '../../addons/addon.ts';
import { ADMIN_CONF, type Api, must, openApi } from '../api.ts';
import { DEFAULT_TOKEN } from '../configuration/node-configuration.ts';
import { checkToken, TOKEN_FORM } from '../configuration/validate.ts';
import { joinCommand, newToken, storeToken } from '../steps/tokens.ts';
import { type Call, fail, type Subcommand } from '../subcommand.ts';
import { columns } from '../columns.ts';
import { shortDuration } from '../short-duration.ts';

const ID_FORM = '"\\\\A([a-z0-9]{6})\\\\z"';

const create: Subcommand = {
  name: 'create',
  summary: 'Creates a token',
  operands: '[token]',
  flags: {
    'certificate-key': { type: 'string', help: 'With --print-join-command: prints the command for a control plane.' },
    config: { type: 'string' },
    description: { type: 'string', help: 'What the token is for.' },
    groups: { type: 'strings', default: DEFAULT_TOKEN.groups, help: "The groups of the token's user." },
    'print-join-command': { type: 'boolean', help: 'Prints the whole command for a new machine.' },
    ttl: { type: 'duration', default: 24 * 3_600_000, help: 'How long the token is valid. 0: for ever.' },
    usages: { type: 'strings', default: DEFAULT_TOKEN.usages, help: 'What the token may be used for.' },
  },
  *run(call) {
    const [token = newToken(call)] = call.operands;
    const order = {
      token,
      description: call.flag('description'),
      ttl: call.flag('ttl'),
      usages: call.list('usages'),
      groups: call.list('groups'),
    };
    checkToken({ ...DEFAULT_TOKEN, token });
    const api = apiOf(call);
    checkToken(order);
    const key = call.flag('certificate-key');
    if (key !== '' && !call.isOn('print-join-command'))
      fail('cannot use --certificate-key without --print-join-command');
    yield* storeToken(call, api, order, { mustBeNew: true });
    const command = `${joinCommand(api.credentials, token).join(' ')} ${key === '' ? '' : `--control-plane --certificate-key ${key}`}`;
    yield* call.say(call.isOn('print-join-command') ? command : token);
  },
};

const remove: Subcommand = {
  name: 'delete',
  summary: 'Deletes tokens',
  operands: '[token-value] ...',
  *run(call) {
    if (call.operands.length === 0)
      fail(`missing argument; 'token delete' is missing token of form ${TOKEN_FORM} or ${ID_FORM}`);
    const api = apiOf(call);
    for (const word of call.operands) {
      const id =
        (TOKEN.exec(word) ?? /^([a-z0-9]{6})$/.exec(word))?.[1] ??
        fail(`given token didn't match pattern ${TOKEN_FORM} or ${ID_FORM}`);
      must(yield* api.delete(secrets, NAMESPACE, `bootstrap-token-${id}`), `failed to delete bootstrap token "${id}"`);
      yield* call.say(`bootstrap token "${id}" deleted`);
    }
  },
};

export const token: Subcommand = {
  name: 'token',
  summary: 'Manages the tokens with which machines join',
  flags: {
    'dry-run': { type: 'boolean', help: 'Only says what would be done.' },
    kubeconfig: { type: 'string', default: ADMIN_CONF, help: 'The kubeconfig of an administrator.' },
  },
  subcommands: [
    create,
    remove,
    {
      name: 'generate',
      summary: 'Prints a random token, and does not store it',
      run: (call) => call.say(newToken(call)),
    },
    {
      name: 'list',
      summary: 'Lists the tokens',
      flags: { output: { type: 'string', short: 'o', default: 'text', help: 'text, json or yaml.' } },
      run: list,
    },
  ],
};

/** Like kubectl, it prefers $KUBECONFIG and ~/.kube/config. */
function apiOf(call: Call): Api {
  const { environment } = call.process;
  const own = toText(environment.get('KUBECONFIG') ?? `${environment.get('HOME')}/.kube/config`);
  const isUsual = call.readFile(own) === undefined && call.readFile(ADMIN_CONF) !== undefined;
  return openApi(call, call.isGiven('kubeconfig') || isUsual ? call.flag('kubeconfig') : own);
}

function* list(call: Call): Task<void> {
  const { items } = must(
    yield* apiOf(call).list(secrets, NAMESPACE, { fieldSelector: `type=${TOKEN_TYPE}` }),
    'failed to list bootstrap tokens',
  );
  const tokens = items.map((secret) => {
    const field = (name: string): string | undefined => toText(tokenField(secret, name)) || undefined;
    return {
      kind: 'BootstrapToken',
      apiVersion: 'output.kubeadm.k8s.io/v1alpha3',
      token: `${field('token-id')}.${field('token-secret')}`,
      description: field('description'),
      expires: field('expiration'),
      usages: ['authentication', 'signing'].filter((usage) => field(`usage-bootstrap-${usage}`) === 'true'),
      groups: field('auth-extra-groups')?.split(','),
    };
  });
  const { clock } = call.sim;
  const format = call.flag('output');
  if (format === 'json') return yield* call.say(...tokens.map((each) => JSON.stringify(each, undefined, 4)));
  if (format === 'yaml') return yield* call.say(tokens.map(yamlText).join('---\n').trimEnd());
  if (format !== 'text') fail(`kubelab simulates the output formats text, json and yaml, and not "${format}"`);
  const rows = tokens.map(({ token: text, expires, usages, description, groups }) => [
    text,
    expires === undefined ? '<forever>' : shortDuration((clock.calendar.instantOf(expires) - clock.nowUs - 1) / 1e6),
    expires ?? '<never>',
    usages.join() || '<none>',
    description ?? '<none>',
    groups?.join() ?? '<none>',
  ]);
  if (rows.length > 0)
    yield* call.say(...columns([['TOKEN', 'TTL', 'EXPIRES', 'USAGES', 'DESCRIPTION', 'EXTRA GROUPS'], ...rows]));
}
