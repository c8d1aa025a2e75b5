// Reads from a client's settings how it logs in to a database that the simulation runs. Pure.
import { INVENTED } from '../../api/shared/object/stand-in.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { ImageDefinition } from '../../components/node/images/image-definition.ts';
import type { DatabaseLogin, DatabaseProduct } from '../../unix/network.ts';
import { type Address, addressesOf } from './addresses.ts';
import { type ContainerSettings, type Setting, settingsOf } from './container-settings.ts';
import { imageOf } from './hazards/reading/image-facts.ts';
import { hasTemplateMark } from './placeholders.ts';
import type { Surroundings } from './surroundings.ts';
import type { Workload } from './workload.ts';

export interface ClientLogin {
  readonly login: DatabaseLogin;
  /** The client's field with the password, or else with the address. */
  readonly path: Path;
  /**
   * What a refusal means. `stated`: the settings give this very login. `likely`: they suggest it.
   * `guessed`: the client or the database may well have credentials that the files don't show.
   */
  readonly evidence: 'stated' | 'likely' | 'guessed';
  /** The settings give or suggest the user. Otherwise it is the usual one. */
  readonly hasUser: boolean;
}

export type LoginPart = 'user' | 'password' | 'database';

/** The usual ends of the names of variables, in clients and in the images of databases. */
export const LOGIN_NAMES: Readonly<Record<LoginPart, RegExp>> = {
  user: /USER(?:_?NAME)?$/,
  password: /(?:PASS(?:WORD|WD)?|PWD|_AUTH)$/,
  database: /(?:DATABASE|DB)(?:_?NAME)?$/,
};
export const PRODUCT_NAMES: Readonly<Record<DatabaseProduct, RegExp>> = {
  MySQL: /MYSQL|MARIA|DB_|DATABASE/,
  PostgreSQL: /POSTGRES|^PG|DB_|DATABASE/,
  MongoDB: /MONGO|DB_|DATABASE/,
  Redis: /REDIS|VALKEY/,
};

const SERVERS: readonly (readonly [DatabaseProduct, RegExp])[] = [
  ['PostgreSQL', /\bpostgres\b/],
  ['MySQL', /\b(?:mysqld|mariadbd)\b/],
  ['MongoDB', /\bmongod/],
  ['Redis', /\bredis-server\b/],
];
/** The keys in a connection string, or in the query of a URL. */
const KEYS: Readonly<Record<LoginPart, string>> = {
  user: 'user(?: ?id|name)?|uid',
  password: 'password|pwd',
  database: 'database|dbname',
};
const ADDRESS_ENDING = /_?(?:HOSTS?|HOSTNAME|ADDR|ADDRESS|SERVERS?|ENDPOINT|URL|URI)$/;
/** A pipeline or a secret store fills in `${NAME}`, `$(NAME)`, `__NAME__` or `vault:path`. */
const UNRESOLVED = /\$[({]|^\$\w+$|^(?:__\w+__|%\w+%)$|^(?:vault:|ref\+|ENC[[(]|<path:|(?:op|sm|ssm):\/\/)/;
const START_SCRIPTS = '/docker-entrypoint-initdb.d';
const MANAGES_ACCOUNTS = /\b(?:CREATE|ALTER)\s+(?:USER|ROLE|DATABASE)\b|\bcreate(?:User|db)\b|^\s*(?:user|aclfile)\s/im;

interface Database {
  readonly product: DatabaseProduct;
  readonly settings: ContainerSettings;
}

interface Credential extends Pick<Setting, 'text' | 'path'> {
  /** It is a part of the address, or its variable is named like that of the address. */
  readonly isStated: boolean;
}

/**
 * Undefined if none of the `servers` behind the address is such a database, or if kubelab has made up what decides the
 * login.
 */
export function loginAt(
  client: Workload,
  address: Address,
  servers: readonly Workload[],
  around: Surroundings,
): ClientLogin | undefined {
  const placed = client.containers.find((each) =>
    addressesOf(client, each, around).some(({ setting }) => isSame(setting, address.setting)),
  );
  const [database] = servers.flatMap((server) => databasesIn(server, around));
  // A command such as psql makes its own call.
  const isSetting = address.place.in === 'variable' || (address.place.in === 'command' && address.use === 'setting');
  if (placed === undefined || database === undefined || !isSetting) return undefined;
  const settings = settingsOf(client, placed, around);
  const { product } = database;
  const read = (part: LoginPart): Credential | undefined =>
    inAddress(address, part) ?? inVariables(settings, address, part, product);
  const [user, password, name] = [read('user'), read('password'), read('database')];
  const texts = [user, password, name].flatMap((each) => each?.text ?? []);
  // If both sides read the password from one key, its value doesn't matter, and the user's name can still be wrong.
  const shared = [...settings.variables.values()].find((each) => isInvented(each) && each.text === password?.text);
  const isShared = ({ source }: Setting): boolean =>
    source !== undefined && source.object === shared?.source?.object && source.key === shared.source.key;
  const sharesPassword = [...database.settings.variables.values()].some(isShared);
  const isOwnGuess = (setting: Setting): boolean => isInvented(setting) && !(sharesPassword && isShared(setting));
  const isMadeUp = (setting: Setting): boolean => isOwnGuess(setting) && texts.includes(setting.text);
  if (texts.some(isUnresolved) || [...settings.variables.values()].some(isMadeUp)) return undefined;
  const isUnknown = ([name, setting]: readonly [string, Setting]): boolean =>
    isOwnGuess(setting) ||
    (isUnresolved(setting.text) && Object.values(LOGIN_NAMES).some((pattern) => pattern.test(name)));
  if ([...database.settings.variables].some(isUnknown)) return undefined;
  const login = {
    product,
    user: user === undefined ? usualUser(database, password?.text) : user.text + authDatabaseOf(address),
    password: password?.text ?? '',
    // PostgreSQL would take the name of the user, but the program may name a database in its code.
    database: name?.text ?? (product === 'PostgreSQL' ? 'postgres' : ''),
  };
  const found = hasUnreadAccounts(database) ? 'guessed' : evidenceOf({ user, password }, address, settings, product);
  // A database whose Secret comes from elsewhere may have further accounts.
  const evidence = sharesPassword && found === 'stated' ? 'likely' : found;
  return {
    login,
    evidence,
    hasUser: user !== undefined || product === 'Redis',
    path: password?.path ?? address.setting.path,
  };
}

function isUnresolved(text: string): boolean {
  return UNRESOLVED.test(text) || hasTemplateMark(text);
}

/**
 * MongoDB looks for a user in the database of the URL, unless `authSource` names another. It writes such a user as
 * `name@database`.
 */
function authDatabaseOf(address: Address): string {
  const { text } = address.setting;
  if (!/^mongodb:\/\/[^/]*@/.test(text)) return '';
  const source = /[?&]authSource=([^&]*)/i.exec(text)?.[1] ?? inAddress(address, 'database')?.text ?? 'admin';
  return source === 'admin' ? '' : `@${source}`;
}

function isSame(a: Setting, b: Setting): boolean {
  return a.text === b.text && a.path.join() === b.path.join();
}

/** Undefined unless the simulation runs a database for this image. */
export function databaseOf(image: ImageDefinition | undefined): DatabaseProduct | undefined {
  return SERVERS.find(([, name]) => name.test(image?.server?.join(' ') ?? ''))?.[0];
}

function databasesIn(server: Workload, around: Surroundings): readonly Database[] {
  return server.containers.flatMap((placed) => {
    const product = placed.role === 'main' ? databaseOf(imageOf(placed.container, around).definition) : undefined;
    return product === undefined ? [] : [{ product, settings: settingsOf(server, placed, around) }];
  });
}

/** Reads `scheme://user:password@host/database`, and keys such as `password=…`. */
function inAddress({ setting: { text, path } }: Address, part: LoginPart): Credential | undefined {
  const [, user, password, database] =
    /:\/\/(?:([^:@/\s]*)(?::([^/\s]*))?@)?[^@/?\s]*(?:\/([^/?;\s]*))?/.exec(text) ?? [];
  const inUrl = { user, password, database }[part];
  const afterKey = new RegExp(
    String.raw`(?:^|[?&;\s])(?:${KEYS[part]}) *= *(?:'([^']*)'|"([^"]*)"|([^&;\s]*))`,
    'i',
  ).exec(text);
  const written = inUrl || afterKey?.slice(1).find(Boolean);
  if (!written) return undefined;
  return { text: text.includes('://') ? withoutEscapes(written) : written, path, isStated: true };
}

function withoutEscapes(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/**
 * `DB_PASSWORD` belongs to `DB_HOST`. Without such a partner, the only variable that is named after the product counts.
 */
function inVariables(
  { variables }: ContainerSettings,
  address: Address,
  part: LoginPart,
  product: DatabaseProduct,
): Credential | undefined {
  const prefix = (address.variable ?? '').toUpperCase().replace(ADDRESS_ENDING, '');
  const ending = part === 'database' ? /(?:(?:DATABASE|DB)(?:_?NAME)?|_NAME)$/ : LOGIN_NAMES[part];
  const all = [...variables].flatMap(([written, setting]) => {
    const name = written.toUpperCase();
    const start = name.replace(ending, '').replace(/_+$/, '');
    return start === name || name.includes('EMPTY') || setting.text === '' ? [] : [{ name, start, setting }];
  });
  const isPartner = ({ name, start }: (typeof all)[number]): boolean =>
    start !== '' ? `${prefix}_`.startsWith(`${start}_`) && isOfDatabases(start, prefix) : name.startsWith(`${prefix}_`);
  const [partner] = all.filter(isPartner).toSorted((a, b) => b.start.length - a.start.length);
  const ofProduct = all.filter(({ name }) => LOGIN_NAMES[part].test(name) && PRODUCT_NAMES[product].test(name));
  const found = partner ?? (ofProduct.length === 1 ? ofProduct[0] : undefined);
  return found && { text: found.setting.text, path: found.setting.path, isStated: found === partner };
}

/** `KC_DB_PASSWORD` belongs to `KC_DB_URL_HOST`, but `APP_PASSWORD` does not belong to `APP_REDIS_HOST`. */
function isOfDatabases(start: string, prefix: string): boolean {
  return start === prefix.replace(/_+$/, '') || /^_(?:URL|JDBC|SERVICE)$/.test(prefix.slice(start.length));
}

/** A client that names no user gets the benefit of the doubt: it logs in as the owner of the database. */
function usualUser({ product, settings: { variables } }: Database, password: string | undefined): string {
  const valuesOf = (part: LoginPart): readonly string[] =>
    [...variables].flatMap(([name, { text }]) =>
      LOGIN_NAMES[part].test(name) && !/REPLICATION|ROOT_PASS/.test(name) ? text : [],
    );
  const [owner] = valuesOf('user');
  if (product === 'Redis' || (product === 'MongoDB' && password === undefined)) return '';
  if (product === 'PostgreSQL') return owner ?? 'postgres';
  if (product === 'MongoDB') return owner ?? 'root';
  return owner !== undefined && valuesOf('password').includes(password ?? '') ? owner : 'root';
}

function evidenceOf(
  { user, password }: Readonly<Record<'user' | 'password', Credential | undefined>>,
  { scheme, setting, use, place }: Address,
  { files, unknownMounts, hasAllVariables, variables, words }: ContainerSettings,
  product: DatabaseProduct,
): ClientLogin['evidence'] {
  // Simplified: Redis has only its default user.
  if (product === 'Redis' && user !== undefined && user.text !== 'default') return 'guessed';
  const hasUser = product === 'Redis' || user?.isStated === true;
  if (place.in === 'command' && password?.isStated !== true) return 'guessed';
  if (password !== undefined) return password.isStated && hasUser && use !== 'mention' ? 'stated' : 'likely';
  const mayGivePassword = [...variables.keys(), ...words.map(({ text }) => text)].filter((name) =>
    /PASS|PWD|AUTH/i.test(name),
  );
  if (
    mayGivePassword.some((name) => PRODUCT_NAMES[product].test(name.toUpperCase())) ||
    files.size > 0 ||
    !hasAllVariables
  )
    return 'guessed';
  // Programs take such a URL as it is. JDBC, and a plain host, leave the password to other settings.
  const isWholeUrl =
    scheme !== undefined && !setting.text.startsWith('jdbc:') && (product === 'Redis' || product === 'MongoDB');
  if (isWholeUrl && unknownMounts.length + mayGivePassword.length === 0) return 'stated';
  return isWholeUrl || product === 'Redis' ? 'likely' : 'guessed';
}

/** Simplified: the simulated databases make users only from their usual variables, and from plain SQL. */
function hasUnreadAccounts({
  settings: { variables, files, words, unknownMounts, hasAllVariables },
}: Database): boolean {
  const hasOwnWay = [...variables.keys()].some((name) => /_FILE$|RANDOM|^MONGODB_(?:EXTRA_)?USERNAME/.test(name));
  const texts = [...files.values(), ...words].map(({ text }) => text);
  const hasScripts =
    unknownMounts.some((path) => path.startsWith(START_SCRIPTS)) || texts.some((text) => MANAGES_ACCOUNTS.test(text));
  return hasOwnWay || hasScripts || !hasAllVariables;
}

function isInvented({ source }: Setting): boolean {
  return source?.object.metadata.annotations?.[INVENTED] !== undefined;
}
