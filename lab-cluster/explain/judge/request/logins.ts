// Why did a database refuse a client? Finds the variables at both ends that name the user, the password or the
// database.
import { type Advice, safe } from '../../../base/text/repair-harm.ts';
import { imageOf } from '../../../manifests/application/hazards/reading/image-facts.ts';
import { LOGIN_NAMES, type LoginPart, PRODUCT_NAMES } from '../../../manifests/application/logins.ts';
import { brief, say, strong } from '../../request-flow/wording.ts';
import { citePod, citeSetting, observed, unlessSecret, type Variable, variablesOf } from './citations.ts';
import type { FailedCall } from './failed-call.ts';
import type { Citation, FaultOf, Reason } from './reason.ts';
import { HIDDEN } from '../hidden-secrets.ts';

export function refusedByDatabase(call: FailedCall, fault: FaultOf<'login' | 'database'>): Reason {
  const common = { station: 'server', blames: call.author, object: call.sender } as const;
  const { product } = fault;
  if (fault.type === 'database') {
    const name = shownName(call, 'database', fault.name);
    const fields = citeNames(call, 'database', fault.name);
    return {
      ...common,
      type: 'unknown-database',
      fields,
      label: 'unknown database',
      detail: `${product} has no database ${name}`,
      because: say`${product} has ${strong(`no database ${name}`)}`,
      advice: correction(call, fields, 'Name a database that exists, or create this one'),
    };
  }
  const { reason } = fault;
  const refused = { ...common, type: 'login-refused', label: 'login refused' } as const;
  if (reason === 'protected mode')
    return {
      ...refused,
      detail: 'protected mode admits only localhost',
      because: say`Redis is in ${strong('protected mode')}, and refuses other pods`,
      advice: safe('Set requirepass, or protected-mode no'),
    };
  if (reason === 'needless password')
    return {
      ...refused,
      detail: 'it has no password',
      because: say`Redis ${strong('has no password')}, so it answers the client's password with an error, and many clients then give up`,
      advice: safe('Start Redis with --requirepass, or remove the password from the client'),
    };
  const user = shownName(call, 'user', fault.user);
  const isUnknown = reason === 'unknown user';
  const detail = isUnknown ? `no user “${user}”` : `${reason}${user && ` for ${user}`}`;
  const fields = isUnknown ? citeNames(call, 'user', fault.user) : citePasswords(call, fault);
  return {
    ...refused,
    detail,
    fields,
    because: say`${product} ${strong('refused the login')}: ${detail}`,
    advice: correction(call, fields, isUnknown ? userAdvice(fault) : 'Give the client the password of the database'),
  };
}

function userAdvice({ product, user }: FaultOf<'login'>): string {
  const isOutsideAdmin = product === 'MongoDB' && user.includes('@');
  return isOutsideAdmin
    ? 'If this is the root user, add authSource=admin to the URL'
    : 'Give the client the name of a user that the database has';
}

function correction(
  { receiver, source }: FailedCall,
  [client, server]: NonNullable<Reason['fields']>,
  general: string,
): Advice {
  const ignored = receiver?.spec.containers
    .map(({ name }) => source.startProblem?.(receiver, name))
    .find((problem) => problem?.effect === 'ignored');
  if (ignored !== undefined) return safe(`${ignored.cause}. ${ignored.repair}`);
  if (client?.place === undefined) return safe(general);
  return safe(
    server?.place === undefined
      ? `${general}: check ${client.name}`
      : `Make ${client.name} match ${server.name} of ${server.title}`,
  );
}

/** The user of a command has typed its login, whatever variables the pod has. */
function clientVariables(call: FailedCall): readonly Variable[] {
  return call.author === 'application' ? variablesOf(call, call.sender) : [];
}

/** A user or database from a plain variable is public, even if the password is the same word. */
function shownName(call: FailedCall, part: 'user' | 'database', sent: string): string {
  const written = clientVariables(call).filter(({ name, text }) => LOGIN_NAMES[part].test(name) && text === sent);
  return written.length > 0 && written.every(({ isSecret }) => !isSecret) ? brief(sent) : unlessSecret(call, sent);
}

function citeNames(call: FailedCall, part: 'user' | 'database', sent: string): NonNullable<Reason['fields']> {
  const client = clientVariables(call).find(({ name, text }) => LOGIN_NAMES[part].test(name) && text === sent);
  const server = variablesOf(call, call.receiver).find(({ name }) => LOGIN_NAMES[part].test(name));
  const shown = shownName(call, part, sent);
  return [
    client ? citeSetting(call, client, shown) : (citeUnset(call, part) ?? observed('The client sends', part, shown)),
    server && server.text !== sent
      ? citeSetting(call, server, server.isSecret ? HIDDEN : brief(server.text))
      : observed('The server has', part, 'none of that name'),
  ];
}

function citePasswords(call: FailedCall, { product, user, reason }: FaultOf<'login'>): NonNullable<Reason['fields']> {
  const isPassword = ({ name }: Variable): boolean => LOGIN_NAMES.password.test(name) && !name.includes('EMPTY');
  const client = clientVariables(call)
    .filter(isPassword)
    .find(({ name }) => PRODUCT_NAMES[product].test(name));
  const isOfUser = ({ name }: Variable): boolean => product !== 'MySQL' || name.includes('ROOT') === (user === 'root');
  const server = variablesOf(call, call.receiver).filter(isPassword).find(isOfUser);
  const sent = reason === 'no password' ? 'none' : '***';
  // With equal values, one of the programs runs with an earlier one.
  const isCited = server !== undefined && server.text !== client?.text;
  return [
    client
      ? citeSetting(call, client, sent)
      : (citeUnset(call, 'password') ?? observed('The client sends', 'password', sent)),
    isCited ? citeSetting(call, server, '*** (another)') : observed('The server expects', 'password', '*** (another)'),
  ];
}

/** The variable that the program reads, if the manifest leaves it to its default. */
function citeUnset(call: FailedCall, part: LoginPart): Citation | undefined {
  const { sender, around, author } = call;
  const name = `WORDPRESS_DB_${part === 'database' ? 'NAME' : part.toUpperCase()}`;
  // No other simulated application has a login of its own.
  const index =
    sender?.spec.containers.findIndex(
      (container) => imageOf(container, around).definition?.server?.[0] === 'wordpress',
    ) ?? -1;
  if (
    sender === undefined ||
    index < 0 ||
    author !== 'application' ||
    clientVariables(call).some((each) => each.name === name)
  )
    return undefined;
  return citePod(call, sender, ['spec', 'containers', index, 'env'], 'not set', name);
}
