// Tests the servers of images in shell sessions, as their clients see them.
import path from 'node:path';
import { containerShell, testTranscripts } from '../../testing/transcripts.ts';
import { createTestNetwork } from '../testing-network.ts';
import { type DescribedServer, describedServer } from './described-server.ts';
import { servers } from './registry.ts';

const file = (name: string): string => path.join(import.meta.dirname, 'testdata', `${name}.txt`);

const DESCRIBED: DescribedServer = {
  ports: [80],
  tlsPorts: [],
  exitCode: 7,
  requestMs: 2000,
  page: '{"pod":"{pod}","ip":"{ip}","client":"{client}","path":"{path}","other":"{other}"}\n',
  routes: [{ path: '/run', type: 'text/x-script', script: 'echo $REQUEST_PATH $query_a; [ -n "$query_a" ]' }],
  logLine: () => 'request {count} for {path}',
  *review(_, body) {
    return body === 'other' ? undefined : { status: Number(body), text: 'reviewed\n', delayMs: 3000 };
  },
};

function shell(script: string): string {
  const tools = [
    ...servers,
    { names: ['described'], run: describedServer(DESCRIBED) },
    { names: ['silent'], run: describedServer({ ports: [81], tlsPorts: [], exitCode: 0 }) },
  ];
  const network = createTestNetwork({ unreachable: { '192.0.2.1': 'ETIMEDOUT', '192.0.2.2': 'EHOSTUNREACH' } });
  return containerShell({ tools, network })(script);
}

/** Hides the ports of clients, and times within a second. */
const mask = (output: string): string =>
  output.replace(/(\.\d+):[3-6]\d{4}\b/g, '$1:PORT').replace(/(\d\d:\d\d:\d\d)\.\d+( +\d+ log)/g, '$1 log');

/**
 * `start` runs a server, and `stop` ends the last one. `get` prints the status, the location and the first line of each
 * response.
 */
const COMMON = `set -f
start() { "$@" >>log 2>&1 & sleep 0.1; }
stop() { kill $!; wait $!; }
get() {
  paths=$1; shift
  for path in $paths; do
    : >body
    echo $path: $(curl -sk -o body -w '%{http_code} %{redirect_url}' "$@" "\${site:-localhost}$path") $(head -1 body | grep -v '^<')
  done
}`;

/** `ask` prints each command with its reply on one line. */
const REDIS = `ask() { for command; do echo "$command =>" $(eval redis-cli --no-raw $options "$command"); done; }`;

/** `sql` prints each statement of its input, and the answer. */
const sql = (client: string): string =>
  `sql() { while read -r line; do echo "> $line"; ${client} "$line" </dev/null; done; }`;

const NGINX = 'serve() { cat > /etc/nginx/conf.d/default.conf; start nginx; }';

const setUps = {
  'small-servers': '',
  mongo:
    'mkdir -p /data/db; ask() { while read -r line; do echo "> $line"; mongosh --quiet --eval "$line" </dev/null; done; }',
  mysql: `mkdir -p /var/lib/mysql; MYSQL_DATABASE=shop start mysqld; ${sql('mysql shop -e')}`,
  nginx: NGINX,
  'nginx-program': NGINX,
  postgres: `mkdir -p /var/lib/postgresql/data; export PGUSER=postgres; start postgres; ${sql('psql -A -c')}`,
  'postgres-server': `mkdir -p /var/lib/postgresql/data; export PGUSER=postgres; ${sql('psql -A -c')}`,
  redis: `${REDIS}; start redis-server`,
  'redis-server': REDIS,
};
for (const [name, setUp] of Object.entries(setUps))
  testTranscripts(file(name), { shell, mask, setUp: `${COMMON}\n${setUp}` });
