// WordPress: its set-up page, and the site that this creates. It keeps the site in MySQL, like the real one.
// Simplified: the pages have their titles and forms, but no styles, and nobody can log in.
import type { Task } from '../../base/sim/sim.ts';
import { headerOf } from '../http/message.ts';
import { formValues } from '../http/paths.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { defineServer } from '../tool.ts';
import { runHttpServer } from './http-program.ts';
import { commonLogTime } from './log-time.ts';
import { connectMysql, type MysqlClient, MysqlError } from './sql/mysql-client.ts';
import { MYSQL_PORT } from './sql/mysql.ts';
import { limitText } from '../unsimulated.ts';

const SETUP = '/wp-admin/install.php';
const LOGIN = '/wp-login.php';

export const wordpress = defineServer({
  names: ['wordpress'],
  folder: '/usr/local/bin',
  run: (process) =>
    runHttpServer(process, {
      ports: portsOf(process),
      handle: answer,
      headers: [['Server', 'Apache/2.4.65 (Debian)']],
    }),
});

/**
 * Simplified: of Apache's configuration, only Listen in this file has an effect. The image enables no module for TLS.
 */
function portsOf({ files, environment }: Process): readonly number[] {
  const found = files.readFile('/etc/apache2/ports.conf');
  if (!found.ok) return [80];
  const text = found.value
    .replaceAll(/<IfModule (?:mod_)?(?:ssl|gnutls)[^<]*/gi, '')
    .replaceAll(/\$\{(\w+)\}/g, (_, name: Bytes) => environment.get(name) ?? '');
  return [...new Set([...text.matchAll(/^[ \t]*Listen[ \t]+(?:\S*:)?(\d+)/gim)].map(([, port]) => Number(port)))];
}

function* answer(request: HttpRequest, worker: Process): Task<HttpResponse> {
  const response = yield* respond(request, worker);
  const line = `"${request.method} ${request.target} HTTP/1.1" ${response.status} ${response.body?.length ?? 0}`;
  const agent = headerOf(request.headers, 'user-agent') ?? '-';
  yield* worker.print(
    `${request.client.replace(/:\d+$/, '')} - - [${commonLogTime(worker.system)}] ${line} "-" "${agent}"\n`,
  );
  return response;
}

function* respond(request: HttpRequest, worker: Process): Task<HttpResponse> {
  let database: MysqlClient | undefined;
  try {
    database = yield* connect(worker);
    const title = yield* titleIn(database);
    if (request.path === SETUP) return yield* setUp(request, database, title);
    if (title === undefined) return redirect(request, SETUP);
    if (request.path === '/' || request.path === '/index.php') {
      return page(
        title,
        `<h1><a href="/">${title}</a></h1>\n<h2>Hello world!</h2>\n<p><a href="${LOGIN}">Log in</a></p>`,
      );
    }
    if (request.path.startsWith('/wp-admin')) return redirect(request, LOGIN);
    if (request.path === LOGIN) return page(`Log In - ${title}`, `<p>${limitText('the pages behind the login')}.</p>`);
    return page(`Page not found - ${title}`, '<h1>Page not found</h1>', 404);
  } catch (error) {
    if (!(error instanceof MysqlError)) throw error;
    yield* worker.complain(`PHP Warning:  mysqli_real_connect(): ${error.message}\n`);
    return page('Database Error', '<h1>Error establishing a database connection</h1>', 500);
  } finally {
    database?.close();
  }
}

/** The images before 5.7 log in as root by default, and their start script creates the database. */
function isOldImage(environment: ReadonlyMap<Bytes, Bytes>): boolean {
  return /^(?:[1-4](?:\.|$)|5\.[0-6](?:\.|$))/.test(environment.get('WORDPRESS_VERSION') ?? '');
}

function* connect(worker: Process): Task<MysqlClient> {
  const login = loginOf(worker.environment);
  try {
    return yield* connectMysql(worker, login);
  } catch (error) {
    if (
      !(error instanceof MysqlError) ||
      !isOldImage(worker.environment) ||
      !error.message.includes('Unknown database')
    )
      throw error;
    const client = yield* connectMysql(worker, { ...login, database: '' });
    try {
      yield* client.query(`CREATE DATABASE IF NOT EXISTS \`${login.database}\``);
    } finally {
      client.close();
    }
    return yield* connectMysql(worker, login);
  }
}

function loginOf(environment: ReadonlyMap<Bytes, Bytes>): Parameters<typeof connectMysql>[1] {
  const valueOf = (name: string, unset: Bytes): Bytes => environment.get(`WORDPRESS_DB_${name}`) ?? unset;
  const [host = '', port] = valueOf('HOST', 'mysql').split(':');
  return {
    host,
    port: Number(port ?? MYSQL_PORT),
    user: valueOf('USER', isOldImage(environment) ? 'root' : 'example username'),
    password: valueOf('PASSWORD', isOldImage(environment) ? '' : 'example password'),
    database: valueOf('NAME', 'wordpress'),
  };
}

/** As HTML. Undefined until a user has set up the site. */
function* titleIn(database: MysqlClient): Task<Bytes | undefined> {
  const tables = yield* database.query('SHOW TABLES');
  if (tables?.rows.some(([name]) => name === 'wp_options') !== true) return undefined;
  const found = yield* database.query("SELECT option_value FROM wp_options WHERE option_name = 'blogname'");
  const title = found?.rows[0]?.[0];
  return typeof title === 'string' ? escapeHtml(title) : undefined;
}

function* setUp({ method, body }: HttpRequest, database: MysqlClient, title: Bytes | undefined): Task<HttpResponse> {
  const name = 'WordPress &rsaquo; Installation';
  if (title !== undefined) return page(name, `<h1>Already Installed</h1>\n<p><a href="${LOGIN}">Log In</a></p>`);
  const values = formValues(body);
  const fields = {
    weblog_title: 'Site Title',
    user_name: 'Username',
    admin_password: 'Password',
    admin_email: 'Your Email',
  };
  const missing = Object.entries(fields).find(([field]) => (values.get(field) ?? '') === '');
  if (method !== 'POST' || missing !== undefined) {
    const inputs = Object.entries(fields).map(
      ([field, label]) => `<p><label>${label} <input name="${field}"></label></p>\n`,
    );
    const problem = method === 'POST' ? `<p>Missing: ${missing?.[1]}</p>\n` : '';
    return page(
      name,
      `<h1>Welcome</h1>\n${problem}<form method="post" action="install.php?step=2">\n${inputs.join('')}<button>Install WordPress</button>\n</form>`,
    );
  }
  yield* database.query('CREATE TABLE wp_options (option_name varchar(191), option_value longtext)');
  for (const [option, field] of [
    ['blogname', 'weblog_title'],
    ['admin_email', 'admin_email'],
  ] as const) {
    const value = (values.get(field) ?? '').replaceAll("'", "''");
    yield* database.query(`INSERT INTO wp_options VALUES ('${option}', '${value}')`);
  }
  return page(name, `<h1>Success!</h1>\n<p><a href="${LOGIN}">Log In</a></p>`);
}

function redirect({ headers }: HttpRequest, path: Bytes): HttpResponse {
  return {
    status: 302,
    headers: [['Location', `http://${headerOf(headers, 'host') ?? 'localhost'}${path}`]],
    body: '',
  };
}

function page(title: Bytes, content: Bytes, status = 200): HttpResponse {
  const text = `<!DOCTYPE html>\n<html lang="en-US">\n<head><meta charset="UTF-8"><title>${title}</title></head>\n<body>\n${content}\n</body>\n</html>\n`;
  return textResponse(text, status, 'text/html; charset=UTF-8');
}

function escapeHtml(text: Bytes): Bytes {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
}
